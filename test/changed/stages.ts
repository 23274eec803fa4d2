// Orders the affected tests, so that the likeliest failure comes first and does not wait for a build.

import { posix } from 'node:path';

export interface Stage {
  readonly name: string;
  readonly tests: readonly string[];
}

export const isSlow = (test: string): boolean => test.endsWith('.slow.test.ts');

/** A changed test itself. For another file, the tests in the nearest folder of `test/` that mirrors its place. */
function testsNear(file: string, tests: readonly string[]): readonly string[] {
  if (tests.includes(file)) return [file];
  const mirrored = file.replace(/^sim-scenarios\//, 'scenarios/').replace(/^(?:src\/|test\/)?/, 'test/');
  for (let folder = posix.dirname(mirrored); folder !== 'test'; folder = posix.dirname(folder)) {
    const inside = tests.filter((test) => test.startsWith(`${folder}/`));
    if (inside.length > 0) return inside;
  }
  return [];
}

/** Each test is in exactly one stage, and no stage is empty. */
export function stagesOf(changed: readonly string[], tests: readonly string[]): readonly Stage[] {
  const near = new Set(changed.flatMap((file) => testsNear(file, tests)));
  const [fast, slow] = [tests.filter((test) => !isSlow(test)), tests.filter(isSlow)];
  return [
    { name: 'Fast tests of the changed folders', tests: fast.filter((test) => near.has(test)) },
    { name: 'Slow tests of the changed folders', tests: slow.filter((test) => near.has(test)) },
    { name: 'Other fast tests', tests: fast.filter((test) => !near.has(test)) },
    { name: 'Other slow tests', tests: slow.filter((test) => !near.has(test)) },
  ].filter((stage) => stage.tests.length > 0);
}
