import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {learnQuantities} from '../../main/resources/page/common/units.js';
import {board} from '../../main/resources/page/model/board.js';
import {learn} from '../../main/resources/page/model/sensors.js';
import {actionsOf, refreshProbeCard, textsOf} from '../../main/resources/page/sensors/probecard.js';
import {factsOf} from '../../main/resources/page/sensors/sensor.js';

const OLD = 'pi1', NEW = 'pi1-28-0000075d1a39', VALUES = {humidity_pct: null, pressure_hpa: null, further: {}};
const RESPONSES = {
  'calibrations?history': {calibrations: [[NEW, 0.1], [NEW, 0.2], [OLD, 0.9]].map(([id, offset]) => ({id, offset, at: '2020-01-01'}))},
  'group/readers': {shed: 'pi3'},
  'probes': {offered: [], added: [{id: NEW, serial: '28-0000075d1a39', host: 'pi2', replaces: OLD}],
    silent: [{id: 'top', serial: '28-000000000077', host: 'pi1'}]},
};
const sensorWith = (name, ids, ...probes) => ({id: ids[0], newestId: probes[0].id, name, ids, quantities: ['temperature_c'], ...VALUES,
  probes: probes.map(probe => ({role: 'living', host: null, temperature_c: -20, ...VALUES, ...probe}))});
const REPLACED = sensorWith('Freezer', [OLD, NEW], {id: NEW});
const PAIR = sensorWith('Fridge', ['top', 'low'],
  {id: 'top', role: 'silent', age_seconds: 600}, {id: 'low', temperature_c: 4, host: 'pi2'});
const SHED = sensorWith('shed', ['shed'], {id: 'shed'});

learnQuantities({temperature_c: {unit: '°C', fahrenheit_offset: 32}});
globalThis.fetch = async path => Response.json(RESPONSES[path]);
await Promise.all([learn([REPLACED, PAIR, SHED], []), refreshProbeCard()]);

function row(sensor, id, isShared = false) {
  const {title, value, state} = textsOf({sensor, quantity: 'temperature_c'}, id, isShared);
  return [title, value.replace('\u00a0', ' '), state, actionsOf(sensor, id).map(([label]) => label).join()];
}

test('a sensor with a new probe shows the silence limit of that probe', () => {
  board.silence_limits = {[OLD]: 600, [NEW]: 1800};
  assert.deepEqual(factsOf({sensor: REPLACED, allLimits: []}, ''), [['Limits', 'none'], ['If it falls silent', 'alarm after 30 min']]);
});

test('a replacement shows its current host, full id and own calibration, and can be undone', () => {
  assert.deepEqual(row(REPLACED, NEW), ['Probe 1a39 on pi2', '-20.0 °C', 'reporting', 'Calibrate,Undo replacement,Remove']);
  assert.match(textsOf({sensor: REPLACED}, NEW, false).details, /^Id pi1-28-0000075d1a39 · calibrated .*offset \+0\.2 °C$/);
  assert.deepEqual(row(REPLACED, OLD), ['Probe pi1', '', 'replaced', 'Separate']);
});

test('each probe of a pair has its own value, and only the silent one can be replaced', () => {
  assert.deepEqual(row(PAIR, 'top'), ['Probe top on pi1', '-20.0 °C', 'silent for 10 min', 'Calibrate,Replace,Separate']);
  assert.deepEqual(row(PAIR, 'low'), ['Probe low on pi2', '4.0 °C', 'reporting', 'Calibrate,Separate']);
});

test('an unmonitored sensor shows the host of its newest reading, but a shared one lists its receivers instead', () => {
  assert.deepEqual(row(SHED, 'shed'), ['Probe shed on pi3', '-20.0 °C', 'reporting', 'Calibrate']);
  assert.equal(row(SHED, 'shed', true)[0], 'Probe shed');
  assert.deepEqual(factsOf({sensor: SHED, allLimits: []}, 'heard by pi2').at(-1), ['Host', 'heard by pi2']);
});
