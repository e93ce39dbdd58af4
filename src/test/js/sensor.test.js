import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {board} from '../../main/resources/page/model/board.js';
import {refreshCalibrations} from '../../main/resources/page/sensors/calibration.js';
import {factsOf} from '../../main/resources/page/sensors/sensor.js';

const facts = (sensor, receivers = '') => Object.fromEntries(factsOf({sensor: {further: {}, ...sensor}, allLimits: []}, receivers));

test('a sensor with a new probe shows the facts of that probe', async () => {
  board.silence_limits = {old: 600, new: 1800};
  const calibrations = [['new', 0.1], ['new', 0.2], ['old', 0.9]].map(([id, offset]) => ({id, offset, at: '2020-01-01T00:00:00Z'}));
  globalThis.fetch = async () => Response.json({calibrations});
  await refreshCalibrations();
  const {Calibration: calibration, ...rest} = facts({id: 'old', newestId: 'new', ids: ['old', 'new'], host: 'pi2', probe: '28-01'});
  assert.deepEqual(rest, {'Limits': 'none', 'If it falls silent': 'alarm after 30 min',
    'Host': 'pi2', 'Probe': '28-01, recorded as new (also old)'});
  assert.match(calibration, /offset \+0\.2 °C$/);
});

test('the hosts of a shared sensor are those that hear it now, and a missing host is explained', () => {
  const sensor = {id: 'x', newestId: 'x', ids: ['x']};
  assert.equal(facts({...sensor, host: 'pi1'}, 'heard by pi2').Host, 'heard by pi2');
  assert.equal(facts(sensor).Host, 'shown once the sensor has a limit');
});
