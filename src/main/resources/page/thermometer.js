// The tile of a new Bluetooth thermometer, which has no name or rule yet and may belong to a neighbour.

import {act, done, field, form, learnMore} from './dialog.js';
import {button, make, say} from './dom.js';
import {alternativesOf} from './fields.js';
import {durationOf, limitFields} from './limitfields.js';
import {addRule, limitText, quoted} from './ruleform.js';
import {allSensors, sensorOf} from './sensors.js';
import {tell} from './server.js';
import {degrees} from './units.js';

/** @param {Glance} one */
export function isNew({sensor, isUnwatched}) {
  return Boolean(sensor.model) && sensor.name === sensor.id && isUnwatched;
}

/**
 * Shows the model and the buttons "Name it" and "Not mine" on a new thermometer's tile. Removes the buttons once it is no longer new.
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
  const {id, model} = one.sensor;
  say(name, 'New: ' + label(one.sensor));
  suggest.hidden = true;
  if (offer) return;
  const notMine = () => act('Not mine', 'hide', {pattern: id, stop_recording: true}, ['hide', {pattern: id, undo: true}]);
  via.after(make('p', {class: 'offer'},
    button('Name it …', () => openNameDialog(id, model), {class: 'main'}), button('Not mine', notMine)));
}

/** @type {(sensor: Sensor) => string} Returns the model and the end of the address, which distinguishes devices of one model. */
export const label = ({id, model}) => `${model} ${id.slice(-4).toUpperCase()}`;

/** @type {(id: string, model: string) => void} */
function openNameDialog(id, model) {
  const unit = degrees(), places = new Set(allSensors().map(sensor => sensor.place).filter(place => place));
  const text = (/** @type {object} */ attributes) => make('input', {maxlength: 100, autocomplete: 'off', ...attributes});
  // If there are several temperatures, the rule dialog opens afterwards and asks which to monitor.
  const hasChoice = alternativesOf(sensorOf(id)).length > 0;
  form({title: 'Your ' + model, about: 'Name this thermometer, and set a limit to get alarms.', action: 'Save',
    fields: [field('Name', text({name: 'name', required: true, placeholder: 'Freezer 1'}),
      'Probes with the same name count as one sensor.'),
      field('Place (optional)', text({name: 'place', list: 'places'})),
      make('datalist', {id: 'places'}, ...[...places].map(place => new Option(place))),
      hasChoice ? null : limitFields('°' + unit).box,
      learnMore('With a limit, you also get an alarm if the thermometer stops reporting.')],
    async send(/** @type {Record<string, string>} */ values) {
      await save(id, values, unit);
      if (hasChoice) await addRule(id);
    }});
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
