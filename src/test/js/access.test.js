import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {recall, unlock} from '../../main/resources/page/common/access.js';

test('a pasted link may have punctuation around it', () => {
  const link = 'http://localhost/?token=12ab#change=34cd';
  for (const text of [link, `<${link}>`, `Open ${link}.`, `(<${link}>).`, ' 34cd ']) {
    assert.deepEqual([unlock(text), recall('change')], [true, '34cd'], text);
  }
  assert.equal(unlock('<http://localhost/?token=12ab>'), false);
});
