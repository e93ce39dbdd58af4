// "Defrost or service": a snooze that ends when the freezer is cold again. And what a sensor says while any snooze holds.

import {board, endSnooze} from './alarms.js';
import {commit, field, form, select} from './dialog.js';
import {button, make, refill} from './dom.js';
import {now} from './server.js';
import {matches} from './topics.js';
import {moment} from './units.js';

const LENGTHS = [['2h', '2 hours'], ['4h', '4 hours'], ['8h', '8 hours'], ['1d', '1 day'], ['2d', '2 days'], ['7d', '1 week']];

/** @type {(sensor: Sensor, snoozes: Snooze[]) => Snooze | undefined} of those that hold back all its alarms, the one that lasts longest */
export function snoozeOf({name, ids}, snoozes) {
  return snoozes.filter(snooze => [name, ...ids].some(word => matches(snooze.sensor, word)))
    .sort((a, b) => Date.parse(b.until) - Date.parse(a.until))[0];
}

/** @type {(snooze: Snooze, time: number) => string} how long it holds */
export function untilText(snooze, time) {
  const end = moment(Date.parse(snooze.until), time);
  if (!snooze.until_recovered) return 'until ' + end;
  return `until it ${snooze.was_beyond_limit ? '' : 'has been warm and '}is cold again, or until ${end}`;
}

/** @type {(sensor: Sensor | undefined) => string} so that a colleague does not take a planned defrost for a fault */
export function whyText(sensor) {
  const snooze = sensor && snoozeOf(sensor, board.snoozes);
  return snooze?.comment ? ` by ${snooze.by}: “${snooze.comment}”` : '';
}

/** @type {(line: HTMLElement, sensor: Sensor | undefined) => void} the line is empty unless the sensor is snoozed */
export function showSnooze(line, sensor) {
  const snooze = sensor && snoozeOf(sensor, board.snoozes), text = snooze ? `Not watched ${untilText(snooze, now())}. ` : '';
  const label = snooze?.sensor.includes('*') ? 'End now for ' + snooze.sensor : 'End now';
  refill(line, text + snooze?.sensor, () => snooze ? [text, button(label, () => endSnooze(snooze.sensor), {class: 'link'})] : []);
}

/** @param {Sensor} sensor */
export function defrost({name, id}) {
  const why = make('input', {name: 'comment', required: true, maxlength: 500, autocomplete: 'off', placeholder: 'Yearly defrost'});
  /** @param {{comment: string, length: string}} values */
  const send = ({comment, length}) => commit('alarms/defrost', {sensor: id, for: length, comment},
    ['alarms/snooze', {sensor: name, for: '0'}]);
  form({title: 'Defrost or service: ' + name, action: 'Begin', needsName: true, send,
    about: 'It is not watched until it has been warm and is cold again, or until the time is over. If it is still warm then, it rings. '
      + 'Leave its host running: switching off the host raises an alarm.',
    fields: [field('Why', why, 'The report says this, with your name.'),
      field('For how long at most', select('length', LENGTHS, '1d'),
        'A short service may never get it warm. Then tap “End now” on its tile.')]});
}
