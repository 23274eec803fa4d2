// The tables in docs/invariants.md are complete and correct: they list every number, every property of the
// TLA+ specification and every invariant file, and no file that does not exist.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, sep } from 'node:path';
import { expect, test } from 'vitest';
import { allInvariants } from '../../src/invariants/all.ts';

const folder = new URL('../../src/invariants/', import.meta.url);
const page = readFileSync(new URL('../../docs/invariants.md', import.meta.url), 'utf8');
const rows = [...page.matchAll(/^\| (?:([^|]+) \| )?([^|]+) \| `([a-z/-]+\.ts)` \|$/gm)].map(
  ([, number = '', , file = '']) => ({ number, file }),
);
const sourceOf = (file: string): string => readFileSync(new URL(file, folder), 'utf8');
const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts'))
  .map((file) => file.replaceAll(sep, '/'));
const invariantFiles = files.filter((file) => /^export const \w+: Invariant = /m.test(sourceOf(file)));

test('every number and every TLA+ property is listed, in order', () => {
  const numbers = Array.from({ length: 50 }, (_, i) => `I-${i + 1}`);
  const properties = ['TLA state', 'TLA IDs', 'TLA transitions', 'TLA liveness'];
  expect([...new Set(rows.map(({ number }) => number))].filter((number) => number !== '')).toEqual([
    ...numbers,
    ...properties,
  ]);
});

test('the tables list exactly the invariant files and the convergence check', () => {
  const expected = [...invariantFiles, ...files.filter((file) => basename(file) === 'convergence.ts')];
  expect([...new Set(rows.map(({ file }) => file))].sort()).toEqual(expected.sort());
});

test('every invariant is in allInvariants, under a unique name', () => {
  expect(allInvariants).toHaveLength(invariantFiles.length);
  expect(new Set(allInvariants.map(({ name }) => name)).size).toBe(allInvariants.length);
});

test('each number appears in the file listed for it', () => {
  for (const { number, file } of rows) {
    if (!number.startsWith('I-')) continue;
    expect(sourceOf(file), `${number} in ${file}`).toMatch(new RegExp(`${number}\\b`));
  }
});
