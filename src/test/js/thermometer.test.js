import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {limitText} from '../../main/resources/page/alarms/ruleform.js';
import {isNew, label} from '../../main/resources/page/sensors/thermometer.js';

const heard = {id: 'ble-a4c13800ab01', name: 'ble-a4c13800ab01', model: 'Govee H5075'};

test('a thermometer is new until it is named or watched', () => {
  assert.equal(isNew({sensor: heard, isUnwatched: true}), true);
  assert.equal(isNew({sensor: heard, isUnwatched: false}), false);
  assert.equal(isNew({sensor: {...heard, name: 'Freezer 1'}, isUnwatched: true}), false);
  assert.equal(isNew({sensor: {id: 'lab1', name: 'lab1'}, isUnwatched: true}), false);
  assert.equal(label(heard), 'Govee H5075 AB01');
});

test('either limit may be left out, and 0 is one', () => {
  assert.deepEqual([['2', '8'], ['0', ''], ['', '-15'], ['', '']].map(pair => limitText(...pair)),
    ['outside 2..8', 'below 0', 'above -15', '']);
});
