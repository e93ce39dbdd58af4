// Quantities that are no measurements on a scale: states that are on or off, and counters.

import {described} from '../common/units.js';

/** A counter that falls by less than a tenth has jittered, and has not begun again. */
const RESET = 0.9;
/** Around a fall, growth is believed up to so many times the greatest of an earlier part. */
const FASTER = 10;
const corrected = new Map(); // "sensor quantity" -> the `about` of a line whose values belie its name
const MOST_CORRECTED = 2000;

/** Keeps the kind that the peer has found in a line of /history. A shorter line may not show it again. */
export function observe(id, quantity, {about, mean, min = mean, max = mean}) {
  const key = id + ' ' + quantity;
  if (corrected.size > MOST_CORRECTED) corrected.clear();
  const isNoState = corrected.get(key)?.kind === 'state' && [...min, ...max].some(v => v !== 0 && v !== 1);
  if (isNoState || !corrected.has(key) && about.kind !== described(quantity).kind) corrected.set(key, about);
}

const aboutOf = (id, quantity) => corrected.get(id + ' ' + quantity) ?? described(quantity);

export const isCounter = (id, quantity) => aboutOf(id, quantity).kind === 'counter';

/** Whether it says how the device is, and not what it measures. */
export const isHousekeeping = quantity => described(quantity).device === true;

/** The words for 0 and 1 if this is an on/off quantity, else null. @param present its newest value */
export const wordsOf = (id, quantity, present) => present === 0 || present === 1 ? aboutOf(id, quantity).states ?? null : null;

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

/**
 * How much a counter grew in each part of a line of /history, as pairs of part and amount. After a reset it counts from 0.
 * A dropout, and the level of another meter, add nothing.
 */
export function growth({at, mean, min = mean, max = mean}) {
  let before = null;
  let fellFrom = null; // until it has risen again
  let greatest = 0;
  return at.map((part, i) => {
    const isOldRun = i + 1 < at.length ? min[i + 1] < RESET * max[i] : before !== null && max[i] >= before; // the greatest value came before a reset
    const hasReset = before === null ? isOldRun && min[i] < RESET * max[i] && min[i + 1] >= min[i] : min[i] < RESET * before;
    const start = before ?? (hasReset ? max[i] : min[i]);
    const endsLow = hasReset && isOldRun && max[i] >= start;
    const grown = !hasReset ? Math.max(0, max[i] - start) : endsLow ? max[i] - start + min[i] : max[i];
    before = endsLow ? min[i] : hasReset ? max[i] : Math.max(start, max[i]);
    if (hasReset) fellFrom ??= start;
    const amount = fellFrom !== null && greatest > 0 && grown > FASTER * greatest ? Math.max(0, max[i] - fellFrom) : grown;
    if (fellFrom === null) greatest = Math.max(greatest, amount);
    else if (before > 0) fellFrom = null;
    return [part, amount];
  });
}
