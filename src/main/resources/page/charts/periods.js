// The periods that the Report dialog offers, and their query parameters for /report.

import {field} from '../common/dialog.js';
import {make} from '../common/dom.js';
import {Refusal} from '../common/server.js';
import {month, plain} from '../common/units.js';

/** @typedef {[string, string]} Choice an option's value ("2026-03" or "2026-01-01/2026-04-01") and its label */

const MONTHS = 13, QUARTERS = 5, YEARS = 2;
const DATES = 'dates';

/**
 * Formats a date as YYYY-MM-DD. An out-of-range month or day rolls over, as in the Date constructor.
 *
 * @type {(year: number, monthFromZero: number, day?: number) => string}
 */
const dayOf = (year, monthFromZero, day = 1) => plain(new Date(year, monthFromZero, day, 12)).slice(0, 10);

/** @type {(count: number, choice: (back: number) => Choice) => Choice[]} Lists the last `count` periods, starting with the current one. */
const latest = (count, choice) => Array.from({length: count}, (_, back) => choice(back))
  .map(([value, words], back) => [value, back ? words : words + ', so far']);

/** @type {(today: Date) => {Quarter: Choice[], Year: Choice[], Month: Choice[]}} */
export function periods(today) {
  const year = today.getFullYear(), thisMonth = today.getMonth();
  return {
    Quarter: latest(QUARTERS, back => {
      const begin = new Date(year, thisMonth - thisMonth % 3 - 3 * back, 1), itsYear = begin.getFullYear(), first = begin.getMonth();
      return [`${dayOf(itsYear, first)}/${dayOf(itsYear, first + 3)}`, `Quarter ${first / 3 + 1} of ${itsYear}`];
    }),
    Year: latest(YEARS, back => [`${dayOf(year - back, 0)}/${dayOf(year - back + 1, 0)}`, `The year ${year - back}`]),
    Month: latest(MONTHS, back => [dayOf(year, thisMonth - back).slice(0, 7), month(new Date(year, thisMonth - back, 15))]),
  };
}

/**
 * @param {Date} today
 * @param {boolean} isFirstMonth whether the history began this month, which is then preselected instead of last month
 * @param {Choice[]} extraChoices additional options for the list
 * @returns {HTMLElement[]} the list, and a row of two date fields that appears for "Custom date range"
 */
export function periodFields(today, isFirstMonth, extraChoices) {
  const {Quarter, Year, Month} = periods(today), [chosen] = Month[isFirstMonth ? 0 : 1];
  const groups = Object.entries({Other: [[DATES, 'Custom date range'], ...extraChoices], Year, Quarter, Month});
  const list = make('select', {name: 'month'}, ...groups.map(([label, choices]) =>
    make('optgroup', {label}, ...choices.map(([value, words]) => make('option', {value, selected: value === chosen}, words)))));
  const day = plain(today).slice(0, 10);
  const dates = [field('First day', make('input', {name: 'first', type: 'date', required: true, max: day})),
    field('Last day', make('input', {name: 'last', type: 'date', required: true, value: day}))];
  const row = make('div', {class: 'row', hidden: true});
  list.addEventListener('change', () => {
    row.hidden = list.value !== DATES;
    row.replaceChildren(...row.hidden ? [] : dates); // Remove the date fields, because the browser validates hidden fields too.
  });
  return [field('Period', list), row];
}

/**
 * Converts the form's values to parameters for /report. `to` is exclusive.
 *
 * @type {(values: {month: string, first: string, last: string}) => {month: string} | {from: string, to: string}}
 */
export function periodParameters({month: chosen, first, last}) {
  if (chosen !== DATES) {
    const [from, to] = chosen.split('/');
    return to ? {from, to} : {month: chosen};
  }
  if (last < first) throw new Refusal('The last day is before the first: choose a later one.', 0);
  const [year, number, day] = last.split('-').map(Number);
  return {from: first, to: dayOf(year, number - 1, day + 1)};
}
