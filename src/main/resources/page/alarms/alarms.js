// The open alarms: their sentences on top of the page, and what a person can do about them.

import {isWall, mayChange} from '../common/access.js';
import {alarmsOf, board, isInMaintenance} from '../model/board.js';
import {endButton} from './defrost.js';
import {explanationOf} from '../banner/explanations.js';
import {commit, done, field, form, menu, select} from '../common/dialog.js';
import {$, button, isPhone, make, names, refill, say} from '../common/dom.js';
import {probeLabel, withProbeLabels} from '../common/probelabels.js';
import {rememberFocus, restoreFocus} from '../common/focus.js';
import {isRinging, sideOf, stateText} from '../model/glance.js';
import {instructionText} from './instruction.js';
import {wordsOf} from '../model/kinds.js';
import {isPair, livingProbes, lostProbe} from '../model/probes.js';
import {canonical, nameOf, sensorOf} from '../model/sensors.js';
import {now, tell} from '../common/server.js';
import {snoozeOf} from '../model/snoozes.js';
import {focusOn, onChange, state as view} from '../common/state.js';
import {toldText} from './told.js';
import {amount, converted, described, moment, rawValuesOf} from '../common/units.js';

const SNOOZES = [['30m', '30 minutes'], ['1h', '1 hour'], ['2h', '2 hours'], ['8h', '8 hours'], ['1d', '1 day'], ['7d', '1 week']];
const CROWD = 4, HALF_A_PHONE_PX = 420;

const at = time => moment(Date.parse(time), now());
const placeOf = id => sensorOf(id)?.place ? ` (${sensorOf(id).place})` : '';
const subject = ({sensor, name, host}) => sensor ? (name && !isPair(sensorOf(sensor)) ? name : nameOf(sensor)) + placeOf(sensor) : host ? 'host ' + host : 'the group';

/** A sentence of the peer, with the place of its sensor. */
export function placed(text, {sensor}) {
  const name = nameOf(sensor);
  return text.startsWith(name + ' ') ? name + placeOf(sensor) + text.slice(name.length) : text.replace(/\.?$/, end => placeOf(sensor) + end);
}

export const isLostProbe = id => lostProbe(sensorOf(id), id) !== undefined;
const isSilent = id => !livingProbes(sensorOf(id)).length && board.quiet.some(one => canonical(one.sensor) === canonical(id));

/** @param since when it fell silent */
export const lostProbeSentence = ({sensor, since}) => `${subject({sensor})}: its ${probeLabel(sensor)} has been silent since ${at(since)}. Monitoring continues with the other probe.`;

/** @type {(sensor: Sensor | undefined) => string} who has snoozed the sensor, and why */
function whyText(sensor) {
  const snooze = sensor && snoozeOf(sensor, board.snoozes);
  return snooze?.comment ? ` by ${snooze.by}: “${snooze.comment}”` : '';
}

/** The value in the sentence of an alarm. If its probe has died, the good value of the other one does not say that it is back. */
function shownValue(alarm) {
  const sensor = deadHolder(alarm) ?? sensorOf(alarm.sensor);
  return (sensor ? valueIn(sensor, alarm) : null) ?? alarm.value;
}

const valueIn = (source, alarm) => rawValuesOf(source).find(([q]) => q === alarm.quantity)?.[1];

/** The silent probe whose last value keeps an alarm open, although the living ones are good. */
function deadHolder(alarm) {
  const sensor = sensorOf(alarm.sensor), rule = board.rules.find(one => one.rule === alarm.rule), living = livingProbes(sensor);
  const isBad = probe => alarm.kind === 'limit' && rule && sideOf(rule, valueIn(probe, alarm));
  return living.length && !living.some(isBad) ? sensor.probes.find(probe => probe.role === 'silent' && isBad(probe)) : undefined;
}

/** What an acknowledgement covers, however long its dialog stays open. If the tile's value is good, another probe may be the bad one. */
function seenValue(alarm) {
  const rule = board.rules.find(one => one.rule === alarm.rule), shown = shownValue(alarm);
  return alarm.kind === 'limit' && rule && sideOf(rule, shown) ? shown : alarm.value;
}

