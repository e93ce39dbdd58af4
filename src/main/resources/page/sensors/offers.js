// The tiles of wired probes that are connected but not read, and the dialogs that add them.

import {act, commit, done, field, form, inform, learnMore, menu, perform, select} from '../common/dialog.js';
import {$, button, make, refill} from '../common/dom.js';
import {shortSerial, wiredLabel} from '../common/probelabels.js';
import {tell} from '../common/server.js';
import {capital} from '../common/units.js';
import {openNameDialog} from './thermometer.js';
import {isPair} from '../model/probes.js';
import {sensorOf} from '../model/sensors.js';
import {stepList, STEPS, WIRED} from './steps.js';
import {showFirstStep} from './welcome.js';
import {refreshWired, wired} from '../model/wired.js';

/** @typedef {import('../model/wired.js').WiredProbe} WiredProbe */

const REPLACING = 'takes over the sensor’s name, limits, chart and report. Put it into the appliance first, and unplug the old probe.';
const NO_CALIBRATION = 'The old probe’s calibration does not carry over.';

/** @type {(action: string, probe: WiredProbe) => [string, object]} Returns the path and body of the request that undoes an action. */
export const undoOf = (action, {serial}) => ['probes/' + action, {serial, undo: true}];

/** @type {(probe: WiredProbe) => WiredProbe[]} */
const replaceableBy = probe => wired.silent.filter(old => old.id !== probe.id);

/**
 * A replaced probe gets a tile, because it may be the only working probe of its appliance. Probes that were removed or retired get none,
 * since the owner knows that they are not read.
 */
export function showOffers() {
  const shown = wired.offered.filter(({state, dismissed}) => ['new', 'moved', 'replaced'].includes(state) && !dismissed);
  refill($('offers'), JSON.stringify([shown, wired.silent, wired.added]),
    () => shown.map(probe => probe.state === 'replaced' ? replacedTile(probe) : offerTile(probe)));
  showFirstStep(shown.some(probe => probe.state !== 'replaced'));
}

/** @type {(probe: WiredProbe, title: string, note: string, buttons: HTMLElement[]) => HTMLElement} */
function tile(probe, title, note, buttons) {
  const {serial, host} = probe;
  const ignore = () => act('Ignore', 'probes/ignore', {serial, host}, undoOf('ignore', probe));
  return make('li', {'class': 'card', 'data-serial': serial}, make('h3', {}, title),
    make('small', {}, 'Serial number ends in ' + shortSerial(probe) + note),
    make('p', {class: 'offer'}, ...buttons, button('Ignore', ignore)));
}

/** @param {WiredProbe} probe */
function offerTile(probe) {
  const {host, name, state} = probe;
  return tile(probe, state === 'moved' ? `Probe of ${name}, now on ${host}` : `New probe on ${host}`, '', offerButtons(probe));
}

/** @param {WiredProbe} probe */
function replacedTile(probe) {
  const {id, host, name} = probe;
  // There is no successor if setup has replaced the probe. It has another name if the owner has separated the two since.
  const successor = id && wired.added.find(one => one.replaces === id && one.name === name);
  const title = `${name && name !== id ? 'The replaced probe of ' + name : 'A replaced probe'} is still connected to ${host}`;
  if (!successor) return tile(probe, title, '. It is not read.', []);
  return tile(probe, title, '. It is not read. Press Undo if the new probe is in another appliance.',
    [button('Undo', () => askToUndoReplacement(successor))]);
}

/** @param {WiredProbe} successor */
export function askToUndoReplacement(successor) {
  form({title: 'Undo the replacement?', action: 'Undo',
    about: `${successor.name} goes back to its earlier probe, and the probe ${shortSerial(successor)} is offered as new again.`,
    send: () => commit(...undoOf('replace', successor))});
}

/** @type {(probe: WiredProbe) => HTMLElement[]} Returns the Add button, and the Replace button if there is a probe to replace. */
export function offerButtons(probe) {
  const add = button('Add', () => probe.id && !['new', 'retired'].includes(probe.state) ? askWhere(probe) : addAsNew(probe),
    {class: 'main'});
  return replaceableBy(probe).length ? [add, button('Replace', () => replace(probe), {class: 'main'})] : [add];
}

