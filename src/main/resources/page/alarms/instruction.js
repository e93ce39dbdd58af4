// Shows and edits a sensor's "What to do" instruction, which appears at the end of each of its alarms.

import {commit, field, form} from '../common/dialog.js';
import {make} from '../common/dom.js';

const MAX_CHARACTERS = 200;
const WARNING = 'Do not include secrets such as a door code: the ntfy server and all dashboard users can read this text permanently.';

/** @type {(alarm: Alarm) => string} Returns the line shown under an open alarm, worded as in `alarm list`. */
export const instructionText = ({instruction}) => instruction ? 'What to do: ' + instruction : '';

/** @param {Sensor} sensor */
export function instruct({name, instruction}) {
  const input = make('textarea', {name: 'text', rows: 4, maxlength: MAX_CHARACTERS,
    placeholder: 'Move the boxes to Freezer 3 in room 2.16. Then call the service.'}, instruction);
  const target = make('input', {name: 'sensor', required: true, maxlength: 100, autocomplete: 'off', value: name});
  /** @param {{sensor: string, text: string}} values */
  const send = ({sensor, text}) => commit('instruct', {sensor, text, undo: !text.trim()},
    sensor === name ? ['instruct', {sensor, text: instruction, undo: !instruction}] : null);
  form({title: `What to do when ${name} raises an alarm`, action: 'Save', send,
    about: 'This text appears at the end of each alarm and reminder.',
    fields: [field(`What to do, in up to ${MAX_CHARACTERS} characters`, input, WARNING + ' Leave the field empty to remove the text.'),
      field('Sensor', target, 'Use a pattern such as Freezer* to cover several sensors.')]});
}
