// What is drawn on a chart besides its lines: limits, alarms, notes, and bars.

import {color} from '../common/dom.js';

const MOST_LABEL = 36, WIDE = 700;

/** Runs `work` with a pen that cannot leave the plot, and with functions from times and values to pixels. */
function within(plot, work) {
  const {ctx: pen, bbox: box} = plot;
  pen.save();
  pen.beginPath();
  pen.rect(box.left, box.top, box.width, box.height);
  pen.clip();
  pen.font = `${11 * devicePixelRatio}px system-ui, sans-serif`;
  Object.assign(pen, {textAlign: 'left', textBaseline: 'alphabetic', lineWidth: devicePixelRatio});
  pen.setLineDash([]);
  work(pen, box, time => plot.valToPos(time, 'x', true), v => plot.valToPos(v, 'y', true));
  pen.restore();
}

/** A text with a rim, so that it can be read across lines. */
function write(pen, text, x, y, ink) {
  pen.save();
  pen.setLineDash([]);
  Object.assign(pen, {strokeStyle: color('--card'), lineWidth: 3 * devicePixelRatio, lineJoin: 'round', fillStyle: ink});
  pen.strokeText(text, x, y);
  pen.fillText(text, x, y);
  pen.restore();
}

export const drawNothing = plot => within(plot, (pen, box) => {
  pen.textAlign = 'center';
  write(pen, 'No readings in this period', box.left + box.width / 2, box.top + box.height / 2, color('--quiet'));
});

/** Tints the times of alarms, each a {from, to}. */
export function drawAlarms(plot, alarms) {
  within(plot, (pen, box, x) => {
    pen.fillStyle = color('--bad') + '24';
    alarms.forEach(({from, to}) => pen.fillRect(x(from), box.top, Math.max(2 * devicePixelRatio, x(to) - x(from)), box.height));
  });
}

/** @param notes each a {from, to, label, isLeftOut, ink}: a line at each end, and hatching between them if the readings are left out */
export function drawNotes(plot, notes) {
  within(plot, (pen, box, x) => {
    const unit = devicePixelRatio, bottom = box.top + box.height, end = box.left + box.width, taken = [[], []];
    for (const {from, to, label, isLeftOut, ink} of notes) {
      const [left, right] = [Math.max(box.left - unit, x(from)), Math.min(end + unit, x(to))];
      pen.save();
      pen.beginPath();
      pen.rect(left, box.top, right - left, box.height);
      pen.clip();
      Object.assign(pen, {fillStyle: color(ink) + '14', strokeStyle: color(ink) + '66'});
      pen.fill();
      pen.beginPath();
      for (let at = left - box.height; isLeftOut && at < right; at += 7 * unit) {
        pen.moveTo(at, bottom);
        pen.lineTo(at + box.height, box.top);
      }
      pen.stroke();
      pen.restore();
      pen.fillStyle = color(ink);
      [left, right].forEach(at => pen.fillRect(Math.min(at, end - unit / 2), box.top, unit, box.height));

      const most = box.width / unit > WIDE ? 2 * MOST_LABEL : MOST_LABEL;
      const letters = [...label], text = letters.length > most ? letters.slice(0, most - 1).join('') + '…' : label;
      const width = pen.measureText(text).width + 4 * unit, start = left + 4 * unit + width <= end ? left + 4 * unit : Math.max(box.left, left - width);
      const row = taken.findIndex(spans => spans.every(([a, b]) => b < start || a > start + width)); // without room, it is in the list below only
      taken[row]?.push([start, start + width]);
      if (row >= 0) write(pen, text, start, box.top + (11 + 13 * row) * unit, color('--text'));
    }
  });
}

/** @param limits each a {value, isHigh, label, lines}: where one of its lines is beyond it, the area between them is red */
export function drawLimits(plot, limits) {
  within(plot, (pen, box, x, y) => {
    const labelled = [];
    for (const {value, isHigh, label, lines} of limits) {
      const level = y(value);
      pen.save();
      pen.beginPath();
      pen.rect(box.left, isHigh ? level - 1e5 : level, box.width, 1e5);
      pen.clip();
      pen.fillStyle = color('--bad') + '66';
      lines.forEach(line => fillTo(pen, plot.data[0].map(x), isHigh ? line.max : line.min, y, level));
      pen.restore();
      if (level < box.top || level > box.top + box.height) continue;
      pen.strokeStyle = color('--bad');
      pen.setLineDash([6 * devicePixelRatio, 4 * devicePixelRatio]);
      pen.beginPath();
      pen.moveTo(box.left, level);
      pen.lineTo(box.left + box.width, level);
      pen.stroke();
      const room = 14 * devicePixelRatio, isAbove = isHigh ? level - box.top > room : box.top + box.height - level < room;
      const baseline = level + (isAbove ? -4 : 12) * devicePixelRatio;
      if (labelled.every(other => Math.abs(other - baseline) > room)) write(pen, label, box.left + 4, baseline, color('--bad'));
      labelled.push(baseline);
    }
  });
}

function fillTo(pen, xs, values, y, level) {
  let last = null;
  pen.beginPath();
  [...values, null].forEach((v, i) => {
    if (Number.isFinite(v)) {
      if (last === null) pen.moveTo(xs[i], level);
      pen.lineTo(last = xs[i], y(v));
    } else if (v === null && last !== null) {
      pen.lineTo(last, level);
      last = null;
    }
  });
  pen.fill();
}

/** A lane for each sensor: a bar while it is on, a thin line while it is off, and both pale where no reading confirms it. */
export function drawStates(plot, lanes) {
  within(plot, (pen, box, x) => {
    const times = plot.data[0], half = (times[1] - times[0]) / 2 || 0, height = box.height / lanes.length, thin = 2 * devicePixelRatio;
    lanes.forEach(({states, ink}, lane) => {
      const bottom = box.top + (lane + 1) * height - thin;
      for (let i = 0, end; i < states.length; i = end) {
        const state = states[i];
        for (end = i + 1; end < states.length && states[end]?.on === state?.on && states[end]?.isHeld === state?.isHeld;) end++;
        if (!state) continue;
        const left = x(times[i] - half), tall = state.on ? height - 3 * thin : thin;
        pen.fillStyle = color(ink) + (state.isHeld ? '66' : '');
        pen.fillRect(left, bottom - tall, Math.max(thin / 2, x(times[end - 1] + half) - left), tall);
      }
    });
  });
}

/** @param series for each sensor a {bars, ink}; its bars, each a {from, to, amount}, stand beside those of the others */
export function drawBars(plot, series) {
  within(plot, (pen, box, x, y) => series.forEach(({bars, ink}, n) => {
    pen.fillStyle = color(ink);
    for (const {from, to, amount} of bars) {
      const left = Math.max(box.left, x(from)), slot = Math.min(box.left + box.width, x(to)) - left, width = 0.8 * slot / series.length;
      const tall = Math.max(devicePixelRatio, y(0) - y(amount));
      if (slot > 0) pen.fillRect(left + 0.1 * slot + n * width, y(0) - tall, Math.max(1, width), tall);
    }
  }));
}
