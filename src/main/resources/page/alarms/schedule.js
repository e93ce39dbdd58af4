// Parses and describes the schedules of summaries and drills, and creates their form fields.

import {field, select} from '../common/dialog.js';
import {make} from '../common/dom.js';
import {zoneId} from '../common/units.js';

const WEEKDAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
/** Pairs of a schedule's prefix, such as "weekly Mon", and its label. */
export const SUMMARY_PERIODS = [['daily', 'Every day'], ...WEEKDAYS.map(day => ['weekly ' + day.slice(0, 3), 'Every ' + day]),
  ['monthly', 'On the 1st of each month']];
export const DRILL_PERIODS = [...WEEKDAYS.map(day => ['monthly ' + day.slice(0, 3), `On the first ${day} of each month`]),
  ...SUMMARY_PERIODS];

/** @param {string} schedule as in “weekly Mon 08:00 Europe/Berlin to anna” */
export function readSchedule(schedule) {
  const [period = '', words = ''] = DRILL_PERIODS.find(([start]) => schedule.startsWith(start + ' ')) ?? [];
  const [time, zone, ...receivers] = schedule.slice(period.length + 1).split(' ');
  return {period, words, time, zone, to: receivers.join(' ')};
}

/** @param {string} schedule */
export function scheduleText(schedule) {
  const {period, words, time, zone, to} = readSchedule(schedule);
  return period ? `${words} at ${time}${zone === zoneId ? '' : ` (${zone})`} ${to}`.trim() : schedule;
}

/** @type {(periods: string[][], period: string, time: string) => Element} Creates the form fields `period` and `time`. */
export const scheduleFields = (periods, period, time) => make('div', {class: 'stack'}, field('When', select('period', periods, period)),
  field('At', make('input', {name: 'time', type: 'time', required: true, value: time})));
