// A device may send several temperatures, such as those of a probe and of its housing. Only the owner can tell which one matters.

import {make, names} from './dom.js';
import {limitsOf} from './probes.js';
import {amount, converted, described, rawValuesOf} from './units.js';

export const TEMPERATURE = 'temperature_c';
/** In a rule these words mean the main columns, so no rule can name an extra field that is called so. */
const RESERVED = ['temperature', 'humidity', 'pressure'];

/** @type {{subject: string, candidates?: string[]}[]} */
let doubts = [];

/** @param {typeof doubts} findings */
export const learnDoubts = findings => { doubts = findings.filter(finding => finding.candidates?.length); };

/** @type {(probe: Probe) => string[]} */
const columnsOf = probe => rawValuesOf(probe).map(([name]) => name);

/** @type {(probe: Probe) => string[]} */
const temperaturesOf = probe => columnsOf(probe).filter(name => described(name).temperature);

/** @type {(ids: string[]) => string[][]} the candidates of each doubt. A field that was converted to °C is stored with the suffix _c */
const doubtsOf = ids => doubts.filter(doubt => ids.includes(doubt.subject))
  .map(doubt => doubt.candidates.flatMap(name => [name, name + '_c']));

/** @type {(ids: string[]) => string[]} */
const candidatesOf = ids => doubtsOf(ids).flat();

/** @type {(column: string) => string} the column whose unit applies. Rules take a temperature without a unit for °C */
export const scaleOf = column => described(column).temperature && !described(column).unit ? TEMPERATURE : column;

/** @type {(ids: string[]) => boolean} */
export const isTemperatureInDoubt = ids => candidatesOf(ids).some(name => described(name).temperature);

/** @type {(sensor: Sensor | undefined) => string[]} the columns among which the owner has to choose; empty if there is no choice */
export function alternativesOf(sensor) {
  if (!sensor) return [];
  const columns = columnsOf(sensor);
  const inDoubt = doubtsOf(sensor.ids).map(candidates => columns.filter(name => candidates.includes(name)));
  const several = [temperaturesOf(sensor), ...inDoubt].filter(group => group.length > 1).flat();
  return columns.filter(name => several.includes(name));
}

/** @type {(sensor: Sensor) => string} the column that settles a doubt without a choice, as a second humidity does; or else empty */
export function onlyCandidateOf(sensor) {
  const alternatives = alternativesOf(sensor), candidates = candidatesOf(sensor.ids);
  if (alternatives.some(name => candidates.includes(name))) return '';
  return columnsOf(sensor).find(name => candidates.includes(name)) ?? '';
}

/** @type {(probe: Probe, column: string) => string} its label, with the device's field if the group knows that */
export function fieldLabel(probe, column) {
  const {label} = described(column), source = probe.sources?.[column]?.field ?? column;
  if (source !== column) return `${label} (device field ${source})`;
  return column !== TEMPERATURE && label === described(TEMPERATURE).label ? `${label} (extra field ${column})` : label;
}

/** @type {(probe: Probe, column: string) => string} */
function currentValue(probe, column) {
  const value = rawValuesOf(probe).find(([name]) => name === column)?.[1];
  // The main column keeps its last value when the device stops sending that field. It is then no candidate of the doubt.
  const hasStopped = column === TEMPERATURE && isTemperatureInDoubt([probe.id]) && !candidatesOf([probe.id]).includes(column);
  if (value === undefined || hasStopped) return 'no current value';
  return amount(converted(scaleOf(column), value), scaleOf(column));
}

/** @type {(probe: Probe, quantity: string) => string} a rule may name a main column by the device's field */
const columnOf = ({sources = {}}, quantity) => Object.keys(sources).find(column => sources[column].alias === quantity) ?? quantity;

/** @type {(sensor: Sensor) => string[]} */
export const monitoredColumns = sensor => [...new Set(limitsOf(sensor).map(limit => columnOf(sensor, limit.quantity)))];

/** @type {(probe: Probe, columns: string[]) => string} */
export const withValues = (probe, columns) =>
  columns.map(column => `${fieldLabel(probe, column)}: ${currentValue(probe, column)}`).join('; ');

/** @type {(sensor: Sensor) => [string, string][]} the lines for the sensor's view. A plain thermometer needs none beside its limits */
export function monitoringFacts(sensor) {
  const inQuestion = [...alternativesOf(sensor), onlyCandidateOf(sensor)].filter(name => name);
  const notable = new Set([...inQuestion, ...Object.keys(sensor.sources ?? {})]);
  const monitored = monitoredColumns(sensor);
  /** @type {[string, string][]} */
  const facts = [['Monitored', withValues(sensor, monitored)],
    ['Not monitored', withValues(sensor, [...notable].filter(column => !monitored.includes(column)))]];
  return facts.filter(([, text]) => notable.size && text);
}

/** @type {(sensor: Sensor, column: string, isChosen: boolean) => HTMLElement} one answer to the question which value to monitor */
export function fieldOption(sensor, column, isChosen) {
  const rivals = (sensor.sources?.[column]?.rivals ?? []).map(name => described(name).label);
  const disabled = RESERVED.includes(column);
  return make('label', {class: 'check'},
    make('input', {type: 'radio', name: 'field', value: column, required: true, checked: isChosen, disabled}),
    make('span', {}, fieldLabel(sensor, column), rivals.length ? ', together with ' + names(rivals) : '',
      disabled ? ' (needs the sensor option “map”)' : ''),
    make('b', {}, currentValue(sensor, column)));
}
