// Handles sensors with several probes ("pairs"). A pair shows its reporting probes' worst value, and is silent only if all probes are.

/** @type {Limit[]} */
let allLimits = [];

/** @param {Limit[]} latest */
export const setKnownLimits = latest => { allLimits = latest; };

export const knownLimits = () => allLimits;

/** @type {(probes: Probe[]) => Probe[]} Drops replaced or removed probes (role 'gone'), unless there is only one probe. */
export const withoutGone = probes => probes.length > 1 ? probes.filter(probe => probe.role !== 'gone') : probes;

/** @type {(sensor: Sensor | undefined) => boolean} */
export const isPair = sensor => sensor?.probes?.length > 1;

/** @type {(sensor: Sensor) => Limit[]} */
export const limitsOf = sensor => allLimits.filter(limit => sensor.ids.includes(limit.sensor));

/** @type {(sensor: Sensor | undefined) => Probe[]} Returns a pair's reporting probes; empty for a single probe or a silent sensor. */
export const livingProbes = sensor =>
  isPair(sensor) && sensor.state !== 'silent' ? sensor.probes.filter(probe => probe.role === 'living') : [];

/** @type {(sensor: Sensor | undefined, id: string) => Probe | undefined} */
export const probeOf = (sensor, id) => sensor?.probes?.find(probe => probe.id === id);

/**
 * Returns the probe with this id if it has stopped reporting while another probe of the sensor still reports.
 *
 * @type {(sensor: Sensor | undefined, id: string) => Probe | undefined}
 */
export function lostProbe(sensor, id) {
  const living = livingProbes(sensor);
  return living.length && !living.some(probe => probe.id === id) ? probeOf(sensor, id) : undefined;
}

/**
 * Returns the value that is furthest beyond a limit, or else nearest to a limit. Without limits, returns the highest value for the main
 * temperature, and the first value for other quantities.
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

/** @type {(all: Record<string, number | null>[], limits: Limit[]) => Record<string, number>} Omits quantities without a value. */
function worstOfEach(all, limits) {
  const entries = all.flatMap(values => Object.entries(values)).filter(([, value]) => value !== null);
  const valuesOf = (/** @type {string} */ quantity) => entries.filter(([name]) => name === quantity).map(([, value]) => value);
  return Object.fromEntries(entries.map(([quantity]) => [quantity, worst(valuesOf(quantity), quantity, limits)]));
}

/**
 * Replaces a pair's values with the worst values of its reporting probes. The peer sends the values of whichever probe reported last, so
 * the display would otherwise jump between the probes.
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

/** @type {(sensor: Sensor) => boolean} Returns whether a pair's probe is missing, or is silent while another probe reports. */
export const hasFailedProbe = sensor => isPair(sensor) && sensor.probes.some(({id, role}) => role === 'lost' || lostProbe(sensor, id));

/** @type {(sensor: Sensor) => string} Returns a summary such as "1 of 2 probes silent", or '' for a single probe. */
export function probesText(sensor) {
  if (!isPair(sensor)) return '';
  const all = sensor.probes.length, silent = all - livingProbes(sensor).length;
  const lost = sensor.probes.filter(probe => probe.role === 'lost').length;
  if (lost > 0) return `${lost} of ${all} probes missing`;
  return hasFailedProbe(sensor) ? `${silent} of ${all} probes silent` : `${all} probes`;
}
