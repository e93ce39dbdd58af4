// The "Probes" card of a sensor's page: each probe with its host, value and state, and the actions that apply to it.

import {act} from '../common/dialog.js';
import {$, button, make, refill, say} from '../common/dom.js';
import {polled} from '../common/poll.js';
import {locate, probeLabel} from '../common/probelabels.js';
import {capital, described, isTemperature, length} from '../common/units.js';
import {isPair, probeOf} from '../model/probes.js';
import {newest} from '../model/sensors.js';
import {refreshWired, wired} from '../model/wired.js';
import {calibrate, calibrationOf, refreshCalibrations} from './calibration.js';
import {askToRemove, askToUndoReplacement, chooseReplacement, undoOf} from './offers.js';

/** @typedef {[string, () => void]} Action a button's label, and what it does */

/** @type {Map<string, string>} The host of each id's newest reading. /sensors names it only for monitored sensors and wired probes. */
let readers = new Map();
const askReaders = polled('group/readers', 60_000, /** @type {Record<string, string>} */ ({}));

export async function refreshProbeCard() {
  await Promise.all([refreshCalibrations(), refreshWired()]);
  readers = new Map(Object.entries(await askReaders()));
}

/** @type {(glance: Glance, id: string) => [string, string]} Returns the state in words, and the CSS class of its tag. */
function stateOf({sensor, isOld}, id) {
  const probe = probeOf(sensor, id);
  if (wired.offered.some(one => one.id === id && one.state === 'removed')) return ['removed', 'plain'];
  if (wired.added.some(one => one.replaces === id)) return ['replaced', 'plain'];
  if (!probe) return wired.added.some(one => one.id === id) ? ['no reading yet', 'warn'] : ['no longer used', 'plain'];
  const isReporting = isPair(sensor) ? probe.role === 'living' : !isOld && !wired.silent.some(one => one.id === id);
  if (isReporting) return ['reporting', 'good'];
  return [`${probe.role === 'lost' ? 'missing' : 'silent'} for ${length(probe.age_seconds)}`, 'warn'];
}

/** @type {(glance: Glance, id: string, isShared: boolean) => Record<'title' | 'details' | 'value' | 'state' | 'level', string>} */
export function textsOf(glance, id, isShared) {
  const {serial, host: knownHost} = locate(id), host = knownHost ?? readers.get(id);
  const label = probeLabel(id), calibration = calibrationOf(id), [state, level] = stateOf(glance, id);
  const shown = newest(id, glance.quantity, true), lacksHost = host && !isShared && !label.endsWith(' on ' + host);
  const details = [label !== 'probe ' + id && 'id ' + id, serial && !id.includes(serial) && 'serial number ' + serial,
    !['', 'none'].includes(calibration) && 'calibrated ' + calibration];
  return {title: capital(label) + (lacksHost ? ' on ' + host : ''), state, level,
    value: shown && shown.kind !== 'today' ? `${shown.text}\u00a0${described(glance.quantity).unit}`.trim() : '',
    details: capital(details.filter(text => text).join(' · '))};
}

/** @type {(sensor: Sensor, id: string) => Action[]} */
export function actionsOf(sensor, id) {
  const added = wired.added.find(one => one.id === id), silent = wired.silent.find(one => one.id === id);
  const removed = wired.offered.find(one => one.id === id && one.state === 'removed');
  const separate = () => act('Separate', 'name', {sensor: id, undo: true}, ['name', {sensor: id, name: sensor.name}]);
  /** @type {Action[]} */
  const actions = [
    probeOf(sensor, id) && sensor.quantities.some(isTemperature) && ['Calibrate', () => calibrate(id)],
    silent && ['Replace', () => chooseReplacement(silent)],
    added?.replaces && ['Undo replacement', () => askToUndoReplacement(added)],
    removed && ['Undo removal', () => act('Undo removal', ...undoOf('remove', removed))],
    added && ['Remove', () => askToRemove(added)],
    sensor.ids.length > 1 && !added?.replaces && ['Separate', separate], // Separating a replacement would leave only the broken probe.
  ];
  return actions.filter(action => action);
}

/** @type {(id: string, actions: Action[]) => HTMLElement} */
function row(id, actions) {
  return make('li', {'data-probe': id}, make('p', {}, make('b'), make('small')),
    make('span', {class: 'value'}), make('span', {class: 'tag'}),
    make('span', {class: 'buttons'}, ...actions.map(([label, run]) => button(label, run, {'aria-label': `${label}: ${probeLabel(id)}`}))));
}

/** @type {(glance: Glance | undefined, isShared: boolean) => void} A shared sensor's hosts are listed above the card. */
export function showProbeCard(glance, isShared) {
  const sensor = glance?.sensor, isCurrent = (/** @type {string} */ id) => Number(Boolean(probeOf(sensor, id)));
  const ids = [...sensor?.ids ?? []].sort((a, b) => isCurrent(b) - isCurrent(a)), actions = ids.map(id => actionsOf(sensor, id));
  $('probes').parentElement.hidden = !glance;
  refill($('probes'), JSON.stringify([sensor?.name, ids, actions, wired]), () => ids.map((id, i) => row(id, actions[i])));
  // Update the texts in place, because rebuilding the rows for each reading would take the focus from a button.
  ids.forEach((id, i) => {
    const {title, details, value, state, level} = textsOf(glance, id, isShared), item = $('probes').children[i];
    item.querySelectorAll('b, small, .value, .tag').forEach((part, n) => say(part, [title, details, value, state][n]));
    item.querySelector('.tag').className = 'tag ' + level;
  });
}
