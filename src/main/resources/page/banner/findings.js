// Turns findings into the lines of the dashboard's banner. The peer detects the problems; this module only chooses wording and colour.

import {names} from '../common/dom.js';
import {capital} from '../common/units.js';

/**
 * @typedef {{kind: string, severity: string, subject: string, text: string, remedy: string, candidates?: string[],
 *   command?: string}} Finding
 */

const MAX_ON_WALL = 5, MAX_IF_CROWDED = 3, MAX_CHANNELS_NAMED = 3;
const TEST_COMMAND = 'peer alarm test';
const TEST_BUTTON = '“Send a test” under Alarms';
/** The kinds of finding whose subject is a channel that delivers nothing. */
const CHANNEL_KINDS = ['channel_failing', 'channel_gone'];
/** The kinds of finding that are shown in red, because an alarm may reach nobody. */
const RED_KINDS = [...CHANNEL_KINDS, 'rule_without_channel', 'too_many_alarms'];
/** The kinds of finding that mean that a sensor could go out of range without anyone being notified. */
const UNMONITORED_KINDS = ['sensor_quiet', 'no_value', 'no_limit', 'limit_far', 'rule_without_sensor', 'probe_unwatched',
  'snoozed', 'cannot_judge', 'no_channel', 'bluetooth_deaf', 'sensors_refused', 'host_stalled', 'phone_unanswered'];
/** Remedies that refer to the dashboard's buttons, by kind of finding. They replace the peer's remedies, which refer to commands. */
const BUTTON_REMEDIES = new Map([
  ['host_missing', 'start it, or retire it under Hosts'],
  ['host_retired', 'press “Undo retiring” under Hosts, unless you are about to switch it off'],
  ['rule_without_sensor', 'connect the sensor, or edit the rule under Alarms'],
  ['no_readings', 'press “Add a sensor” under Sensors'],
  ['no_limit', 'press ⋯ on its tile, and then “Set a limit”'],
  ['no_rule', 'press “Set a limit” on a tile, or hide a sensor that you do not need (press ⋯, then “More”)'],
  ['limit_far', 'press ⋯ on its tile, choose “Change the limit”, and check the minus sign and the unit'],
  ['silence_limit_long', 'make the sensor report more often, or add an “is silent” rule under Alarms'],
  ['snoozed', 'wait, or end the snooze under Alarms'],
  ['calibration_due', 'have it calibrated, and record the calibration (press ⋯ on its tile, then “More”)'],
  ['calibration_overdue', 'have it calibrated, and record the calibration (press ⋯ on its tile, then “More”)'],
  ['probe_missing', 'repair the probe, give a replacement the same name, or open the sensor and press “Separate” under Probes'],
  ['probe_split', 'if they measure different things, open the sensor, press “Separate” beside the new id, and give it a name and a limit; '
    + 'otherwise confirm the name with “Rename”'],
  ['probe_unwatched', 'if so, give the new probe the old probe’s name under ⋯ on its tile; otherwise give it a rule, or hide it'],
]);

/** @param {string} text */
const withFullStop = text => text.replace(/\.?$/, '.');
/**
 * Returns the finding's text as a sentence. A name at the start is not capitalized.
 *
 * @param {Finding} finding
 */
const headlineOf = ({text, subject}) => withFullStop(subject && text.startsWith(subject) || /^\S+:/.test(text) ? text : capital(text));

/** @type {(finding: Finding) => string} Returns the remedy, with a button in place of the command if the dashboard has one. */
function remedyOf({kind, subject, remedy, command}) {
  if (!command) return BUTTON_REMEDIES.get(kind) ?? remedy;
  if (kind === 'phone_unanswered') {
    const button = command === TEST_COMMAND ? TEST_BUTTON : `“Edit” beside ${subject} under Alarms`;
    return `check the ntfy app on ${subject ? 'that phone' : 'each phone'}, test it with ${button}, and tap “I hear it”`;
  }
  if (kind === 'phone_unconfirmed') {
    return `with the owner’s link, press “Edit” beside ${subject} under Alarms, ring the phone, and tap “I hear it” there`;
  }
  return command === TEST_COMMAND ? remedy.replace(command, TEST_BUTTON) : remedy;
}

