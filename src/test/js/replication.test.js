import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {excerptOf} from '../../main/resources/page/hosts/election.js';
import {heartbeatText} from '../../main/resources/page/hosts/heartbeats.js';
import {cellsOf, factsOf, tagsOf} from '../../main/resources/page/hosts/replication.js';
import {settle} from '../../main/resources/page/common/state.js';
import {learnQuantities} from '../../main/resources/page/common/units.js';

test('an event is tagged by its fields, whatever its sentence says', () => {
  const tags = event => tagsOf({text: 'b leads now.', ...event}).map(([text]) => text).join();
  assert.equal(tags({kind: 'view', view: 2, election: false}), 'View 2');
  assert.equal(tags({kind: 'quorum', view: 3, election: true}), 'View 3,Election,No quorum');
  assert.deepEqual(['failed', 'merge', 'start'].map(kind => tags({kind})), ['Failure', 'Merge', '']);
});

test('a card counts down only after a missed heartbeat, and never below zero', () => {
  assert.equal(heartbeatText({silent_seconds: 5.2, overdue: false}, 20), 'Last heard 5 s ago');
  assert.equal(heartbeatText({silent_seconds: 8.5, overdue: true}, 20), 'Last heard 8 s ago · timeout in 12 s');
  assert.equal(heartbeatText({silent_seconds: 21, overdue: true}, 20), 'Last heard 21 s ago · timed out');
});

test('the quorum is shown only if the group has one', () => {
  const facts = view => factsOf({view}, {heartbeat_interval_seconds: 0.5, heartbeat_timeout_seconds: 20}).flat().join(' ');
  assert.equal(facts({id: 3, leader: 'b', quorum: 1, quorate: true}), 'View 3 Leader b Heartbeat every 0.5 s Timeout 20 s');
  assert.match(facts({id: 3, leader: 'b', quorum: 2, quorate: false}), /Quorum 2 hosts, not reached/);
  assert.match(facts(null), /^View none Leader none Heartbeat/);
});

test('a row of the log uses the unit that the viewer has chosen', () => {
  learnQuantities({temperature_c: {unit: '°C', fahrenheit_offset: 32}, co2_ppm: {label: 'CO₂', unit: 'ppm'}});
  settle({fahrenheit: true});
  assert.deepEqual(cellsOf({sequence: 1234, host: 'a', name: 'Hall', values: {temperature_c: 20, co2_ppm: 410}}),
    ['#1234', 'a', 'Hall', '68.0\u00a0°F, CO₂ 410\u00a0ppm']);
});

test('a row of the log shortens a long host id, also as the name of its sensor', () => {
  const host = '0b1e6c52-7d0a-4c57-9d3e-5f2a81c4e9b7', names = name => cellsOf({sequence: 1, host, name, values: {}}).slice(1, 3);
  assert.deepEqual(names(host), ['0b1e6c52…e9b7', '0b1e6c52…e9b7']);
  assert.equal(names('Freezer 2 in the cold room')[1], 'Freezer 2 in the cold room');
});

test('a large election keeps both leaders and this host, and counts the rest', () => {
  const members = ['a', 'b', 'c', 'd', 'e'], steps = ['a', 'b', 'c', 'e'].map(from => ({from, to: 'd'}));
  const election = {former_leader: 'f', winner: 'e', members, steps, omitted: 0};
  assert.deepEqual(excerptOf({...election, omitted: 7}, 'd', 4),
    {hosts: ['f', 'e', 'd', 'a'], steps: [steps[0], steps[3]], rest: '2 more hosts and 9 more messages'});
  assert.equal(excerptOf(election, 'd', 6).rest, '');
});
