// Describes a sensor's state in words. The tiles, the list and the wall display all use this description, so they agree.

import {names as listText} from '../common/dom.js';
import {isHousekeeping, wordsOf} from './kinds.js';
import {amount, capital, converted, described, isDerived, isTemperature, length, rawValuesOf, zoneId} from '../common/units.js';

export const WRONG_CLOCK_S = 60;
export const NO_PLACE = 'No place yet';
const UNSET_CLOCK_S = 20 * 365 * 86_400;
const MAX_SCHEDULES = 3;
/** For each battery flag, the value that means that the battery is low. */
export const LOW_BATTERY = new Map([['battery_ok', 0], ['battery_low', 1]]);
/** @type {Level[]} */
const WORST_FIRST = ['ringing', 'handled', 'beyond', 'quiet', 'maintenance', 'within', 'unjudged'];

/** @param {Alarm} alarm */
export const isRinging = alarm => alarm.state === 'raised' && !alarm.snoozed;

/**
 * @param {{low?: number | null, high?: number | null}} limit
 * @param {number} value
 * @returns {'above' | 'below' | ''}
 */
export function sideOf({low, high}, value) {
  if (high !== null && value > high) return 'above';
  if (low !== null && value < low) return 'below';
  return '';
}

/**
 * @param {Sensor} sensor
 * @param {Watch} watch
 * @param {number} now
 * @returns {Glance}
 */
export function glance(sensor, watch, now) {
  /** @type {Map<string, number>} */
  const values = new Map(rawValuesOf(sensor).map(([name, value]) => [name, value]));
  const quantity = mainQuantity(sensor, values, watch), limited = [...new Set(watch.limits.map(limit => limit.quantity))];
  const wordsFor = (/** @type {string} */ name) => wordsOf(sensor.id, name, values.get(name));
  const limitsOf = (/** @type {string} */ name) => limited.includes(name)
    ? (wordsFor(name) ? 'should be ' : '') + limitsText(watch.limits.filter(limit => limit.quantity === name), wordsFor(name)) : '';
  const labelOf = (/** @type {string} */ name) => wordsFor(name) ? subjectOf(name, wordsFor(name)) : described(name).label;
  const isOld = sensor.state === 'silent' || sensor.state !== 'ok' && watch.isQuiet, age = ageOf(sensor, watch, isOld);
  const [level, status] = shownState(sensor, values, quantity, watch, now);
  const bounds = watch.limits.filter(limit => limit.quantity === quantity).flatMap(limit => [limit.low, limit.high])
    .filter(bound => bound !== null).map(bound => converted(quantity, bound));
  return {sensor, quantity, level, status, age, isOld, isUnwatched: watch.isUnwatched, battery: batteryOf(values),
    bounds: [...new Set(bounds)],
    limits: limitsOf(quantity), allLimits: limited.map(name => capital(`${labelOf(name)} ${limitsOf(name)}`.trim()))};
}

/**
 * Returns the quantity to show in large type, preferring one in alarm or past a limit, and then a monitored one. Housekeeping values are a
 * last resort, so a weak battery does not displace the temperature.
 *
 * @param {Sensor} sensor
 * @param {Map<string, number>} values
 * @param {Watch} watch
 */
function mainQuantity(sensor, values, {alarms, limits}) {
  const names = [...values.keys()], breached = limits.filter(limit => sideOf(limit, values.get(limit.quantity)));
  return [...[...alarms, ...breached].map(one => one.quantity), ...names.filter(name => limits.some(limit => limit.quantity === name)),
    ...names.filter(name => !isDerived(sensor, name))].find(name => name && !isHousekeeping(name)) ?? names[0];
}

/** @type {(sensor: Sensor, watch: Watch, isOld: boolean) => string} */
function ageOf({age_seconds: age, quiet_since: quiet, cameLate}, {isSending, isCopying}, isOld) {
  if (isCopying && isOld) return 'old value, copying history';
  if (age > UNSET_CLOCK_S) return 'clock was not set';
  if (age < -WRONG_CLOCK_S) return `clock ${length(-age)} ahead`;
  if (quiet && isSending && cameLate) return `timestamps ${length(age)} behind`;
  if (!isOld) return length(age) + ' ago';
  // A sensor may keep sending readings that lack the monitored quantity.
  return !quiet && isSending ? 'no new value' : `silent for ${length(age)}`;
}

/** @type {(sensor: Sensor, values: Map<string, number>, quantity: string, watch: Watch, now: number) => [Level, string]} */
function shownState({state}, values, quantity, {alarms, limits, isSnoozed, isInMaintenance}, now) {
  const alarm = alarms.find(isRinging) ?? alarms[0];
  if (alarm && !isRinging(alarm)) return ['handled', alarm.snoozed ? 'Alarm, snoozed' : 'Acknowledged'];
  if (alarm?.quantity && alarm.quantity !== quantity) return ['ringing', topicOf(alarm.quantity) + ' alarm'];
  if (alarm) return ['ringing', 'Alarm for ' + length((now - Date.parse(alarm.since)) / 1000)];
  if (isInMaintenance) return ['maintenance', 'In maintenance'];
  if (state === 'alarm') return ['ringing', 'Alarm']; // The alarm was raised after /alarms was last fetched.
  if (state === 'silent') return ['quiet', ''];
  if (state === 'past_limit') {
    const breached = limits.find(limit => sideOf(limit, values.get(limit.quantity)))?.quantity ?? quantity;
    return ['beyond', breached === quantity ? 'Past its limit' : topicOf(breached) + ' past its limit'];
  }
  if (isSnoozed) return ['unjudged', 'Snoozed']; // Green would imply that a thaw raises an alarm.
  // Show green only if this quantity is within limits of its own. The state 'ok' is not enough, because it may come from a rule about
  // the battery or silence, or from a rule that is outside its scheduled hours.
  const own = limits.filter(limit => limit.quantity === quantity);
  return [state === 'ok' && own.length && !own.some(limit => sideOf(limit, values.get(quantity))) ? 'within' : 'unjudged', ''];
}

