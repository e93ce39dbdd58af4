// Keeps the keyboard's place when an acknowledgement removes the button that opened its dialog.

import {$} from './dom.js';

/** @type {Element | null} */
let opener = null;

/** @param {Element} element */
const isShown = element => element.getClientRects().length > 0;

/** Call this before the dialog opens. */
export function rememberFocus() {
  opener = document.activeElement;
}

/** Once the button is gone, moves the focus to its alarm's row, or else to the banner. Call this after rendering alarms. */
export function restoreFocus() {
  if (!opener || isShown(opener) || $('dialog').hasAttribute('open')) return;
  const alarm = opener.closest('[data-alarm]')?.getAttribute('data-alarm') ?? '';
  opener = null;
  const hasMovedOn = document.activeElement !== document.body && isShown(document.activeElement);
  if (hasMovedOn) return;
  const row = document.querySelector(`[data-alarm="${CSS.escape(alarm)}"]`);
  const target = /** @type {HTMLElement} */ (row?.querySelector('summary, button') ?? row ?? $('head'));
  target.focus({preventScroll: true});
}
