import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {scheduleText} from '../../main/resources/page/schedule.js';
import {partsOf} from '../../main/resources/page/summary.js';

test('a summary is a verdict, remarks and a row for each sensor', () => {
  const text = 'Last 24 hours: 1 open alarm.\nOpen: A is warm\nMinimum to maximum, 08:00 to 08:00 UTC:\nLab: A: 1 to 9 °C, since 07:10';
  assert.deepEqual(partsOf(text), {verdict: 'Last 24 hours: 1 open alarm.', remarks: ['Open: A is warm'],
    period: 'Minimum to maximum, 08:00 to 08:00 UTC', sensors: [['Lab: A', '1 to 9 °C, since 07:10']]});
});

test('without a watched sensor, no line is lost', () => {
  assert.deepEqual(partsOf('No sensor is watched.\nUnwatched (no rule): Hall').remarks, ['Unwatched (no rule): Hall']);
});

test('a schedule is told in words', () => {
  assert.equal(scheduleText('weekly Mon 07:30 Europe/Berlin to anna'), 'Every Monday at 07:30 (Europe/Berlin) to anna');
  assert.equal(scheduleText('monthly 08:00 Asia/Tokyo'), 'On the 1st of each month at 08:00 (Asia/Tokyo)');
  assert.equal(scheduleText('monthly Fri 12:00 Asia/Tokyo'), 'On the first Friday of each month at 12:00 (Asia/Tokyo)');
});
