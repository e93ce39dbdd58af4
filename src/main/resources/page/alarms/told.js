// Describes who has been notified of an open alarm, and who is next. `alarm list` uses the same sentences.

import {names} from '../common/dom.js';
import {moment} from '../common/units.js';

/** @typedef {{channel: string, state: string, at: string | null}} Told */

const UNLESS = ' unless somebody acknowledges';

/** @type {(delivery: Told, now: number, channels: string[]) => string} */
function sentence({state, at}, now, channels) {
  const who = names(channels), time = Date.parse(at ?? '');
  if (state === 'sent') return `Sent to ${who} at ${moment(time, now)}.`;
  if (state === 'failing') return `A message to ${who} is waiting because sending fails.`;
  if (state !== 'due') return `There was no need to notify ${who}.`;
  if (time <= now) return `A message to ${who} is waiting to be sent.`;
  return `${who} will be notified at ${moment(time, now)}${UNLESS}.`;
}

/** @type {(alarm: Alarm, now: number) => string} Returns '' unless a snooze or flapping holds back the alarm's first message. */
export function heldText({told, snoozed, held_until: until}, now) {
  if (told.length || !until) return '';
  const reason = snoozed ? 'when the snooze ends' : 'because the previous alarm was only minutes ago';
  return `Nobody has been notified yet. Notifications start at ${moment(Date.parse(until), now)}, ${reason}.`;
}

/** @type {(all: Told[], now: number) => string} Describes an alarm's notifications. Channels with the same status text share a sentence. */
export function toldText(all, now) {
  const templateOf = (/** @type {Told} */ delivery) => sentence(delivery, now, ['']);
  const text = [...new Set(all.map(templateOf))].map(template => all.filter(delivery => templateOf(delivery) === template))
    .map(same => sentence(same[0], now, same.map(delivery => delivery.channel))).join(' ');
  // Keep only the first "unless somebody acknowledges".
  return text.replaceAll(UNLESS, (words, offset) => offset === text.indexOf(UNLESS) ? words : '');
}
