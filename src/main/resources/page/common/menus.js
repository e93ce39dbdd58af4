// Closes the popup menus of the header and the charts (<details class="popup">) after a choice, a click outside, or Escape.

import {inform} from './dialog.js';
import {$} from './dom.js';

const openMenus = () => [...document.querySelectorAll('details.popup[open]')];

/**
 * Closes a menu, and moves the keyboard focus off its hidden items.
 *
 * @param {Element} menu
 */
function close(menu) {
  if (menu.contains(document.activeElement)) menu.querySelector('summary').focus();
  menu.removeAttribute('open');
}

/** @param {MouseEvent} event */
function closeOnClick(event) {
  const path = event.composedPath().filter(node => node instanceof Element);
  const isChoice = path.some(node => node.matches('button, a')) && !path.some(node => node.matches('.stays'));
  openMenus().filter(menu => isChoice || !path.includes(menu)).forEach(close);
}

export function listen() {
  const help = /** @type {HTMLTemplateElement} */ ($('help-text'));
  $('help').addEventListener('click', () => inform('Help', async () => [help.content.cloneNode(true)]));
  // Capturing closes the menu before an item opens a dialog, so the dialog later returns the focus to the menu's button.
  document.addEventListener('click', closeOnClick, {capture: true});
  document.addEventListener('keydown', event => event.key === 'Escape' && openMenus().forEach(close));
}
