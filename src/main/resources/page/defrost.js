// The "Start maintenance" dialog, and the snooze texts for tiles and the banner. A maintenance window is a snooze that can end early.

import {board, maintenanceWindows} from './alarms.js';
import {act, commit, field, form, select} from './dialog.js';
import {button, make, names, refill} from './dom.js';
import {canonical} from './sensors.js';
import {now} from './server.js';
import {snoozeOf, untilText} from './snoozes.js';

const DURATIONS = [['2h', '2 hours'], ['4h', '4 hours'], ['8h', '8 hours'], ['1d', '1 day'], ['2d', '2 days'], ['7d', '1 week']];
/** The banner lists at most this many sensors in maintenance one by one. */
const MAX_LINES = 3;

/** @type {(snooze: Snooze) => string} */
function snoozeText(snooze) {
  const until = untilText(snooze, now());
  return snooze.until_recovered ? `${snooze.comment || 'Maintenance'} (by ${snooze.by}), ${until}` : 'Snoozed ' + until;
}

/** Returns the banner's lines about maintenance. If there are many sensors, their tiles have the details. */
export function maintenanceLines() {
  const all = maintenanceWindows().sort((a, b) => a.name.localeCompare(b.name, 'en', {numeric: true}));
  if (all.length > MAX_LINES) return ['In maintenance: ' + names(all.map(snooze => snooze.name), MAX_LINES + 1)];
  return all.map(snooze => `${snooze.name}: ${snoozeText(snooze)}`);
}

/** @type {(snooze: Snooze) => boolean} */
const isShownWithAlarm = ({sensor}) =>
  board.alarms.some(alarm => alarm.snoozed && [alarm.alarm, alarm.host, canonical(alarm.sensor)].includes(canonical(sensor)));

/**
 * Returns a finding for each snooze, except maintenance windows and snoozes that an alarm's row shows. Times use the viewer's date format
 * and time zone.
 */
export function snoozeFindings() {
  return board.snoozes.filter(snooze => !snooze.until_recovered && !isShownWithAlarm(snooze)).map(snooze =>
    ({kind: 'snoozed', severity: 'trouble', subject: snooze.name,
      text: `${snooze.name} is snoozed ${untilText(snooze, now())}`, remedy: ''}));
}

/** @type {(snooze: Snooze, attributes?: object) => HTMLElement} */
export function endButton({sensor, until_recovered: isMaintenance}, attributes) {
  const label = (isMaintenance ? 'End maintenance' : 'End snooze') + (sensor.includes('*') ? ' for ' + sensor : '');
  return button(label, () => act(label, 'alarms/snooze', {sensor, for: '0'}), attributes);
}

/** @type {(line: HTMLElement, sensor: Sensor | undefined) => void} Empties `line` if the sensor is not snoozed. */
export function showSnooze(line, sensor) {
  const snooze = sensor && snoozeOf(sensor, board.snoozes), text = snooze ? snoozeText(snooze) + '. ' : '';
  refill(line, text + snooze?.sensor, () => snooze ? [text, endButton(snooze, {class: 'link'})] : []);
}

/** @param {Sensor} sensor */
export function defrost({name, id}) {
  const reason = make('input', {name: 'comment', required: true, maxlength: 500, autocomplete: 'off', placeholder: 'Yearly defrost'});
  const maxDuration = select('length', [['', 'Choose …'], ...DURATIONS], '');
  maxDuration.required = true;
  /** @param {{comment: string, length: string}} values */
  const send = ({comment, length}) => commit('alarms/defrost', {sensor: id, for: length, comment},
    ['alarms/snooze', {sensor: name, for: '0'}]);
  form({title: 'Start maintenance: ' + name, action: 'Start', needsName: true, send,
    about: 'This sensor sends no alarms during a defrost or service. Monitoring resumes once the value has gone out of range and '
      + 'recovered, or has gone from too high to too low (or the reverse). Any problem that remains after maintenance raises an alarm.',
    fields: [field('Reason', reason, 'The report shows the reason and your name.'),
      field('Maximum duration', maxDuration,
        'A sensor that never leaves its range stays unmonitored for this long, unless you tap “End maintenance” on its tile.'),
      make('p', {class: 'caution'}, 'Tap “End maintenance” on the tile when you have finished. Otherwise, if the work was brief, '
        + 'monitoring resumes only once the value has been in range for two hours, and opening the door restarts the timer. '
      + 'A thaw at night could then go unnoticed.'),
      make('p', {}, 'Start just before the work, and leave the host running: switching it off raises an alarm. '
        + 'For an incubator’s heat cycle, use “Snooze” instead.')]});
}
