import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';

const {location} = globalThis;
let loads = 0;

/** The page's state as it loads at that address, in a tab that keeps its steps. */
async function open(hash) {
  const steps = [hash];
  let onBack;
  const pushState = (mark, title, address) => { steps.push(location.hash = address); };
  const replaceState = (mark, title, address) => { steps.splice(-1, 1, location.hash = address); };
  Object.assign(globalThis, {history: {pushState, replaceState}, addEventListener: (kind, listener) => { onBack = listener; },
    scrollTo() {}, document: {querySelector: () => ({focus() {}})}});
  location.hash = hash;
  const page = await import(`../../main/resources/page/common/state.js?${loads++}`);
  return {page, steps, back() {
    steps.pop();
    location.hash = steps.at(-1);
    onBack({state: 'own'});
  }};
}

test('an address opens its view, and is written as it was read', async () => {
  for (const [hash, view, isList] of [['#view=hosts', 'hosts', false], ['#sensor=a&range=7d&sensors=b', 'sensor', false],
    ['#view=list&sensors=a', 'tiles', true], ['#range=7d&sensors=a,b', 'both', false], ['#range=7d&sensors=a&view=list', 'both', true]]) {
    const {page} = await open(hash);
    page.settle({});
    assert.deepEqual([location.hash, page.state.view, page.state.isList], [hash, view, isList]);
  }
});

test('a sensor opens alone and at the present, and its quantity stays behind', async () => {
  const {page} = await open('#view=charts&from=2026-01-01&to=2026-01-02&sensors=a,b');
  page.focusOn('c', 'door', Date.now() - 2 * 3_600_000);
  assert.deepEqual([page.charted(), page.state.range, page.state.to, page.state.quantities], [['c'], '6h', 0, ['door']]);
  page.go('charts');
  assert.deepEqual([page.charted(), page.state.quantities], [['a', 'b'], null]);
});

test('Back returns to the last view, and keeps the list and the unit', async () => {
  const {page, steps, back} = await open('#view=list');
  ['alarms', 'hosts', 'hosts'].forEach(view => page.go(view));
  page.change({degrees: 'f'});
  back();
  page.go('tiles');
  assert.deepEqual(steps, ['#view=list', '#view=alarms&degrees=f', '#view=list&degrees=f']);
});
