// What happened: to the hosts as this one saw it, and the alarms and changes of the logbook.

import {$, make, refill} from './dom.js';
import {midnight} from './history.js';
import {polled} from './poll.js';
import {now} from './server.js';
import {moment} from './units.js';

/** @typedef {{at: string, kind: string, text: string, by?: string}} Happening */
/** @typedef {{time: string, kind: string, key: string, author: string, fields: {summary: string, outage?: string}}} LogbookEvent */

const SAME_CHANGE_MS = 1000;
const askNews = polled('logbook?news&last=200', 60_000, /** @type {LogbookEvent[]} */ ([]));

/** @type {(timeline: Happening[], news: LogbookEvent[]) => Happening[]} the newest first. A change of several events is told once */
export function merged(timeline, news) {
  // An open alarm is written again when its rule is edited.
  const fresh = news.filter(one => one.kind !== 'alarm.raised' || one === news.find(({kind, key}) => kind === one.kind && key === one.key));
  // The ends of all alarms of a network outage have one sentence, which also stands for their beginnings.
  const cutOff = new Set(news.filter(one => one.fields.outage).map(one => one.key));
  const told = fresh.filter(one => one.kind !== 'alarm.raised' || !cutOff.has(one.key))
    .map(({time, kind, author, fields}) => ({at: time, kind, by: author, text: fields.outage ?? fields.summary}));
  const once = told.filter((one, i) => one.text !== told[i - 1]?.text || Date.parse(one.at) - Date.parse(told[i - 1].at) > SAME_CHANGE_MS);
  return [...timeline, ...once].sort((a, b) => Date.parse(a.at) - Date.parse(b.at)).reverse();
}

/**
 * @param {Happening[]} timeline
 * @param {string} key changes when there is news for certain. The peer reads a file for it, and so is otherwise seldom asked
 */
export async function showStory(timeline, key) {
  const all = merged(timeline, await askNews(key));
  refill($('story'), JSON.stringify([all, midnight(now())]), () => all.map(({at, kind, text, by}) => make('li', {'data-kind': kind},
    make('time', {datetime: at}, moment(Date.parse(at), now(), true)), text, by ? make('small', {}, ' · ' + by) : null)));
}
