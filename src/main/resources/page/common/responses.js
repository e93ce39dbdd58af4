// Shows the responses to changes: amber warnings that stay until they are dismissed, and below them one confirmation.

import {$, button, make} from './dom.js';
import {withProbeLabels} from './probelabels.js';

/** The compatibility policy guarantees this prefix. Nothing else here depends on the wording of a response. */
const WARNING = 'Warning: ';
const CONFIRMATION_MS = 12_000;
let closeConfirmation = () => {};

/**
 * Splits a response into its parts. The summary is the first line that is not a warning.
 *
 * @type {(text: string) => {warnings: string[], summary: string, details: string[]}}
 */
export function splitResponse(text) {
  const lines = text.split('\n').filter(line => line);
  const [summary = '', ...details] = lines.filter(line => !line.startsWith(WARNING));
  return {warnings: lines.filter(line => line.startsWith(WARNING)), summary, details};
}

/** @type {(text: string, summary: string) => string} Replaces a response's summary, and keeps its details and warnings. */
export function withSummary(text, summary) {
  const {warnings, details} = splitResponse(text);
  return [summary, ...details, ...warnings].join('\n');
}

/** @type {(lines: string[]) => HTMLElement[]} */
const paragraphs = lines => lines.map(line => make('p', {}, withProbeLabels(line).replaceAll(' °', '\u00a0°')));

/** @type {(message: Element, lines: string[]) => void} */
function addDetails(message, lines) {
  if (!lines.length) return;
  if (!message.querySelector('details')) message.firstElementChild.append(make('details', {}, make('summary', {}, 'Details')));
  message.querySelector('details').append(...paragraphs(lines));
}

/**
 * Names the change that caused a warning. Otherwise the warning would seem to be about the next confirmation below it.
 *
 * @type {(warning: Element, summary: string, details: string[]) => void}
 */
function addOrigin(warning, summary, details) {
  const [origin] = paragraphs([summary]);
  origin.className = 'origin';
  origin.prepend(make('b', {}, 'About an earlier change: '));
  warning.firstElementChild.prepend(origin);
  addDetails(warning, details);
}

/** @type {(warning: Element) => void} Folds the earlier cause of a repeated warning, since many causes would push it out of sight. */
function foldOrigin(warning) {
  const origin = warning.querySelector('.origin');
  if (!origin) return;
  addDetails(warning, [origin.textContent]);
  warning.querySelector('summary').replaceChildren('Also from an earlier change');
  origin.remove();
}

/** @type {(text: string) => Element} Shows a warning or an error. A repeated message moves to the top instead of appearing twice. */
export function showWarning(text) {
  /** @type {Element} */
  const message = [...$('done').children].find(one => one.getAttribute('data-text') === text)
    ?? make('div', {class: 'warning', 'data-text': text}, make('div', {}, ...paragraphs(text.split('\n'))),
      button('×', () => message.remove(), {'aria-label': 'Dismiss the warning'}));
  foldOrigin(message);
  $('done').prepend(message);
  $('done').scrollTop = 0;
  return message;
}

/**
 * Shows the response to a change. It replaces the previous confirmation, since only the newest change can be undone.
 *
 * @type {(text: string, undo?: () => void) => void}
 */
export function showResponse(text, undo) {
  closeConfirmation();
  const {warnings, summary, details} = splitResponse(text);
  const earlier = [...$('done').children];
  const warning = warnings.length ? showWarning(warnings.join('\n')) : null;
  if (!summary) return;

  const message = make('div', {class: 'confirmation'}, make('div', {}, ...paragraphs([summary])),
    undo ? button('Undo', undoChange, {class: 'undo'}) : null, button('×', close, {'aria-label': 'Close'}));
  const timer = setInterval(() => {
    if (!warning?.isConnected && !message.querySelector('details[open]')) close();
  }, CONFIRMATION_MS);
  function close() {
    clearInterval(timer);
    if (warning && message.isConnected) addOrigin(warning, summary, details);
    message.remove();
  }
  function undoChange() {
    message.remove();
    if (!earlier.includes(warning)) warning?.remove();
    undo();
  }
  addDetails(message, details);
  $('done').append(message);
  closeConfirmation = close;
}