/** @type {(finding: Finding) => Cause} */
export function causeOf(finding) {
  const remedy = remedyOf(finding);
  return {level: RED_KINDS.includes(finding.kind) ? 'bad' : 'warn', head: headlineOf(finding).replaceAll(' °', '\u00a0°'),
    kinds: [finding.kind], isUnwatched: UNMONITORED_KINDS.includes(finding.kind), ...finding.candidates && {sensorInDoubt: finding.subject},
    ...CHANNEL_KINDS.includes(finding.kind) && {channel: finding.subject},
    text: remedy && withFullStop(/^(peer|sudo) /.test(remedy) ? remedy : capital(remedy))};
}

/**
 * Returns the lines below the headline, with a row for each failing channel. The peer reports all unreachable servers in one finding, which
 * names only the first channel, so that finding's row gets the other names too.
 *
 * @type {(causes: Cause[], findings: Finding[], channels: Channel[]) => Cause[]}
 */
export function linesBelowHeadline([top, ...rest], findings, channels) {
  const reported = findings.filter(one => one.kind.startsWith('channel_')).map(one => one.subject);
  const others = channels.filter(({name, problem}) => problem && !reported.includes(name)).map(one => one.name);
  const first = findings.find(one => one.kind === 'channel_failing')?.subject;
  const lines = top?.kinds.includes('channel_failing') ? [{...top, head: 'failing'}, ...rest] : rest;
  return lines.map(line => first && line.channel === first ? {...line, channel: names([first, ...others], MAX_CHANNELS_NAMED)} : line);
}

/**
 * Returns whether a cause goes to the top of the banner. Acknowledged alarms do too, because their buttons are below the headline.
 *
 * @type {(cause: Cause) => boolean}
 */
const isUrgent = ({level, kinds}) => level === 'bad' || kinds.some(kind => kind.startsWith('alarm_'));

/**
 * Groups the banner's lines. To fit a phone, `causes` has only the worst problem, the red problems, the worst value past a limit, and
 * the problems that leave a sensor unmonitored. The others go into `more`, which is collapsed.
 *
 * @param {Finding[]} findings the findings from /findings
 * @param {Cause[]} ownCauses the dashboard's own lines in the viewer's unit and time zone, worst first; they replace findings of
 *   the same kinds
 * @param {boolean} isWall whether this is the wall display, which shows more lines because nobody can expand them
 * @param {boolean} isCrowded whether many alarms need the room, so that some unmonitored sensors go into `more` too
 * @returns {{causes: Cause[], more: Cause[], advice: Cause[], level: string}} `causes` is empty only if all is well
 */
export function banner(findings, ownCauses, isWall = false, isCrowded = false) {
  const kinds = ownCauses.flatMap(cause => cause.kinds);
  const all = [...ownCauses, ...findings.filter(one => one.severity !== 'advice' && !kinds.includes(one.kind)).map(causeOf)];
  const worstPastLimit = all.find(cause => cause.kinds.includes('past_limit'));
  const essential = all.filter((cause, i) => i === 0 || cause.level === 'bad' || cause === worstPastLimit || isWall && i <= MAX_ON_WALL);
  const room = isCrowded ? Math.max(0, MAX_IF_CROWDED - essential.length) : Infinity;
  const unmonitored = all.filter(cause => cause.isUnwatched && !essential.includes(cause)).slice(0, room);
  const causes = all.filter(cause => essential.includes(cause) || unmonitored.includes(cause));
  causes.sort((a, b) => Number(isUrgent(b)) - Number(isUrgent(a)));
  return {causes, more: all.filter(cause => !causes.includes(cause)),
    advice: findings.filter(one => one.severity === 'advice').map(causeOf),
    level: ['bad', 'warn'].find(level => all.some(cause => cause.level === level)) ?? 'plain'};
}