/** @type {(quantity: string) => string} Returns a quantity's label without "OK" or "low": "Battery" for "Battery OK". */
const topicOf = quantity => described(quantity).label.replace(/ (ok|low)$/i, '');

/** @type {(quantity: string, words: string[]) => string} Returns a state's label without its words: "door" for "Door open". */
function subjectOf(quantity, words) {
  const own = words.map(word => word.toLowerCase());
  return topicOf(quantity).toLowerCase().split(' ').filter(word => !own.includes(word)).join(' ');
}

/**
 * Describes an on/off value together with its subject, such as "door open". `words` holds the words for 0 and 1.
 *
 * @type {(quantity: string, words: string[], value: number) => string}
 */
export function stateText(quantity, words, value) {
  if (LOW_BATTERY.has(quantity)) return LOW_BATTERY.get(quantity) === value ? 'battery low' : 'battery OK';
  return `${subjectOf(quantity, words)} ${words[value].toLowerCase()}`.trim().replace(/\bok$/, 'OK');
}

/**
 * Describes the tightest range of the limits that always apply. If every limit has a schedule, says when each one applies.
 *
 * @param {Limit[]} limits the limits of one quantity
 * @param {string[] | null} words the words for 0 and 1, or null unless the quantity is an on/off state
 */
function limitsText(limits, words) {
  const always = limits.filter(limit => !limit.during);
  if (always.length) return rangeText(always, words);
  const schedules = [...new Set(limits.map(limit => limit.during))];
  return listText(schedules.map(during => {
    const hours = during.split(' ').filter(part => part !== zoneId).join(' ');
    return `${rangeText(limits.filter(limit => limit.during === during), words)} (${hours})`;
  }), MAX_SCHEDULES);
}

/** @type {(limits: Limit[], words: string[] | null) => string} Describes the range that satisfies all of these limits. */
function rangeText(limits, words) {
  const {quantity} = limits[0];
  const low = Math.max(...limits.map(limit => limit.low ?? -Infinity)), high = Math.min(...limits.map(limit => limit.high ?? Infinity));
  const decimals = isTemperature(quantity) || described(quantity).temperature ? 2 : 6;
  const [from, to] = [low, high].map(value => Number(converted(quantity, value).toFixed(decimals)));
  let range = `${from} to ${to}`;
  if (low === -Infinity) range = `≤ ${to}`;
  else if (high === Infinity) range = `≥ ${from}`;
  return words ? words[high < 1 ? 0 : 1].toLowerCase() : `${range}\u00a0${described(quantity).unit}`.trim();
}

/** @param {Map<string, number>} values */
function batteryOf(values) {
  const names = [...values.keys()].filter(name => described(name).battery);
  if (names.some(name => LOW_BATTERY.get(name) === values.get(name))) return 'low';
  const level = names.find(name => described(name).unit === '%')
    ?? names.find(name => !LOW_BATTERY.has(name) && described(name).kind !== 'state');
  if (level) return amount(converted(level, values.get(level)), level);
  return names.some(name => LOW_BATTERY.has(name)) ? 'OK' : '';
}

/** @param {Glance} one */
export const isInAlarm = ({level}) => level === 'ringing' || level === 'handled';

/** @type {(all: Glance[]) => Glance[]} Sorts sensors by severity, worst first. Sensors without a problem keep their order. */
export function problemsFirst(all) {
  const rank = (/** @type {Glance} */ {level}) => Math.min(WORST_FIRST.indexOf(level), WORST_FIRST.indexOf('within'));
  return [...all].sort((a, b) => rank(a) - rank(b));
}

/** @type {(a: string, b: string) => number} */
export const comparePlaces = (a, b) => a.localeCompare(b, 'en', {numeric: true});

/**
 * Groups sensors by place, with the favourites first. Returns one untitled group if no sensor has a place.
 *
 * @type {(all: Glance[], favourites: string[]) => Group[]}
 */
export function byPlace(all, favourites) {
  const places = [...new Set(all.map(one => one.sensor.place))].filter(place => place).sort(comparePlaces);
  if (!places.length) return [{title: '', members: all}];
  const starred = all.filter(one => favourites.includes(one.sensor.id)), rest = all.filter(one => !starred.includes(one));
  return [{title: 'Favourites', members: starred},
    ...[...places, null].map(place => ({title: place ?? NO_PLACE, members: rest.filter(one => one.sensor.place === place)}))]
    .filter(group => group.members.length);
}
