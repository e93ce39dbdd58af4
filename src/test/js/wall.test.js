import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {columnsFor} from '../../main/resources/page/sensors/wall.js';

test('the grid follows the shape of the screen', () => {
  assert.equal(columnsFor(60, 1900, 950), 8);
  assert.equal(columnsFor(60, 1060, 1800), 4);
  assert.equal(columnsFor(1, 1900, 950), 1);
  assert.equal(columnsFor(0, 1900, 950), 1);
});
