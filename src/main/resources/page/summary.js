// The daily check, and the summaries that are sent.

import {board} from './alarms.js';
import {act, commit, entry, field, form, inform, select} from './dialog.js';
import {$, button, make, refill, say} from './dom.js';
import {midnight} from './history.js';
import {polled} from './poll.js';
import {ask, now} from './server.js';
import {moment, zoneId} from './units.js';

/** @type {{schedules: {schedule: string, next: string}[], checked: {by: string, at: string} | null}} */
const NONE = {schedules: [], checked: null};
const askSummary = polled('summary', 20_000, NONE);

const WEEKDAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
/** How a schedule begins, and that in words. */
const PERIODS = [['daily', 'Every day'], ...WEEKDAYS.map(day => ['weekly ' + day.slice(0, 3), 'Every ' + day]),
  ['monthly', 'On the 1st of each month']];

/** @param {string} schedule as in “weekly Mon 08:00 Europe/Berlin to anna” */
export function scheduleText(schedule) {
  const [period, words] = PERIODS.find(([start]) => schedule.startsWith(start + ' ')) ?? [];
  if (!period) return schedule;
  const [time, zone, ...receivers] = schedule.slice(period.length + 1).split(' ');
  return `${words} at ${time}${zone === zoneId ? '' : ` (${zone})`} ${receivers.join(' ')}`.trim();
}

export async function refresh() {
  const {schedules, checked} = await askSummary(), at = Date.parse(checked?.at);
  say($('checked'), checked ? `${at >= midnight(now()) ? 'Checked today' : 'Last checked'} by ${checked.by}, ${moment(at, now())}` : '');
  refill($('summaries'), JSON.stringify([schedules, midnight(now())]), () => schedules.map(({schedule, next}) =>
    entry(scheduleText(schedule), 'Next: ' + moment(Date.parse(next), now()),
      button('Remove', () => act('Remove the summary', 'summary/remove', {schedule}, ['summary/add', {schedule}])))));
}

function check() {
  form({title: 'Daily check', about: 'This records that you have looked at the values, and when. The report shows it for each day.',
    action: 'Checked', needsName: true, send: (/** @type {Record<string, string>} */ {author}) => commit('summary/check', {by: author})});
}

function add() {
  const receivers = [['', 'All who get alarms at once'], ...board.channels.map(({name}) => [' to ' + name, 'Only ' + name])];
  const time = make('input', {name: 'time', type: 'time', required: true, value: '08:00'});
  form({title: 'Add a summary', action: 'Add',
    about: 'A quiet message with the lowest and highest values, gaps, alarms and weak batteries.',
    fields: [make('div', {class: 'row'}, field('When', select('period', PERIODS, 'daily')), field('At', time)),
      field('To', select('to', receivers, ''))],
    send: (/** @type {Record<string, string>} */ {period, to}) =>
      commit('summary/add', {schedule: `${period} ${time.value} ${zoneId || 'UTC'}${to}`})});
}

/**
 * The parts of the message. Its last line that ends with a colon stands above the sensors.
 *
 * @type {(text: string) => {verdict: string, remarks: string[], period: string, sensors: string[][]}}
 */
export function partsOf(text) {
  const [verdict, ...lines] = text.split('\n'), heading = lines.findLastIndex(line => line.endsWith(':'));
  if (heading < 0) return {verdict, remarks: lines, period: '', sensors: []};
  const sensors = lines.slice(heading + 1).map(line => /^(.*): (.*)$/.exec(line)?.slice(1) ?? [line, '']); // a name may have a colon too
  return {verdict, remarks: lines.slice(0, heading), period: lines[heading].slice(0, -1), sensors};
}

async function lastDay() {
  const {verdict, remarks, period, sensors} = partsOf((await ask('summary/text')).text);
  const rows = sensors.map(([name, figures]) => make('tr', {}, make('th', {scope: 'row'}, name), make('td', {}, figures)));
  return [make('b', {}, verdict), make('ul', {class: 'remarks'}, ...remarks.map(line => make('li', {}, line))),
    make('table', {class: 'figures', hidden: !period}, make('caption', {}, period), make('tbody', {}, ...rows))];
}

export function listen() {
  $('check').addEventListener('click', check);
  $('add-summary').addEventListener('click', add);
  $('show-summary').addEventListener('click', () => inform('The last 24 hours', lastDay));
}
