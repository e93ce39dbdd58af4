import './browser.js';
import assert from 'node:assert/strict';
import {once} from 'node:events';
import {readdirSync, readFileSync} from 'node:fs';
import {test} from 'node:test';
import {stepFor} from '../../main/resources/page/common/homescreen.js';
import {timeout} from '../../main/resources/page/common/server.js';

test('an iPhone copies the link in Safari, and pastes it in the icon', () => {
  const steps = device => [stepFor(device, true), stepFor(device, false)];
  assert.deepEqual(steps({standalone: false, maxTouchPoints: 5}), ['copy', '']);
  assert.deepEqual(steps({standalone: true, maxTouchPoints: 5}), ['', 'paste']);
  assert.deepEqual(steps({maxTouchPoints: 5}), ['', ''], 'Android');
  assert.deepEqual(steps({standalone: false, maxTouchPoints: 0}), ['', ''], 'a Mac has no Home Screen');
});

test('a request ends in time without AbortSignal.timeout', async () => {
  delete AbortSignal.timeout;
  await once(timeout(1), 'abort');
});

test('the page uses none of these, which Safari 15 lacks', () => {
  const later = /signal: AbortSignal|\(\?<[=!]|\.(toSorted|toReversed|groupBy|checkVisibility|withResolvers)\(|\dcq[wh]|color-mix/;
  const folder = new URL('../../main/resources/page/', import.meta.url);
  const files = readdirSync(folder, {recursive: true}).filter(name => /\.(js|css)$/.test(name));
  assert.deepEqual(files.filter(name => later.test(readFileSync(new URL(name, folder), 'utf8'))), []);
});
