import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {heldText, toldText} from '../../main/resources/page/alarms/told.js';

const NOW = Date.parse('2026-03-01T03:40Z');
const told = (channel, state, time) => ({channel, state, at: time ? `2026-03-01T${time}Z` : null});
const text = (...all) => toldText(all, NOW).replace(/0?(\d:\d\d)\sAM/g, '0$1');

test('it says who was told, and who is next', () => {
  assert.equal(text(told('owner', 'sent', '03:30:01'), told('siren', 'sent', '03:30:02'), told('deputy', 'due', '04:00')),
    'Sent to owner and siren at 03:30. deputy will be notified at 04:00 unless somebody acknowledges.');
  assert.equal(text(told('a', 'due', '04:00'), told('b', 'due', '04:00'), told('c', 'due', '05:00')),
    'a and b will be notified at 04:00 unless somebody acknowledges. c will be notified at 05:00.');
});

test('it does not promise a message that is stuck or stopped', () => {
  assert.equal(text(told('a', 'due', '03:30'), told('b', 'failing', '03:30'), told('c', 'stopped')),
    'A message to a is waiting to be sent. A message to b is waiting because sending fails. There was no need to notify c.');
  assert.equal(text(), '');
});

test('an alarm that is held back says that nobody has been notified, and when that changes', () => {
  const held = more => heldText({told: [], snoozed: false, held_until: '2026-03-01T03:48Z', ...more}, NOW);
  assert.match(held(), /^Nobody has been notified yet. Notifications start at 03:48, because the previous alarm/);
  assert.match(held({snoozed: true}), /^Nobody has been notified yet. Notifications start at 03:48, when the snooze ends/);
  assert.equal(held({snoozed: true, told: [told('anna', 'sent', '03:30')]}), '');
  assert.equal(held({held_until: null}), '');
});
