import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {recall, remember, stopChanges, unlock} from '../../main/resources/page/common/access.js';

test('a pasted link may have punctuation around it', () => {
  const link = 'http://localhost/?token=12ab#change=34cd';
  for (const text of [link, `<${link}>`, `Open ${link}.`, `(<${link}>).`, ' 34cd ']) {
    assert.deepEqual([unlock(text), recall('change')], [true, '34cd'], text);
  }
  assert.equal(unlock('<http://localhost/?token=12ab>'), false);
});

test('the typed name is forgotten when a device is handed over, but not when the same link is opened again', () => {
  function nameAfter(step) {
    unlock('annas-token');
    remember('author', 'Anna');
    step();
    return recall('author');
  }
  assert.deepEqual([stopChanges, () => unlock('bens-token'), () => unlock('annas-token')].map(nameAfter), ['', '', 'Anna']);
});
