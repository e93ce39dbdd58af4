import assert from 'node:assert/strict';
import {test} from 'node:test';
import {layoutFor} from '../../main/resources/page/sensors/layout.js';

test('four tiles fill a laptop in two rows of two', () => {
  assert.deepEqual(layoutFor([4], 1360, 575), {columns: 2, height: 270, shape: 'tall'});
});

test('three places of four get a row each, and lie flat on a low screen', () => {
  assert.deepEqual(layoutFor([4, 4, 4], 1360, 675), {columns: 4, height: 179, shape: 'tall'});
  assert.deepEqual(layoutFor([4, 4, 4], 1360, 450), {columns: 4, height: 104, shape: 'wide'});
});

test('small places stand side by side', () => {
  assert.equal(layoutFor([2, 2, 1, 3], 1360, 450).columns, 4);
});

test('sixty tiles that cannot fit take the fewest rows', () => {
  const {columns, shape} = layoutFor([14, 12, 17, 9, 8], 1400, 575);
  assert.deepEqual([columns, shape], [9, 'small']);
});
