// The "Add a sensor" dialog: the wired probes with their states, and the steps for each kind of sensor.

import {act, entry, inform} from '../common/dialog.js';
import {$, button, make} from '../common/dom.js';
import {wiredLabel, withProbeLabels} from '../common/probelabels.js';
import {capital} from '../common/units.js';
import {askToRemove, askToUndoReplacement, offerButtons, undoOf} from './offers.js';
import {stepList, STEPS} from './steps.js';
import {refreshWired, wired} from '../model/wired.js';

/** @typedef {import('../model/wired.js').WiredProbe} WiredProbe */

/** @type {Record<string, string>} */
const STATES = {new: 'New', moved: 'Moved here', ignored: 'Ignored', removed: 'Removed', replaced: 'Replaced', retired: 'Retired'};

/** @type {(probe: WiredProbe) => string} */
const labelOf = probe => capital(wiredLabel(probe));

/** @type {(title: string, body: HTMLElement) => HTMLElement} */
const fold = (title, body) => make('details', {}, make('summary', {}, title), body);

/** @param {WiredProbe} probe */
function unreadRow(probe) {
  const formerly = probe.id && probe.state !== 'new' ? ', last in ' + probe.name : '';
  const isIgnored = probe.state === 'ignored' || probe.dismissed;
  const undo = isIgnored ? button('Stop ignoring', () => act('Stop ignoring', ...undoOf('ignore', probe))) : null;
  return entry(labelOf(probe), STATES[probe.state] + formerly, make('span', {class: 'buttons'}, ...offerButtons(probe), undo));
}

/** @param {WiredProbe} probe */
function addedRow(probe) {
  const undo = probe.replaces ? button('Undo replacement', () => askToUndoReplacement(probe)) : null;
  return entry(withProbeLabels(probe.name), labelOf(probe),
    make('span', {class: 'buttons'}, undo, button('Remove', () => askToRemove(probe))));
}

async function content() {
  await refreshWired();
  const {offered, added} = wired;
  const unread = offered.length ? make('ul', {class: 'list'}, ...offered.map(unreadRow))
    : make('p', {}, 'No unused wired probe is connected. Choose a kind of sensor to see the steps.');
  const inUse = fold(`Probes added on the dashboard (${added.length})`, make('ul', {class: 'list'}, ...added.map(addedRow)));
  const guides = Object.entries(STEPS).map(([title, steps]) => fold(title, stepList(steps)));
  return [unread, make('div', {class: 'folds'}, ...guides, added.length ? inUse : null)];
}

export function listen() {
  $('add-sensor').addEventListener('click', () => inform('Add a sensor', content));
}
