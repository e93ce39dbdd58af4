// The three kinds of chart. Each turns its data into what a panel draws:
// {columns, span, range(i), at(i, place), draw(plot)}, where span is what the axis must show, and i is a sensor's place.

import {valueAt} from '../model/history.js';
import {states} from '../model/kinds.js';
import {drawAlarms, drawBars, drawLimits, drawNotes, drawNothing, drawStates} from './marks.js';
import {amount, described, value} from '../common/units.js';

/** Lines closer than this share a chart, however level they are. For other units it is half their size. */
const NEAR = {'°C': 10, '°F': 18, '%': 30};

const lineOf = (data, id, quantity) => data.lines[id]?.[quantity];

/** Where a line is most of the time. */
function usual({mean}) {
  const sorted = mean.filter(Number.isFinite).sort((a, b) => a - b);
  return {low: sorted[Math.floor(0.05 * sorted.length)], high: sorted[Math.floor(0.95 * sorted.length)]};
}

const near = (quantity, ...values) => NEAR[described(quantity).unit] ?? Math.max(...values.map(Math.abs)) / 2;

/** Sorts sensors into charts, so that a freezer and an incubator are not two flat lines. The charts keep the order of the sensors. */
export function apart(sensors, quantity, data) {
  const groups = [];
  const placed = sensors.filter(({id}) => lineOf(data, id, quantity)).map(sensor => ({sensor, ...usual(lineOf(data, sensor.id, quantity))}));
  for (const {sensor, low, high} of placed.sort((a, b) => a.low - b.low)) {
    const last = groups.at(-1);
    if (last && low - last.high <= Math.max(near(quantity, low, last.high), 1.5 * Math.max(high - low, last.high - last.low))) {
      last.high = Math.max(last.high, high);
      last.sensors.push(sensor);
    } else {
      groups.push({low, high, sensors: [sensor]});
    }
  }
  // The probes of a pair stay in one chart.
  const groupOf = sensor => groups.find(group => group.sensors.some(({owner}) => owner === sensor.owner)) ?? groups[0];
  return [...new Set(sensors.map(groupOf))].map(group => sensors.filter(sensor => groupOf(sensor) === group));
}

/** What lies behind every kind of chart: the times of its sensors' alarms, their notes and calibrations. */
export function drawBehind(plot, quantity, sensors, data) {
  const own = id => sensors.find(sensor => sensor.id === id);
  drawAlarms(plot, data.alarms.filter(alarm => own(alarm.sensor) && [null, quantity].includes(alarm.quantity)));
  const calibrations = data.calibrations.filter(mark => quantity === 'temperature_c' && mark.at >= data.from)
    .map(({sensor, at, text}) => ({id: sensor, from: at, to: at, text}));
  drawNotes(plot, [...data.notes, ...calibrations].filter(note => own(note.id)).map(note => ({from: new Date(note.from).getTime(), to: new Date(note.to).getTime(),
    isLeftOut: note.exclude, label: (note.exclude ? 'excluded: ' : '') + note.text, ink: sensors.length > 1 ? own(note.id).color : '--quiet'})));
}

function lines(quantity, sensors, data) {
  const none = new Array(data.times.length).fill(null), {unit} = described(quantity);
  const all = sensors.map(({id}) => lineOf(data, id, quantity)), found = all.filter(line => line);
  const [least, greatest] = [Math.min(...found.map(line => line.least)), Math.max(...found.map(line => line.greatest))];
  const own = sensors.map(({id}) => data.limits.filter(limit => limit.sensor === id && limit.quantity === quantity));
  const limits = new Map();
  own.forEach((list, i) => list.forEach(({value: v, isHigh, during}) => {
    const label = `${isHigh ? 'upper' : 'lower'} limit ${amount(v, quantity)}${during ? ', ' + during : ''}`;
    if (!limits.has(label)) limits.set(label, {value: v, isHigh, label, lines: [], sensors: []});
    limits.get(label).sensors.push(sensors[i]);
    if (all[i] && !during) limits.get(label).lines.push(all[i]);
  }));
  const marked = [...limits.values()].map(limit => limit.sensors.length === sensors.length ? limit
    : {...limit, label: `${[...new Set(limit.sensors.map(sensor => sensor.owner))].join(', ')}: ${limit.label}`});
  // A far limit would flatten the lines. The legend names it all the same.
  const reach = Math.max(3 * (greatest - least), 2 * near(quantity, least, greatest));
  const shown = marked.map(limit => limit.value).filter(v => v > least - reach && v < greatest + reach);
  return {
    columns: all.flatMap(line => line ? [line.mean, line.min, line.max] : [none, none, none]),
    span: found.length ? [Math.min(least, ...shown), Math.max(greatest, ...shown)] : null,
    range: i => [all[i] && all[i].least < all[i].greatest ? `${value(all[i].least, unit)} to ${value(all[i].greatest, unit)}` : '',
      own[i].length ? 'limit ' + [...new Set(own[i].map(limit => value(limit.value, unit)))].join(', ') : ''].filter(text => text).join(' · '),
    at(i, place) {
      const v = all[i] ? valueAt(all[i].mean, place) : null;
      return v === null ? null : value(v, unit);
    },
    draw: plot => found.length ? drawLimits(plot, marked) : drawNothing(plot),
  };
}

function onOff(quantity, sensors, data) {
  const lanes = sensors.map(({id, color}) => ({ink: color, states: lineOf(data, id, quantity) ? states(lineOf(data, id, quantity)) : []}));
  return {
    columns: [], span: [0, 1],
    range: i => 'bar: ' + sensors[i].words[1].toLowerCase(),
    at: (i, place) => lanes[i].states[place] ? sensors[i].words[Number(lanes[i].states[place].on)] : null,
    draw: plot => drawStates(plot, lanes),
  };
}

function counter(quantity, sensors, data) {
  const series = sensors.map(({id, color}) => ({ink: color, bars: data.amounts[id + ' ' + quantity] ?? []})), {unit} = described(quantity);
  return {
    columns: [], span: [0, Math.max(0, ...series.flatMap(({bars}) => bars.map(bar => bar.amount))) || 1],
    range: i => series[i].bars.length ? `${value(series[i].bars.reduce((sum, bar) => sum + bar.amount, 0), unit)} in total` : '',
    at(i, place) {
      const bar = series[i].bars.find(({from, to}) => from <= data.times[place] && data.times[place] < to);
      return bar ? value(bar.amount, unit) : null;
    },
    draw: plot => drawBars(plot, series),
  };
}

export const PLOTS = {lines, onOff, counter};
