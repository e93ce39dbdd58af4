// The open alarms: their sentences on top of the page, and what a person can do about them.

import {act, commit, field, form, select} from './dialog.js';
import {$, button, make, names, refill, say} from './dom.js';
import {wordsOf} from './kinds.js';
import {canonical, nameOf, sensorOf} from './sensors.js';
import {ask, attempt, now} from './server.js';
import {focusOn} from './state.js';
import {amount, converted, described, moment, rawValuesOf} from './units.js';

const MOST_LISTED = 8;
const SNOOZES = [['30m', '30 minutes'], ['1h', '1 hour'], ['2h', '2 hours'], ['8h', '8 hours'], ['1d', '1 day'], ['7d', '1 week']];

/** The last answer of /alarms, with those alarms first that nobody has seen to. `problem` says why there is no newer one. */
export let board = {rules: [], alarms: [], snoozes: [], quiet: [], quiet_count: 0, retired: [], channels: [], troubles: [], problem: ''};

const isRinging = alarm => alarm.state === 'raised' && !alarm.snoozed;
const at = time => moment(Date.parse(time), now());
const subject = alarm => alarm.sensor ? alarm.name || nameOf(alarm.sensor) : alarm.host ? 'host ' + alarm.host : 'the group';

export async function refresh() {
  const problem = await attempt(async () => { board = await ask('alarms'); });
  board.problem = problem;
  board.alarms.sort((a, b) => isRinging(b) - isRinging(a));
}

export const alarmsOf = id => board.alarms.filter(alarm => canonical(alarm.sensor) === canonical(id));
export const alarmed = () => [...new Set(board.alarms.slice(0, MOST_LISTED).map(alarm => alarm.sensor).filter(id => id))];

/** The peer's own sentence has the value at the time of the alarm, in °C, and its host's time zone. This one agrees with the tile. */
function sentence(alarm) {
  const rule = board.rules.find(one => one.rule === alarm.rule), name = subject(alarm), quantity = alarm.quantity;
  if (alarm.sensor && ['silent', 'quiet'].includes(alarm.kind) && !rule?.quantity?.length) return `${name} has been silent since ${at(alarm.since)}.`;
  if (alarm.kind !== 'limit' || !rule) return alarm.text.replace(/\.?$/, '.');
  const sensor = sensorOf(alarm.sensor);
  const present = (sensor && rawValuesOf(sensor).find(([q]) => q === quantity)?.[1]) ?? alarm.value;
  const side = v => rule.high !== null && v > rule.high ? 'above' : rule.low !== null && v < rule.low ? 'below' : '';
  const passed = side(present) || side(alarm.value) || 'above';
  const words = wordsOf(alarm.sensor, quantity, present);
  if (words && side(present)) return `${name}: ${words[present].toLowerCase()} since ${at(alarm.since)}.`;
  if (words) return `${name}: ${words[present].toLowerCase()} again, after an alarm from ${at(alarm.since)}. The all-clear follows if it stays so.`;
  const who = quantity === 'temperature_c' ? name : `${name} (${described(quantity).label})`;
  const [value, limit] = [present, passed === 'above' ? rule.high : rule.low].map(v => amount(converted(quantity, v), quantity));
  return side(present) ? `${who} ${sensor?.quiet_since ? 'was last' : 'is'} at ${value}, ${passed} ${limit} since ${at(alarm.since)}.`
    : `${who} is back at ${value}. It was ${passed} ${limit} from ${at(alarm.since)}, and has no all-clear yet.`;
}

function handling({acknowledgement: ack, snoozed, held_until: until}) {
  return [ack && `Acknowledged by ${ack.by} at ${at(ack.at)}${ack.comment ? ': “' + ack.comment + '”' : '.'}`,
    snoozed && `Snoozed${until ? ' until ' + at(until) : ''}.`].filter(text => text).join(' ');
}

