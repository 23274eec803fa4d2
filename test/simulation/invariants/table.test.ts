// Every invariant has an ID, under which docs/dev/invariants.md lists it.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { allInvariants } from '../../../src/simulation/invariants/all.ts';
import { readSources } from '../../architecture/source.ts';
import { invariantsPage } from './page.ts';

const page = readFileSync('docs/dev/invariants.md', 'utf8');

test('docs/dev/invariants.md is current; `npm run docs` writes it', () => {
  expect(page).toBe(invariantsPage(page));
});

test('every invariant is in allInvariants, with the path of its file as its ID, and a name of its own', () => {
  const declared = readSources('src/simulation/invariants').flatMap(({ path, text }) =>
    [...text.matchAll(/: Invariant = \{\n {2}id: '(.*)'/g)].map(([, id]) => {
      expect(path).toBe(`src/simulation/invariants/${id}.ts`);
      return id;
    }),
  );
  expect(allInvariants.map(({ id }) => id).sort()).toEqual(declared.sort());
  expect(new Set(allInvariants.map(({ name }) => name)).size).toBe(allInvariants.length);
});

test('every number can be looked up', () => {
  for (let number = 1; number <= 50; number++) expect(page).toMatch(new RegExp(`I-${number}\\b`));
});
