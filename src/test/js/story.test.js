import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {learnProbes} from '../../main/resources/page/common/probelabels.js';
import {filtered, merged} from '../../main/resources/page/logbook/story.js';
import {board} from '../../main/resources/page/model/board.js';

test('hosts and changes are one story, in which a change of several events stands once', () => {
  const news = ['09:00', '09:00', '11:00'].map(time => ({time: `2026-03-01T${time}Z`, fields: {summary: 'placed'}}));
  assert.deepEqual(merged([{at: '2026-03-01T10:00Z', text: 'joined'}], news).map(one => one.at.slice(11) + one.text),
    ['11:00Zplaced', '10:00Zjoined', '09:00Zplaced']);
});

test('the alarms of a network outage are one line', () => {
  const event = (kind, key, fields) => ({time: '2026-03-01T09:00Z', kind, key, fields: {summary: kind + key, ...fields}});
  const news = [...['1', '2', '3'].map(key => event('alarm.raised', key)),
    ...['1', '2'].map(key => event('alarm.cleared', key, {outage: 'apart'}))];
  assert.deepEqual(merged([], news).map(one => one.text), ['apart', 'alarm.raised3']);
});

const logged = (kind, key, summary, more) => ({time: '2026-03-01T09:00Z', kind, key, fields: {summary, ...more}});
const LOGBOOK = [
  logged('rule', '"Freezer *" above -15', 'pattern'),
  logged('rule', 'Fridge*1 above 8', 'other pattern'),
  logged('alarm.raised', 'a1', 'thaw', {alarm: 'a1', sensor: 'p1'}),
  logged('alarm.ack', 'a1', 'seen'),
  logged('alarm.raised', 'a2', 'Freezer 10 is warm', {alarm: 'a2', sensor: 'p10'}),
  logged('alarm.raised', 'a3', 'Unwatched: Freezer 1, Hall', {alarm: 'a3'}),
  logged('note', 'n', 'defrosted', {sensor: 'old-id'}),
];
const shown = wanted => filtered([{at: '2026-03-01T08:00Z', text: 'joined'}], LOGBOOK, wanted).map(one => one.text).reverse();

test('the hosts are left out until somebody asks for them', () => {
  assert.deepEqual(shown({topic: 'usual'}), LOGBOOK.map(one => one.fields.summary));
  assert.deepEqual(shown({topic: 'hosts'}), ['joined']);
  assert.deepEqual(shown({topic: 'changes'}), ['pattern', 'other pattern']);
  assert.equal(shown({topic: 'all'}).length, LOGBOOK.length + 1);
});

test('a sensor has its rules, its alarms with their answers, and the notes of all its ids', () => {
  const sensor = {name: 'Freezer 1', ids: ['old-id', 'p1']};
  assert.deepEqual(shown({topic: 'all', sensor}), ['pattern', 'thaw', 'seen', 'Unwatched: Freezer 1, Hall', 'defrosted']);
  assert.deepEqual(shown({topic: 'notes', sensor}), ['defrosted']);
});

test('a name that begins another does not get its events', () => {
  const names = ['Freezer', 'Freezer 1', 'Freezer 10'];
  assert.deepEqual(shown({topic: 'alarms', sensor: {name: 'Freezer', ids: ['p']}, names}), []);
});

test('times are written as elsewhere on the page, but not in what a person typed', () => {
  const text = 'see 2026-01-01T00:00Z', summary = `note on A from 2025-12-24T18:00:00.853Z to 1 Mar 2026 08:30 UTC: ${text}`;
  assert.equal(merged([], [logged('note', 'n', summary, {text})])[0].text,
    `Note on A from 24 Dec 2025, 18:00 to 1 Mar 2026, 08:30: ${text}`);
});

test('a probe is shown by its label, but not in what a person typed', () => {
  const id = 'lab2-28-0000075d1a39', text = 'swapped ' + id;
  assert.deepEqual(merged([], [logged('name', id, id + ' is called Freezer'), logged('note', 'n', `note on ${id}: ${text}`, {text})])
    .map(one => one.text), ['Note on probe 1a39: ' + text, 'Probe 1a39 is called Freezer']);
});

test('an id that setup has assigned is shown as its probe, but a host of the same name is not', () => {
  learnProbes('sensors', [{id: 'lab1', serial: '28-00000000aaaa', host: 'lab1'}]);
  const events = [logged('name', 'lab1', 'lab1 is called Freezer'), logged('host.retired', 'lab1', 'lab1 is retired')];
  assert.deepEqual(merged([], events).map(one => one.text), ['lab1 is retired', 'Probe aaaa on lab1 is called Freezer']);
});

test('a test message is one short line', () => {
  const lineFor = to => merged([], [logged('message', 'm', 'This is a test. Alarms will reach you.', {state: 'test', to})])[0].text;
  assert.deepEqual(['', 'anna,siren'].map(lineFor), ['Test message', 'Test message to anna and siren']);
});

test('a daily check shows its author only if that is another name', () => {
  const authorOf = author => merged([], [{...logged('check', 'daily', 'Checked by Anna', {by: 'Anna'}), author}])[0].by;
  assert.deepEqual(['Anna', 'Ben'].map(authorOf), ['', 'Ben']);
});

test('an alarm’s sentence names its time zone if the viewer’s clock differs', () => {
  board.time_zone = 'Asia/Tokyo';
  const textOf = (kind, summary, fields) => merged([], [logged(kind, 'a', summary, fields)])[0].text;
  const thaw = 'A is warm since 28 Feb 23:50, rising';
  assert.equal(textOf('alarm.raised', thaw, {zone: 'Europe/Berlin'}), 'A is warm since 28 Feb 23:50 Europe/Berlin, rising');
  assert.equal(textOf('alarm.raised', thaw), 'A is warm since 28 Feb 23:50 Asia/Tokyo, rising', 'an older release stores no zone');
  assert.equal(textOf('alarm.raised', thaw, {zone: 'GMT+02:00'}), 'A is warm since 28 Feb 23:50 GMT+02:00, rising');
  assert.equal(textOf('alarm.raised', thaw, {zone: 'Europe/London'}), thaw, 'London has the time of UTC in winter');
  assert.equal(textOf('alarm.cleared', 'back', {outage: 'apart from 03:00 to 04:00'}), 'apart from 03:00 to 04:00 Asia/Tokyo');
  assert.equal(textOf('alarm.ack', 'warm since 03:00 (open since 02:00)'), 'warm since 03:00 Asia/Tokyo (open since 02:00)');
  assert.equal(textOf('alarm.snooze', 'Snoozed A (open since 02:00)'), 'Snoozed A (open since 02:00)');
});
