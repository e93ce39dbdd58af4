// The tile and the dialog of a new Bluetooth thermometer or wired probe, which has no name or rule yet.

import {act, done, field, form, learnMore} from './dialog.js';
import {button, make, say} from './dom.js';
import {alternativesOf} from './fields.js';
import {durationOf, limitFields} from './limitfields.js';
import {addRule, limitText, quoted} from './ruleform.js';
import {allSensors, askSensors, sensorOf} from './sensors.js';
import {Refusal, tell} from './server.js';
import {amount, degrees, valuesOf} from './units.js';
import {refreshWired, shortSerial, wired} from './wired.js';

const VALUE_EVERY_MS = 1000;
const NO_VALUE = 'This probe has not sent a value yet. Try again in a moment, or check its wiring.';

/** @param {Sensor} sensor */
const addedProbe = ({id}) => wired.added.find(probe => probe.id === id);

/** @param {Glance} one */
export function isNew({sensor, isUnwatched}) {
  return Boolean(sensor.model || addedProbe(sensor)) && sensor.name === sensor.id && isUnwatched;
}

/**
 * Shows the model, and buttons to name or dismiss the thermometer, on its tile. Removes the buttons once it is no longer new.
 *
 * @param {{box: HTMLElement, name: HTMLElement, suggest: HTMLElement, via: HTMLElement}} tile
 * @param {Glance} one
 */
export function showIfNew({box, name, suggest, via}, one) {
  const offer = box.querySelector('.offer');
  box.classList.toggle('new', isNew(one));
  if (!isNew(one)) {
    offer?.remove();
    return;
  }
  const {id, model} = one.sensor, probe = addedProbe(one.sensor);
  say(name, 'New: ' + label(one.sensor));
  suggest.hidden = true;
  if (offer) return;
  const notMine = () => act('Not mine', 'hide', {pattern: id, stop_recording: true}, ['hide', {pattern: id, undo: true}]);
  const remove = () => act('Remove', 'probes/add', {serial: probe.serial, undo: true});
  via.after(make('p', {class: 'offer'}, button('Name it …', () => openNameDialog(id, model || label(one.sensor)), {class: 'main'}),
    probe ? button('Remove', remove) : button('Not mine', notMine)));
}

/** @type {(sensor: Sensor) => string} Returns the model and the end of the address, which distinguishes devices of one model. */
export function label(sensor) {
  const probe = addedProbe(sensor);
  return probe ? 'probe ' + shortSerial(probe) : `${sensor.model} ${sensor.id.slice(-4).toUpperCase()}`;
}

/** @type {(id: string) => Promise<string>} Returns the sensor's main value, or '' if it has none yet. */
async function currentValue(id) {
  const {sensors: [sensor]} = await askSensors({limit: 1, first: id});
  const [main] = sensor?.ids.includes(id) ? valuesOf(sensor) : [];
  return main ? amount(main[1], main[0]) : '';
}

/** @type {(id: string, line: HTMLElement) => Promise<void>} Keeps the value current, so that a warm hand can identify the probe. */
async function followValue(id, line) {
  while (line.closest('dialog')?.open) {
    const value = await currentValue(id).catch(() => '');
    if (value) say(line, 'Now ' + value);
    await new Promise(wake => { setTimeout(wake, VALUE_EVERY_MS); });
  }
}

/** @type {(id: string, model: string) => void} */
export function openNameDialog(id, model) {
  const value = make('b', {}, 'Waiting for the first value …');
  const unit = degrees(), places = new Set(allSensors().map(sensor => sensor.place).filter(place => place));
  const text = (/** @type {object} */ attributes) => make('input', {maxlength: 100, autocomplete: 'off', ...attributes});
  // If there are several temperatures, the rule dialog opens afterwards and asks which to monitor.
  const hasChoice = alternativesOf(sensorOf(id)).length > 0;
  form({title: 'Your ' + model, about: make('span', {}, value, make('br'), 'Name it, and set a limit to get alarms.'), action: 'Save',
    fields: [field('Name', text({name: 'name', required: true, placeholder: 'Freezer 1'}),
      'Probes with the same name count as one sensor.'),
      field('Place (optional)', text({name: 'place', list: 'places'})),
      make('datalist', {id: 'places'}, ...[...places].map(place => new Option(place))),
      hasChoice ? null : limitFields('°' + unit).box,
      learnMore('With a limit, you also get an alarm if the thermometer stops reporting.')],
    async send(/** @type {Record<string, string>} */ values) {
      const hasValue = sensorOf(id) || await currentValue(id).catch(() => '');
      if (!hasValue) throw new Refusal(NO_VALUE);
      await replaceNamesake(id, values.name.trim());
      await save(id, values, unit);
      if (hasChoice) await addRule(id);
    }});
  followValue(id, value);
}

/**
 * Turns Add into Replace if a wired probe gets the name of a silent probe on its host. Otherwise the host would keep reporting the old
 * probe as a problem.
 *
 * @param {string} id
 * @param {string} name
 */
async function replaceNamesake(id, name) {
  const probe = wired.added.find(one => one.id === id && one.name === id);
  const old = wired.silent.find(one => one.name === name && one.host === probe?.host && one.id !== id);
  if (!old) return;
  await tell('probes/add', {serial: probe.serial, undo: true});
  await tell('probes/replace', {serial: probe.serial, host: probe.host, replaces: old.id});
  await refreshWired();
}

/**
 * Saves the name, place and limit. If the peer rejects one request, it is safe to send them all again.
 *
 * @type {(id: string, values: Record<string, string>, unit: string) => Promise<void>}
 */
async function save(id, values, unit) {
  const name = values.name.trim(), limit = limitText(values.low, values.high);
  const delay = Number(values.delay) ? ' for ' + durationOf(Number(values.delay)) : '';
  const answers = [await tell('name', {sensor: id, name})];
  if (values.place.trim()) answers.push(await tell('place', {pattern: name, place: values.place}));
  if (limit) answers.push(await tell('alarms/add', {rule: `${quoted(name)} ${limit}${delay}`, unit}));
  // Reverse the responses, because the limit matters most and all lines but the first are collapsed.
  done(answers.map(answer => answer.text).reverse().join('\n'));
}
