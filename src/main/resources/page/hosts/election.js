// The last election as this host saw it: a summary, a sequence diagram, and the same steps as text.

import {sequenceDiagram} from './diagram.js';
import {$, isPhone, make, refill} from '../common/dom.js';
import {link} from './hosts.js';
import {others, plainLinkTo} from '../common/move.js';
import {now} from '../common/server.js';
import {moment} from '../common/units.js';

/** @typedef {import('./hosts.js').Status} Status */
/** @typedef {{ms: number, from: string, to: string, word: string, meaning: string}} Step */
/**
 * @typedef {object} Election
 * @property {string} at
 * @property {number} view
 * @property {string} winner
 * @property {string} former_leader
 * @property {string | null} cause why the former leader is gone; null if it is still a member
 * @property {string[]} members the members of the new view, in ascending priority
 * @property {Step[]} steps
 * @property {number} omitted the number of messages that the host did not keep
 */

const MAX_LIFELINES = 6, MAX_PHONE_LIFELINES = 4;
const ALGORITHM = 'In the bully algorithm, the running host with the highest id wins. It has nobody to ask, so it may send COORDINATOR'
  + ' before it answers an ELECTION with OK. By default, ids compare as text: peer9 outranks peer10.'
  + ' A returning host does not depose the leader.';
const VIEWS = 'The leader decides the order of all readings. If it fails, each host asks a host with a higher id to take over. The winner'
  + ' synchronizes all logs. Each change of membership starts a new numbered view.';

/** @type {(number: number, noun: string) => string} */
const moreText = (number, noun) => number > 0 ? `${number} more ${noun}${number === 1 ? '' : 's'}` : '';

/**
 * Selects the hosts that get a lifeline, and the messages between them. `rest` describes what is omitted, such as "2 more hosts".
 *
 * @type {(election: Election, self: string, maxLifelines: number) => {hosts: string[], steps: Step[], rest: string}}
 */
export function excerptOf(election, self, maxLifelines) {
  const partners = election.steps.flatMap(step => [step.from, step.to]);
  const all = [...new Set([election.former_leader, election.winner, self, ...partners, ...election.members])];
  const hosts = all.slice(0, maxLifelines);
  const steps = election.steps.filter(step => hosts.includes(step.from) && hosts.includes(step.to));
  const rest = [moreText(all.length - hosts.length, 'host'), moreText(election.steps.length - steps.length + election.omitted, 'message')];
  return {hosts, steps, rest: rest.filter(text => text).join(' and ')};
}

/**
 * Returns a link to a host's Hosts view, or the plain id if the dashboard knows no usable address for that host.
 *
 * @param {string} id
 */
function hostsViewOf(id) {
  if (!plainLinkTo(id)) return id;
  const element = link(id);
  element.hash = 'view=hosts';
  return element;
}

/** @param {Status} status */
function withoutElection({peer, view}) {
  const hasOtherLeader = view && view.leader !== peer.id;
  const elsewhere = hasOtherLeader ? [' The leader, ', hostsViewOf(view.leader), ', may have seen an earlier election.'] : [];
  const action = view?.members.length > 1 ? `stop the peer on ${view.leader}` : 'start two more peers, and then stop the leader';
  return [make('p', {}, 'This host has seen no election since it started.', ...elsewhere),
    make('p', {}, `To trigger an election, ${action}, for example with kill -9. The remaining hosts elect a new leader.`),
    make('p', {}, make('small', {}, VIEWS))];
}

/**
 * Returns a note if another host has become the leader since the election. This host misses elections while it is disconnected or
 * suspended.
 *
 * @type {(election: Election, status: Status) => Element[]}
 */
function laterLeaderNote({winner, view: electedView}, {view}) {
  if (!view || view.id <= electedView || view.leader === winner) return [];
  return [make('p', {}, 'This host has since joined the group led by ', hostsViewOf(view.leader), ', which may show a later election.')];
}

/** @param {Step} step */
function stepRow({ms, from, to, word, meaning}) {
  return make('li', {}, make('p', {}, make('b', {}, word), ` from ${from} to ${to} at ${ms} ms: `), make('q', {title: meaning}, meaning));
}

/** @type {(election: Election, self: string, when: string) => Element[]} */
function withElection(election, self, when) {
  const {winner, former_leader: former, cause} = election;
  const {hosts, steps, rest} = excerptOf(election, self, isPhone() ? MAX_PHONE_LIFELINES : MAX_LIFELINES);
  const winnersView = winner === self ? [] : [' The winner, ', hostsViewOf(winner), ', has the most complete diagram.'];
  const beginning = cause ? `The leader ${former} was lost: ${cause}.` : `${former} was the leader.`;
  const end = `${winner} leads view ${election.view}.${election.steps.length ? '' : ' No other host was left, so it sent no messages.'}`;
  return [
    make('p', {}, make('b', {}, `${winner} won`), ` (${when}). These are the messages that ${self} sent and received. Times are measured`
      + ' on that host, starting when it noticed the election.', ...winnersView, rest && ` Not shown: ${rest}.`),
    make('p', {}, make('small', {}, ALGORITHM)),
    make('figure', {}, sequenceDiagram(election, hosts, steps),
      make('ol', {'aria-label': 'Steps of the election'}, make('li', {}, beginning), ...steps.map(stepRow), make('li', {}, end))),
    make('p', {}, make('small', {}, VIEWS))];
}

/** @type {(election: Election | null, status: Status) => void} */
export function showElection(election, status) {
  const when = election && moment(Date.parse(election.at), now(), true);
  const key = JSON.stringify([election?.at, when, status.peer.id, status.view?.id, others(), isPhone()]);
  refill($('election'), key,
    () => election ? [...laterLeaderNote(election, status), ...withElection(election, status.peer.id, when)] : withoutElection(status));
}
