// Shows a wired probe as "probe 1a39 on lab2" in place of its id, such as lab2-28-0000075d1a39.

import {capital} from './units.js';

/** @typedef {{id: string, serial?: string | null, host?: string | null}} Located a probe, and the host that has it now */

const SERIAL = /\b[0-9a-f]{2}-[0-9a-f]{12}\b/;
/** Matches an id with a serial number, the words before it that the label makes redundant, and a host after it. */
const MENTION = new RegExp(`(?:a probe, whose id is |[Pp]robe |[Ss]ensor )?((?:[\\w.-]+-)?${SERIAL.source}[\\w-]*)( on )?`, 'g');
/** A serial number is a family code and twelve digits. If two differ only in their family codes, they are shown in full. */
const MIN_DIGITS = 4, MAX_DIGITS = 12;
const COMMAND = /\bpeer [a-z]|$/;
/** @type {Record<'probes' | 'sensors', Located[]>} What /probes and /sensors have listed. The first knows best where a probe is. */
const known = {probes: [], sensors: []};

/** @type {(route: keyof typeof known, probes: Located[]) => void} */
export const learnProbes = (route, probes) => { known[route] = probes; };

const allKnown = () => [...known.probes, ...known.sensors];

/** @type {(id: string) => Located} The host is never taken from the id, because a probe keeps its id when it moves. */
export function locate(id) {
  const probe = allKnown().find(one => one.id === id);
  return {id, serial: probe?.serial ?? SERIAL.exec(id)?.[0], host: probe?.host};
}

/** @type {(probe: Located) => string} Returns the shortest end of the serial number that no other probe's has. */
export function shortSerial({serial}) {
  const others = allKnown().map(other => other.serial).filter(other => other && other !== serial);
  let digits = MIN_DIGITS;
  while (digits < serial.length && others.some(other => other.endsWith(serial.slice(-digits)))) digits++;
  return digits > MAX_DIGITS ? serial : serial.slice(-digits);
}

/** @type {(probe: Located) => string} */
export const wiredLabel = probe => 'probe ' + shortSerial(probe) + (probe.host ? ' on ' + probe.host : '');

/** @type {(id: string) => string} Returns the label of any probe. An id that the owner has chosen, such as "top", is kept. */
export function probeLabel(id) {
  const probe = locate(id), isAssigned = SERIAL.test(id) || [id, id.replace(/-\d+$/, '')].includes(probe.host);
  return probe.serial && isAssigned ? wiredLabel(probe) : 'probe ' + id;
}

/** @type {(text: string) => string} Replaces the ids that contain a serial number. Commands and paths keep their ids. */
export function withProbeLabels(text) {
  const end = text.search(COMMAND);
  return text.slice(0, end).replace(MENTION, (mention, id, on, offset) => {
    const before = text.slice(0, offset), isInPath = /[:/]$/.test(before) || /^(\/|\.\w)/.test(text.slice(offset + mention.length));
    if (isInPath) return mention;
    const label = on ? wiredLabel({...locate(id), host: ''}) + on : wiredLabel(locate(id));
    return /(^|[.?] )$/.test(before) ? capital(label) : label;
  }) + text.slice(end);
}
