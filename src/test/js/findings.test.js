import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {banner} from '../../main/resources/page/findings.js';

const GREEN = {level: 'good', head: 'Both hosts hold the same readings.', text: ''};
const finding = (severity, kind = 'new_kind') => ({kind, severity, subject: 'fz', text: 'fz is odd', remedy: 'look'});

test('advice leaves the page green', () => {
  const {level, head, notes, advice} = banner({well: true, findings: [finding('advice')]}, GREEN, null);
  assert.deepEqual([level, head, notes, advice], ['good', GREEN.head, [], ['fz is odd. Look.']]);
});

test('trouble of any kind stands on top, and none is dropped', () => {
  const {level, head, notes, more} = banner({well: false, findings: Array(9).fill(finding('trouble'))}, GREEN, null);
  assert.deepEqual([level, head, notes.length + more.length], ['warn', 'fz is odd.', 8]);
});

test('a failing channel is red below an acknowledged alarm', () => {
  const findings = [finding('alarm'), finding('trouble', 'channel_failing')];
  const {level, head, notes} = banner({well: false, findings}, GREEN, {level: 'warn', head: 'Alarm'});
  assert.deepEqual([level, head, notes.length], ['bad', 'Alarm', 1]);
});
