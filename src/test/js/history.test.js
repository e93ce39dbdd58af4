import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {amounts, lines} from '../../main/resources/page/model/history.js';

const MINUTE = 60_000, DAY = 1440 * MINUTE;
const FROM = Date.parse('2026-03-01T10:20:07Z'), TO = FROM + 30 * DAY, MONTH = {from: FROM, to: TO};

/** Answers as /history does, for one sensor with these pairs of time and value. */
function serve(mock, readings, notes = []) {
  mock.method(globalThis, 'fetch', async url => {
    const query = new URL(url, 'http://localhost/').searchParams;
    const [from, to] = ['from', 'to'].map(name => Date.parse(query.get(name))), points = Number(query.get('points'));
    const within = readings.filter(([time]) => time >= from && time < to);
    const parts = Map.groupBy(within, ([time]) => Math.floor((time - from) * points / (to - from)));
    const each = reduce => [...parts.values()].map(part => reduce(...part.map(([, value]) => value)));
    const line = {at: [...parts.keys()], mean: each((...all) => all.reduce((a, b) => a + b) / all.length),
      min: each(Math.min), max: each(Math.max), about: {kind: 'gauge'}, gaps: []};
    return Response.json({from, to, points, sensors: [{id: 's', lines: {q: line}, wait: null, notes}]});
  });
}

async function extremes(period) {
  const {least, greatest} = (await lines(['s'], ['q'], period, 240)).lines.s.q;
  return [least, greatest];
}

test('a line omits the readings just outside its range', async ({mock}) => {
  serve(mock, [[FROM - 1, 12], [FROM + MINUTE, -20], [FROM + DAY, -19], [TO, -40]]);
  assert.deepEqual(await extremes(MONTH), [-20, -19]);
});

test('a line has the readings just inside its range', async ({mock}) => {
  serve(mock, [[FROM - 1, 15], [FROM, 12], [FROM + DAY, -20], [TO - 1, -30], [TO, -40]]);
  assert.deepEqual(await extremes(MONTH), [-30, 12]);
});

test('a range without readings has no line, and no note from just before it', async ({mock}) => {
  const before = new Date(FROM - MINUTE).toISOString();
  serve(mock, [[FROM - 1, 12]], [{from: before, to: before}]);
  const found = await lines(['s'], ['q'], MONTH, 240);
  assert.deepEqual([found.lines.s, found.notes], [{}, []]);
});

test('a reading stays in its part while a live range moves on', async ({mock}) => {
  serve(mock, [[FROM + DAY, -20]]);
  async function timeOfPoint(shift) {
    const {times, lines: found} = await lines(['s'], ['q'], {from: FROM + shift, to: TO + shift}, 240);
    return times[found.s.q.mean.findIndex(Number.isFinite)];
  }
  assert.equal(await timeOfPoint(20_000), await timeOfPoint(0));
});

test('the bars of a counter have only what it gained within the range', async ({mock}) => {
  serve(mock, [[FROM - 300 * MINUTE, 100], [FROM - MINUTE, 150], [FROM + MINUTE, 152], [TO - MINUTE, 155], [TO + MINUTE, 170]]);
  for (const isDaily of [true, false]) {
    assert.deepEqual((await amounts('s', 'q', MONTH, isDaily)).map(bar => bar.amount), [2, 3]);
  }
});
