// The searches of the soak. Each turns a seed into a command that fails if it has a finding.

import { readdirSync, readFileSync } from 'node:fs';

export interface Search {
  readonly name: string;
  /** Its part of the time, relative to the others. Default: 1. */
  readonly share?: number;
  /** A command line for the root of the checkout. Consecutive turns take consecutive items of a list. */
  readonly commandOf: (seed: number, turn: number) => string;
}

function itemOf(items: readonly string[], turn: number): string {
  const item = items[turn % items.length];
  if (item === undefined) throw new Error('a search has no items');
  return item;
}

const filesIn = (folder: string): string[] => readdirSync(folder).map((name) => `${folder}/${name}`);
const seeds = (first: number, count: number): string => `--seeds ${first}..${first + count - 1}`;
const swarmlab = 'npm start --silent --';

const pairs = readdirSync('test/pairs').filter((name) => /^\d/.test(name));

const mutantSamples = [
  'raft --sample 2',
  'services --sample 2',
  'raft --check --sample 1',
  'services --check --sample 1',
  'recipes --sample 1',
  'claims --sample 1',
];

const commands: readonly Search[] = [
  { name: 'self-test', commandOf: (seed) => `${swarmlab} self-test ${seeds(seed, 20)} --processes 1` },
  {
    // No default property may fail a sound system under the default faults.
    name: 'sound-systems',
    commandOf: (seed, turn) =>
      `${swarmlab} campaign ${itemOf(filesIn('test/tools/sweep/sound'), turn)} ${seeds(seed, 20)} --processes 1`,
  },
  {
    name: 'pairs',
    commandOf: (seed, turn) => `npm run --silent pairs -- --quick --seed ${seed} ${itemOf(pairs, turn)}`,
  },
  {
    name: 'mutants',
    commandOf: (seed, turn) => `npm run --silent mutants -- ${itemOf(mutantSamples, turn)} --by ${seed}`,
  },
  {
    name: 'course',
    commandOf: (seed, turn) =>
      `${swarmlab} learn --check ${itemOf(filesIn('docs/lessons'), turn)} ${seeds(seed, 3)}`,
  },
  {
    name: 'scenarios',
    commandOf: (seed, turn) =>
      turn % 2 === 0
        ? `${swarmlab} run sim-scenarios/random-faults.ts ${seeds(seed, 20)} --invariants`
        : `${swarmlab} run sim-scenarios/leader-election.ts ${seeds(seed, 200)}`,
  },
];

/** The test files, each with the names that it imports from test/support/tiers.ts. */
const testFiles = readdirSync('test', { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.test.ts'))
  .map((name) => `test/${name}`)
  .sort()
  .map((path) => {
    const [, names = ''] = /^import \{([^}]*)\} from '.*\/tiers\.ts'/m.exec(readFileSync(path, 'utf8')) ?? [];
    return { path, names };
  });

// A turn can be stopped at any time, so it ends at its first finding.
const testCommand = (seed: number, path: string): string =>
  `SOAK=1 FIRST_SEED=${seed} npx vitest run --bail 1 --testTimeout 0 --reporter minimal ${path}`;

const isOwnSearch = (names: string): boolean => /\binSoak\b/.test(names);

/** A file with tests that only the soak runs is a search, and has the name of its folder. */
const ownSearches = testFiles
  .filter(({ names }) => isOwnSearch(names))
  .map(
    ({ path }): Search => ({
      name: path.split('/').at(-2) ?? path,
      commandOf: (seed) => testCommand(seed, path),
    }),
  );

const generatedTests = testFiles
  .filter(({ names }) => !isOwnSearch(names) && /\bin(?:FullRun|BothTiers)\b/.test(names))
  .filter(({ names }) => /\b(?:caseCount|caseSeeds|firstSeed|rotated)\b/.test(names))
  .map(({ path }) => path);

export const searches: readonly Search[] = [
  {
    name: 'generated-tests',
    share: 5,
    commandOf: (seed, turn) => testCommand(seed, itemOf(generatedTests, turn)),
  },
  ...commands,
  ...ownSearches,
];
