import './browser.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {parseNumber} from '../../main/resources/page/common/numberfield.js';

test('both decimal marks and every kind of minus are accepted', () => {
  const expected = {'7,5': '7.5', '7.5': '7.5', '-0,2': '-0.2', '−80': '-80', '–15,5': '-15.5', ' +4 ': '4', ',5': '0.5', '2.': '2',
    '0,125': '0.125', '-0,125': '-0.125', '1.000': '1', '1013,250': '1013.25', '1,0005': '1.0005', '2,5E−7': '2.5e-7', '0': '0', '': ''};
  for (const [typed, number] of Object.entries(expected)) assert.deepEqual(parseNumber(typed), {number, problem: ''}, typed);
});

test('a comma that may separate thousands is refused with both meanings', () => {
  assert.match(parseNumber('1,000').problem, /^“1,000” is ambiguous.* Enter 1000 or 1\.$/);
  assert.match(parseNumber('−120,500').problem, / Enter -120500 or -120\.5\.$/);
});

test('other text is refused', () => {
  for (const typed of ['7 °C', '1,000.5', '1.000,5', '1,000,000', '1 000', '-', ',', '0x10', '1e999', 'Infinity', '2..8', '--5']) {
    assert.equal(parseNumber(typed).number, '', typed);
    assert.match(parseNumber(typed).problem, /is not a number/, typed);
  }
});

test('any number is read the same with either decimal mark, or its comma is refused as ambiguous', () => {
  let seed = 1;
  const below = limit => (seed = seed * 48_271 % 2_147_483_647) % limit;
  for (let i = 0; i < 5000; i++) {
    const whole = below(10 ** below(6)), decimals = Array.from({length: 1 + below(5)}, () => below(10)).join('');
    const text = `${below(2) ? '-' : ''}${whole}.${decimals}`, number = String(Number(text));
    const isAmbiguous = decimals.length === 3 && whole > 0 && whole < 1000;
    assert.equal(parseNumber(text).number, number);
    assert.equal(parseNumber(text.replace('.', ',')).number, isAmbiguous ? '' : number, text);
  }
});
