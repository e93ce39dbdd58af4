// Describes an open alarm in the viewer's unit and time zone. The banner and the dialogs use these descriptions, so they agree.

import {probeLabel} from '../common/probelabels.js';
import {now} from '../common/server.js';
import {amount, converted, described, isTemperature, moment} from '../common/units.js';
import {board, withHostZone} from '../model/board.js';
import {sideOf, stateText} from '../model/glance.js';
import {wordsOf} from '../model/kinds.js';
import {limitOf, valueIn} from '../model/monitored.js';
import {isPair, livingProbes, lostProbe} from '../model/probes.js';
import {canonical, nameOf, sensorOf} from '../model/sensors.js';
import {scaleOf} from './fields.js';

/** @typedef {{sensor?: string, name?: string, host?: string}} Subject */
/** @typedef {{quantity: string, low?: number | null, high?: number | null}} Bounds */
/**
 * @typedef {object} Excursion the current state of an alarm about a limit
 * @property {string} label the column's label, or empty for the temperature
 * @property {string} value the value with its unit, or a state such as "door open"
 * @property {string} side "above" or "below"; empty for a state
 * @property {string} limit such as "-15.0 °C"; empty for a state
 * @property {boolean} isBack whether the value is within its limits again
 * @property {boolean} isOld whether the value comes from a probe that has stopped reporting
 */

/** @type {(time: string) => string} */
export const at = time => moment(Date.parse(time), now());

/** @type {(id: string) => string} */
const placeSuffix = id => sensorOf(id)?.place ? ` (${sensorOf(id).place})` : '';

/** @type {(subject: Subject) => string} */
export const sensorName = ({sensor, name}) => name && !isPair(sensorOf(sensor)) ? name : nameOf(sensor);

/** @type {(subject: Subject) => string} Names the sensor with its place, or else the host, or else the group. */
export function subjectOf(subject) {
  if (subject.sensor) return sensorName(subject) + placeSuffix(subject.sensor);
  return subject.host ? 'host ' + subject.host : 'the group';
}

/** @type {(text: string, subject: Subject) => string} Adds the sensor's place to a sentence of the peer. */
export function placed(text, {sensor}) {
  const name = nameOf(sensor);
  if (text.startsWith(name + ' ')) return name + placeSuffix(sensor) + text.slice(name.length);
  return text.replace(/\.?$/, end => placeSuffix(sensor) + end);
}

/** @type {(id: string) => boolean} */
export const isLostProbe = id => lostProbe(sensorOf(id), id) !== undefined;

/** @type {(id: string) => boolean} */
const isSilent = id => !livingProbes(sensorOf(id)).length && board.quiet.some(one => canonical(one.sensor) === canonical(id));

/** @type {(alarm: Alarm) => Rule | undefined} */
export const ruleOf = alarm => board.rules.find(one => one.rule === alarm.rule);

/** @type {(alarm: Alarm) => boolean} Returns whether a whole sensor or probe is silent, and not only one of its quantities. */
export const isSilence = alarm => Boolean(alarm.sensor) && ['silent', 'quiet'].includes(alarm.kind) && !ruleOf(alarm)?.quantity;

/** @type {(alarm: Alarm) => Bounds | undefined} Until the sensor's limits are loaded, the rule's own quantity has to do. */
function boundsOf(alarm) {
  const rule = alarm.kind === 'limit' ? ruleOf(alarm) : undefined;
  return rule && (limitOf(alarm) ?? {...rule, quantity: alarm.quantity});
}

/**
 * Returns the silent probe whose last value keeps an alarm open, if the others are good.
 *
 * @type {(alarm: Alarm, bounds: Bounds) => Probe | undefined}
 */
function silentBadProbe(alarm, bounds) {
  /** @type {Sensor | undefined} */
  const sensor = sensorOf(alarm.sensor);
  const living = livingProbes(sensor);
  const isBad = (/** @type {Probe} */ probe) => sideOf(bounds, valueIn(probe, bounds.quantity));
  return living.length && !living.some(isBad) ? sensor.probes.find(probe => probe.role === 'silent' && isBad(probe)) : undefined;
}

/**
 * Returns the current value, since the alarm's own is from the time when it was raised. If the alarm's probe has failed, the good value of
 * the other probe does not show that the sensor has recovered.
 *
 * @type {(alarm: Alarm, bounds: Bounds) => number | null}
 */
