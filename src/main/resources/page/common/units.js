// How quantities, numbers and times are written.

import {state} from './state.js';

const MINUTE = 60, HOUR = 3600, DAY = 86400;
const told = new Map(); // quantity -> its `about` in /sensors

/** Keeps what the peer says about quantities, by their names. */
export const learnQuantities = about => Object.entries(about).forEach(([name, one]) => told.set(name, one));

export const isTemperature = name => told.get(name)?.fahrenheit_offset !== undefined;
const inFahrenheit = name => state.fahrenheit && isTemperature(name);

/** The unit of temperatures on this page, as the peer's routes take it. */
export const degrees = () => state.fahrenheit ? 'F' : 'C';

/** A recorded value in the unit that the viewer has chosen. */
export const converted = (name, v) => inFahrenheit(name) ? v * 1.8 + told.get(name).fahrenheit_offset : v;

/** The label, unit and kind of a quantity: co2_ppm is 'CO₂' in 'ppm', a gauge. */
export const described = name => ({label: name, unit: '', kind: 'gauge', ...told.get(name), ...inFahrenheit(name) && {unit: '°F'}});

export const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

/** The quantities of a sensor that have a value, as pairs of name and recorded value. Those that the peer works out come last. */
export const rawValuesOf = ({temperature_c, humidity_pct, pressure_hpa, further, derived = {}}) =>
  [...Object.entries({temperature_c, humidity_pct, pressure_hpa, ...further}), ...Object.entries(derived).filter(([name]) => !Object.hasOwn(further, name))]
    .filter(([, v]) => v !== null);

export const isDerived = (sensor, name) => Object.hasOwn(sensor?.derived ?? {}, name) && !Object.hasOwn(sensor.further, name);

/** The same in the viewer's units. */
export const valuesOf = sensor => rawValuesOf(sensor).map(([name, v]) => [name, converted(name, v)]);

const format = (least, most) => new Intl.NumberFormat('en', {minimumFractionDigits: least, maximumFractionDigits: most, useGrouping: 'min2'});
const DEGREES = format(1, 1), LARGE = format(0, 1), MEDIUM = format(0, 2), SMALL = format(0, 3);

/** A count, as 48,213. */
export const count = n => n.toLocaleString('en');

/** A measured value, with as many digits as people read: 21.4 °C, 1013.7 hPa, 3.27 V, 0.125 mm. */
export function value(v, unit) {
  const size = Math.abs(v);
  return size >= 1e9 || size > 0 && size < 0.001 ? v.toExponential(2)
    : (unit === '°C' || unit === '°F' ? DEGREES : size >= 10 || unit === '%' ? LARGE : size >= 1 ? MEDIUM : SMALL).format(v);
}

/** A value with the unit of its quantity, which no line break parts from it. */
export function amount(v, quantity) {
  const {unit} = described(quantity);
  return value(v, unit) + (unit && '\u00a0' + unit);
}

/** A number of seconds in words: 13 min. */
export function length(seconds) {
  const s = Math.max(0, Math.round(seconds));
  return s < 100 ? s + ' s' : s < 100 * MINUTE ? Math.round(s / MINUTE) + ' min' : s < 2 * DAY ? Math.round(s / HOUR) + ' h'
    : s < 700 * DAY ? Math.round(s / DAY) + ' days' : Math.round(s / DAY / 365) + ' years';
}

// Times are always in the zone of this browser, which the page names, and in one form: 24 hours, the day before the month.
const times = options => new Intl.DateTimeFormat('en-GB', {hourCycle: 'h23', ...options});
const HM = times({hour: '2-digit', minute: '2-digit'}), HMS = times({hour: '2-digit', minute: '2-digit', second: '2-digit'});
const DATE = times({weekday: 'short', day: 'numeric', month: 'short'}), SHORT = times({day: 'numeric', month: 'short'});
const MONTH = times({month: 'short', year: 'numeric'}), FULL = times({day: 'numeric', month: 'short', year: 'numeric'});

export const zoneId = Intl.DateTimeFormat().resolvedOptions().timeZone;
export const zone = zoneId || 'this device’s time zone';
export const month = at => MONTH.format(at);
export const clock = at => HMS.format(at);

const sameDay = (a, b) => new Date(a).toDateString() === new Date(b).toDateString();

/** A day, with its year if that is not this one. */
export const day = (at, now) => (new Date(at).getFullYear() === new Date(now).getFullYear() ? DATE : FULL).format(at);

/** A moment, with its day if that is not today. */
export function moment(at, now, seconds) {
  return (sameDay(at, now) ? '' : day(at, now) + ', ') + (seconds ? HMS : HM).format(at);
}

/** Matches the first time or period in a host's sentence, such as "since 03:12" or "from 7 Jan 23:50 to 00:20". */
const HOST_TIMES = /\b(since|from) (\d+ \w{3} (\d{4} )?)?\d\d:\d\d( to (\d+ \w{3} (\d{4} )?)?\d\d:\d\d)?/;
const clocks = new Map(); // time zone -> its format of a time of day

function isViewersZone(timeZone, at) {
  try {
    if (!clocks.has(timeZone)) clocks.set(timeZone, times({hour: '2-digit', minute: '2-digit', timeZone}));
    return clocks.get(timeZone).format(at) === HM.format(at);
  } catch {
    return false; // The browser does not know every zone that Java knows.
  }
}

/** Adds a host's time zone to the times in its sentence, if the clocks there differed from the viewer's at that moment. */
export function withZone(text, timeZone, at) {
  return text.replace(HOST_TIMES, found => !timeZone || isViewersZone(timeZone, at) ? found : `${found} ${timeZone.replace('Etc/UTC', 'UTC')}`);
}

/** The labels of a time axis whose ticks are so many seconds apart. The first one of a day is the day. */
export function ticks(times, step) {
  return times.map((at, i) => {
    if (step >= 28 * DAY) return MONTH.format(at);
    if (step >= DAY) return SHORT.format(at);
    return i > 0 && !sameDay(at, times[i - 1]) ? DATE.format(at) : (step < MINUTE ? HMS : HM).format(at);
  });
}

/** 2026-12-17 14:20:00, which spreadsheets read as a time; the zone is that of this browser. */
export const plain = at => new Date(at).toLocaleString('sv');
