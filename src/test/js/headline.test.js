import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {calmSentence, headline, quietOnes, quietSentence} from '../../main/resources/page/banner/headline.js';
import {placed} from '../../main/resources/page/alarms/sentence.js';
import {board} from '../../main/resources/page/model/board.js';
import {settle} from '../../main/resources/page/common/state.js';
import {learnQuantities} from '../../main/resources/page/common/units.js';
import {learn} from '../../main/resources/page/model/sensors.js';

function calm(within, unwatched) {
  Object.assign(board, {within_limits: within, unwatched, silence_limits: {a: 60, b: 60, c: 60, d: 60}, names: {a: 'Twins', b: 'Twins'}});
  return calmSentence();
}

test('the sentence on top says "all" only of all, and counts two probes of one sensor once', () => {
  assert.equal(calm(3, []), 'All 3 sensors are within their limits.');
  assert.equal(calm(3, ['e']), 'All 3 monitored sensors are within their limits. 1 has no limit.');
  assert.equal(calm(2, []), 'No alarm: 2 of 3 sensors are within limits.');
});

test('a sentence of the peer gets the place', async () => {
  await learn([{id: 'a', ids: ['a'], name: 'Freezer 1', place: 'Hall'}], []);
  assert.equal(placed('Freezer 1 has not changed', {sensor: 'a'}), 'Freezer 1 (Hall) has not changed');
  assert.equal(placed('No humidity from Freezer 1.', {sensor: 'a'}), 'No humidity from Freezer 1 (Hall).');
  assert.equal(placed('pi2 is missing', {}), 'pi2 is missing');
});

test('the sentence on top names the place of a silent sensor, with or without an alarm', async () => {
  await learn([{id: 'a', ids: ['a'], name: 'Freezer 1', place: 'Hall'}], []);
  const silent = {sensor: 'a', since: '2020-01-01T00:00:00Z'};
  Object.assign(board, {quiet: [silent], quiet_count: 1});
  assert.match(quietSentence(quietOnes()), /^Freezer 1 \(Hall\) has been silent since/);
  board.alarms = [{...silent, kind: 'quiet', state: 'raised'}];
  assert.match(headline().head, /^Alarm: Freezer 1 \(Hall\) has been silent since/);
});

const since = '2020-01-01T00:00:00Z';
const alarm = (kind, subject, more) => ({alarm: JSON.stringify([kind, subject, more]), kind, text: '', since, ...subject, ...more});
const hostDown = alarm('host', {host: 'pi'}, {text: 'Host pi is missing. That leaves 2 sensors unwatched: x, y'});
board.unmonitored = {pi: ['x', 'y']};

function headOf(...alarms) {
  board.alarms = alarms;
  return headline().head;
}

test('the headline counts every kind of alarm, and the unmonitored sensors', async () => {
  await learn([], []);
  learnQuantities({battery: {battery: true}});
  board.rules = [{rule: 'dry', quantity: 'humidity_pct'}];
  assert.equal(headOf(hostDown, alarm('quiet', {sensor: 'c'}), alarm('limit', {sensor: 'a'}), alarm('limit', {sensor: 'b'})),
    '2 out of range · 1 silent · 1 host down · 2 unmonitored');
  assert.equal(headOf(alarm('silent', {sensor: 'a'}, {rule: 'dry'}), alarm('unchanged', {sensor: 'b'}), alarm('silent', {host: 'p1'}),
    alarm('missing', {host: 'p2'}), alarm('quorum'), alarm('idle'), alarm('limit', {sensor: 'c'}, {quantity: 'battery'}),
    alarm('disk', {host: 'p1'}), alarm('of a later release', {sensor: 'd'})),
  '1 missing a value · 1 not changing · 2 hosts down · 2 recording failures · 1 low battery · 1 disk problem · 1 other alarm');
});

test('a sensor or host counts once, and a lost probe of a pair is not a silent sensor', async () => {
  const probes = [{id: 'top', role: 'living'}, {id: 'low', role: 'silent'}];
  await learn([{id: 'top', ids: ['top', 'low'], name: 'Pair', probes}], []);
  assert.equal(headOf(alarm('limit', {sensor: 'top'}), alarm('limit', {sensor: 'low'}, {rule: 'second'})), '1 out of range');
  assert.equal(headOf(alarm('quiet', {sensor: 'a'}), alarm('limit', {sensor: 'a'})), '1 out of range');
  assert.equal(headOf(alarm('host', {host: 'bare'}), alarm('silent', {host: 'bare'})), '1 host down');
  assert.equal(headOf(alarm('quiet', {sensor: 'low'}), alarm('limit', {sensor: 'top'})), '1 out of range · 1 probe lost');
});

test('a view without rows names the subjects, and screen readers always get a sentence', async () => {
  await learn([], []);
  board.alarms = [alarm('quiet', {sensor: 'a'}), hostDown];
  assert.equal(headline().subjects, undefined);
  assert.equal(headline().key, '2 alarms: a and host pi. 2 sensors are unmonitored. One sensor is silent.');
  settle({view: 'charts'});
  assert.equal(headline().subjects, '2 alarms: a and host pi.');
});

test('a host with two alarms counts its sensors once, and a pair on two missing hosts counts once', async () => {
  await learn([], []);
  settle({view: 'tiles'});
  const sameHost = {...hostDown, kind: 'silent', alarm: 'second'};
  board.unmonitored = {pi: ['x', 'Pair'], pi2: ['Pair', 'y'], 'without-alarm': ['z']};
  assert.equal(headOf(hostDown, sameHost, alarm('host', {host: 'pi2'})), '2 hosts down · 3 unmonitored');
});

test('on/off states and recovering sensors are counted apart, and a lone one is named', async () => {
  learnQuantities({on: {label: 'On', states: ['Off', 'On']}, door_open: {label: 'Door open', states: ['Closed', 'Open']}});
  board.rules = [{rule: 'warm', low: null, high: -15}, {rule: 'off', low: 0.5, high: null}, {rule: 'open', low: null, high: 0.5}];
  const sensor = (name, temperature, further = {}) =>
    ({id: name, ids: [name], name, temperature_c: temperature, humidity_pct: null, pressure_hpa: null, further});
  await learn([sensor('Warm', -4), sensor('Freezer 2', -16), sensor('Freezer 3', -17), sensor('Mains power', null, {on: 0}),
    sensor('Back door', null, {door_open: 1}), sensor('Cold room', null, {door_open: 1})], []);
  const limit = (name, rule, quantity) => alarm('limit', {sensor: name}, {rule, quantity});
  const [warm, second, third] = ['Warm', 'Freezer 2', 'Freezer 3'].map(name => limit(name, 'warm', 'temperature_c'));
  const mains = limit('Mains power', 'off', 'on'), [back, cold] = ['Back door', 'Cold room'].map(name => limit(name, 'open', 'door_open'));
  assert.equal(headOf(second, mains, warm), '1 out of range · Mains power off · Freezer 2 recovering');
  assert.equal(headOf(second, third, mains, back), '2 on/off alarms · 2 recovering');
  assert.equal(headOf(warm, back), '1 out of range · Back door open');
  assert.equal(headOf(warm, cold), '1 out of range · Cold room door open');
});
