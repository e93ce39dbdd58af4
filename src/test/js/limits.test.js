import assert from 'node:assert/strict';
import {test} from 'node:test';
import {cautionFor} from '../../main/resources/page/alarms/limits.js';

const quantity = 'temperature_c';
const shared = {rule: 'Fridge* outside 2..8', name: 'Fridge*', limit_text: 'below 2 °C or above 8 °C'};
const own = {rule: 'b above 6', name: 'Fridge B', limit_text: 'above 6 °C'};
const known = {
  rules: [shared, own],
  sensors: [{name: 'Fridge A', ids: ['a', 'a2']}, {name: 'Fridge B', ids: ['b']}, {name: 'Hall', ids: ['h']}],
  limits: [...['a', 'a2', 'b'].map(sensor => ({sensor, quantity, rule: shared.rule})), {sensor: 'b', quantity, rule: own.rule}],
};

test('a rule for several sensors names each of them once', () => {
  assert.match(cautionFor(known, shared, {sensor: 'Fridge*', quantity}),
    /^This limit applies to Fridge A and Fridge B. A change affects all of them.$/);
});

test('giving a rule to one sensor says who loses it', () => {
  assert.equal(cautionFor(known, shared, {sensor: 'Fridge A', quantity}), 'Fridge B will lose this limit.');
});

test('another limit of the same quantity goes on ringing', () => {
  assert.equal(cautionFor(known, own, {sensor: 'Fridge B', quantity}),
    'Fridge B has another limit, which still raises alarms: below 2 °C or above 8 °C.');
  assert.match(cautionFor(known, undefined, {sensor: 'Fridge A', quantity}), /^Fridge A has another limit.*“Change the limit”/);
  assert.equal(cautionFor(known, undefined, {sensor: 'Fridge A', quantity: 'humidity_pct'}), '');
  assert.equal(cautionFor(known, undefined, {sensor: 'Hall', quantity}), '');
});