function shownValue(alarm, bounds) {
  const source = silentBadProbe(alarm, bounds) ?? sensorOf(alarm.sensor), own = bounds.quantity === alarm.quantity ? alarm.value : null;
  return (source ? valueIn(source, bounds.quantity) : null) ?? own;
}

/**
 * Returns the value that an acknowledgement covers, however long its dialog stays open. If the tile's value is good, another probe may be
 * the bad one. The peer expects the rule's quantity, and another column may have another unit.
 *
 * @type {(alarm: Alarm) => number | null}
 */
export function seenValue(alarm) {
  const bounds = boundsOf(alarm);
  return bounds?.quantity === alarm.quantity && sideOf(bounds, shownValue(alarm, bounds)) ? shownValue(alarm, bounds) : alarm.value;
}

/** @type {(alarm: Alarm) => Excursion | null} Returns null for other kinds of alarm, or if the rule, sensor or value is unknown. */
export function excursionOf(alarm) {
  const bounds = boundsOf(alarm), current = bounds && shownValue(alarm, bounds);
  if (!sensorOf(alarm.sensor) || !Number.isFinite(current)) return null;
  const {quantity} = bounds, label = [quantity, alarm.quantity].includes('temperature_c') ? '' : described(quantity).label;
  const isBack = !sideOf(bounds, current), isOld = isSilent(alarm.sensor) || silentBadProbe(alarm, bounds) !== undefined;
  const words = wordsOf(alarm.sensor, quantity, current);
  if (words) return {label, value: stateText(quantity, words, current), side: '', limit: '', isBack, isOld};
  const side = sideOf(bounds, current) || sideOf(ruleOf(alarm), alarm.value) || 'above';
  const scale = scaleOf(quantity);
  const [value, limit] = [current, side === 'above' ? bounds.high : bounds.low].map(raw => amount(converted(scale, raw), scale));
  return {label, value, side, limit, isBack, isOld};
}

/** @type {(silent: {sensor?: string, since: string}) => string} */
export const lostProbeSentence = ({sensor, since}) =>
  `${subjectOf({sensor})}: its ${probeLabel(sensor)} has been silent since ${at(since)}. Monitoring continues with the other probe.`;

/** @param {Alarm} alarm */
function silenceSentence(alarm) {
  if (isLostProbe(alarm.sensor)) return lostProbeSentence(alarm);
  const probe = isPair(sensorOf(alarm.sensor)) ? ': its ' + probeLabel(alarm.sensor) : '';
  return `${subjectOf(alarm)}${probe} has been silent since ${at(alarm.since)}.`;
}

/** @type {(alarm: Alarm, excursion: Excursion) => string} */
function excursionSentence(alarm, {label, value, side, limit, isBack, isOld}) {
  const name = subjectOf(alarm), since = at(alarm.since);
  if (!limit && isBack) return `${name}: ${value} again, after a problem that began at ${since}. The alarm clears if it stays that way.`;
  if (!limit) return `${name}: ${value} since ${since}.`;
  const who = label ? `${name}: ${label}` : name;
  if (isBack) return `${who} is back at ${value}. It was ${side} ${limit} starting at ${since}, and the alarm has not cleared yet.`;
  return `${who} ${isOld ? 'was last' : 'is'} at ${value}, ${side} ${limit} since ${since}.`;
}

/** @param {Alarm} alarm */
function unchangedSentence(alarm) {
  const {quantity} = alarm, who = subjectOf(alarm) + (quantity === 'temperature_c' ? '' : ': ' + described(quantity).label);
  return `${who} is at ${amount(converted(quantity, alarm.value), quantity)}, unchanged since ${at(alarm.since)}.`;
}

/**
 * Returns a sentence that agrees with the tile. The peer's own sentence has the value at the time of the alarm, in the group's unit and in
 * its host's time zone, so it serves only for the rarer kinds.
 *
 * @param {Alarm} alarm
 */
export function sentenceOf(alarm) {
  if (isSilence(alarm)) return silenceSentence(alarm);
  if (alarm.kind === 'unchanged' && isTemperature(alarm.quantity) && alarm.value !== null) return unchangedSentence(alarm);
  const excursion = excursionOf(alarm);
  return excursion ? excursionSentence(alarm, excursion) : placed(withHostZone(alarm.text), alarm).replace(/\.?$/, '.');
}
