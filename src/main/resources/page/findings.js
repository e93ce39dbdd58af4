// What stands on top of the page: one line for each cause. The peer decides whether all is well; this only chooses words and colour.

import {capital} from './units.js';

/**
 * @typedef {{kind: string, severity: string, subject: string, text: string, remedy: string, candidates?: string[],
 *   command?: string}} Finding
 */

const MOST_ON_WALL = 5;
const TEST_COMMAND = 'peer alarm test';
const TEST_BUTTON = '“Send a test” under Alarms';
/** With these, an alarm reaches nobody. */
const RED = ['channel_failing', 'channel_gone', 'rule_without_channel', 'too_many_alarms'];
/** With these, a thaw of some sensor would ring no phone. */
const UNWATCHED = ['sensor_quiet', 'no_value', 'no_limit', 'limit_far', 'rule_without_sensor', 'probe_unwatched', 'snoozed', 'cannot_judge',
  'no_channel', 'bluetooth_deaf', 'sensors_refused', 'host_stalled', 'phone_unanswered'];
/** The peer's remedies name commands. These are for the kinds that the page has a button for. */
const WITH_BUTTONS = new Map([
  ['host_missing', 'start it, or retire it under Hosts'],
  ['host_retired', 'press “Undo retiring” under Hosts, unless you are about to switch it off'],
  ['rule_without_sensor', 'connect the sensor, or edit the rule under Alarms'],
  ['no_limit', 'press ⋯ on its tile, and then “Set a limit”'],
  ['no_rule', 'press “Set a limit” on a tile, or hide a sensor that you do not need (press ⋯, then “More”)'],
  ['limit_far', 'press ⋯ on its tile, choose “Change the limit”, and check the minus sign and the unit'],
  ['silence_limit_long', 'make the sensor report more often, or add an “is silent” rule under Alarms'],
  ['snoozed', 'wait, or end the snooze under Alarms'],
  ['calibration_due', 'have it calibrated, and record the calibration (press ⋯ on its tile, then “More”)'],
  ['calibration_overdue', 'have it calibrated, and record the calibration (press ⋯ on its tile, then “More”)'],
  ['probe_missing', 'repair the probe, give a replacement the same name, or separate the missing probe from the sensor'
    + ' (press ⋯ on the tile, then “More”)'],
  ['probe_unwatched', 'if so, give the new probe the old probe’s name under ⋯ on its tile; otherwise give it a rule, or hide it'],
]);

/** @param {string} text */
const stopped = text => text.replace(/\.?$/, '.');
/** @param {Finding} finding a name at the beginning keeps its spelling */
const what = ({text, subject}) => stopped(subject && text.startsWith(subject) || /^\S+:/.test(text) ? text : capital(text));

/** @type {(finding: Finding) => string} Returns the remedy, with a button in place of the command if the dashboard has one. */
function remedyOf({kind, subject, remedy, command}) {
  if (!command) return WITH_BUTTONS.get(kind) ?? remedy;
  if (kind === 'phone_unanswered') {
    const button = command === TEST_COMMAND ? TEST_BUTTON : `“Edit” beside ${subject} under Alarms`;
    return `check the ntfy app on ${subject ? 'that phone' : 'each phone'}, test it with ${button}, and tap “I hear it”`;
  }
  return command === TEST_COMMAND ? remedy.replace(command, TEST_BUTTON) : remedy;
}

/** @type {(finding: Finding) => Cause} */
export function causeOf(finding) {
  const remedy = remedyOf(finding);
  return {level: RED.includes(finding.kind) ? 'bad' : 'warn', head: what(finding).replaceAll(' °', '\u00a0°'), kinds: [finding.kind],
    isUnwatched: UNWATCHED.includes(finding.kind), ...finding.candidates && {sensorInDoubt: finding.subject},
    text: remedy && stopped(/^(peer|sudo) /.test(remedy) ? remedy : capital(remedy))};
}

/** @type {(cause: Cause) => boolean} an acknowledged alarm also stays on top, because its buttons are below the headline */
const isUrgent = ({level, kinds}) => level === 'bad' || kinds.some(kind => kind.startsWith('alarm_'));

/**
 * A phone has room for the worst cause, and for those that say that a sensor is unwatched or that alarms cannot reach anybody. The others
 * are folded.
 *
 * @param {Finding[]} findings as /findings has them
 * @param {Cause[]} told what the page says in its own words, in the viewer's unit and zone, the worst first
 * @param {boolean} isWall nobody can unfold anything there
 * @returns {{causes: Cause[], more: Cause[], advice: Cause[], level: string}} `causes` is empty only if all is well
 */
export function banner(findings, told, isWall = false) {
  const kinds = told.flatMap(cause => cause.kinds);
  const all = [...told, ...findings.filter(one => one.severity !== 'advice' && !kinds.includes(one.kind)).map(causeOf)];
  const causes = all.filter((cause, i) => i === 0 || cause.isUnwatched || cause.level === 'bad' || isWall && i <= MOST_ON_WALL);
  causes.sort((a, b) => Number(isUrgent(b)) - Number(isUrgent(a)));
  return {causes, more: all.filter(cause => !causes.includes(cause)),
    advice: findings.filter(one => one.severity === 'advice').map(causeOf),
    level: ['bad', 'warn'].find(level => all.some(cause => cause.level === level)) ?? 'plain'};
}
