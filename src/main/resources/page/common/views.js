// Navigation between the dashboard's views: handles their links, and shows the sections of the current view.

import {$} from './dom.js';
import {go, onChange, state} from './state.js';

/** @param {HTMLAnchorElement} link */
const viewOf = link => new URLSearchParams(link.hash.slice(1)).get('view');

function show() {
  document.body.dataset.view = state.view;
  document.querySelectorAll('[data-views]')
    .forEach(part => part.toggleAttribute('hidden', !part.getAttribute('data-views').split(' ').includes(state.view)));
  const current = ['sensor', 'both'].includes(state.view) ? 'tiles' : state.view;
  $('views').querySelectorAll('a').forEach(link => link.setAttribute('aria-current', String(viewOf(link) === current)));
}

export function listen() {
  const links = [...$('views').querySelectorAll('a'), $('facts').querySelector('a')];
  links.forEach(link => link.addEventListener('click', event => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault(); // Following the link would drop the search, the favourites and the chosen charts from the URL.
    go(viewOf(link));
  }));
  onChange(show);
  show();
}
