// Selects the test files for a mutant. The run stops at the first failure, so the likeliest come first.

import { dirname } from 'node:path';
import { readCaughtBy } from './caught-by.ts';
import type { Mutant } from './mutant.ts';
import { readFolder } from './sources.ts';

export const testSources = readFolder('test');

const testFiles = [...testSources.keys()].filter((file) => file.endsWith('.test.ts'));

const longRuns = [
  'test/simulation/raft/properties.slow.test.ts',
  'test/simulation/cluster/save.slow.test.ts',
];

/** The test files that count for generated mutants: the tests of the simulation, except its long random runs. */
const simulationTests = testFiles.filter(
  (file) =>
    /^test\/(?:simulation\/(?:raft|store|manager|agent|container|cluster|engine|invariants)|lab\/api)\//.test(
      file,
    ) && !longRuns.includes(file),
);

const caughtBefore = readCaughtBy();

/** Groups of test files, relative to the project root. A group runs only if those before it have passed. */
export type TestGroups = readonly (readonly string[])[];

/** Its `caughtIn`, or else the folder that mirrors its file, starting with the test that caught it before. */
export function catalogueTests(mutant: Mutant): TestGroups {
  if (mutant.caughtIn !== undefined) return [[mutant.caughtIn]];
  const own = ownTest(mutant);
  const first = caughtBefore.get(mutant.id) ?? own;
  return groupBy(
    testFiles.filter((file) => dirname(file) === dirname(own)),
    (file) => file === first,
  );
}

/** The folder that mirrors its file, then all other tests of the simulation. */
export function generatedTests(mutant: Mutant): TestGroups {
  const own = ownTest(mutant);
  return groupBy(simulationTests, (file) => dirname(file) === dirname(own));
}

/** The test file that mirrors the mutated file. It need not exist. */
export function ownTest({ file }: Mutant): string {
  return file.replace(/^src/, 'test').replace(/\.ts$/, '.test.ts');
}

function groupBy(files: readonly string[], isFirst: (file: string) => boolean): TestGroups {
  return [files.filter(isFirst), files.filter((file) => !isFirst(file))];
}
