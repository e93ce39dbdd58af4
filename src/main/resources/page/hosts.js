// The view "Hosts": what each host reads and sends, so that its owner sees what its death would cost; and who leads.

import {board} from './alarms.js';
import {act, commit, form} from './dialog.js';
import {$, button, make, names, refill, say} from './dom.js';
import {linkTo, plainLinkTo} from './move.js';
import {everySensor} from './sensors.js';
import {now} from './server.js';
import {state} from './state.js';
import {count, length, moment} from './units.js';

/**
 * @typedef {object} Row a host as /status and /neighbours tell of it; of one that is gone, only the id and the state are known
 * @property {string} id
 * @property {string} level
 * @property {string} state
 * @property {boolean} [isSelf]
 * @property {boolean} [isMissing]
 * @property {number} [delivered]
 * @property {number | null} [disk_days_left]
 * @property {number} [disk_free_bytes]
 * @property {string} [version]
 * @property {string} [address]
 */
/** @typedef {{name: string, isOnly: boolean}} Duty a sensor or a channel, and whether no other host has it */
/** @typedef {{id: string, hosts: string[], lost: string[]}} Shared */
/** @typedef {{at: string, kind: string, text: string}} HostEvent */
/**
 * @typedef {object} Status
 * @property {{leader: string} | null} view
 * @property {{first: number, last: number}} log
 * @property {Record<string, string>} missing_since
 * @property {Shared[]} shared_sensors
 * @property {HostEvent[]} timeline
 */

/** Fewer readings than these are on their way. */
const BEHIND = 10_000;
const MOST_NAMED = 40, MOST_ELECTIONS = 5, SENSORS_EVERY_MS = 10_000;
/** @type {string[]} */
const NOBODY = [];
/** @type {Sensor[]} */
let sensors = [];
let sensorsDue = 0;

/** @param {string} id A click takes the view and the tokens along. A copied link has neither. */
export function link(id) {
  const element = make('a', {href: plainLinkTo(id)}, id);
  element.addEventListener('click', (/** @type {MouseEvent} */ event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    location.assign(linkTo(id));
  });
  return element;
}

/** The tiles may show only some sensors. This view needs all, and so asks only while it is open. */
export async function refreshSensors() {
  if (state.view !== 'hosts' || performance.now() < sensorsDue) return;
  sensors = await everySensor();
  sensorsDue = performance.now() + SENSORS_EVERY_MS;
}

/**
 * The sensors that a host reads, or read until it was lost. Those that would be unwatched without it come first.
 *
 * @type {(host: string, all: Sensor[], shared: Shared[], living: string[]) => Duty[]}
 */
export function sensorsOf(host, all, shared, living) {
  const sharedById = new Map(shared.map(one => [one.id, one]));
  return all.flatMap(sensor => {
    const ways = sensor.probes.filter(probe => probe.role !== 'lost')
      .map(probe => sharedById.get(probe.id) ?? {hosts: [probe.host], lost: NOBODY});
    const readers = ways.flatMap(way => way.hosts), former = living.includes(host) ? [] : ways.flatMap(way => way.lost);
    const isOnly = sensor.state !== 'no_rule' && !readers.some(other => other !== host && living.includes(other));
    return [...readers, ...former].includes(host) ? [{name: sensor.name, isOnly}] : [];
  }).sort((a, b) => Number(b.isOnly) - Number(a.isOnly));
}

/** @type {(host: string) => Duty[]} */
const channelsOf = host => board.channels.filter(channel => channel.hosts.includes(host))
  .map(channel => ({name: channel.name, isOnly: channel.hosts.length === 1}));

/** @type {(duties: Duty[]) => Element[]} */
function listed(duties) {
  const [only, others] = [true, false].map(isOnly => names(duties.filter(one => one.isOnly === isOnly).map(one => one.name), MOST_NAMED));
  if (!only) return [make('p', {}, others || '–')];
  return [make('p', {}, make('mark', {}, 'Only here:'), ' ', only), ...others ? [make('p', {}, 'Also: ', others)] : []];
}

/** @param {number} size */
function bytes(size) {
  if (size >= 1e12) return (size / 1e12).toFixed(1) + ' TB';
  return size >= 1e9 ? (size / 1e9).toFixed(size < 1e10 ? 1 : 0) + ' GB' : Math.round(size / 1e6) + ' MB';
}

/** @type {(status: Status, hosts: {id: string, delivered?: number}[]) => number} how many readings every host has confirmed */
export const heldByAll = (status, hosts) => Math.max(0, Math.min(...hosts.map(host => host.delivered ?? Infinity)) - status.log.first + 1);

/** @type {(held: number, common: number) => string} hosts answer at different times, so a card starts with the headline's count */
const readingsText = (held, common) =>
  common > 0 && held > common ? `${count(common)} readings and ${count(held - common)} newer` : `${count(held)} readings`;

