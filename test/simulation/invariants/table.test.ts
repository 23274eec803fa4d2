// An invariant can be found by its ID.

import { expect, test } from 'vitest';
import { allInvariants } from '../../../src/simulation/invariants/all.ts';
import { readSources } from '../../architecture/source.ts';

const sources = readSources('src/simulation/invariants');

test('every invariant is in allInvariants, with the path of its file as its ID, and a name of its own', () => {
  const declared = sources.flatMap(({ path, text }) =>
    [...text.matchAll(/: Invariant = \{\n {2}id: '(.*)'/g)].map(([, id]) => {
      expect(path).toBe(`src/simulation/invariants/${id}.ts`);
      return id;
    }),
  );
  expect(allInvariants.map(({ id }) => id).sort()).toEqual(declared.sort());
  expect(new Set(allInvariants.map(({ name }) => name)).size).toBe(allInvariants.length);
});
