// Quantities that are no measurements on a scale: states that are on or off, and counters.

import {described} from './units.js';

/** The words for 0 and 1, by a word of the quantity's name. The first match counts. */
const STATES = [[/^ok$/, ['Not OK', 'OK']], [/^closed$/, ['Open', 'Closed']], [/^(open|opened|door|window)$/, ['Closed', 'Open']],
  [/^contact$/, ['No contact', 'Contact']], [/^(leak|wet|flood)$/, ['Dry', 'Wet']], [/^motion$/, ['No motion', 'Motion']],
  [/^(occupancy|occupied|presence)$/, ['Empty', 'Occupied']], [/^(on|running|active|relay|switch|pump|heater|alarm|tamper)$/, ['Off', 'On']]];
const COUNTER = /(^|_)(rain_|rainfall|precipitation|total|energy)|counter|_k?wh$|_m3$/, NO_COUNTER = /rate|power|current|voltage|remaining/;
const COUNTED_UNITS = ['', 'mm', 'cm', 'Wh', 'kWh', 'J', 'l', 'm³'];
/** These say how the device is, and not what it measures. */
export const HOUSEKEEPING = /^(battery|rssi|snr|noise$|linkquality|txpower)/;
/** A counter that falls by less than a tenth has jittered, and has not begun again. */
const RESET = 0.9;
const shapes = new Map(); // "sensor quantity" -> what its lines have shown: 'switch' or 'scale'
const MOST_SHAPES = 2000;

/**
 * Learns from a line of /history, which says more than a name does.
 *
 * @param isFine whether its parts are short enough to tell a counter's resets from a value that goes up and down
 */
export function observe(id, quantity, {mean, min = mean, max = mean}, isFine) {
  const key = id + ' ' + quantity;
  if (shapes.size > MOST_SHAPES) shapes.clear();
  if (isCounterName(quantity)) {
    // The rain of each interval, or the water in a tank, may have a counter's name. It falls as often as it rises.
    const steps = max.slice(1).map((v, i) => min[i + 1] < max[i] ? -1 : Math.sign(v - max[i]));
    const [falls, rises] = [-1, 1].map(sign => steps.filter(step => step === sign).length);
    if (isFine && falls > 2 && falls >= 0.8 * rises) shapes.set(key, 'scale');
  } else if (![...min, ...max].every(v => v === 0 || v === 1)) {
    shapes.set(key, 'scale');
  } else if (min.includes(0) && max.includes(1) && !shapes.has(key)) {
    shapes.set(key, 'switch');
  }
}

const isCounterName = quantity => COUNTER.test(quantity) && !NO_COUNTER.test(quantity) && COUNTED_UNITS.includes(described(quantity).unit);
export const isCounter = (id, quantity) => isCounterName(quantity) && shapes.get(id + ' ' + quantity) !== 'scale';

/** The words for 0 and 1 if this is an on/off quantity, else null. @param present its newest value */
export function wordsOf(id, quantity, present) {
  const shape = shapes.get(id + ' ' + quantity);
  if (present !== 0 && present !== 1 || shape === 'scale' || described(quantity).unit || isCounterName(quantity)) return null;
  const parts = quantity.split('_');
  return STATES.find(([word]) => parts.some(part => word.test(part)))?.[1] ?? (shape === 'switch' ? ['Off', 'On'] : null);
}

/**
 * The state in each part of a line: {on, isHeld}, or null before its first reading. A part is on if any reading in it was. Many contacts
 * speak only when they change, so the last state is held through parts without readings; isHeld marks where that is a gap.
 */
export function states({mean, max}) {
  let last = null;
  return Array.from(mean, (share, i) => {
    if (!Number.isFinite(share)) return last === null ? null : {on: last, isHeld: share === null};
    last = share === 0.5 ? last ?? false : share > 0.5; // changes alternate, so an even number of them ends as it began
    return {on: max[i] === 1, isHeld: false};
  });
}

/** How much a counter grew in each part of a line of /history, as pairs of part and amount. After a reset it counts from 0. */
export function growth({at, mean, min = mean, max = mean}) {
  let before = null;
  return at.map((part, i) => {
    const isOldRun = i + 1 < at.length ? min[i + 1] < RESET * max[i] : before !== null && max[i] >= before; // the greatest value came before a reset
    const hasReset = before === null ? isOldRun && min[i] < RESET * max[i] && min[i + 1] >= min[i] : min[i] < RESET * before;
    const start = before ?? (hasReset ? max[i] : min[i]);
    const endsLow = hasReset && isOldRun && max[i] >= start;
    const grown = !hasReset ? Math.max(0, max[i] - start) : endsLow ? max[i] - start + min[i] : max[i];
    before = endsLow ? min[i] : hasReset ? max[i] : Math.max(start, max[i]);
    return [part, grown];
  });
}
