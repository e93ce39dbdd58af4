import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {byPlace, glance, stateText, problemsFirst} from '../../main/resources/page/model/glance.js';
import {isSending, learn} from '../../main/resources/page/model/sensors.js';
import {settle} from '../../main/resources/page/common/state.js';
import {converted, learnQuantities} from '../../main/resources/page/common/units.js';

learnQuantities({
  temperature_c: {label: 'Temperature', unit: '°C', fahrenheit_offset: 32},
  delta_c: {label: 'Delta', unit: '°C', fahrenheit_offset: 0},
  voltage_phase_c: {label: 'Voltage phase C'},
  battery_ok: {label: 'Battery OK', kind: 'state', states: ['Not OK', 'OK'], device: true, battery: true},
  battery_pct: {label: 'Battery', unit: '%', device: true, battery: true},
  door_open: {label: 'Door open', kind: 'state', states: ['Closed', 'Open']},
});
const LIMIT = {quantity: 'temperature_c', low: 2, high: 8, during: null};
const ALARM = {quantity: 'temperature_c', state: 'raised', snoozed: false, since: '2026-03-01T09:15Z'};
const FRIDGE = {id: 'f', state: 'ok', place: null, age_seconds: 6, temperature_c: 4, humidity_pct: null, pressure_hpa: null, further: {}};
const seen = (sensor, watch) => glance({...FRIDGE, ...sensor}, {alarms: [], limits: [LIMIT], ...watch}, Date.parse('2026-03-01T10:00Z'));

test('only what the peer calls ok is green, and only under a limit that it keeps', () => {
  assert.deepEqual(['alarm', 'past_limit', 'silent', 'ok', 'no_rule'].map(state => seen({state}).level),
    ['ringing', 'beyond', 'quiet', 'within', 'unjudged']);
  assert.equal(seen({temperature_c: 24}, {limits: []}).level, 'unjudged');
  assert.equal(seen({temperature_c: 24}, {limits: [{...LIMIT, during: '08:00-17:00 UTC'}]}).level, 'unjudged');
  assert.equal(seen({temperature_c: null, further: {battery_pct: 80}}).level, 'unjudged');
});

test('a host that copies the history calls no sensor silent, and shows no old value as current', () => {
  const {age, isOld, level} = seen({state: 'silent', age_seconds: 2e7, quiet_since: '2025-07-01T00:00Z'}, {isCopying: true});
  assert.deepEqual([age, isOld, level], ['old value, copying history', true, 'quiet']);
});

test('the page has no test for silence of its own', () => {
  const missed = {age_seconds: 240, quiet_since: '2026-03-01T09:56Z'};
  assert.deepEqual([seen(missed).isOld, seen(missed).age], [false, '4 min ago']);
  assert.equal(seen({...missed, state: 'silent'}).age, 'silent for 4 min');
  assert.equal(seen({...missed, state: 'alarm'}, {alarms: [ALARM], isQuiet: true}).isOld, true);
  assert.equal(seen({}, {isQuiet: true}).isOld, false, 'one of two probes still reports');
  assert.equal(seen({state: 'silent'}, {isSending: true}).age, 'no new value');
  assert.equal(seen({age_seconds: -7200}).age, 'clock 2 h ahead');
});

test('timestamps count as behind only if a reading was already old when it came', async () => {
  async function ageAfterPoll(sequence, isQuiet) {
    const sensor = {...FRIDGE, ids: ['f'], sequence, age_seconds: 39, ...isQuiet && {state: 'silent', quiet_since: '2026-03-01T09:59Z'}};
    await learn([sensor], []);
    return seen(sensor, {isSending: isSending(sensor)}).age;
  }
  await ageAfterPoll(1, false);
  await ageAfterPoll(2, false);
  assert.equal(await ageAfterPoll(2, true), 'silent for 39 s', 'the probe has just broken');
  assert.equal(await ageAfterPoll(3, true), 'timestamps 39 s behind');
  assert.equal(await ageAfterPoll(3, true), 'timestamps 39 s behind');
});

