import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';

// access.js reads the link and the stored token while it loads, so both are set before the import.
const stored = new Map([['sensornet.change', 'owner-old']]);
const localStorage = {getItem: key => stored.get(key), setItem: stored.set.bind(stored), removeItem: stored.delete.bind(stored)};
Object.assign(globalThis, {localStorage, location: new URL('http://localhost/#change=owner-new')});
const {recall, setHolder, setRefused} = await import('../../main/resources/page/common/access.js');
const {identify, recheck} = await import('../../main/resources/page/common/holder.js');

test('during a key rotation, the owner’s new link replaces her old one, although that still works', async () => {
  globalThis.fetch = async () => Response.json({name: null});
  await identify();
  assert.equal(recall('change'), 'owner-new');
});

test('an open tab asks about its named link again, but not once the link is refused', t => {
  const fetch = t.mock.method(globalThis, 'fetch', () => new Promise(() => {}));
  const later = t.mock.method(performance, 'now', () => 1e6);
  setHolder('Anna');
  recheck();
  recheck();
  assert.equal(fetch.mock.callCount(), 1);
  later.mock.mockImplementation(() => 2e6);
  setRefused();
  recheck();
  assert.equal(fetch.mock.callCount(), 1);
});
