// "What to do": the text that ends each alarm of a sensor.

import {commit, field, form} from './dialog.js';
import {make} from './dom.js';

const MOST_CHARACTERS = 200;
const WARNING = 'The ntfy server and everybody who sees this page can read it for ever, so it is no place for a door code.';

/** @type {(alarm: Alarm) => string} for under an open alarm; `alarm list` has the same words */
export const instructionText = ({instruction}) => instruction ? 'What to do: ' + instruction : '';

/** @param {Sensor} sensor */
export function instruct({name, instruction}) {
  const input = make('textarea', {name: 'text', rows: 4, maxlength: MOST_CHARACTERS,
    placeholder: 'Move the boxes to Freezer 3 in room 2.16. Then call the service.'}, instruction);
  const target = make('input', {name: 'sensor', required: true, maxlength: 100, autocomplete: 'off', value: name});
  /** @param {{sensor: string, text: string}} values */
  const send = ({sensor, text}) => commit('instruct', {sensor, text, undo: !text.trim()},
    sensor === name ? ['instruct', {sensor, text: instruction, undo: !instruction}] : null);
  form({title: `What to do at an alarm of ${name}`, action: 'Save', send,
    about: 'Whoever is woken reads this at the end of each alarm and reminder.',
    fields: [field(`What to do, in up to ${MOST_CHARACTERS} characters`, input, WARNING + ' Leave it empty to take the text back.'),
      field('Sensor', target, 'With a *, as in Freezer*, it covers several.')]});
}
