// The group's wired probes as /probes lists them: those on offer, those that were added on the dashboard, and the silent ones.

import {polled} from '../common/poll.js';
import {learnProbes} from '../common/probelabels.js';

/**
 * `id` and `name` are those of the probe's sensor, and are empty if it never had one.
 *
 * @typedef {{serial: string, host: string, id: string, name: string, state?: string, dismissed?: boolean,
 *   replaces?: string}} WiredProbe
 */

const EVERY_MS = 5000;
/** @type {{offered: WiredProbe[], added: WiredProbe[], silent: WiredProbe[]}} */
export let wired = {offered: [], added: [], silent: []};
const askProbes = polled('probes', EVERY_MS, wired);

export async function refreshWired() {
  wired = await askProbes();
  learnProbes('probes', [...wired.added, ...wired.offered, ...wired.silent]);
}
