import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {growth, isCounter, observe} from '../../main/resources/page/model/kinds.js';
import {learnQuantities} from '../../main/resources/page/common/units.js';

for (const [what, mean, max, amounts] of [
  ['steady growth', [5, 7, 10], [6, 8, 11], [1, 2, 3]],
  ['one reading of 0', [8000, 0, 8005], [8002, 8004, 8006], [2, 2, 2]],
  ['a part of nothing but 0', [8000, 0, 8005], [8002, 0, 8006], [2, 0, 4]],
  ['another meter', [8000, 3000, 3002], [8002, 8003, 3003], [2, 1, 3]],
  ['a reset inside a part', [50, 1, 2], [51, 53, 3], [1, 3, 2]],
  ['a reset between two parts', [50, 0, 2], [51, 2, 3], [1, 2, 1]],
  ['a new run that passes the old one at once', [1, 0, 4], [1, 4, 5], [0, 4, 1]],
  ['jitter', [100, 99, 101], undefined, [0, 0, 1]],
  ['a reset in the first part', [1, 1, 2], [53, 2, 2], [1, 1, 0]],
]) {
  test('a counter with ' + what, () => assert.deepEqual(growth({at: [0, 1, 2], mean, max}).map(pair => pair[1]), amounts));
}

test('the kind that the peer found in a line stays, for that sensor only', () => {
  learnQuantities({water_m3: {kind: 'counter'}});
  observe('tank', 'water_m3', {about: {kind: 'gauge'}, mean: [3, 2, 3, 2]});
  observe('tank', 'water_m3', {about: {kind: 'counter'}, mean: [2]});
  assert.deepEqual(['tank', 'meter'].map(id => isCounter(id, 'water_m3')), [false, true]);
});