/** Whether a whole sensor or probe is silent, and not only one of its quantities. */
const isSilence = alarm => alarm.sensor && ['silent', 'quiet'].includes(alarm.kind) && !board.rules.find(one => one.rule === alarm.rule)?.quantity;

/** The peer's own sentence has the value at the time of the alarm, in the group's unit, and its host's time zone. This one agrees with the tile. */
function sentence(alarm) {
  const rule = board.rules.find(one => one.rule === alarm.rule), name = subject(alarm), quantity = alarm.quantity;
  if (isSilence(alarm)) return isLostProbe(alarm.sensor) ? lostProbeSentence(alarm) : `${name}${isPair(sensorOf(alarm.sensor)) ? ': its ' + probeLabel(alarm.sensor) : ''} has been silent since ${at(alarm.since)}.`;
  const sensor = sensorOf(alarm.sensor);
  if (alarm.kind !== 'limit' || !rule || !sensor) return placed(alarm.text, alarm).replace(/\.?$/, '.');
  const present = shownValue(alarm);
  const side = v => sideOf(rule, v);
  const passed = side(present) || side(alarm.value) || 'above';
  const words = wordsOf(alarm.sensor, quantity, present);
  if (words && side(present)) return `${name}: ${stateText(quantity, words, present)} since ${at(alarm.since)}.`;
  if (words) return `${name}: ${stateText(quantity, words, present)} again, after a problem that began at ${at(alarm.since)}. `
    + 'The alarm clears if it stays that way.';
  const who = quantity === 'temperature_c' ? name : `${name}: ${described(quantity).label}`;
  const [value, limit] = [present, passed === 'above' ? rule.high : rule.low].map(v => amount(converted(quantity, v), quantity));
  return side(present) ? `${who} ${isSilent(alarm.sensor) || deadHolder(alarm) ? 'was last' : 'is'} at ${value}, ${passed} ${limit} since ${at(alarm.since)}.`
    : `${who} is back at ${value}. It was ${passed} ${limit} starting at ${at(alarm.since)}, and the alarm has not cleared yet.`;
}

function handling({acknowledgement: ack, snoozed, held_until: until, sensor}) {
  return [ack && `Acknowledged by ${ack.by} at ${at(ack.at)}${ack.comment ? ': “' + ack.comment + '”' : '.'}`,
    snoozed && `Snoozed${until ? ' until ' + at(until) : ''}${whyText(sensorOf(sensor))}.`].filter(text => text).join(' ');
}

const sensorsAre = (n, word) => n ? ` ${n === 1 ? 'One sensor is' : n + ' sensors are'} ${word}.` : '';

/** The open alarms in one line, or null if there is none. */
export function headline() {
  const {alarms} = board;
  if (!alarms.length) return null;
  const subjects = [...new Set(alarms.map(alarm => alarm.sensor ? alarm.name || nameOf(alarm.sensor) : subject(alarm)))];
  const unwatched = alarms.reduce((sum, {text}) => sum + Number(/ leaves (\d+) sensors? unwatched/.exec(text)?.[1] ?? 0), 0);
  const silent = new Set(alarms.filter(alarm => isSilence(alarm) && !isLostProbe(alarm.sensor)).map(alarm => canonical(alarm.sensor))).size;
  const counts = sensorsAre(unwatched, 'unmonitored') + sensorsAre(silent, 'silent');
  const all = `${alarms.length} alarms: ${names(subjects, 4)}.${counts}`;
  const [, brief = sentence(alarms[0]), list = ''] = /^(Host .* \d+ sensors unwatched): (.*)$/.exec(sentence(alarms[0])) ?? []; // their tiles show them
  return {level: alarms.some(isRinging) ? 'bad' : 'warn', kinds: alarms.map(alarm => 'alarm_' + alarm.kind),
    ...alarms.length > 1 ? {head: listsAll() ? `${alarms.length} alarms.${counts}` : all, key: all, text: listsAll() || isWall ? '' : alarms.map(explanationOf).join(' ').trim()}
      : {head: `Alarm: ${brief}${list && '.'}`, key: 'Alarm: ' + alarms[0].text, text: list ? 'Unmonitored: ' + list : explanationOf(alarms[0])}};
}

