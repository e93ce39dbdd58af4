// Warns about the side effects of changing a limit: each rule raises its own alarm, and a pattern rule covers several sensors.

import {names} from '../common/dom.js';

/** @typedef {{sensors: Sensor[], limits: Limit[], rules: Rule[]}} Known the group's sensors, limits and rules */

const MAX_NAMED = 6;

/** @type {(sensor: Sensor, limit: Limit) => boolean} */
const hasLimit = (sensor, limit) => sensor.ids.includes(limit.sensor);

/** @type {(rules: Rule[], limits: Limit[]) => Rule[]} Returns the rules that set these limits. */
export const rulesBehind = (rules, limits) => rules.filter(({rule}) => limits.some(limit => limit.rule === rule));

/** @type {(known: Known, rule: Rule, chosen: string) => string} */
function sensorsWarning({sensors, limits}, rule, chosen) {
  const own = limits.filter(limit => limit.rule === rule.rule);
  const monitored = sensors.filter(sensor => own.some(limit => hasLimit(sensor, limit))).map(sensor => sensor.name);
  if (chosen === rule.name) {
    return monitored.length > 1 ? `This limit applies to ${names(monitored, MAX_NAMED)}. A change affects all of them.` : '';
  }
  const dropped = monitored.filter(name => name !== chosen);
  return dropped.length ? `${names(dropped, MAX_NAMED)} will lose this limit.` : '';
}

/** @type {(known: Known, edited: Rule | undefined, chosen: string, quantity: string) => string} */
function rulesWarning({sensors, limits, rules}, edited, chosen, quantity) {
  const sensor = sensors.find(one => one.name === chosen);
  const own = limits.filter(limit => sensor && hasLimit(sensor, limit) && limit.quantity === quantity && limit.rule !== edited?.rule);
  const texts = rulesBehind(rules, own).map(rule => rule.limit_text);
  if (!texts.length) return '';
  const remedy = edited ? '' : ' To widen that limit, use “Change the limit” under ⋯ on its tile.';
  return `${chosen} has another limit, which still raises alarms: ${texts.join(', and ')}.${remedy}`;
}

/**
 * Returns the warning to show in the rule form, or '' if there is none.
 *
 * @param {Known} known
 * @param {Rule | undefined} edited the rule being edited, or undefined for a new rule
 * @param {{sensor: string, quantity: string}} chosen the form's sensor name or pattern, and its quantity (empty unless the rule sets a
 *   limit)
 */
export function cautionFor(known, edited, {sensor, quantity}) {
  return [edited && sensorsWarning(known, edited, sensor), rulesWarning(known, edited, sensor, quantity)].filter(text => text).join(' ');
}

/** @type {typeof cautionFor} Returns the warning for changing a pattern rule for only one of its sensors. */
export function cautionForOne(known, pattern, {sensor, quantity}) {
  const effect = `Unless you only tighten the limit, future sensors will no longer be covered by ${pattern.name}.`;
  return `${effect} ${rulesWarning(known, pattern, sensor, quantity)}`.trim();
}
