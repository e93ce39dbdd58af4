import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {polled} from '../../main/resources/page/common/poll.js';
import {tell} from '../../main/resources/page/common/server.js';

test('an answer holds until its time, another key or a change, and outlasts a refusal', async ({mock}) => {
  let time = 0, version = 1, status = 200;
  mock.method(performance, 'now', () => time);
  mock.method(globalThis, 'fetch', async () => new Response(String(version), {status}));
  const ask = polled('catalog', 1000, 0);
  assert.equal(await ask(), 1);
  version = 2;
  assert.equal(await ask(), 1);
  time = 1000;
  assert.equal(await ask(), 2);
  version = 3;
  await tell('name', {});
  assert.equal(await ask(), 3);
  version = 4;
  assert.equal(await ask('other'), 4);
  [version, status] = [5, 503];
  assert.equal(await ask(), 4);
});
