// The group's list of findings. The peer decides whether all is well; this only chooses the words and the colour.

import {capital} from './units.js';

/** @typedef {{kind: string, severity: string, subject: string, text: string, remedy: string}} Finding */
/** @typedef {{level: string, head: string, key?: string, text?: string, kinds?: string[]}} Sentence it tells the findings of `kinds` */

const MOST_NOTES = 5;
/** With these, an alarm reaches nobody. */
const RED = ['channel_failing', 'channel_gone', 'rule_without_channel', 'too_many_alarms'];

/** @param {string} text */
const stopped = text => text.replace(/\.?$/, '.');
/** @param {Finding} finding a name at the beginning keeps its spelling */
const what = ({text, subject}) => stopped(subject && text.startsWith(subject) || /^\S+:/.test(text) ? text : capital(text));
/** @param {Finding} finding */
const remedy = finding => finding.remedy && stopped(/^(peer|sudo) /.test(finding.remedy) ? finding.remedy : capital(finding.remedy));
/** @param {Finding} finding */
const line = finding => `${what(finding)} ${remedy(finding)}`.trim();

/**
 * @param {{well: boolean, findings: Finding[]}} list the answer of /findings
 * @param {Sentence} group how the hosts are
 * @param {Sentence | null} alarm the open alarms or the silent sensors, in the viewer's unit and zone
 */
export function banner({well, findings}, group, alarm) {
  const told = [...group.kinds ?? [], ...alarm?.kinds ?? []];
  const rest = findings.filter(one => one.severity === 'alarm' ? !alarm : one.severity !== 'advice' && !told.includes(one.kind));
  const isRed = [group.level, alarm?.level].includes('bad') || rest.some(one => RED.includes(one.kind));
  const first = alarm || group.kinds ? undefined : rest.shift(); // a sentence that all is well must not stand on top of trouble
  const top = first ? {head: what(first), key: what(first), text: remedy(first)}
    : alarm ? {head: alarm.head, key: `${alarm.key} ${group.key ?? group.head}`, text: `${group.head} ${group.text}`.trim()}
      : {key: group.head, ...group};
  return {...top, level: isRed ? 'bad' : !well || alarm ? 'warn' : group.level, notes: rest.slice(0, MOST_NOTES).map(line),
    more: rest.slice(MOST_NOTES).map(line), advice: findings.filter(one => one.severity === 'advice').map(line)};
}
