import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {splitResponse, withSummary} from '../../main/resources/page/common/responses.js';
import {testResponse} from '../../main/resources/page/alarms/rules.js';

test('warnings are taken from any line, and the first other line is the summary', () => {
  assert.deepEqual(splitResponse('Added.\nWarning: a.\nOne.\nWarning: b. Check it.\nTwo.\n'),
    {warnings: ['Warning: a.', 'Warning: b. Check it.'], summary: 'Added.', details: ['One.', 'Two.']});
  assert.deepEqual(splitResponse('Warning: a.'), {warnings: ['Warning: a.'], summary: '', details: []});
});

test('text that a user typed neither ends the summary nor makes a warning', () => {
  const summary = 'Note on Dr. Lee’s freezer: Warning: wet floor';
  assert.deepEqual(splitResponse(summary), {warnings: [], summary, details: []});
});

test('each channel that a test message did not reach gets a warning', () => {
  const receipts = [{channel: 'a', status: 'sent'}, {channel: 'b', status: 'failed', problem: 'refused'},
    {channel: 'c', status: 'waiting'}, {channel: 'd', status: 'sent'}];
  assert.deepEqual(splitResponse(testResponse(receipts)), {summary: 'Sent a test message to a and d.', details: [],
    warnings: ['Warning: the test message to b failed (refused).', 'Warning: the test message to c has not been sent yet.']});
  assert.equal(splitResponse(testResponse([receipts[1]])).summary, 'No test message has been sent.');
});

test('a standby host that fails its check is named, and the test message still counts as sent', () => {
  const receipts = [{channel: 'a', status: 'sent', host: 'lab1'}, {channel: 'a', status: 'failed', host: 'lab2', problem: 'refused'}];
  assert.equal(testResponse(receipts), 'Sent a test message to a.\nWarning: host lab2 may be unable to take over sending to a (refused).');
});

test('a replaced summary keeps the details and warnings', () => {
  assert.equal(withSummary('Snoozed a.\nMore.\nWarning: b', 'Started.'), 'Started.\nMore.\nWarning: b');
});
