// The menus of the header and of the charts. Each is a <details class="popup">, which needs help only to close again.

import {inform} from './dialog.js';
import {$} from './dom.js';

const openMenus = () => [...document.querySelectorAll('details.popup[open]')];

/** @param {Element} menu The keyboard must not be left on a hidden choice. */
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
  document.addEventListener('click', closeOnClick, {capture: true}); // before a choice opens a dialog, which then returns to the menu
  document.addEventListener('keydown', event => event.key === 'Escape' && openMenus().forEach(close));
}
