import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {gaugeSpark, SPARK_WIDTH} from '../../main/resources/page/sensors/sparks.js';

const lineOf = values => {
  const known = values.filter(Number.isFinite);
  return {mean: values, min: values, max: values, least: Math.min(...known), greatest: Math.max(...known)};
};
const spark = (values, present, limits) => gaugeSpark(lineOf(values), {present, limits, unit: '°C'});
/** Up is less. */
const heights = path => [...path.matchAll(/[ML][\d.]+ ([\d.]+)/g)].map(match => Number(match[1]));

test('a healthy freezer is a calm line well below its limit', () => {
  const {line, limits} = spark([-80.5, -79.5, -80.5, -79.5], -80, [-70]);
  assert.ok(Math.max(...heights(line)) - Math.min(...heights(line)) < 2);
  assert.ok(heights(limits)[0] < Math.min(...heights(line)) - 10);
});

test('a thaw that no mean shows yet ends above the limit, at the right edge', () => {
  const {line, limits} = spark([-20, -20, -20], -4, [-15]);
  assert.match(line, new RegExp(`L${SPARK_WIDTH} 2.0h0$`));
  assert.ok(heights(limits)[0] > 2);
});

test('a gap breaks the line, and a silent sensor has no present value', () => {
  assert.equal(spark([1, null, 2, undefined, 3], undefined, []).line.match(/M/g).length, 2);
  assert.match(spark([1, 2, null], 3, []).line, new RegExp(`M${SPARK_WIDTH} `));
});

test('a short excursion that the mean hides shows in the band, above the limit', () => {
  const line = {...lineOf([-20, -19, -20]), max: [-20, -4, -20], greatest: -4};
  const {band, limits} = gaugeSpark(line, {present: -20, limits: [-15], unit: '°C'});
  assert.ok(Math.min(...heights(band)) < heights(limits)[0]);
});