/** @type {(row: Row, status: Status, common: number) => string} */
export function detailsOf({delivered, disk_days_left: days, disk_free_bytes: free, version, address}, status, common) {
  const lasting = days > 36_500 ? 'over 100 years' : length(days * 86_400);
  return [delivered !== undefined && readingsText(delivered - status.log.first + 1, common),
    free >= 0 && `${bytes(free)} free${days === null ? '' : ', enough for ' + lasting}`,
    version && 'version ' + version.match(/\d\S*/)?.[0], address].filter(text => text).join(' · ');
}

/** @param {Row} row */
function retirement({id, isMissing}) {
  const undo = ['retire', {host: id, undo: true}];
  if (board.retired.includes(id)) return button('Undo retiring', () => act('Undo retiring ' + id, undo[0], undo[1]), {class: 'link'});
  const retire = () => form({title: `Retire ${id}?`, action: 'Retire', send: () => commit('retire', {host: id}, undo),
    about: 'No alarm will tell you that this host is missing, and it may come and go. Its readings stay.'});
  return isMissing ? button('Retire', retire, {class: 'link'}) : null;
}

/** @type {(status: Status, host: {id: string, lag?: number, last?: number}) => {level: string, state: string}} */
function stateOf(status, host) {
  if (!status.view) return {level: 'plain', state: 'looking for the others'};
  const behind = host.lag ?? status.log.last - (host.last ?? status.log.last);
  if (behind > BEHIND) return {level: 'warn', state: count(behind) + ' readings behind'};
  return {level: 'good', state: host.id === status.view.leader ? 'leads' : 'up to date'};
}

/** @type {(status: Status, hosts: Host[]) => Row[]} */
function rowsOf(status, hosts) {
  const isThere = (/** @type {string} */ id) => hosts.some(host => host.id === id);
  // /status misses only hosts that failed since this one started. An alarm also knows those that were shut down, or went earlier.
  const gone = board.alarms.filter(({host}) => host && !isThere(host)).map(({host, since}) => [host, since]);
  const missing = {...Object.fromEntries(gone), ...status.missing_since};
  return [...hosts.map(host => ({...host, ...stateOf(status, host)})),
    ...Object.entries(missing).map(([id, since]) =>
      ({id, level: 'bad', state: 'missing for ' + length((now() - Date.parse(since)) / 1000), isMissing: true})),
    ...board.retired.filter(id => !isThere(id) && !Object.hasOwn(missing, id)).map(id => ({id, level: 'plain', state: 'retired'}))];
}

/** @type {(row: Row, reads: Duty[], sends: Duty[]) => Element} */
function card(row, reads, sends) {
  const duties = [['Reads', reads], ['Sends to', sends]].filter(([, some]) => some.length || row.level === 'good');
  return make('li', {class: 'card', 'data-host': row.id},
    make('h3', {}, plainLinkTo(row.id) ? link(row.id) : row.id, row.isSelf ? make('small', {}, ' this one') : null, ' ',
      make('span', {class: 'tag'}), ' ', retirement(row)),
    make('dl', {}, ...duties.flatMap(([title, some]) => [make('dt', {}, title), make('dd', {}, ...listed(/** @type {Duty[]} */ (some)))])),
    make('small'));
}

/**
 * Each change of the leader, with the loss that led to it. The newest comes first.
 *
 * @type {(timeline: HostEvent[]) => HostEvent[]}
 */
export function electionsIn(timeline) {
  const withCause = (/** @type {HostEvent} */ event, /** @type {HostEvent} */ before) =>
    ({...event, text: before?.kind === 'failed' ? `${before.text} ${event.text}` : event.text});
  return timeline.flatMap((event, i) => / leads\b/.test(event.text) ? [withCause(event, timeline[i - 1])] : [])
    .slice(-MOST_ELECTIONS).reverse();
}

/** @type {(status: Status, hosts: Host[]) => void} */
export function showHosts(status, hosts) {
  const rows = rowsOf(status, hosts), living = hosts.map(host => host.id), elections = electionsIn(status.timeline ?? []);
  const duties = rows.map(({id}) => [sensorsOf(id, sensors, status.shared_sensors ?? [], living), channelsOf(id)]);
  refill($('hosts'), JSON.stringify([rows.map(row => [row.id, plainLinkTo(row.id), row.level]), duties, board.retired]),
    () => rows.map((row, i) => card(row, duties[i][0], duties[i][1])));
  rows.forEach((row, i) => {
    const box = $('hosts').children[i], tag = box.querySelector('.tag');
    tag.className = 'tag ' + row.level;
    say(tag, row.state);
    say(box.lastChild, detailsOf(row, status, heldByAll(status, hosts)));
  });
  say($('leader'), status.view ? `${status.view.leader} leads.` : 'No host leads just now.');
  refill($('elections'), JSON.stringify(elections),
    () => elections.map(({at, text}) => make('li', {}, make('time', {datetime: at}, moment(Date.parse(at), now(), true)), text)));
}
