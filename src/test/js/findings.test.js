import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {banner, causeOf, linesBelowHeadline} from '../../main/resources/page/banner/findings.js';

const finding = (severity, kind = 'new_kind', remedy = 'look') => ({kind, severity, subject: 'fz', text: 'fz is odd', remedy});

test('advice is no cause', () => {
  const {causes, advice} = banner([finding('advice')], []);
  assert.deepEqual([causes, advice.map(({head, text}) => [head, text])], [[], [['fz is odd.', 'Look.']]]);
});

test('trouble of any kind stands on top, and none is dropped', () => {
  const {level, causes, more} = banner(Array(9).fill(finding('trouble')), []);
  assert.deepEqual([level, causes[0].head, causes.length + more.length], ['warn', 'fz is odd.', 9]);
});

test('a failing channel is red below an acknowledged alarm, which is told once', () => {
  const findings = [finding('alarm', 'alarm_limit'), finding('trouble', 'channel_failing')];
  const {level, causes} = banner(findings, [{level: 'warn', head: 'Alarm', text: '', kinds: ['alarm_limit']}]);
  assert.deepEqual([level, causes.map(cause => cause.head)], ['bad', ['Alarm', 'fz is odd.']]);
});

test('only the worst cause stays open, and what says that a sensor is unwatched or that alarms reach nobody', () => {
  const findings = ['battery_weak', 'disk_slow', 'no_limit', 'past_limit', 'channel_failing'].map(kind => finding('trouble', kind));
  const open = isWall => banner(findings, [], isWall).causes.map(cause => cause.kinds[0]);
  assert.deepEqual(open(false), ['channel_failing', 'battery_weak', 'no_limit', 'past_limit'], 'red comes first');
  assert.equal(open(true).length, findings.length);
});

test('beside many alarms, the worst value past a limit and red problems get the room, and nothing is dropped', () => {
  const findings = ['no_limit', 'past_limit', 'past_limit', 'channel_failing'].map(kind => finding('trouble', kind));
  const {causes, more} = banner(findings, [{level: 'bad', head: '5 alarms.', text: '', kinds: ['alarm_limit']}], false, true);
  assert.deepEqual([causes, more].map(some => some.map(cause => cause.kinds[0])),
    [['alarm_limit', 'channel_failing', 'past_limit'], ['no_limit', 'past_limit']]);
});

test('beside many alarms, unmonitored sensors stay open as far as there is room', () => {
  const findings = ['sensor_quiet', 'no_limit', 'snoozed'].map(kind => finding('trouble', kind));
  const {causes} = banner(findings, [{level: 'bad', head: '5 alarms.', text: '', kinds: ['alarm_limit']}], false, true);
  assert.deepEqual(causes.map(cause => cause.kinds[0]), ['alarm_limit', 'sensor_quiet', 'no_limit']);
});

test('a remedy names the button in place of the command', () => {
  assert.equal(causeOf(finding('trouble', 'host_missing', 'start it, or run peer retire x')).text, 'Start it, or retire it under Hosts.');
  assert.match(causeOf(finding('advice', 'host_retired', 'run peer retire x --undo')).text, /^Press “Undo retiring” under Hosts/);
});

test('the command of a finding selects the button, however the remedy is worded', () => {
  const shown = (kind, remedy, command) => causeOf({...finding('trouble', kind, remedy), command}).text;
  assert.equal(shown('channel_failing', 'fix it, and use peer alarm test', 'peer alarm test'),
    'Fix it, and use “Send a test” under Alarms.');
  assert.match(shown('phone_unanswered', 'any words', 'peer alarm test'), /with “Send a test” under Alarms, and tap/);
  assert.match(shown('phone_unanswered', 'any words', 'peer person test fz'), /with “Edit” beside fz under Alarms, and tap/);
  assert.match(shown('phone_unconfirmed', 'any words', 'peer person test fz'), /“Edit” beside fz under Alarms, ring the phone/);
  assert.equal(shown('probe_unwatched', 'run sudo peer setup --sensor-option a:map=b:c', 'peer setup'),
    'Run sudo peer setup --sensor-option a:map=b:c.');
  assert.match(shown('probe_unwatched', 'run peer name a fz'), /on its tile/);
});

test('each finding that means that no phone would ring stays open below a worse one', () => {
  for (const kind of ['sensor_quiet', 'no_value', 'no_limit', 'limit_far', 'rule_without_sensor', 'probe_unwatched', 'snoozed',
    'cannot_judge', 'no_channel', 'channel_gone', 'rule_without_channel', 'bluetooth_deaf', 'sensors_refused', 'host_stalled']) {
    assert.deepEqual(banner([finding('trouble', 'disk_slow'), finding('trouble', kind)], []).more, [], kind);
  }
});

test('channels that fail without a finding of their own share the row of the one that the finding names', () => {
  const findings = [{...finding('trouble', 'channel_failing'), subject: 'hook'},
    {...finding('advice', 'channel_checking'), subject: 'ping'}];
  const channels = [...['hook', 'ping', 'ntfy', 'Anna'].map(name => ({name, problem: 'no answer'})), {name: 'siren', problem: null}];
  const causes = [causeOf(findings[0]), causeOf(finding('trouble'))];
  const rows = some => linesBelowHeadline(some, findings, channels).map(({channel, head}) => [channel, head]);
  assert.deepEqual(rows(causes), [['hook, ntfy and Anna', 'failing'], [undefined, 'fz is odd.']], 'the headline has the sentence');
  assert.deepEqual(rows(causes.reverse()), [['hook, ntfy and Anna', 'Fz is odd.']]);
  assert.deepEqual(rows([]), []);
});
