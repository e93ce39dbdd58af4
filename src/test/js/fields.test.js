import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {alternativesOf, calibrationTarget, learnDoubts} from '../../main/resources/page/fields.js';
import {judgeProbesBy} from '../../main/resources/page/probes.js';
import {learnQuantities} from '../../main/resources/page/units.js';

const CELSIUS = {unit: '°C', fahrenheit_offset: 32};
learnQuantities({temperature_c: {...CELSIUS, temperature: true}, probe_c: {...CELSIUS, temperature: true}, dew_point_c: CELSIUS});
const sensor = further => ({ids: ['x'], temperature_c: 20, humidity_pct: 50, pressure_hpa: null, further, derived: {dew_point_c: 9},
  sources: {temperature_c: {field: 'temp', alias: 'room_temp', rivals: []}}});

test('only a second temperature or a doubt leaves a choice', () => {
  assert.deepEqual(alternativesOf(sensor({upper_c: 5})), []);
  assert.deepEqual(alternativesOf(sensor({probe_c: 5})), ['temperature_c', 'probe_c']);
  learnDoubts([{subject: 'x', candidates: ['temperature_c', 'upper']}]);
  assert.deepEqual(alternativesOf(sensor({upper_c: 5})), ['temperature_c', 'upper_c']);
});

test('calibration warns only if the limits are on another temperature', () => {
  function warns(quantities) {
    judgeProbesBy(quantities.map(quantity => ({sensor: 'x', quantity})));
    return calibrationTarget(sensor({probe_c: 5}), sensor({probe_c: 5})).warning !== '';
  }
  assert.deepEqual([['probe_c'], ['probe_c', 'room_temp'], ['dew_point_c', 'humidity_pct'], []].map(warns), [true, false, false, false]);
});

test('a field that the device has stopped sending has no current value', () => {
  const probe = {...sensor({probe_c: 5}), id: 'x'};
  function hasValue(candidates) {
    learnDoubts([{subject: 'x', candidates}]);
    return !calibrationTarget(probe, probe).effect.includes('no current value');
  }
  assert.deepEqual([['probe_c'], ['temperature_c', 'probe_c'], ['current_humidity']].map(hasValue), [false, true, true]);
});