/** The silent sensors that have no alarm of their own, and are not in maintenance. */
export const quietOnes = () => board.quiet.filter(one => !alarmsOf(one.sensor).length && !isInMaintenance(nameOf(one.sensor)));

/** Some of those, in a sentence. */
export const quietSentence = quiet => quiet.length === 1 ? `${subject(quiet[0])} has been silent since ${at(quiet[0].since)}, so it is not monitored.`
  : `${quiet.length} sensors are silent, so they are not monitored: ${names(quiet.map(subject), 4)}.`;

/** How the sensors are while none has an alarm. */
export function calmSentence() {
  const within = board.within_limits, without = board.unwatched.length;
  const watched = new Set(Object.keys(board.silence_limits).map(id => Object.hasOwn(board.names, id) ? board.names[id] : id)).size;
  if (!watched) return 'No sensor is monitored yet. Set a limit to get alarms.';
  const kind = without ? 'monitored sensor' : 'sensor';
  const head = within < watched ? `No alarm: ${within} of ${watched} ${kind}${watched > 1 ? 's' : ''} ${within === 1 ? 'is' : 'are'} within limits.`
    : within === 1 ? `The ${kind} is within its limits.` : `${within === 2 ? 'Both' : 'All ' + within} ${kind}s are within their limits.`;
  return head + (without ? ` ${without} ${without === 1 ? 'has' : 'have'} no limit.` : '');
}

/** The sentence on top tells of all alarms in every view. Their rows would push a chart or a table off a phone's screen. */
const isListed = alarm => view.sensor ? canonical(alarm.sensor) === canonical(view.sensor) : listsAll();
const listsAll = () => !isWall && ['tiles', 'both', 'alarms'].includes(view.view);

/** Returns whether the banner must be shortened, so that it takes at most half of a phone's screen. */
export const isCrowded = () => board.alarms.length >= CROWD && listsAll() && isPhone();

/** One alarm has its sentence in the headline, and its buttons below. Of several, each is one row, which unfolds to its buttons. */
export function showAlarms() {
  const listed = board.alarms.filter(isListed), isOneOfMany = board.alarms.length > 1, isFolded = isOneOfMany && !view.sensor;
  const opened = [...$('alarms').querySelectorAll('[open]')].map(details => details.parentNode.dataset.alarm);
  refill($('alarms'), JSON.stringify([listed.map(alarm => [alarm.alarm, alarm.state, alarm.snoozed, view.sensor]), isFolded]),
    () => listed.map((alarm, i) => row(alarm, isFolded, opened.includes(alarm.alarm), i === 0 && isRinging(alarm))));
  const raised = listed.filter(alarm => alarm.state === 'raised');
  $('acknowledge-all').hidden = !isFolded || !raised.length;
  say($('acknowledge-all'), raised.length > 1 ? 'Acknowledge all' : 'Acknowledge');
  listed.forEach((alarm, i) => {
    const item = $('alarms').children[i];
    say(item.querySelector('.what'), isOneOfMany ? withProbeLabels(sentence(alarm)) : '');
    say(item.querySelector('.cause'), isFolded ? withProbeLabels(explanationOf(alarm)) : '');
    say(item.querySelector('.instruction'), instructionText(alarm));
    say(item.querySelector('.handling'), handling(alarm) || (isOneOfMany ? '' : 'Nobody has acknowledged it yet.'));
    say(item.querySelector('.who'), toldText(alarm.told, now()));
  });
  fitBanner();
  restoreFocus();
}

/** Cuts the rows to one line only if that is needed. Nothing moves while a row is unfolded. */
function fitBanner() {
  const {classList} = document.body;
  classList.toggle('crowded', isCrowded());
  if ($('alarms').querySelector('[open]')) return;
  classList.remove('tight');
  classList.toggle('tight', isCrowded() && $('health').offsetHeight > HALF_A_PHONE_PX);
}

