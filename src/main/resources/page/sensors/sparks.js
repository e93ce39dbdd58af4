// A tile's sparkline: a small chart of the last day, on a scale that includes the sensor's limits.

import {growth, states} from '../model/kinds.js';

/** @typedef {{mean: number[], min: number[], max: number[], least: number, greatest: number}} Line a series from history.js */
/** @typedef {{line: string, band: string, limits: string}} Spark the `d` attributes of three SVG paths */

export const SPARK_WIDTH = 48, SPARK_HEIGHT = 20;
const MARGIN = 2;
/** The minimum span of the y axis for each unit, so that a thermostat's ripple does not look like a problem. */
const MIN_SPAN = new Map([['°C', 6], ['°F', 11]]);

/** @type {(bucket: number, buckets: number) => string} Returns the x coordinate of the middle of a time bucket. */
const xOf = (bucket, buckets) => ((bucket + 0.5) * SPARK_WIDTH / buckets).toFixed(1);

/** @type {(values: number[], minSpan: number) => (value: number) => string} */
function scaleFor(values, minSpan) {
  const lowest = Math.min(...values), highest = Math.max(...values);
  const height = Math.max(highest - lowest, minSpan) || 1, bottom = (lowest + highest - height) / 2;
  return value => (SPARK_HEIGHT - MARGIN - (SPARK_HEIGHT - 2 * MARGIN) * (value - bottom) / height).toFixed(1);
}

/** @type {(mean: number[]) => number[][]} Returns the indexes of the buckets that have values, split into runs at each gap (null). */
function runsOf(mean) {
  /** @type {number[][]} */
  const runs = [[]];
  mean.forEach((value, bucket) => {
    if (value === null) runs.push([]);
    else if (Number.isFinite(value)) runs.at(-1).push(bucket);
  });
  return runs.filter(run => run.length);
}

/**
 * Draws a gauge's sparkline. A half-hour mean hides a thaw that has just begun, so the line ends at the current value, and a band shows the
 * extremes.
 *
 * @param {Line} line
 * @param {{present: number | undefined, limits: number[], unit: string}} now `present` is undefined for a silent sensor
 * @returns {Spark}
 */
export function gaugeSpark({mean, min, max, least, greatest}, {present, limits, unit}) {
  const y = scaleFor([least, greatest, present ?? least, ...limits], MIN_SPAN.get(unit) ?? 0), runs = runsOf(mean);
  const points = (/** @type {number[]} */ run, /** @type {number[]} */ values) => run.map(i => `${xOf(i, mean.length)} ${y(values[i])}`);
  const lines = runs.map(run => `M${points(run, mean).join('L')}h0`); // "h0" makes a single point visible as a dot.
  const endsInGap = mean.lastIndexOf(null) > runs.at(-1).at(-1);
  if (present !== undefined) lines.push(`${endsInGap ? 'M' : 'L'}${SPARK_WIDTH} ${y(present)}h0`);
  return {line: lines.join(''), band: runs.map(run => `M${[...points(run, max), ...points(run, min).reverse()].join('L')}z`).join(''),
    limits: limits.map(limit => `M0 ${y(limit)}H${SPARK_WIDTH}`).join('')};
}

/** @type {(values: (number | null)[]) => Spark} Draws a vertical bar for each time bucket that has a value. */
function bars(values) {
  const y = scaleFor([0, Math.max(...values) || 1], 0);
  const strokes = values.map((value, bucket) => value === null ? '' : `M${xOf(bucket, values.length)} ${y(0)}V${y(value)}`);
  return {line: strokes.join(''), band: '', limits: ''};
}

/** @type {(line: Line) => Spark} */
export const stateSpark = line => bars(states(line).map(one => one && Number(one.on)));

/** @type {(line: Line) => Spark} */
export function counterSpark({mean, min, max}) {
  const at = runsOf(mean).flat(), grown = new Map(growth({at, mean, min: at.map(i => min[i]), max: at.map(i => max[i])}));
  return bars(Array.from(mean, (_, bucket) => grown.get(bucket) ?? null));
}
