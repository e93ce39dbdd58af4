// Chooses the texts for the columns of an alarm's row. They come from the alarm's fields, and never from its sentence.

import {excursionOf, isSilence, sensorName, sentenceOf} from '../alarms/sentence.js';
import {probeLabel} from '../common/probelabels.js';
import {described} from '../common/units.js';
import {isPair} from '../model/probes.js';
import {sensorOf} from '../model/sensors.js';
import {kindOf, KINDS} from './kinds.js';

/** @typedef {{name?: string, where?: string, value?: string, limit?: string, prose?: string}} Columns `prose` replaces the others. */

/** @type {(alarm: Alarm, excursion: import('../alarms/sentence.js').Excursion) => string} */
function valueText({quantity}, {value, limit, isBack, isOld}) {
  if (!limit) return isBack ? value + ' again' : value;
  const label = quantity === 'temperature_c' ? '' : described(quantity).label + ' ';
  if (isBack) return `${label}is back at ${value}`;
  return label + (isOld ? 'was last ' : '') + value;
}

/** @type {(alarm: Alarm) => Columns} */
export function columnsOf(alarm) {
  const kind = kindOf(alarm), excursion = excursionOf(alarm);
  if (kind === KINDS.host) return {name: 'Host ' + alarm.host, value: 'down'};
  if (!excursion && !isSilence(alarm)) return {prose: sentenceOf(alarm)};
  const sensor = sensorOf(alarm.sensor), subject = {name: sensorName(alarm), where: sensor?.place ?? ''};
  if (excursion) return {...subject, value: valueText(alarm, excursion), limit: excursion.limit};
  return {...subject, value: kind === KINDS.probe ? 'probe lost' : 'silent', limit: isPair(sensor) ? probeLabel(alarm.sensor) : ''};
}