test('an alarm has its own time, and one that rings goes before one that is acknowledged', () => {
  const {status, age} = seen({}, {alarms: [{...ALARM, state: 'acknowledged'}, ALARM]});
  assert.deepEqual([status, age], ['Alarm for 45 min', '6 s ago']);
});

test('a battery alarm names the battery, and leaves the temperature large', () => {
  const {status, quantity, battery} = seen({further: {battery_ok: 0}}, {alarms: [{...ALARM, quantity: 'battery_ok'}]});
  assert.deepEqual([status, quantity, battery], ['Battery alarm', 'temperature_c', 'low']);
  assert.equal(stateText('battery_ok', ['Not OK', 'OK'], 0), 'battery low');
  assert.equal(stateText('door_open', ['Closed', 'Open'], 0), 'door closed');
});

test('the tightest limits are shown', () => {
  const limits = [LIMIT, {...LIMIT, low: null, high: 6}, {...LIMIT, high: 5, during: 'Sat UTC'}];
  assert.equal(seen({}, {limits}).limits, '2 to 6\u00a0°C');
  assert.equal(seen({further: {door_open: 0}}, {limits: [{quantity: 'door_open', low: null, high: 0}]}).limits, 'should be closed');
});

test('only what the peer calls a temperature becomes °F', context => {
  settle({fahrenheit: true});
  context.after(() => settle({fahrenheit: false}));
  assert.equal(seen({}, {limits: [{...LIMIT, low: -0.5556, high: 7.7778}]}).limits, '31 to 46\u00a0°F');
  assert.deepEqual(['temperature_c', 'delta_c', 'voltage_phase_c'].map(name => converted(name, 10)), [50, 18, 10]);
});

test('trouble comes first, and the others keep their order', () => {
  const levels = ['unjudged', 'within', 'quiet', 'handled', 'unjudged', 'ringing'];
  assert.deepEqual(problemsFirst(levels.map(level => ({level}))).map(one => one.level),
    ['ringing', 'handled', 'quiet', 'unjudged', 'within', 'unjudged']);
});

test('each sensor is in one group, and rooms are in the order of their numbers', () => {
  const all = [null, 'Room 10', 'Room 9', 'Room 10', 'Hall'].map((place, i) => seen({id: 's' + i, place}));
  assert.deepEqual(byPlace(all, ['s4']).map(({title, members}) => `${title}: ${members.map(one => one.sensor.id)}`),
    ['Favourites: s4', 'Room 9: s2', 'Room 10: s1,s3', 'No place yet: s0']);
});

test('maintenance is neither green nor an alarm, and hides no alarm that it does not explain', () => {
  for (const state of ['alarm', 'past_limit', 'silent', 'ok']) assert.equal(seen({state}, {isInMaintenance: true}).level, 'maintenance');
  assert.equal(seen({state: 'alarm'}, {isInMaintenance: true, alarms: [{...ALARM, snoozed: true}]}).level, 'handled');
});

test('limits that all have a schedule show their hours, and a time zone that differs from the viewer’s', () => {
  settle({fahrenheit: false});
  const day = {...LIMIT, during: '08:00-17:00 UTC'}, weekend = {...LIMIT, low: null, during: 'Sat,Sun Asia/Tokyo'};
  assert.equal(seen({}, {limits: [day, {...day, high: 6}, weekend]}).limits,
    '2 to 6\u00a0°C (08:00-17:00) and ≤ 8\u00a0°C (Sat,Sun Asia/Tokyo)');
});

test('the limit of an on/off quantity cannot be mistaken for its value', () => {
  learnQuantities({wet: {label: 'Wet', kind: 'state', states: ['Dry', 'Wet']}});
  const limits = ['wet', 'door_open'].map(quantity => ({quantity, low: null, high: 0, during: null}));
  const floor = seen({temperature_c: null, further: {wet: 1, door_open: 1}}, {limits});
  assert.deepEqual([floor.limits, floor.allLimits], ['should be dry', ['Should be dry', 'Door should be closed']]);
});
