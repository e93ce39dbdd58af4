import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {scheduleText} from '../../main/resources/page/alarms/schedule.js';

test('a schedule is told in words', () => {
  assert.equal(scheduleText('weekly Mon 07:30 Europe/Berlin to anna'), 'Every Monday at 07:30 (Europe/Berlin) to anna');
  assert.equal(scheduleText('monthly 08:00 Asia/Tokyo'), 'On the 1st of each month at 08:00 (Asia/Tokyo)');
  assert.equal(scheduleText('monthly Fri 12:00 Asia/Tokyo'), 'On the first Friday of each month at 12:00 (Asia/Tokyo)');
});