/** What the sentence on top begins with: {level, head, key}, or null if no alarm is open and no watched sensor is quiet. */
export function headline() {
  const {alarms} = board;
  if (alarms.length) {
    const subjects = [...new Set(alarms.map(subject))], level = alarms.some(isRinging) ? 'bad' : 'warn';
    const all = `${alarms.length} alarms: ${names(subjects, 4)}.`;
    return alarms.length === 1 ? {level, head: 'Alarm: ' + sentence(alarms[0]), key: 'Alarm: ' + alarms[0].text} : {level, head: all, key: all};
  }
  const head = quietSensors();
  return head ? {level: 'warn', head, key: head} : null;
}

/** The watched sensors that are quiet and have no alarm for it yet, in a sentence; '' if there are none. */
export function quietSensors() {
  const quiet = board.quiet.filter(one => !alarmsOf(one.sensor).length), total = board.quiet_count - board.quiet.length + quiet.length;
  if (!quiet.length) return '';
  return total === 1 ? `${quiet[0].name || quiet[0].sensor} has been quiet since ${at(quiet[0].since)}, so its rules cannot judge it.`
    : `${total} watched sensors are quiet: ${names(quiet.map(one => one.name || one.sensor), 4, total)}.`;
}

/** What keeps alarms from being raised or heard: a list of {text, serious}. */
export const troubles = () => [...board.troubles.map(({text, serious}) => ({text: text.charAt(0).toUpperCase() + text.slice(1).replace(/\.?$/, '.'), serious})),
  ...board.problem ? [{text: 'This host cannot say whether an alarm is open: ' + board.problem, serious: false}] : []];

export function showAlarms() {
  const listed = board.alarms.slice(0, MOST_LISTED), more = board.alarms.length - listed.length;
  refill($('alarms'), JSON.stringify([listed.map(alarm => [alarm.alarm, alarm.state, alarm.snoozed]), more]), () => [...listed.map(row),
    ...more ? [make('li', {}, make('p', {}, `And ${more} more.`), button('Acknowledge all', acknowledgeAll))] : []]);
  listed.forEach((alarm, i) => {
    const [text, state] = $('alarms').children[i].firstChild.children;
    say(text, listed.length > 1 ? sentence(alarm) : '');
    say(state, handling(alarm) || 'Nobody has acknowledged it yet.');
  });
}

function row(alarm) {
  const target = alarm.sensor || alarm.host || 'group';
  const snoozed = board.snoozes.find(one => [target, alarm.name].includes(one.sensor));
  return make('li', {'data-alarm': alarm.alarm, class: isRinging(alarm) ? 'ringing' : null}, make('p', {}, make('b'), make('span')),
    make('span', {class: 'buttons'},
      alarm.state === 'raised' ? button('Acknowledge', () => acknowledge(alarm), {class: 'main'}) : null,
      alarm.snoozed && snoozed ? button('End snooze', () => endSnooze(snoozed.sensor)) : button('Snooze', () => snooze(target, subject(alarm))),
      alarm.sensor ? button('Chart', () => focusOn(canonical(alarm.sensor), alarm.quantity, Date.parse(alarm.since))) : null));
}

const commentField = () => field('Comment (optional)', make('input', {name: 'comment', maxlength: 500, autocomplete: 'off', placeholder: 'What did you find, or do?'}));

function acknowledge(alarm) {
  form({title: 'Acknowledge', about: sentence(alarm) + ' Reminders stop. The all-clear still comes.', fields: [commentField()], action: 'Acknowledge',
    send: ({comment}) => commit('alarms/ack', {sensor: alarm.alarm, comment})});
}

function acknowledgeAll() {
  form({title: 'Acknowledge all', about: 'This covers every alarm of a sensor or a host.', fields: [commentField()], action: 'Acknowledge all',
    send: ({comment}) => commit('alarms/ack', {sensor: '*', comment})});
}

export function snooze(target, name) {
  form({title: 'Snooze ' + name, about: 'No alarm is sent for this long. If it is still bad then, a message comes.', action: 'Snooze',
    fields: [field('For', select('length', SNOOZES, '2h'))],
    send: ({length}) => commit('alarms/snooze', {sensor: target, for: length}, ['alarms/snooze', {sensor: target, for: '0'}])});
}

export const endSnooze = target => act('End the snooze', 'alarms/snooze', {sensor: target, for: '0'});
