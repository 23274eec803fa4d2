// Which tests judge a mutant, and in which order: they stop at the first failure, so the likeliest come first.

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Mutant } from './mutant.ts';

export const root = join(import.meta.dirname, '../..');

/** By mutant, the test file that caught it when `docs/mutants.md` was last written. */
const caughtBefore = new Map(
  [
    ...readFileSync(join(root, 'docs/mutants.md'), 'utf8').matchAll(/^\| (\S+) \|.*? \| `(test\/\S+)`: /gm),
  ].map(([, id, test]) => [id, test]),
);

/**
 * From the root of the project: the test that the mutant names, else those in the folder of its file. The test that caught it before comes first,
 * then the file's own test. Random runs come last, because they take longest.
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