/** @param isMostUrgent its instruction is never folded away */
function row(alarm, isFolded, isOpen, isMostUrgent) {
  const target = alarm.sensor || alarm.host || 'group';
  const snoozed = board.snoozes.find(one => [alarm.alarm, target, alarm.name].includes(one.sensor) && (alarm.sensor || !one.sensor_only));
  const instruction = make('span', {class: 'instruction'}), isPinned = isFolded && isMostUrgent;
  const what = make('span', {class: 'what'}), state = [isPinned ? null : instruction, make('span', {class: 'cause'}), make('span', {class: 'handling'}), make('span', {class: 'who'})];
  const buttons = make('span', {class: 'buttons'},
    alarm.state === 'raised' ? button('Acknowledge', () => acknowledge(alarm), {class: isFolded ? null : 'main'}) : null,
    alarm.snoozed && snoozed ? endButton(snoozed) : button('Snooze', () => snooze({sensor: alarm.alarm}, 'this alarm', sentence(alarm) + ' Other alarms are not affected.')),
    alarm.sensor && !view.sensor ? button('Chart', () => focusOn(canonical(alarm.sensor), alarm.quantity, Date.parse(alarm.since))) : null);
  const tag = isRinging(alarm) ? null : make('span', {class: 'tag warn'}, alarm.snoozed ? 'snoozed' : 'acknowledged');
  return make('li', {'data-alarm': alarm.alarm, class: isRinging(alarm) ? 'ringing' : null}, isFolded
    ? make('details', {open: isOpen}, make('summary', {}, what, tag), make('div', {}, make('p', {}, ...state), buttons)) : make('div', {}, make('p', {}, what, ...state), buttons),
  isPinned ? instruction : null);
}

const commentField = () => field('Comment (optional)', make('input', {name: 'comment', maxlength: 500, autocomplete: 'off', placeholder: 'What did you find or do?'}));

/** Whether the alarm is open, and goes to a working channel whose messages have buttons. */
function hasButtons(alarm) {
  const named = board.rules.find(one => one.rule === alarm.rule)?.to?.split(/, ?/);
  const isNamed = channel => !named || named.includes(channel.name) || named.includes(channel.kind);
  return !alarm.until && board.channels.some(channel => channel.buttons && channel.hosts.length && !channel.problem && isNamed(channel));
}

/** The report says who has acknowledged, so the form needs a name. A colleague with the read-only link is sent to her phone. */
function acknowledgeForm(alarms, options) {
  rememberFocus();
  const open = () => form({...options, fields: [commentField()], needsName: true});
  if (mayChange() || !alarms.every(hasButtons)) return open();
  menu('Acknowledge in the ntfy message', 'This browser is read-only. Open the alarm in the ntfy app, and tap Acknowledge there.',
    [['I have the link that allows changes', open]]);
}

export function acknowledge(alarm) {
  const value = seenValue(alarm);
  acknowledgeForm([alarm], {title: 'Acknowledge', about: alarm.ending ?? sentence(alarm) + ' Acknowledging stops the reminders. You still get the all-clear.', action: 'Acknowledge',
    send: ({comment}) => commit('alarms/ack', {sensor: alarm.alarm, comment, value})});
}

/** One by one, since a pattern would also cover an alarm that comes while the dialog is open. */
function acknowledgeAll() {
  const seen = board.alarms.filter(alarm => alarm.state === 'raised').map(alarm => ({...alarm, value: seenValue(alarm)})), total = seen.length;
  if (total === 1) return acknowledge(seen[0]);
  acknowledgeForm(seen, {title: `Acknowledge ${total} alarms`, about: names([...new Set(seen.map(subject))], 12) + '.', action: 'Acknowledge all',
    async send({comment}) {
      const left = seen.filter(({alarm}) => !board.alarms.some(one => one.alarm === alarm && one.state !== 'raised'));
      for (const {alarm, value} of left) await tell('alarms/ack', {sensor: alarm, comment, value});
      done(`Acknowledged ${total} alarms.`);
    }});
}

export function listen() {
  $('acknowledge-all').addEventListener('click', acknowledgeAll);
  onChange(showAlarms);
}

/** @param target the members of the request that say what to snooze */
export function snooze(target, name, about = 'This sensor sends no alarms during the snooze.') {
  form({title: 'Snooze ' + name, about: about + ' You are notified if there is still a problem when the snooze ends.', action: 'Snooze',
    fields: [field('Duration', select('length', SNOOZES, '2h'))],
    send: ({length}) => commit('alarms/snooze', {...target, for: length}, ['alarms/snooze', {...target, for: '0'}])});
}
