// Saves the name, place and limit of a new thermometer. If a sensor already has the name, the thermometer becomes one of its probes.

import {done} from '../common/dialog.js';
import {durationOf} from '../alarms/limitfields.js';
import {addRule, limitText, quoted} from '../alarms/ruleform.js';
import {askSensors, MOST_SENSORS} from '../model/sensors.js';
import {ask, Refusal, tell} from '../common/server.js';
import {refreshWired, wired} from '../model/wired.js';

/** @type {(typed: string) => string} Returns a name as the peer stores it. */
const normalized = typed => typed.trim().normalize();

/** @type {(error: Error) => never} A guess could merge two freezers, so nothing is saved if the host does not answer. */
function refuse(error) {
  throw error instanceof Refusal ? error : new Refusal('This host did not answer in time. Try again.');
}

/**
 * Returns the sensor that has the name through another probe. A retired probe does not count, because a new freezer often gets the name of
 * the old one.
 *
 * @type {(id: string, name: string) => Promise<Sensor | undefined>}
 */
async function namesakeOf(id, name) {
  /** @type {{sensors: Sensor[]}} */
  const {sensors} = await askSensors({limit: MOST_SENSORS, match: name, hidden: ''}).catch(refuse);
  /** @type {{hidden: {pattern: string, retired: boolean}[]}} */
  const {hidden} = await ask('catalog', {brief: ''}).catch(refuse);
  const skipped = [id, ...hidden.filter(one => one.retired).map(one => one.pattern)];
  return sensors.find(sensor => sensor.name === name && sensor.ids.some(other => !skipped.includes(other)));
}

/** @type {(sensor: Sensor) => Promise<boolean>} */
async function hasTemperatureLimit({newestId}) {
  /** @type {{limits: Limit[]}} */
  const {limits} = await ask('alarms/limits', {sensor: newestId}).catch(refuse);
  return limits.some(limit => limit.quantity === 'temperature_c');
}

/** @type {(id: string, name: string) => {serial: string, host: string, replaces: string} | undefined} */
function replacementBy(id, name) {
  const probe = wired.added.find(one => one.id === id && one.name === id);
  const old = wired.silent.find(one => one.name === name && one.host === probe?.host && one.id !== id);
  return old && {serial: probe.serial, host: probe.host, replaces: old.id};
}

/** @type {(id: string, typed: string) => Promise<boolean>} Returns whether the owner must confirm that two probes share an appliance. */
export async function isNameInUse(id, typed) {
  const name = normalized(typed), namesake = await namesakeOf(id, name);
  return Boolean(namesake) && !namesake.ids.includes(id) && !replacementBy(id, name);
}

/**
 * Turns Add into Replace if a wired probe gets the name of a silent probe on its host. Otherwise the host would keep reporting the old
 * probe as a problem. Returns the probe's id, which a replacement changes.
 *
 * @type {(id: string, name: string) => Promise<string>}
 */
async function replaceNamesake(id, name) {
  const replacement = replacementBy(id, name);
  if (!replacement) return id;
  await tell('probes/add', {serial: replacement.serial, undo: true});
  const replaced = await tell('probes/replace', replacement);
  await refreshWired();
  return replaced.id;
}

/**
 * Saves the form. If the peer rejects one request, it is safe to send them all again.
 *
 * @param {string} id
 * @param {Record<string, string>} values
 * @param {string} unit 'C' or 'F'
 * @param {boolean} hasChoice whether the rule dialog must ask which of several temperatures to monitor
 */
export async function saveNewSensor(id, values, unit, hasChoice) {
  const name = normalized(values.name), limit = limitText(values.low, values.high);
  const delay = Number(values.delay) ? ' for ' + durationOf(Number(values.delay)) : '';
  const namesake = await namesakeOf(id, name), hasLimit = namesake && await hasTemperatureLimit(namesake);
  const answers = [await tell('name', {sensor: await replaceNamesake(id, name), name})];
  if (values.place.trim() && !namesake?.place) answers.push(await tell('place', {pattern: name, place: values.place}));
  if (limit && hasLimit) answers.push({text: `Added the probe to ${name}, which keeps its own limit.`});
  else if (limit) answers.push(await tell('alarms/add', {rule: `${quoted(name)} ${limit}${delay}`, unit}));
  // Reverse the responses, because the limit matters most and all lines but the first are collapsed.
  done(answers.map(answer => answer.text).reverse().join('\n'));
  if (hasChoice && !hasLimit) await addRule(id);
}
