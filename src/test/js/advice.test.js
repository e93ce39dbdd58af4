import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {silenceAdvice} from '../../main/resources/page/banner/advice.js';
import {learn} from '../../main/resources/page/model/sensors.js';

const sensor = (id, more) => ({id, ids: [id], probes: [{id, host: 'lab2', ...more}]});
await learn([sensor('wired', {probe: '28-0000075d1a39'}), sensor('radio')], []);
const STOP = {at: '2020-01-01T00:00:00Z', left: ['lab2']};
const RUNNING = {view: {members: [{id: 'lab1'}, {id: 'lab2'}]}, missing_since: {}, timeline: [STOP]};
const STOPPED = {...RUNNING, view: {members: [{id: 'lab1'}]}};
const advice = (status, ...ids) => silenceAdvice(ids.map(id => ({sensor: id})), status);

test('only a sensor without a serial number is blamed on its battery', () => {
  assert.equal(advice(RUNNING, 'wired'), 'Check the probe’s cable for a break or a short.');
  assert.match(advice(RUNNING, 'radio'), /its battery/);
});

test('a stopped host is named once, and a host that failed after a restart is not called stopped', () => {
  assert.equal(advice(STOPPED, 'wired', 'radio'), 'The host lab2 was stopped. Start it again.');
  assert.match(advice({...STOPPED, missing_since: {lab2: STOP.at}}, 'wired'), /^Check that the host lab2 is switched on/);
});
