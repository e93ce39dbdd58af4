// A sensor at a glance: the state that the peer gives it, in words. Tiles, list and wall all draw this, so they agree.

import {isHousekeeping, wordsOf} from './kinds.js';
import {amount, converted, described, isDerived, isTemperature, length, rawValuesOf} from './units.js';

export const WRONG_CLOCK_S = 60;
const UNSET_CLOCK_S = 20 * 365 * 86_400;
/** The value by which a flag says that the battery is low. */
const LOW = new Map([['battery_ok', 0], ['battery_low', 1]]);
/** @type {Level[]} */
const WORST_FIRST = ['ringing', 'handled', 'beyond', 'quiet', 'maintenance', 'within', 'unjudged'];

/** @param {Alarm} alarm */
export const isRinging = alarm => alarm.state === 'raised' && !alarm.snoozed;

/**
 * @param {Limit} limit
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
  const limitsOf = (/** @type {string} */ name) => limited.includes(name)
    ? limitsText(watch.limits.filter(limit => limit.quantity === name), wordsOf(sensor.id, name, values.get(name))) : '';
  const isOld = sensor.state === 'silent' || sensor.state !== 'ok' && watch.isQuiet, age = ageOf(sensor, watch, isOld);
  const [level, status] = shownState(sensor, values, quantity, watch, now);
  const bounds = watch.limits.filter(limit => limit.quantity === quantity).flatMap(limit => [limit.low, limit.high])
    .filter(bound => bound !== null).map(bound => converted(quantity, bound));
  return {sensor, quantity, level, status, age, isOld, isUnwatched: watch.isUnwatched, battery: batteryOf(values),
    bounds: [...new Set(bounds)],
    limits: limitsOf(quantity), allLimits: limited.map(name => `${described(name).label} ${limitsOf(name)}`)};
}

/**
 * What is shown large: what is in trouble, or else what is watched. A weak battery does not hide the temperature.
 *
 * @param {Sensor} sensor
 * @param {Map<string, number>} values
 * @param {Watch} watch
 */
function mainQuantity(sensor, values, {alarms, limits}) {
  const names = [...values.keys()], broken = limits.filter(limit => sideOf(limit, values.get(limit.quantity)));
  return [...[...alarms, ...broken].map(one => one.quantity), ...names.filter(name => limits.some(limit => limit.quantity === name)),
    ...names.filter(name => !isDerived(sensor, name))].find(name => name && !isHousekeeping(name)) ?? names[0];
}

/** @type {(sensor: Sensor, watch: Watch, isOld: boolean) => string} */
function ageOf({age_seconds: age, quiet_since: quiet}, {isSending, isCopying}, isOld) {
  if (isCopying && isOld) return 'old value, copying history';
  if (age > UNSET_CLOCK_S) return 'clock was not set';
  if (age < -WRONG_CLOCK_S) return `clock ${length(-age)} ahead`;
  if (quiet && isSending) return `timestamps ${length(age)} behind`;
  if (!isOld) return length(age) + ' ago';
  return !quiet && isSending ? 'no new value' : `silent for ${length(age)}`; // it may go on without the quantity that is watched
}

/** @type {(sensor: Sensor, values: Map<string, number>, quantity: string, watch: Watch, now: number) => [Level, string]} */
function shownState({state}, values, quantity, {alarms, limits, isSnoozed, isInMaintenance}, now) {
  const alarm = alarms.find(isRinging) ?? alarms[0];
  if (alarm && !isRinging(alarm)) return ['handled', alarm.snoozed ? 'Alarm, snoozed' : 'Acknowledged'];
  if (alarm?.quantity && alarm.quantity !== quantity) return ['ringing', topicOf(alarm.quantity) + ' alarm'];
  if (alarm) return ['ringing', 'Alarm for ' + length((now - Date.parse(alarm.since)) / 1000)];
  if (isInMaintenance) return ['maintenance', 'In maintenance'];
  if (state === 'alarm') return ['ringing', 'Alarm']; // it has come since the alarms were asked for
  if (state === 'silent') return ['quiet', ''];
  if (state === 'past_limit') {
    const broken = limits.find(limit => sideOf(limit, values.get(limit.quantity)))?.quantity ?? quantity;
    return ['beyond', broken === quantity ? 'Past its limit' : topicOf(broken) + ' past its limit'];
  }
  if (isSnoozed) return ['unjudged', 'Snoozed']; // green would say that a thaw rings
  // A rule about its battery or its silence does not say that a fridge is cold, and neither does one whose hours have not come.
  const own = limits.filter(limit => limit.quantity === quantity);
  return [state === 'ok' && own.length && !own.some(limit => sideOf(limit, values.get(quantity))) ? 'within' : 'unjudged', ''];
}

