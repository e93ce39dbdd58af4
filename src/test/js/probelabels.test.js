import './browser.js';
import assert from 'node:assert/strict';
import {beforeEach, test} from 'node:test';
import {learnProbes, probeLabel, withProbeLabels} from '../../main/resources/page/common/probelabels.js';

const ID = 'lab1-28-0000075d1a39', SERIAL = '28-0000075d1a39';

beforeEach(() => {
  learnProbes('probes', [{id: ID, serial: SERIAL, host: 'lab2'}]);
  learnProbes('sensors', [{id: ID, serial: SERIAL, host: 'lab1'}, {id: 'lab1-2', serial: '28-00000000aaaa', host: 'lab1'},
    {id: 'top', serial: '28-00000000bbbb', host: 'lab1'}, {id: 'lab3', host: 'lab3'}]);
});

test('a label has the host that reads the probe now, and never the one in its id', () => {
  assert.equal(probeLabel(ID), 'probe 1a39 on lab2');
  assert.equal(probeLabel('lab7-28-00000000cccc-2'), 'probe cccc');
});

test('an id that setup has assigned is replaced, but one that the owner has chosen stays', () => {
  assert.deepEqual(['lab1-2', 'top', 'lab3'].map(probeLabel), ['probe aaaa on lab1', 'probe top', 'probe lab3']);
});

test('serial numbers that end alike show the shortest end that tells them apart', () => {
  const labelBeside = (...serials) => {
    learnProbes('sensors', serials.map(serial => ({id: serial, serial})));
    return probeLabel(ID);
  };
  assert.equal(labelBeside('28-111111111a39'), 'probe d1a39 on lab2');
  assert.equal(labelBeside('28-111111111a39', '28-0000085d1a39'), 'probe 75d1a39 on lab2');
  assert.equal(labelBeside('3b-0000075d1a39'), 'probe 28-0000075d1a39 on lab2');
});

test('a sentence reads well with the label', () => {
  const expected = {
    'ID is at 4 °C. ID is silent.': 'Probe 1a39 on lab2 is at 4 °C. Probe 1a39 on lab2 is silent.',
    'Freezer (ID) is warm; its probe ID is not': 'Freezer (probe 1a39 on lab2) is warm; its probe 1a39 on lab2 is not',
    'No rule monitors the new probe ID on lab3, which': 'No rule monitors the new probe 1a39 on lab3, which',
    'Sensor ID has never reported': 'Probe 1a39 on lab2 has never reported',
    'Freezer has lost a probe, whose id is ID.': 'Freezer has lost probe 1a39 on lab2.',
  };
  for (const [text, shown] of Object.entries(expected)) assert.equal(withProbeLabels(text.replaceAll('ID', ID)), shown);
});

test('commands, sources, paths and other ids stay as they are', () => {
  for (const text of [`Host lab1 reads this sensor from hwmon:${SERIAL}: no reading`, `/sys/bus/w1/devices/${SERIAL}`, `${ID}.csv`,
    `Run peer calibrate ${ID} --undo`, '550e8400-e29b-41d4-a716-446655440000', 'Nexus-TH-1-42']) {
    assert.equal(withProbeLabels(text), text);
  }
});
