// Draws an election as an SVG sequence diagram. Horizontal positions are percentages, so the text keeps its size at any width.

import {isPhone} from '../common/dom.js';

/** @typedef {import('./election.js').Election} Election */
/** @typedef {import('./election.js').Step} Step */

/** The height of one row. hosts.css gives each step's text the same height, so that the text lines up with its arrow. */
const ROW_PX = 44;
const TIME_COLUMN_PERCENT = 12;
/** All host names together must fit into this many characters. */
const HEADER_CHARACTERS = 54, PHONE_HEADER_CHARACTERS = 32;

/** @type {(name: string, attributes: Record<string, string | number>, ...children: (Node | string)[]) => SVGElement} */
function svgElement(name, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  Object.entries(attributes).forEach(([key, value]) => element.setAttribute(key, String(value)));
  element.append(...children);
  return element;
}

/** @type {(id: string, maxLength: number) => string} Shortens an id in the middle, because similar host names differ at the end. */
export const shortened = (id, maxLength) => id.length <= maxLength ? id : `${id.slice(0, maxLength - 5)}…${id.slice(-4)}`;

/** @param {number} row 0 for the host names, 1 for the former leader's failure, and then one row per message */
const yOf = row => row * ROW_PX + 28;

/** @type {(step: Step, fromPercent: number, toPercent: number, y: number) => SVGElement} */
function arrow({ms, from, to, word, meaning}, fromPercent, toPercent, y) {
  return svgElement('g', {class: 'arrow'},
    svgElement('title', {}, `${word} from ${from} to ${to}: ${meaning}`),
    svgElement('text', {class: 'time', x: 0, y: y + 4}, `${ms} ms`),
    svgElement('line', {x1: `${fromPercent}%`, x2: `${toPercent}%`, y1: y, y2: y, 'marker-end': 'url(#arrowhead)'}),
    svgElement('text', {class: 'word', x: `${(fromPercent + toPercent) / 2}%`, y: y - 7}, word));
}

/** @type {(election: Election, hosts: string[], steps: Step[]) => SVGElement} */
export function sequenceDiagram(election, hosts, steps) {
  const columnPercent = (100 - TIME_COLUMN_PERCENT) / hosts.length;
  const percentOf = (/** @type {string} */ id) => TIME_COLUMN_PERCENT + (hosts.indexOf(id) + 0.5) * columnPercent;
  const maxNameLength = Math.floor((isPhone() ? PHONE_HEADER_CHARACTERS : HEADER_CHARACTERS) / hosts.length);
  const lastRow = steps.length + 2;

  const lifelines = hosts.map(id => {
    const x = `${percentOf(id)}%`;
    const isLost = id === election.former_leader && election.cause !== null;
    const lifeline = svgElement('g', {class: 'lifeline'}, svgElement('title', {}, id),
      svgElement('text', {x, y: yOf(0)}, shortened(id, maxNameLength)),
      svgElement('line', {x1: x, x2: x, y1: yOf(0) + 8, y2: yOf(isLost ? 1 : lastRow) - 16}));
    if (isLost) lifeline.append(svgElement('text', {class: 'lost', x, y: yOf(1) + 3}, '×'));
    if (id === election.winner) lifeline.append(svgElement('text', {class: 'winner', x, y: yOf(lastRow)}, 'new leader'));
    return lifeline;
  });
  const arrowhead = svgElement('marker', {id: 'arrowhead', markerWidth: 6, markerHeight: 6, refX: 6, refY: 3, orient: 'auto'},
    svgElement('path', {d: 'M0 0L6 3L0 6z'}));
  const arrows = steps.map((step, i) => arrow(step, percentOf(step.from), percentOf(step.to), yOf(i + 2)));
  const label = 'Sequence diagram of the election. Its steps follow as text.';
  return svgElement('svg', {width: '100%', height: (lastRow + 1) * ROW_PX, role: 'img', 'aria-label': label},
    arrowhead, ...lifelines, ...arrows);
}
