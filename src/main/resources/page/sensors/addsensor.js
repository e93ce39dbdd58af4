// The "Add a sensor" dialog: the wired probes with their states, and the steps for each kind of sensor.

import {act, entry, inform} from '../common/dialog.js';
import {$, button, copyField, make} from '../common/dom.js';
import {wiredLabel, withProbeLabels} from '../common/probelabels.js';
import {capital} from '../common/units.js';
import {askToRemove, askToUndoReplacement, offerButtons, undoOf} from './offers.js';
import {refreshWired, wired} from '../model/wired.js';

/** @typedef {import('../model/wired.js').WiredProbe} WiredProbe */

/** @type {Record<string, string>} */
const STATES = {new: 'New', moved: 'Moved here', ignored: 'Ignored', removed: 'Removed', replaced: 'Replaced', retired: 'Retired'};
/** Each step is a sentence, and optionally a command to copy. */
const STEPS = {
  'Wired probe (DS18B20)': [
    ['For a Raspberry Pi’s first probe only, enable its driver:', 'echo dtoverlay=w1-gpio | sudo tee -a /boot/firmware/config.txt'],
    ['Switch the host off. If you have other hosts, they report it as missing, so the phones ring.'],
    ['Wire one probe: VDD to pin 1, data to pin 7 and GND to pin 6. All probes share one 4.7 kΩ resistor between pins 1 and 7.'],
    ['Put the probe into its appliance, and switch the host on. Let the probe cool for ten minutes, and press Add or Replace on its tile.'],
  ],
  'Bluetooth thermometer': [
    ['Run this once on each host in range, which needs Debian 13. It names any missing package:', 'sudo peer setup --sensor bluetooth'],
    ['Switch the thermometer on. When its tile appears, press “Name it”.'],
  ],
  'Wi-Fi sensor': [
    ['Run this on a host. It prints the URL for your device:', 'sudo peer setup --sensor listen:8086'],
    ['Let the device send its readings to that URL. Give each device its own id after /in/.'],
    ['When its tile appears, press “Set a limit”.'],
  ],
  'File from a data logger': [
    ['Export the readings as CSV or XLSX, and copy the file to a host.'],
    ['Preview the import with the file’s name, and add any option that it asks for:', 'sudo peer import FILE --dry-run'],
    ['If the plan is right, run the command again without --dry-run.'],
  ],
};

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

/** @param {string[][]} steps */
const stepList = steps => make('ol', {class: 'steps'},
  ...steps.map(([text, command]) => make('li', {}, text, command ? copyField(command, 'Command') : null)));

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
