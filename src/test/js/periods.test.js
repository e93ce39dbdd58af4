import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {periodParameters, periods} from '../../main/resources/page/charts/periods.js';

const asked = (month, first = '', last = '') => periodParameters({month, first, last});

test('in January, the last quarter, year and month are those of the year before', () => {
  const {Quarter, Year, Month} = periods(new Date(2027, 0, 31));
  assert.deepEqual([Quarter[0][1], Quarter[1][1], Quarter[4][1]], ['Quarter 1 of 2027, so far', 'Quarter 4 of 2026', 'Quarter 1 of 2026']);
  assert.deepEqual(asked(Quarter[1][0]), {from: '2026-10-01', to: '2027-01-01'});
  assert.deepEqual(asked(Year[1][0]), {from: '2026-01-01', to: '2027-01-01'});
  assert.deepEqual([Month[1], Month[2]].map(([value]) => asked(value)), [{month: '2026-12'}, {month: '2026-11'}]);
});

test('the last of two dates is included', () => {
  assert.deepEqual(asked('dates', '2026-12-31', '2026-12-31'), {from: '2026-12-31', to: '2027-01-01'});
  assert.throws(() => asked('dates', '2026-12-31', '2026-12-30'), /before the first/);
});
