import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {board} from '../../main/resources/page/model/board.js';
import {endWarning, maintenanceLines, snoozeFindings} from '../../main/resources/page/alarms/defrost.js';
import {setKnownLimits} from '../../main/resources/page/model/probes.js';
import {snoozeOf, untilText} from '../../main/resources/page/model/snoozes.js';

const NOW = Date.parse('2026-03-01T03:40Z');
const FREEZER = {name: 'Freezer 1', ids: ['p1', 'p2']};
const snooze = (sensor, time, more) => ({sensor, until: `2026-03-01T${time}Z`, ...more});
const text = one => untilText(one, NOW).replace(/0?(\d:\d\d)\sAM/g, '0$1');

test('a sensor shows the snooze that lasts longest, by any of its ids or a pattern', () => {
  const others = [snooze('p10', '11:00'), snooze('0123456789abcdef', '11:00'), snooze('Fridge*', '11:00')];
  assert.equal(snoozeOf(FREEZER, others), undefined);
  assert.equal(snoozeOf(FREEZER, [...others, snooze('Free*', '05:00'), snooze('p2', '06:00')]).sensor, 'p2');
  assert.equal(snoozeOf(FREEZER, [snooze('p2', '06:00'), snooze('Free*', '07:00')]).sensor, 'Free*');
});

test('it says what ends the snooze', () => {
  assert.equal(text(snooze('p1', '06:00')), 'until 06:00');
  assert.equal(text(snooze('p1', '06:00', {until_recovered: true})), 'until 06:00 at the latest');
});

test('ending maintenance warns of a warm or silent sensor, but not of one that is back in range', () => {
  setKnownLimits([{sensor: 'p1', quantity: 'temperature_c', low: null, high: -15}]);
  const warning = (state, value, more) => endWarning({...FREEZER, state, temperature_c: value, further: {}, derived: {}, ...more});
  assert.match(warning('past_limit', 5), /still out of range/);
  assert.match(warning('silent', -20), /not reporting/);
  assert.match(warning('alarm', -20, {quiet_since: '2026-03-01T03:00Z'}), /not reporting/);
  assert.equal(warning('alarm', -20), '');
  assert.equal(warning('ok', 5), '', 'the limit is outside its scheduled hours');
});

const maintenance = name => snooze(name, '06:00', {name, until_recovered: true, by: 'Anna', comment: ''});

test('the banner has a line for each sensor in maintenance, or one line for many', () => {
  board.snoozes = [maintenance('a'), snooze('plain', '06:00')];
  assert.match(maintenanceLines().join('\n'), /^a: Maintenance \(by Anna\), until .* at the latest$/);
  board.snoozes = [...'edcba'].map(maintenance);
  assert.deepEqual(maintenanceLines(), ['In maintenance: a, b, c and 2 more']);
});

test('the banner lists a snooze only if neither an alarm nor a maintenance line shows it', () => {
  board.snoozes = [maintenance('a'), ...['warm', 'cold', 'w*', '0123'].map(name => snooze(name, '06:00', {name}))];
  board.alarms = [{alarm: '0123', sensor: 'warm', snoozed: true}];
  assert.deepEqual(snoozeFindings().map(one => one.subject), ['cold', 'w*']);
});
