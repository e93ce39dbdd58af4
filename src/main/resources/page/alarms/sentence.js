// Describes an open alarm in the viewer's unit and time zone. The banner and the dialogs use these descriptions, so they agree.

import {probeLabel} from '../common/probelabels.js';
import {now} from '../common/server.js';
import {amount, converted, described, moment, rawValuesOf} from '../common/units.js';
import {board} from '../model/board.js';
import {sideOf, stateText} from '../model/glance.js';
import {wordsOf} from '../model/kinds.js';
import {isPair, livingProbes, lostProbe} from '../model/probes.js';
import {canonical, nameOf, sensorOf} from '../model/sensors.js';

/** @typedef {{sensor?: string, name?: string, host?: string}} Subject */
/**
 * @typedef {object} Excursion the current state of an alarm about a limit
 * @property {string} value the value with its unit, or a state such as "door open"
 * @property {string} limit such as "above -15.0 °C"; empty for a state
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
const ruleOf = alarm => board.rules.find(one => one.rule === alarm.rule);

/** @type {(alarm: Alarm) => boolean} Returns whether a whole sensor or probe is silent, and not only one of its quantities. */
export const isSilence = alarm => Boolean(alarm.sensor) && ['silent', 'quiet'].includes(alarm.kind) && !ruleOf(alarm)?.quantity;

/** @type {(alarm: Alarm, value: number) => string} Returns the side on which the value is past the alarm's limit, or ''. */
function sidePassed(alarm, value) {
  const rule = alarm.kind === 'limit' ? ruleOf(alarm) : undefined;
  return rule ? sideOf(rule, value) : '';
}

/** @type {(source: Probe, alarm: Alarm) => number | undefined} */
const valueIn = (source, alarm) => rawValuesOf(source).find(([quantity]) => quantity === alarm.quantity)?.[1];

/** @type {(alarm: Alarm) => Probe | undefined} Returns the silent probe whose last value keeps an alarm open, if the others are good. */
function silentBadProbe(alarm) {
  /** @type {Sensor | undefined} */
  const sensor = sensorOf(alarm.sensor);
  const living = livingProbes(sensor);
  const isBad = (/** @type {Probe} */ probe) => sidePassed(alarm, valueIn(probe, alarm));
  return living.length && !living.some(isBad) ? sensor.probes.find(probe => probe.role === 'silent' && isBad(probe)) : undefined;
}

/**
 * Returns the current value, since the alarm's own is from the time when it was raised. If the alarm's probe has failed, the good value of
 * the other probe does not show that the sensor has recovered.
 *
 * @type {(alarm: Alarm) => number | null}
 */
function shownValue(alarm) {
  const source = silentBadProbe(alarm) ?? sensorOf(alarm.sensor);
  return (source ? valueIn(source, alarm) : null) ?? alarm.value;
}

/**
 * Returns the value that an acknowledgement covers, however long its dialog stays open. If the tile's value is good, another probe may be
 * the bad one.
 *
 * @type {(alarm: Alarm) => number | null}
 */
export const seenValue = alarm => sidePassed(alarm, shownValue(alarm)) ? shownValue(alarm) : alarm.value;

/** @type {(alarm: Alarm) => Excursion | null} Returns null for other kinds of alarm, or if the rule, sensor or value is unknown. */
export function excursionOf(alarm) {
  const rule = ruleOf(alarm), current = shownValue(alarm), {quantity} = alarm;
  if (alarm.kind !== 'limit' || !rule || !sensorOf(alarm.sensor) || !Number.isFinite(current)) return null;
  const isBack = !sideOf(rule, current), isOld = isSilent(alarm.sensor) || silentBadProbe(alarm) !== undefined;
  const words = wordsOf(alarm.sensor, quantity, current);
  if (words) return {value: stateText(quantity, words, current), limit: '', isBack, isOld};
  const side = sideOf(rule, current) || sideOf(rule, alarm.value) || 'above';
  const [value, limit] = [current, side === 'above' ? rule.high : rule.low].map(raw => amount(converted(quantity, raw), quantity));
  return {value, limit: `${side} ${limit}`, isBack, isOld};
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
function excursionSentence(alarm, {value, limit, isBack, isOld}) {
  const name = subjectOf(alarm), since = at(alarm.since);
  if (!limit && isBack) return `${name}: ${value} again, after a problem that began at ${since}. The alarm clears if it stays that way.`;
  if (!limit) return `${name}: ${value} since ${since}.`;
  const who = alarm.quantity === 'temperature_c' ? name : `${name}: ${described(alarm.quantity).label}`;
  if (isBack) return `${who} is back at ${value}. It was ${limit} starting at ${since}, and the alarm has not cleared yet.`;
  return `${who} ${isOld ? 'was last' : 'is'} at ${value}, ${limit} since ${since}.`;
}

/**
 * Returns a sentence that agrees with the tile. The peer's own sentence has the value at the time of the alarm, in the group's unit and in
 * its host's time zone, so it serves only for the rarer kinds.
 *
 * @param {Alarm} alarm
 */
export function sentenceOf(alarm) {
  if (isSilence(alarm)) return silenceSentence(alarm);
  const excursion = excursionOf(alarm);
  return excursion ? excursionSentence(alarm, excursion) : placed(alarm.text, alarm).replace(/\.?$/, '.');
}
