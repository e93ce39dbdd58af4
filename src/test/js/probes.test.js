import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {setKnownLimits, lostProbe, probesText, takeWorseValues, withoutGone} from '../../main/resources/page/model/probes.js';

const probe = (id, temperature, more = {}) =>
  ({id, temperature_c: temperature, humidity_pct: null, pressure_hpa: null, further: {}, derived: {}, role: 'living', ...more});

function sensorOf(probes, limits = []) {
  setKnownLimits(limits.map(limit => ({sensor: 'a', quantity: 'temperature_c', ...limit})));
  const sensor = {...probes.at(-1), ids: probes.map(one => one.id), probes: withoutGone(probes)};
  takeWorseValues(sensor);
  return sensor;
}

test('the worse value is the one nearest to a limit or furthest beyond it, and without limits the warmer one', () => {
  const shown = (values, ...limits) => sensorOf([probe('a', values[0]), probe('b', values[1])], limits).temperature_c;
  assert.equal(shown([-4, -21], {low: null, high: -15}), -4);
  assert.equal(shown([3, 7], {low: 4, high: null}), 3);
  assert.equal(shown([1, 8.5], {low: 2, high: 8}), 1);
  assert.equal(shown([5, 2.5], {low: 2, high: null}, {low: null, high: 8}), 2.5);
  assert.equal(shown([-4, -21]), -4);
  assert.equal(shown([-4, -21], {quantity: 'humidity_pct', low: 30, high: null}), -4);
});

test('a quantity that only one probe has does not come and go', () => {
  const sensor = sensorOf([probe('a', -20, {humidity_pct: 40, further: {battery_pct: 80}}), probe('b', -21)]);
  assert.deepEqual([sensor.humidity_pct, sensor.further], [40, {battery_pct: 80}]);
});

test('a probe that has stopped gives way to the living one, and is counted by its role', () => {
  function look(role) {
    const sensor = sensorOf([probe('a', -4, {role}), probe('b', -21)], [{low: null, high: -15}]);
    return [sensor.temperature_c, probesText(sensor), lostProbe(sensor, 'a')?.id, lostProbe(sensor, 'b')?.id];
  }
  assert.deepEqual(look('living'), [-4, '2 probes', undefined, undefined]);
  assert.deepEqual(look('silent'), [-21, '1 of 2 probes silent', 'a', undefined]);
  assert.deepEqual(look('lost'), [-21, '1 of 2 probes missing', 'a', undefined]);
  assert.deepEqual(look('gone'), [-21, '', undefined, undefined]);
});

test('no probe is said to watch a sensor that the peer calls silent', () => {
  const sensor = sensorOf([probe('a', -4, {role: 'silent'}), probe('b', -21, {state: 'silent'})], [{low: null, high: -15}]);
  assert.equal(lostProbe(sensor, 'a'), undefined);
});

test('when both are silent, none is said to watch', () => {
  const sensor = sensorOf(['a', 'b'].map(id => probe(id, -20, {role: 'silent'})), [{low: null, high: -15}]);
  assert.deepEqual([probesText(sensor), lostProbe(sensor, 'a')], ['2 probes', undefined]);
  assert.equal(probesText(sensorOf([probe('a', -20)])), '');
});
