// The "Notifications" card: the status of each channel, and the drill that tests whether people hear their phones.

import {linkName} from '../common/access.js';
import {board} from '../model/board.js';
import {act, commit, entry, form, menu} from '../common/dialog.js';
import {$, button, make, names, refill} from '../common/dom.js';
import {midnight} from '../model/history.js';
import {polled} from '../common/poll.js';
import {DRILL_PERIODS, readSchedule, scheduleFields, scheduleText} from './schedule.js';
import {now} from '../common/server.js';
import {capital, length, moment, zoneId} from '../common/units.js';

/** @typedef {{name: string, answered: string | null, confirmed: boolean, overdue: boolean, text: string}} Phone */
/** @typedef {{schedule: string | null, next: string | null, waits: string | null, phones: Phone[]}} Drill */
/**
 * @typedef {{name: string, kind: string, after_seconds: number, problem: string | null, broken: boolean, hosts: string[],
 *   person: string | null}} Channel
 */

/** The kinds of channel that deliver to a program instead of a person. */
const PROGRAM_KINDS = ['webhook', 'run', 'ping'];
/** @type {Drill} */
let drill = {schedule: null, next: null, waits: null, phones: []};
const askDrill = polled('drill', 10_000, drill);
const loadPeople = () => import('./people.js');

export async function refresh() {
  drill = await askDrill(JSON.stringify(board.channels));
}

export function show() {
  /** @type {Channel[]} */
  const channels = board.channels;
  refill($('channels'), JSON.stringify([channels, drill.phones, linkName()]), () => channels.length ? channels.map(channelRow)
    : [entry('No notifications are set up, so alarms appear only here.', 'Run peer setup on each host to get alarms on your phone.')]);
  $('test').hidden = !channels.length;
  refill($('drill'), JSON.stringify([drill, midnight(now())]), () => drill.schedule || drill.phones.length ? [drillRow()] : []);
}

/**
 * Returns the CSS class and text of a channel's status tag. The tag is green only after someone has tapped "I hear it", because nothing
 * else proves that the phone is audible.
 *
 * @type {(channel: Channel, phone: Phone | undefined) => [string, string]}
 */
function tagOf({broken, hosts, problem}, phone) {
  if (broken || !hosts.length) return ['bad', 'broken'];
  if (problem) return ['warn', 'failing'];
  if (phone?.overdue) return ['warn', 'no answer'];
  if (hosts.length < 2) return ['warn', 'one host only'];
  if (phone?.confirmed) return ['good', 'ready'];
  return ['', phone ? 'not confirmed' : 'no errors'];
}

/** @param {Channel} channel */
function timingText({name, kind, after_seconds: after, hosts, person}) {
  if (!hosts.length) return `${name} gets no alarms.` + (person ? ' A new QR code is needed only if the owner’s ntfy topic changed.' : '');
  if (kind === 'ping') return 'This service detects when all hosts are down.';
  return after ? `Notified if nobody acknowledges within ${length(after)}.` : 'Notified immediately.';
}

/** @type {(channel: Channel, phone: Phone | undefined) => string} */
function confirmationText({kind}, phone) {
  if (phone) return capital(phone.text) + (phone.confirmed ? '.' : '. Ring the phone, and tap “I hear it” in the test message.');
  return PROGRAM_KINDS.includes(kind) ? '' : 'Sensornet cannot check whether anybody reads these messages.';
}

/** @param {Channel} channel */
function channelRow(channel) {
  const {name, kind, after_seconds: after, problem, hosts, person} = channel;
  const phone = drill.phones.find(one => one.name === name);
  const [level, word] = tagOf(channel, phone);
  const tag = make('span', {class: 'tag ' + level}, word);
  const state = [timingText(channel), confirmationText(channel, phone),
    hosts.length === 1 && `Only ${names(hosts)} can send to this channel.`,
    problem && `Last attempt: ${problem}.`, !person && 'To change this channel, run peer setup on each host.']
    .filter(text => text).join(' ');
  if (!person) return entry(name === kind ? name : `${name} (${kind})`, state, tag);
  if (linkName()) return entry(name, state, tag); // Only the owner manages people.
  const newCode = button('New code', async () => (await loadPeople()).newCode(person), {class: 'main'});
  const edit = button('Edit', async () => (await loadPeople()).edit(person, after), {'aria-label': 'Edit ' + name});
  return entry(name, state, tag, hosts.length ? null : newCode, edit);
}

function drillRow() {
  const {schedule, next, waits} = drill;
  if (!schedule) {
    return entry('No drill', 'A drill rings each phone regularly, to check that its owner can hear alarms.',
      button('Set a drill', setDrill));
  }
  const switchOff = () => act('Switch the drill off', 'drill/off', {}, ['drill/set', {schedule}]);
  const edit = () => menu('Drill', scheduleText(schedule), [['Change the time', setDrill], ['Switch it off', switchOff]]);
  return entry('Drill', `${scheduleText(schedule)}. Next: ${moment(Date.parse(next), now())}. ${waits ?? ''}`.trim(),
    button('Edit', edit, {'aria-label': 'Edit the drill'}));
}

function setDrill() {
  const before = readSchedule(drill.schedule ?? `monthly Mon 12:00 ${zoneId || 'UTC'}`);
  const about = 'Each phone rings as it would for an alarm, and its owner taps “I hear it”. The monthly report lists who answered.';
  form({title: 'Drill', about: `${about} The time zone is ${before.zone}.`, action: 'Save',
    fields: [scheduleFields(DRILL_PERIODS, before.period, before.time)],
    send: (/** @type {Record<string, string>} */ {period, time}) => commit('drill/set', {schedule: `${period} ${time} ${before.zone}`})});
}

export function listen() {
  $('add-person').addEventListener('click', async () => (await loadPeople()).add());
  $('links').addEventListener('click', async () => (await import('./links.js')).list());
}
