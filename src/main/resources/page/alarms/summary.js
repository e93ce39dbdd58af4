// The daily check, the list of scheduled summaries, and the summary of the last 24 hours.

import {board} from '../model/board.js';
import {act, commit, entry, field, form, inform, select} from '../common/dialog.js';
import {$, button, make, refill, say} from '../common/dom.js';
import {midnight} from '../model/history.js';
import {polled} from '../common/poll.js';
import {scheduleFields, scheduleText, SUMMARY_PERIODS} from './schedule.js';
import {ask, now} from '../common/server.js';
import {moment, zoneId} from '../common/units.js';

/** @type {{schedules: {schedule: string, next: string}[], checked: {by: string, at: string} | null}} */
const NONE = {schedules: [], checked: null};
const askSummary = polled('summary', 20_000, NONE);

export async function refresh() {
  const {schedules, checked} = await askSummary(), at = Date.parse(checked?.at);
  say($('checked'), checked ? `${at >= midnight(now()) ? 'Checked today' : 'Last checked'} by ${checked.by}, ${moment(at, now())}` : '');
  refill($('summaries'), JSON.stringify([schedules, midnight(now())]), () => schedules.map(({schedule, next}) =>
    entry(scheduleText(schedule), 'Next: ' + moment(Date.parse(next), now()),
      button('Remove', () => act('Remove the summary', 'summary/remove', {schedule}, ['summary/add', {schedule}])))));
}

function check() {
  form({title: 'Daily check', about: 'This records that you have looked at the values, and when. The report shows it for each day.',
    action: 'Checked', needsName: true, isSigned: true,
    send: (/** @type {Record<string, string>} */ {author}) => commit('summary/check', {by: author})});
}

function add() {
  const receivers = [['', 'Everyone who gets alarms without a delay'], ...board.channels.map(({name}) => [' to ' + name, 'Only ' + name])];
  form({title: 'Add a summary', action: 'Add',
    about: 'A low-priority message with the lowest and highest values, gaps, alarms and weak batteries.',
    fields: [scheduleFields(SUMMARY_PERIODS, 'daily', '08:00'), field('To', select('to', receivers, ''))],
    send: (/** @type {Record<string, string>} */ {period, time, to}) =>
      commit('summary/add', {schedule: `${period} ${time} ${zoneId || 'UTC'}${to}`})});
}

async function lastDay() {
  /** @type {{title: string, remarks: string[], period: string, sensors: {name: string, figures: string}[]}} */
  const {title, remarks, period, sensors} = await ask('summary/text');
  const rows = sensors.map(({name, figures}) => make('tr', {}, make('th', {scope: 'row'}, name), make('td', {}, figures)));
  return [make('b', {}, title + '.'), make('ul', {class: 'remarks'}, ...remarks.map(line => make('li', {}, line))),
    make('table', {class: 'figures', hidden: !rows.length}, make('caption', {}, period), make('tbody', {}, ...rows))];
}

export function listen() {
  $('check').addEventListener('click', check);
  $('add-summary').addEventListener('click', add);
  $('show-summary').addEventListener('click', () => inform('The last 24 hours', lastDay));
}
