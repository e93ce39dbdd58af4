import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {merged} from '../../main/resources/page/story.js';

test('hosts and changes are one story, in which a change of several events stands once', () => {
  const news = ['09:00', '09:00', '11:00'].map(time => ({time: `2026-03-01T${time}Z`, fields: {summary: 'placed'}}));
  assert.deepEqual(merged([{at: '2026-03-01T10:00Z', text: 'joined'}], news).map(one => one.at.slice(11) + one.text),
    ['11:00Zplaced', '10:00Zjoined', '09:00Zplaced']);
});

test('the alarms of a network outage are one line', () => {
  const event = (kind, key, fields) => ({time: '2026-03-01T09:00Z', kind, key, fields: {summary: kind + key, ...fields}});
  const news = [...['1', '2', '3'].map(key => event('alarm.raised', key)),
    ...['1', '2'].map(key => event('alarm.cleared', key, {outage: 'apart'}))];
  assert.deepEqual(merged([], news).map(one => one.text), ['apart', 'alarm.raised3']);
});
