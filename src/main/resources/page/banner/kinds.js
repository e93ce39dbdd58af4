// Sorts alarms into the kinds that the banner counts and marks with icons.

import {isLostProbe, isSilence} from '../alarms/sentence.js';
import {described} from '../common/units.js';
import {canonical} from '../model/sensors.js';

/** @typedef {{icon: string, one: string, many?: string}} Kind `one` and `many` follow a count in the headline. */

/** The order is that of the headline. */
export const KINDS = {
  range: {icon: 'warning', one: 'out of range'},
  silent: {icon: 'silent', one: 'silent'},
  valueless: {icon: 'silent', one: 'missing a value'},
  unchanged: {icon: 'unchanged', one: 'not changing'},
  host: {icon: 'host', one: 'host down', many: 'hosts down'},
  recording: {icon: 'alarm', one: 'recording failure', many: 'recording failures'},
  probe: {icon: 'silent', one: 'probe lost', many: 'probes lost'},
  battery: {icon: 'battery', one: 'low battery', many: 'low batteries'},
  disk: {icon: 'disk', one: 'disk problem', many: 'disk problems'},
  other: {icon: 'alarm', one: 'other alarm', many: 'other alarms'},
};

/** @type {(alarm: Alarm) => Kind} */
function silenceKind(alarm) {
  if (alarm.host) return KINDS.host; // The sensors that went silent with their host share one alarm.
  if (!isSilence(alarm)) return KINDS.valueless;
  return isLostProbe(alarm.sensor) ? KINDS.probe : KINDS.silent;
}

/** @type {(alarm: Alarm) => Kind} */
export function kindOf(alarm) {
  switch (alarm.kind) {
    case 'limit': return described(alarm.quantity).battery ? KINDS.battery : KINDS.range;
    case 'silent': case 'quiet': return silenceKind(alarm);
    case 'unchanged': return KINDS.unchanged;
    case 'host': case 'missing': return KINDS.host;
    case 'quorum': case 'idle': return KINDS.recording;
    case 'disk': return KINDS.disk;
    default: return KINDS.other;
  }
}

/** @type {(alarm: Alarm) => string} Identifies what the alarm counts. A lost probe counts apart from its sensor. */
function countedKey(alarm) {
  if (kindOf(alarm) === KINDS.probe) return 'probe ' + alarm.sensor;
  if (alarm.sensor) return 'sensor ' + canonical(alarm.sensor);
  return kindOf(alarm) === KINDS.host ? 'host ' + alarm.host : alarm.alarm;
}

/**
 * Returns texts such as "8 out of range" and "1 host down". A sensor or host with several alarms counts once, under the first of its kinds.
 *
 * @type {(alarms: Alarm[]) => string[]}
 */
export function countsOf(alarms) {
  const counted = new Set();
  return Object.values(KINDS).flatMap((/** @type {Kind} */ kind) => {
    const before = counted.size;
    alarms.filter(alarm => kindOf(alarm) === kind).forEach(alarm => counted.add(countedKey(alarm)));
    const count = counted.size - before, words = count === 1 ? kind.one : kind.many ?? kind.one;
    return count ? [`${count} ${words}`] : [];
  });
}
