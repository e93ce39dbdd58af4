// The rules, open alarms, snoozes and channels, as /alarms last listed them.

import {ask, now, Refusal} from '../common/server.js';
import {degrees, withZone} from '../common/units.js';
import {canonical} from './sensors.js';

const MAX_SILENT = 10_000;

/**
 * Omits the alarms that maintenance explains. The worst alarm is first. `problem` says why there is no newer answer.
 *
 * @type {Board}
 */
export let board = {rules: [], alarms: [], snoozes: [], quiet: [], quiet_count: 0, retired: [], channels: [], unwatched: [], coverage: '',
  problem: '', within_limits: 0, silence_limits: {}, names: {}, unmonitored: {}, time_zone: ''};

/** @type {(text: string) => string} Names the time zone in a sentence that this host has just written, unless it is the viewer's. */
export const withHostZone = text => withZone(text, board.time_zone, now());

/** Throws the refusal if the host's alarm engine does not respond, because the host's current values then stop updating too. */
export async function refreshBoard() {
  try {
    const unit = degrees();
    board = await ask('alarms', {unit, quiet: MAX_SILENT});
    board.rules.forEach(rule => { rule.unit = unit; });
    board.alarms = board.alarms.filter(alarm => !alarm.maintenance);
    board.problem = '';
  } catch (error) {
    if (!(error instanceof Refusal) || error.status === 503) throw error;
    board.problem = error.message;
  }
}

/** @type {(id: string) => Alarm[]} */
export const alarmsOf = id => board.alarms.filter(alarm => canonical(alarm.sensor) === canonical(id));

/** @type {() => string[]} Returns the ids that have an open alarm. */
export const alarmed = () => [...new Set(board.alarms.map(alarm => alarm.sensor).filter(id => id))];

/** @type {(sensor: Sensor) => number | undefined} Returns the silence limit in seconds, or undefined if no rule monitors the sensor. */
export const silenceLimitOf = ({newestId, ids}) => [newestId, ...ids].map(id => board.silence_limits[id]).find(Number.isFinite);

/** @type {() => Snooze[]} */
export const maintenanceWindows = () => board.snoozes.filter(snooze => snooze.until_recovered);

/** @type {(name: string) => boolean} */
export const isInMaintenance = name => maintenanceWindows().some(snooze => snooze.name === name);
