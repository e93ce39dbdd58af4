import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {calmSentence, headline, placed, quietOnes, quietSentence} from '../../main/resources/page/alarms/alarms.js';
import {board} from '../../main/resources/page/model/board.js';
import {settle} from '../../main/resources/page/common/state.js';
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

test('the sentence on top of several alarms says what is unwatched or silent, since their rows are cut short', async () => {
  await learn([], []);
  const since = '2020-01-01T00:00:00Z', thaw = {sensor: 'a', kind: 'limit', text: 'a is warm', since};
  board.alarms = [thaw, {host: 'pi', kind: 'host', text: 'Host pi is missing. That leaves 1 sensor unwatched: b', since}];
  assert.equal(headline().head, '2 alarms. One sensor is unmonitored.', 'the rows below name them');
  settle({view: 'charts'});
  assert.equal(headline().head, '2 alarms: a and host pi. One sensor is unmonitored.');
  board.alarms = [thaw, {sensor: 'b', kind: 'quiet', text: 'b is silent', since}];
  assert.equal(headline().head, '2 alarms: a and b. One sensor is silent.');
});
