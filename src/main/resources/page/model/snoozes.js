// Finds the snooze that applies to a sensor, and says how long it lasts.

import {matches} from './topics.js';
import {moment} from '../common/units.js';

/**
 * Returns the snooze that ends last among those that match the sensor's name or ids, and so suppress all its alarms.
 *
 * @type {(sensor: Sensor, snoozes: Snooze[]) => Snooze | undefined}
 */
export function snoozeOf({name, ids}, snoozes) {
  return snoozes.filter(snooze => [name, ...ids].some(word => matches(snooze.sensor, word)))
    .sort((a, b) => Date.parse(b.until) - Date.parse(a.until))[0];
}

/** @type {(snooze: Snooze, time: number) => string} Describes when a snooze ends, such as "until 14:30". */
export function untilText(snooze, time) {
  return `until ${moment(Date.parse(snooze.until), time)}${snooze.until_recovered ? ' at the latest' : ''}`;
}
