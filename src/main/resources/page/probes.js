// A sensor with several probes: it is as bad as its worse living probe, and silent only when all are.

/** @type {Limit[]} */
let allLimits = [];

/** @param {Limit[]} latest */
export const judgeProbesBy = latest => { allLimits = latest; };

export const knownLimits = () => allLimits;

/** @type {(probes: Probe[]) => Probe[]} a probe that is gone is shown nowhere, unless its sensor has no other */
export const withoutGone = probes => probes.length > 1 ? probes.filter(probe => probe.role !== 'gone') : probes;

/** @type {(sensor: Sensor | undefined) => boolean} */
export const isPair = sensor => sensor?.probes?.length > 1;

/** @type {(sensor: Sensor) => Limit[]} */
export const limitsOf = sensor => allLimits.filter(limit => sensor.ids.includes(limit.sensor));

/** @type {(sensor: Sensor | undefined) => Probe[]} of a pair; none for any other sensor, or if the peer calls it silent */
export const livingProbes = sensor =>
  isPair(sensor) && sensor.state !== 'silent' ? sensor.probes.filter(probe => probe.role === 'living') : [];

/** @type {(sensor: Sensor | undefined, id: string) => Probe | undefined} */
export const probeOf = (sensor, id) => sensor?.probes?.find(probe => probe.id === id);

/** @type {(sensor: Sensor | undefined, id: string) => Probe | undefined} that probe, if it is silent while another one watches */
export function lostProbe(sensor, id) {
  const living = livingProbes(sensor);
  return living.length && !living.some(probe => probe.id === id) ? probeOf(sensor, id) : undefined;
}

/**
 * The value that is furthest beyond a limit, or nearest to one. Without limits it is the warmer temperature, or else the first value.
 *
 * @type {(values: number[], quantity: string, limits: Limit[]) => number}
 */
function worst(values, quantity, limits) {
  const own = limits.filter(limit => limit.quantity === quantity);
  if (!own.length) return quantity === 'temperature_c' ? Math.max(...values) : values[0];
  const excess = (/** @type {number} */ value) =>
    Math.max(...own.flatMap(({low, high}) => [value - (high ?? Infinity), (low ?? -Infinity) - value]));
  return values.reduce((a, b) => excess(b) > excess(a) ? b : a);
}

/** @type {(all: Record<string, number | null>[], limits: Limit[]) => Record<string, number>} for each quantity that has a value */
function worstOfEach(all, limits) {
  const present = all.flatMap(values => Object.entries(values)).filter(([, value]) => value !== null);
  const valuesOf = (/** @type {string} */ quantity) => present.filter(([name]) => name === quantity).map(([, value]) => value);
  return Object.fromEntries(present.map(([quantity]) => [quantity, worst(valuesOf(quantity), quantity, limits)]));
}

/**
 * The peer gives a sensor the values of the probe that spoke last, which would jump between the two. This gives it the worse ones.
 *
 * @param {Sensor} sensor
 */
export function takeWorseValues(sensor) {
  const living = livingProbes(sensor), limits = living.length ? limitsOf(sensor) : [];
  if (!living.length) return;
  const columns = living.map(({temperature_c, humidity_pct, pressure_hpa}) => ({temperature_c, humidity_pct, pressure_hpa}));
  Object.assign(sensor, worstOfEach(columns, limits), {
    further: worstOfEach(living.map(probe => probe.further), limits),
    derived: worstOfEach(living.map(probe => probe.derived), limits),
  });
}

/** @type {(sensor: Sensor) => boolean} whether a probe of a pair is missing, or is silent while another one reports */
export const hasFailedProbe = sensor => isPair(sensor) && sensor.probes.some(({id, role}) => role === 'lost' || lostProbe(sensor, id));

/** @type {(sensor: Sensor) => string} such as "2 probes"; empty for a sensor with one */
export function probesText(sensor) {
  if (!isPair(sensor)) return '';
  const all = sensor.probes.length, silent = all - livingProbes(sensor).length;
  const lost = sensor.probes.filter(probe => probe.role === 'lost').length;
  if (lost > 0) return `${lost} of ${all} probes missing`;
  return hasFailedProbe(sensor) ? `${silent} of ${all} probes silent` : `${all} probes`;
}
