import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {mayChange, recall, remember, setHolder} from '../../main/resources/page/common/access.js';
import {ask, Refusal, tell} from '../../main/resources/page/common/server.js';

const challenge = (kind, type = 'text/plain') => new Response('<html>no',
  {status: kind === 'Sensornet-Token' ? 403 : 401, headers: {'WWW-Authenticate': kind, 'Content-Type': type}});

/** Sends a change, which gets these responses in turn. Returns the credentials of each request, the outcome, and the token afterwards. */
async function change(...responses) {
  const sent = [];
  remember('change', 'secret');
  globalThis.fetch = async (_, {headers}) => {
    sent.push(headers['Sensornet-Token']);
    return responses.shift();
  };
  const outcome = await tell('set', {}).then(({text}) => text, error => error.message.split(/[.:,]/)[0]);
  return [sent, outcome, recall('change')];
}

test('a change carries the token, and returns the response', async () => {
  assert.deepEqual(await change(Response.json({text: 'Done'})), [['secret'], 'Done', 'secret']);
});

test('a token that a host refuses is forgotten', async () => {
  assert.deepEqual(await change(challenge('Sensornet-Token')), [['secret'], 'Nothing was changed', '']);
});

test('a named token that a host refuses is kept, but allows no change until a host accepts it', async () => {
  setHolder('Anna');
  assert.deepEqual([await change(challenge('Sensornet-Token')), mayChange()], [[['secret'], 'Nothing was changed', 'secret'], false]);
  setHolder('Anna');
  assert.equal(mayChange(), true);
  setHolder('');
});

test('the 403 of a route for the owner keeps the write access', async () => {
  assert.deepEqual(await change(new Response('ask the owner', {status: 403})), [['secret'], 'ask the owner', 'secret']);
  assert.equal(mayChange(), true);
});

test('the error of a proxy keeps the token, and its HTML is not shown', async () => {
  assert.deepEqual(await change(challenge('Basic realm="x"', 'text/html')), [['secret'], 'HTTP status 401', 'secret']);
  assert.deepEqual(await change(new Response('Bad Gateway', {status: 502})), [['secret'], 'This host did not answer', 'secret']);
});

test('a 503 is the host’s own refusal, but a 502 or 504 is no answer', async () => {
  const isRefusal = status => {
    globalThis.fetch = async () => new Response('busy', {status});
    return ask('status').catch(error => error instanceof Refusal);
  };
  assert.deepEqual([await isRefusal(503), await isRefusal(502), await isRefusal(504)], [true, false, false]);
});
