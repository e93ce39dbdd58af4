// The first screen, before any sensor has reported: a welcome with one next step.

import {$, say} from '../common/dom.js';

/** @param {boolean} isShown */
export function showWelcome(isShown) {
  $('welcome').hidden = !isShown;
  document.body.classList.toggle('first-visit', isShown);
}

/** @param {boolean} hasOffers whether a wired probe's tile has an Add button */
export function showFirstStep(hasOffers) {
  say($('first-step'), hasOffers ? 'Press Add on a probe below, and give it a name and a limit.'
    : 'Add a sensor. Its tile appears here with its first reading.');
  $('add-sensor').classList.toggle('main', !$('welcome').hidden && !hasOffers);
}
