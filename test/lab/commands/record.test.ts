// `lab record` and `lab.record`: what they accept, and what keeps a record.

import { expect, test } from 'vitest';
import { Lab } from '../../../src/lab/api/lab.ts';
import { cloneSession } from '../../../src/lab/operations/clone.ts';
import { Records } from '../../../src/lab/operations/record.ts';
import { CommandHarness } from './harness.ts';

test.each([
  ['12', 12],
  ['-0.5', -0.5],
  ['.25', 0.25],
  ['1e3', 1000],
  ["' 7'", 7],
])('takes the number %s', (word, value) => {
  const harness = new CommandHarness(1, 0);
  expect(harness.lab(`record x ${word}`).err).toBe('');
  expect([...harness.session.feature(Records).byName]).toEqual([['x', value]]);
});

test.each([
  ["x ''", 'the value of x must be a number without a unit'],
  ['x 12s', 'such as 12 or -0.5, not "12s"'],
  ['x 0x10', 'must be a number'],
  ['x 1e999', 'must be finite'],
  ["'' 1", 'a record needs a name'],
  ['x', 'expected 2 arguments, got 1'],
])('refuses %s', (words, message) => {
  const harness = new CommandHarness(1, 0);
  expect(harness.lab(`record ${words}`).err).toContain(message);
  expect(harness.session.feature(Records).byName.size).toBe(0);
});

test('the method refuses NaN', () => {
  const lab = new Lab(new CommandHarness(1, 0).session);
  expect(() => lab.record('x', Number.NaN)).toThrow('the value of x must be a number');
});

test('the last value counts, also after another world was loaded, and a clone has its own copy', () => {
  const [original, clone] = [new CommandHarness(1, 0), new CommandHarness(1, 0)];
  for (const line of ['record a 1', 'fork start', 'record a 2', 'record b 3', 'load-world start'])
    original.lab(line);
  cloneSession(original.session, clone.session, undefined);
  clone.lab('record b 4');
  expect(Object.fromEntries(original.session.feature(Records).byName)).toEqual({ a: 2, b: 3 });
  expect(Object.fromEntries(clone.session.feature(Records).byName)).toEqual({ a: 2, b: 4 });
});
