import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {snoozeOf, untilText} from '../../main/resources/page/defrost.js';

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
  assert.equal(text(snooze('p1', '06:00', {until_recovered: true})), 'until it has been warm and is cold again, or until 06:00');
  assert.equal(text(snooze('p1', '06:00', {until_recovered: true, was_beyond_limit: true})), 'until it is cold again, or until 06:00');
});
