import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {detailsOf, electionsIn, heldByAll, sensorsOf} from '../../main/resources/page/hosts.js';

const sensor = (name, state, ...hosts) => ({name, state, probes: hosts.map(host => ({id: name, host}))});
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

test('an election is told with the loss that led to it, the newest first', () => {
  const timeline = [['view', 'c leads the group. Also there: a and b.'], ['failed', 'a was lost: its process ended.'],
    ['view', 'a joined.'], ['failed', 'c was lost: it does not answer.'], ['view', 'b leads now.']].map(([kind, text]) => ({kind, text}));
  assert.deepEqual(electionsIn(timeline).map(({text}) => text),
    ['c was lost: it does not answer. b leads now.', 'c leads the group. Also there: a and b.']);
});

test('the disk says how much is free, and for how long only if that is known', () => {
  const told = days => detailsOf({disk_free_bytes: 84e9, disk_days_left: days}, {});
  assert.deepEqual([told(null), told(400), detailsOf({}, {})], ['84 GB free', '84 GB free, enough for 400 days', '']);
});

test('each card starts with the count of the headline, also if the other hosts answered earlier', () => {
  const status = {log: {first: 11}}, hosts = [{delivered: 523}, {delivered: 510}, {}], common = heldByAll(status, hosts);
  assert.equal(common, 500);
  assert.deepEqual(hosts.map(host => detailsOf(host, status, common)), ['500 readings and 13 newer', '500 readings', '']);
  assert.equal(heldByAll(status, [...hosts, {delivered: 0}]), 0);
});
