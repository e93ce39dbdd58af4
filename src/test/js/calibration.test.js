import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {relevantBetween} from '../../main/resources/page/sensors/calibration.js';

test('a chart has the calibrations of its time, and the one that held when it began', () => {
  const all = [['a', '2020'], ['b', '2020'], ['a', '2021'], ['b', '2022', true], ['a', '2024', true], ['a', '2026']]
    .map(([id, at, removed]) => ({id, at, removed}));
  assert.deepEqual(relevantBetween(all, Date.parse('2023'), Date.parse('2025')).map(one => one.id + one.at), ['a2021', 'a2024']);
});
