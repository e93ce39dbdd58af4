// Saves what the charts show: the values for a spreadsheet, and a picture.

import {drawn} from './charts.js';
import {$, color} from './dom.js';
import {now} from './server.js';
import {state} from './state.js';
import {moment, plain, zone} from './units.js';

const MARGIN = 20, TITLE = 28, FONT = 'system-ui, sans-serif';

function save(blob, ending) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = `readings ${plain(now()).replaceAll(':', '.')}.${ending}`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

/** A column for each line. Where a point stands for several readings, it is their mean. */
export function csv({panels, data}) {
  const columns = panels.flatMap(p => p.sensors.map(({id}) => [`${id} ${state.fahrenheit ? p.quantity.replace(/_c$/, '_f') : p.quantity}`, data.lines[id]?.[p.quantity]?.mean ?? []]));
  const rows = data.times.map((at, i) => [plain(at), ...columns.map(([, values]) => values[i] ?? '')]).filter(row => row.slice(1).some(v => v !== ''));
  return [[`time (${zone})`, ...columns.map(([name]) => name)], ...rows].map(row => row.join()).join('\r\n') + '\r\n';
}

/** The charts below each other, with their legends as text. */
function picture({panels, data}) {
  const scale = devicePixelRatio, canvases = panels.map(p => p.canvas());
  const sheet = document.createElement('canvas');
  sheet.width = canvases[0].width + 2 * MARGIN * scale;
  sheet.height = canvases.reduce((sum, c) => sum + c.height, 0) + (panels.length * TITLE + 2 * MARGIN + TITLE) * scale;
  const pen = sheet.getContext('2d');
  pen.fillStyle = color('--card');
  pen.fillRect(0, 0, sheet.width, sheet.height);
  const write = (text, x, y, ink, weight = '') => {
    pen.font = `${weight} ${13 * scale}px ${FONT}`;
    pen.fillStyle = ink;
    pen.fillText(text, x, y);
    return x + pen.measureText(text).width + 14 * scale;
  };
  let y = MARGIN * scale;
  panels.forEach((p, i) => {
    let x = write(p.title, MARGIN * scale, y + 16 * scale, color('--text'), '600');
    p.sensors.forEach(sensor => { x = write('● ' + sensor.name, x, y + 16 * scale, color(sensor.color)); });
    y += TITLE * scale;
    pen.drawImage(canvases[i], MARGIN * scale, y);
    y += canvases[i].height;
  });
  write(`${moment(data.from, 0)} to ${moment(data.to, 0)}, ${zone}`, MARGIN * scale, y + 18 * scale, color('--quiet'));
  return sheet;
}

export function listen() {
  $('save-csv').addEventListener('click', () => drawn().data && save(new Blob([csv(drawn())], {type: 'text/csv'}), 'csv'));
  $('save-png').addEventListener('click', () => drawn().data && picture(drawn()).toBlob(blob => save(blob, 'png')));
}
