// Selects and orders the tests for a mutant. The run stops at the first failure, so the likeliest come first.

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Mutant } from './mutant.ts';

export const root = join(import.meta.dirname, '../..');

/** For each mutant ID, the test file that caught it when `docs/mutants.md` was last written. */
const caughtBefore = new Map(
  [
    ...readFileSync(join(root, 'docs/mutants.md'), 'utf8').matchAll(/^\| (\S+) \|.*? \| `(test\/\S+)`: /gm),
  ].map(([, id, test]) => [id, test]),
);

/**
 * The test files for a mutant, relative to the project root: its `caughtIn`, or else those in the test folder
 * that mirrors its source file. The test that caught it before comes first, then the source file's own test.
 * Randomized and slow tests come last.
 */
export function testsOf({ id, file, caughtIn }: Mutant): readonly string[] {
  if (caughtIn !== undefined) return [caughtIn];
  const own = file.replace(/^src/, 'test').replace(/\.ts$/, '.test.ts');
  const rank = (test: string): number => {
    if (test === caughtBefore.get(id)) return 0;
    if (test === own) return 1;
    return /propert|\.slow\./.test(test) ? 3 : 2;
  };
  return readdirSync(join(root, dirname(own)), { encoding: 'utf8' })
    .filter((name) => name.endsWith('.test.ts'))
    .sort()
    .map((name) => join(dirname(own), name))
    .sort((a, b) => rank(a) - rank(b));
}