/** @type {(quantity: string) => string} what a quantity tells about: "Battery" for "Battery OK" */
const topicOf = quantity => described(quantity).label.replace(/ (ok|low)$/i, '');

/** @type {(quantity: string, words: string[], value: number) => string} a state with what it is of, unless its words say that */
export function stateText(quantity, words, value) {
  if (LOW.has(quantity)) return LOW.get(quantity) === value ? 'battery low' : 'battery OK';
  const [topic, ...own] = [topicOf(quantity), ...words].map(text => text.toLowerCase());
  const rest = topic.split(' ').filter(word => !own.includes(word));
  return [...rest, own[value]].join(' ').replace(/\bok$/, 'OK');
}

/**
 * The tightest of the limits that always hold; without any, of those that hold at times.
 *
 * @param {Limit[]} limits of one quantity
 * @param {string[] | null} words for 0 and 1, if it is a state
 */
function limitsText(limits, words) {
  const always = limits.filter(limit => !limit.during), some = always.length ? always : limits.slice(0, 1), {quantity} = limits[0];
  const low = Math.max(...some.map(limit => limit.low ?? -Infinity)), high = Math.min(...some.map(limit => limit.high ?? Infinity));
  const decimals = isTemperature(quantity) || described(quantity).temperature ? 2 : 6;
  const [from, to] = [low, high].map(value => Number(converted(quantity, value).toFixed(decimals)));
  let range = `${from} to ${to}`;
  if (low === -Infinity) range = `≤ ${to}`;
  else if (high === Infinity) range = `≥ ${from}`;
  const text = words ? words[high < 1 ? 0 : 1].toLowerCase() : `${range}\u00a0${described(quantity).unit}`.trim();
  return text + (always.length ? '' : ', on a schedule');
}

/** @param {Map<string, number>} values */
function batteryOf(values) {
  const names = [...values.keys()].filter(name => described(name).battery);
  if (names.some(name => LOW.get(name) === values.get(name))) return 'low';
  const level = names.find(name => described(name).unit === '%') ?? names.find(name => !LOW.has(name) && described(name).kind !== 'state');
  if (level) return amount(converted(level, values.get(level)), level);
  return names.some(name => LOW.has(name)) ? 'OK' : '';
}

/** @param {Glance} one */
export const isInAlarm = ({level}) => level === 'ringing' || level === 'handled';

/** @type {(all: Glance[]) => Glance[]} those without trouble keep their order */
export function troubleFirst(all) {
  const rank = (/** @type {Glance} */ {level}) => Math.min(WORST_FIRST.indexOf(level), WORST_FIRST.indexOf('within'));
  return [...all].sort((a, b) => rank(a) - rank(b));
}

/** @type {(all: Glance[], favourites: string[]) => Group[]} one group without a title if no sensor has a place */
export function byPlace(all, favourites) {
  const places = [...new Set(all.map(one => one.sensor.place))].filter(place => place)
    .sort((a, b) => a.localeCompare(b, 'en', {numeric: true}));
  if (!places.length) return [{title: '', members: all}];
  const starred = all.filter(one => favourites.includes(one.sensor.id)), rest = all.filter(one => !starred.includes(one));
  return [{title: 'Favourites', members: starred},
    ...[...places, null].map(place => ({title: place ?? 'No place yet', members: rest.filter(one => one.sensor.place === place)}))]
    .filter(group => group.members.length);
}
