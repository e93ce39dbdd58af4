// Copies the change link to another device, or to an icon on the Home Screen.
//
// Safari deletes what a page has stored after a week without a visit, and with it the right to change things. An icon on the Home Screen
// keeps its own store, but begins with an empty one. So the link has to be carried over once.

import {mayChange, recall, remember} from './access.js';
import {allowChanges, inform} from './dialog.js';
import {$, button, make, refill, say} from './dom.js';
import {LOOPBACK} from './move.js';

/** @typedef {{standalone?: boolean, maxTouchPoints: number}} Device only Safari has `standalone` */

/** @type {(device: Device, hasToken: boolean) => 'copy' | 'paste' | ''} what is left to do in this browser */
export function stepFor({standalone, maxTouchPoints}, hasToken) {
  if (standalone === undefined || maxTouchPoints === 0) return '';
  if (standalone) return hasToken ? '' : 'paste';
  return hasToken ? 'copy' : '';
}

function changeLink() {
  const query = recall('view') && '?token=' + recall('view');
  return `${location.origin}${location.pathname}${query}#change=${recall('change')}`;
}

function linkWithCopyButton() {
  const link = make('input', {'readonly': true, 'value': changeLink(), 'aria-label': 'The link that allows changes'});
  const copy = button('Copy', () => {
    link.focus();
    link.setSelectionRange(0, link.value.length);
    // Over plain HTTP there is no navigator.clipboard. If this fails too, the link is selected for the browser's own menu.
    if (document.execCommand('copy')) say(copy, 'Copied');
  }, {class: 'main'});
  return make('p', {class: 'copy'}, link, copy);
}

async function otherDevice() {
  const local = 'This address works on this machine only. To allow other devices, run peer setup on this host, '
    + 'and choose the network that they are on.';
  return [make('p', {}, 'Open this link on your other device. Whoever has it can change limits and turn off alarms.'), linkWithCopyButton(),
    make('p', {class: 'caution'}, LOOPBACK.test(location.hostname) ? local : '')];
}

async function steps() {
  return [make('p', {}, 'After a week without a visit, Safari forgets your write access. A Home Screen icon prevents that.'),
    make('ol', {class: 'steps'},
      make('li', {}, 'Copy this link. Whoever has it can change limits.', linkWithCopyButton()),
      make('li', {}, 'Tap Safari’s Share button, and then “Add to Home Screen”.'),
      make('li', {}, 'Open the new icon, and paste the link when prompted.'))];
}

const explain = () => inform('Add to Home Screen', steps);

const OFFERS = {
  copy: {text: 'Safari forgets your write access after a week without a visit. A Home Screen icon prevents that.',
    label: 'Show me how', act: explain},
  paste: {text: 'To get write access here, paste the link that allows changes.', label: 'Paste the link', act: allowChanges},
};

/** @param {keyof typeof OFFERS} step */
function offer(step) {
  const {text, label, act} = OFFERS[step];
  const decline = () => {
    remember('home screen', step);
    show();
  };
  return [make('p', {}, text), make('span', {class: 'buttons'}, button(label, act, {class: 'main'}), button('Hide this', decline))];
}

export function show() {
  const step = stepFor(navigator, mayChange()), open = recall('home screen') === step ? '' : step;
  $('home-screen').hidden = step !== 'copy';
  $('other-device').hidden = !mayChange();
  refill($('home-offer'), open, () => open ? offer(open) : []);
}

export function listen() {
  $('home-screen').addEventListener('click', explain);
  $('other-device').addEventListener('click', () => inform('Allow changes on another device', otherDevice));
}
