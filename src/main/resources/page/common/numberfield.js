// The field for every number that people type.
//
// A browser's own number field drops a decimal mark of another language, so that 7,5 becomes 75, and the mouse wheel changes its value.

import {make} from './dom.js';

const NUMBER = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;
/** Such a comma may be a decimal mark, or may separate thousands. */
const AMBIGUOUS = /^[+-]?[1-9]\d{0,2},\d{3}$/;
/** Documents use the minus sign, and an iPhone turns hyphens into dashes. */
const DASHES = /[\u2010-\u2014\u2212]/g;

/**
 * Returns the number as the peer reads it, or the reason why the text is refused. Both are empty for an empty text.
 *
 * @type {(typed: string) => {number: string, problem: string}}
 */
export function parseNumber(typed) {
  const text = typed.trim().replace(DASHES, '-'), withPoint = text.replace(',', '.');
  if (!text) return {number: '', problem: ''};
  if (AMBIGUOUS.test(text)) {
    const choices = `${text.replace(',', '')} or ${Number(withPoint)}`;
    return {number: '', problem: `“${text}” is ambiguous, because the comma may separate thousands. Enter ${choices}.`};
  }
  if (!NUMBER.test(withPoint) || !Number.isFinite(Number(withPoint))) {
    return {number: '', problem: `“${text}” is not a number. Enter one such as -7.5, without a unit or a thousands separator.`};
  }
  return {number: String(Number(withPoint)), problem: ''};
}

/**
 * Creates the field. It sets no `inputmode`, because an iPhone's numeric keyboards have no minus.
 *
 * @type {(name: string, value: string | number) => HTMLInputElement}
 */
export const numberInput = (name, value) => make('input',
  {name, value, 'data-number': true, 'maxlength': 30, 'autocomplete': 'off', 'autocapitalize': 'off', 'spellcheck': 'false'});

/**
 * Parses the form's visible number fields.
 *
 * @type {(form: HTMLFormElement) => {input: HTMLInputElement, number: string, problem: string}[]}
 */
export const numbersIn = form => [...form.querySelectorAll('input')].filter(input => input.matches('[data-number]:not([hidden] *)'))
  .map(input => ({input, ...parseNumber(input.value)}));
