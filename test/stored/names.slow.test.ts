// A removed or renamed name breaks users' programs. Keep the old name as an alias, and list it in docs/upgrading.md.

import { expect, test } from 'vitest';
import { currentNames, releasedNames, without } from './names.ts';

const current = await currentNames();

test.each(Object.entries(releasedNames()))(
  'every export, command and flag of %s still exists',
  (_, names) => {
    expect(without(names, current)).toEqual({});
  },
);

test('a missing name is found, and so is a missing command without flags', () => {
  const released = { 'swarmlab/testing': ['holds', 'Gone', 'value Program'], 'command lab gone': [] };
  expect(without(released, current)).toEqual({
    'swarmlab/testing': ['Gone', 'value Program'],
    'command lab gone': [],
  });
});
