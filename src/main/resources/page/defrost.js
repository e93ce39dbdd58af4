// "Defrost or service": a maintenance window, which is a snooze that can end early. This also words all snoozes for tiles and banner.

import {board, endSnooze, maintenanceWindows} from './alarms.js';
import {commit, field, form, select} from './dialog.js';
import {button, make, names, refill} from './dom.js';
import {canonical} from './sensors.js';
import {now} from './server.js';
import {snoozeOf, untilText} from './snoozes.js';

const LENGTHS = [['2h', '2 hours'], ['4h', '4 hours'], ['8h', '8 hours'], ['1d', '1 day'], ['2d', '2 days'], ['7d', '1 week']];
/** The banner lists at most this many sensors in maintenance one by one. */
const MOST_LINES = 3;

/** @type {(snooze: Snooze) => string} */
function snoozeText(snooze) {
  const until = untilText(snooze, now());
  return snooze.until_recovered ? `${snooze.comment || 'Maintenance'} (by ${snooze.by}), ${until}` : 'Not watched ' + until;
}

/** Returns the banner's lines about maintenance. If there are many sensors, their tiles have the details. */
export function maintenanceLines() {
  const all = maintenanceWindows().sort((a, b) => a.name.localeCompare(b.name, 'en', {numeric: true}));
  if (all.length > MOST_LINES) return ['In maintenance: ' + names(all.map(snooze => snooze.name), MOST_LINES + 1)];
  return all.map(snooze => `${snooze.name}: ${snoozeText(snooze)}`);
}

/** @type {(snooze: Snooze) => boolean} */
const isShownWithAlarm = ({sensor}) =>
  board.alarms.some(alarm => alarm.snoozed && [alarm.alarm, alarm.host, canonical(alarm.sensor)].includes(canonical(sensor)));

/** Returns the plain snoozes that no alarm's row shows, as findings with the viewer's date format and time zone. */
export function snoozeFindings() {
  return board.snoozes.filter(snooze => !snooze.until_recovered && !isShownWithAlarm(snooze)).map(snooze =>
    ({kind: 'snoozed', severity: 'trouble', subject: snooze.name,
      text: `${snooze.name} is snoozed ${untilText(snooze, now())}`, remedy: ''}));
}

/** @type {(line: HTMLElement, sensor: Sensor | undefined) => void} the line is empty unless the sensor is snoozed */
export function showSnooze(line, sensor) {
  const snooze = sensor && snoozeOf(sensor, board.snoozes), text = snooze ? snoozeText(snooze) + '. ' : '';
  const label = snooze?.sensor.includes('*') ? 'End now for ' + snooze.sensor : 'End now';
  refill(line, text + snooze?.sensor, () => snooze ? [text, button(label, () => endSnooze(snooze.sensor), {class: 'link'})] : []);
}

/** @param {Sensor} sensor */
export function defrost({name, id}) {
  const why = make('input', {name: 'comment', required: true, maxlength: 500, autocomplete: 'off', placeholder: 'Yearly defrost'});
  const longest = select('length', [['', 'Choose …'], ...LENGTHS], '');
  longest.required = true;
  /** @param {{comment: string, length: string}} values */
  const send = ({comment, length}) => commit('alarms/defrost', {sensor: id, for: length, comment},
    ['alarms/snooze', {sensor: name, for: '0'}]);
  form({title: 'Defrost or service: ' + name, action: 'Begin', needsName: true, send,
    about: 'This sensor sends no alarms during the work. Monitoring resumes when it has left its range and recovered, '
      + 'or when it swings past the opposite limit. Whatever is still wrong at the end raises an alarm.',
    fields: [field('Why', why, 'The report says this, with your name.'),
      field('For how long at most', longest,
        'A sensor that never leaves its range stays unmonitored for this long, unless you tap “End now” on its tile.'),
      make('p', {class: 'caution'}, 'Tap “End now” on the tile when you have finished. After a short job, monitoring otherwise resumes '
        + 'only after two hours in range, and each door opening restarts the two hours. That can hide a thaw at night.'),
      make('p', {}, 'Begin just before the work, and leave the host running: switching it off raises an alarm. '
        + 'For an incubator’s heat cycle, use “Snooze its alarms” instead.')]});
}
