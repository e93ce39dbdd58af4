import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {board} from '../../main/resources/page/model/board.js';
import {detailsOf, logEnd, rowsOf, sensorsOf} from '../../main/resources/page/hosts/hosts.js';

const sensor = (name, state, ...hosts) => ({name, state, ids: [name], probes: hosts.map(host => ({id: name, host}))});
const all = [sensor('Pair', 'ok', 'a', 'b'), sensor('Wired', 'ok', 'a'), sensor('Radio', 'ok', 'b'), sensor('Porch', 'no_rule', 'a')];
const read = (host, shared, living) => sensorsOf(host, all, shared, living).map(({name, isOnly}) => name + (isOnly ? '!' : '')).join();

test('a watched sensor is marked at the only host that reads it', () => {
  const shared = [{id: 'Radio', hosts: ['a', 'b'], lost: []}];
  assert.equal(read('a', shared, ['a', 'b']), 'Wired!,Pair,Radio,Porch');
  assert.equal(read('b', shared, ['a', 'b']), 'Pair,Radio');
});

test('when a host is dead, its card says what it read, and the other is the only one left', () => {
  const shared = [{id: 'Radio', hosts: ['b'], lost: ['a']}];
  assert.equal(read('a', shared, ['b']), 'Wired!,Pair,Radio,Porch');
  assert.equal(read('b', shared, ['b']), 'Pair!,Radio!');
});

test('a silent sensor without a rule is no single point of failure', () => {
  board.unwatched.push('Shed');
  assert.deepEqual(sensorsOf('a', [sensor('Shed', 'silent', 'a')], [], ['a']), [{name: 'Shed', isOnly: false}]);
});

test('the disk says how much is free, and for how long only if that is known', () => {
  const told = days => detailsOf({disk_free_bytes: 84e9, disk_days_left: days}, {});
  assert.deepEqual([told(null), told(400), detailsOf({}, {})], ['84 GB free', '84 GB free, enough for 400 days', '']);
});

test('each card has the count of the headline, also if its host answered earlier or not at all', () => {
  const status = {log: {first: 11, delivered: 523}, view: {quorate: true}};
  for (const host of [{delivered: 510}, {}]) {
    assert.equal(detailsOf({delivered: logEnd(host, status)}, status), '513 readings · log ends at #523');
  }
});

test('below the quorum the logs may differ, so each host speaks for itself', () => {
  const status = {log: {first: 1, delivered: 523}, view: {quorate: false}};
  assert.deepEqual([{delivered: 510}, {}].map(host => logEnd(host, status)), [510, undefined]);
});

test('a stopped host keeps its card until it is back, missing or retired', () => {
  const timeline = [{at: new Date(Date.now() - 300_000).toISOString(), left: ['back', 'off', 'failed', 'sold']}, {at: '2020-01-01'}];
  board.retired = ['sold'];
  const rows = rowsOf({timeline, missing_since: {failed: timeline[0].at}, view: {leader: 'back'}, log: {last: 0}}, [{id: 'back'}]);
  assert.deepEqual(rows.map(({id, state}) => `${id}: ${state}`),
    ['back: leader', 'failed: missing for 5 min', 'sold: retired', 'off: stopped 5 min ago']);
});
