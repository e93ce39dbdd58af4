// The Hosts view below its cards: the group's settings and events, the end of the replicated log, and the last election.

import {recall, remember} from '../common/access.js';
import {board} from '../model/board.js';
import {shortened} from './diagram.js';
import {$, make, refill} from '../common/dom.js';
import {showElection} from './election.js';
import {showHeartbeats} from './heartbeats.js';
import {polled} from '../common/poll.js';
import {now} from '../common/server.js';
import {state} from '../common/state.js';
import {amount, converted, described, moment} from '../common/units.js';

/** @typedef {import('./hosts.js').Status} Status */
/** @typedef {import('./hosts.js').HostEvent} HostEvent */
/** @typedef {{sequence: number, host: string, name: string, values: Record<string, number | null>}} LogEntry */
/**
 * @typedef {object} Details the response of /group
 * @property {number} heartbeat_interval_seconds
 * @property {number} heartbeat_timeout_seconds
 * @property {import('./heartbeats.js').Heartbeat[]} heartbeats
 * @property {LogEntry[]} readings
 * @property {import('./election.js').Election | null} election
 */

/** The units of these quantities identify them, so they need no label. */
const MAIN_QUANTITIES = ['temperature_c', 'humidity_pct', 'pressure_hpa'];
/** Long host ids are shortened, because the default id is a UUID, which would wrap over several lines in each row. */
const MAX_HOST_LENGTH = 24, SHORTENED_HOST_LENGTH = 13;
const EVENT_TAGS = new Map([['failed', ['Failure', 'bad']], ['quorum', ['No quorum', 'bad']], ['merge', ['Merge', 'good']]]);
const askDetails = polled('group', 0, /** @type {Details | null} */ (null));
let wasShown = false;
/** The time of the last election that was shown. */
let shownElection = '';

/** @type {(status: Status, details: Details) => string[][]} Returns the group's status and settings as [label, value] pairs. */
export function factsOf({view}, details) {
  const facts = [['View', view ? String(view.id) : 'none'], ['Leader', view?.leader ?? 'none']];
  if (view?.quorum > 1) facts.push(['Quorum', `${view.quorum} hosts${view.quorate ? '' : ', not reached'}`]);
  facts.push(['Heartbeat', `every ${details.heartbeat_interval_seconds} s`], ['Timeout', `${details.heartbeat_timeout_seconds} s`]);
  return facts;
}

/** @type {(event: HostEvent) => string[][]} Returns an event's tags as [text, CSS class] pairs. */
export function tagsOf({kind, view, election}) {
  return [view && [`View ${view}`, 'plain'], election && ['Election', 'warn'], EVENT_TAGS.get(kind)].filter(tag => tag);
}

/** @param {HostEvent} event */
function eventRow(event) {
  const tags = tagsOf(event).flatMap(([text, level]) => [make('span', {class: 'tag ' + level}, text), ' ']);
  const time = make('time', {datetime: event.at}, moment(Date.parse(event.at), now(), true));
  return make('li', {}, time, ' ', make('span', {}, ...tags, event.text));
}

/** @type {(measured: [string, number | null]) => string} */
function valueText([quantity, number]) {
  const text = number === null ? '–' : amount(converted(quantity, number), quantity);
  return MAIN_QUANTITIES.includes(quantity) ? text : `${described(quantity).label} ${text}`;
}

/** @type {(entry: LogEntry) => string[]} */
export function cellsOf({sequence, host, name, values}) {
  const shortHost = host.length > MAX_HOST_LENGTH ? shortened(host, SHORTENED_HOST_LENGTH) : host;
  return [`#${sequence}`, shortHost, name === host ? shortHost : name, Object.entries(values).map(valueText).join(', ')];
}

function openElectionUnlessFolded() {
  if (!recall('election-folded')) $('election-fold').setAttribute('open', '');
}

function setUpFolds() {
  const election = $('election-fold');
  election.addEventListener('toggle', () => remember('election-folded', election.hasAttribute('open') ? '' : 'yes'));
  // Start collapsed if there are alarm rules: such a group is in real use, and its owner seldom needs the protocol's details.
  if (board.rules.length) return;
  $('log-fold').setAttribute('open', '');
  openElectionUnlessFolded();
}

/**
 * Renders the group's events, heartbeats, settings, log and last election. Sends no request unless the Hosts view is open.
 *
 * @param {Status} status
 */
export async function showReplication(status) {
  if (state.view !== 'hosts') return;
  if (!wasShown) setUpFolds();
  wasShown = true;
  const today = new Date(now()).toDateString();
  refill($('events'), JSON.stringify([status.timeline, today]), () => status.timeline.map(eventRow).reverse());

  const details = await askDetails();
  if (!details) return;
  showHeartbeats(details.heartbeats, details.heartbeat_timeout_seconds);
  const facts = factsOf(status, details);
  refill($('group-facts'), JSON.stringify(facts),
    () => facts.map(([label, text]) => make('div', {}, make('dt', {}, label), ' ', make('dd', {}, text), ' ')));
  const rows = details.readings.map(cellsOf).reverse();
  refill($('log'), JSON.stringify(rows), () => rows.map(cells => make('tr', {}, ...cells.map(cell => make('td', {}, cell)))));
  showElection(details.election, status);
  if (details.election && details.election.at !== shownElection) {
    shownElection = details.election.at;
    openElectionUnlessFolded();
  }
}