/** @param {WiredProbe} probe */
function askWhere(probe) {
  const {serial, host, name} = probe;
  menu(`Is this probe still in ${name}?`, `If so, it keeps the limits, chart and calibration of ${name}.`, [
    ['Yes, it is', () => act('Add', 'probes/add', {serial, host}, undoOf('add', probe)), 'check'],
    ['No, add a new sensor', () => addAsNew(probe), 'plus'],
  ]);
}

/**
 * Starts reading the probe, so that the dialog can show its value. If the dialog is closed, the probe's tile keeps asking for a name.
 *
 * @param {WiredProbe} probe
 */
function addAsNew(probe) {
  return perform('Add', async () => {
    const {id, text} = await tell('probes/add', {serial: probe.serial, host: probe.host, as_new: true});
    await refreshWired();
    done(text, undoOf('add', probe));
    // Somebody else may have tapped first, and a second name would take the probe away from that sensor.
    const isNamed = wired.added.some(one => one.id === id && one.name !== id);
    if (!isNamed) openNameDialog(id, 'probe ' + shortSerial(probe));
  });
}

/** @param {WiredProbe} probe */
function replace(probe) {
  const {serial, host} = probe;
  const candidates = replaceableBy(probe);
  const options = candidates.map(old => [old.id, `${old.name} (${wiredLabel(old)})`]);
  // If two probes have moved together, the only choice for each is the other's sensor, which is rarely meant.
  // A new probe on another host is probably in another appliance.
  const isObvious = candidates.length === 1 && probe.state !== 'moved' && candidates[0].host === host;
  const choice = select('replaces', isObvious ? options : [['', 'Choose a sensor'], ...options]);
  choice.required = true;
  form({title: 'Replace a probe', action: 'Replace', about: `The ${wiredLabel(probe)} ${REPLACING}`,
    fields: [field('Silent sensor', choice), learnMore(NO_CALIBRATION, 'A sensor is listed once its probe has missed three readings.')],
    send: (/** @type {Record<string, string>} */ {replaces}) =>
      commit('probes/replace', {serial, host, replaces}, undoOf('replace', probe))});
}

/** @param {WiredProbe} old a silent probe */
export function chooseReplacement(old) {
  const spares = wired.offered.filter(probe => probe.id !== old.id), title = `Replace ${wiredLabel(old)}`;
  if (!spares.length) {
    menu(title, 'No unused probe is connected. Connect the new probe to any host, and then press Replace again.',
      [['Show how to wire a probe', () => inform(WIRED, async () => [stepList(STEPS[WIRED])]), 'help']]);
    return;
  }
  const options = spares.map((probe, i) => [String(i), capital(wiredLabel(probe)) + (probe.name ? ', last in ' + probe.name : '')]);
  const isObvious = spares.length === 1 && spares[0].state === 'new' && spares[0].host === old.host;
  const choice = select('spare', isObvious ? options : [['', 'Choose a probe'], ...options]);
  choice.required = true;
  form({title, action: 'Replace', about: 'The new probe ' + REPLACING, fields: [field('New probe', choice), learnMore(NO_CALIBRATION)],
    send(/** @type {Record<string, string>} */ {spare}) {
      const probe = spares[Number(spare)];
      return commit('probes/replace', {serial: probe.serial, host: probe.host, replaces: old.id}, undoOf('replace', probe));
    }});
}

/** @param {WiredProbe} probe a probe that was added on the dashboard */
export function askToRemove(probe) {
  const {serial, host, id, name} = probe;
  form({title: `Remove ${wiredLabel(probe)}?`, action: 'Remove',
    about: `${host} stops reading this probe of ${name}. The readings and rules are kept.`
      + (isPair(sensorOf(id)) ? '' : ' Retire the sensor too if you no longer need it.'),
    send: () => commit('probes/remove', {serial}, undoOf('remove', probe))});
}
