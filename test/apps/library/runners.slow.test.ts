// The built package in real test runners. The step `runners` of `.ci/compatibility` sets TEST_RUNNERS to a `node_modules` with
// Jest, and with the oldest or the newest supported versions.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { root } from '../../support/builds.ts';
import { cli } from '../../support/built.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { inFolderWith } from '../testing/folder.ts';
import { runnerNames, userFiles } from './runner-files.ts';

const { TEST_RUNNERS } = process.env;
const own = join(root, 'node_modules');

inFolderWith({
  ...Object.fromEntries(runnerNames.flatMap(userFiles).map(({ path, code }) => [path, code])),
  'package.json': '{}',
  'mock.mjs': `import { mock } from 'node:test'; import { createLab } from 'swarmlab';
    const lab = createLab({ managers: 1, onLine: mock.fn() }); lab.property('has quorum'); console.log(lab.finish().passed);`,
});

beforeAll(() => {
  mkdirSync('node_modules/swarmlab', { recursive: true });
  cpSync(join(root, 'package.json'), 'node_modules/swarmlab/package.json');
  cpSync(dirname(cli), 'node_modules/swarmlab/dist', { recursive: true });
  symlinkSync(join(own, 'tsx'), 'node_modules/tsx', 'junction');
  for (const name of ['fast-check', 'vitest'])
    symlinkSync(join(TEST_RUNNERS ?? own, name), `node_modules/${name}`, 'junction');
});

function node(...args: readonly string[]) {
  const env = { ...process.env, NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --expose-gc` };
  return spawnSync(process.execPath, args, { encoding: 'utf8', env });
}

/** Both runners write the same JSON. */
function expectResults(runner: 'vitest' | 'jest', args: readonly string[], files = userFiles(runner)): void {
  const { stderr, status } = node(...args, `--outputFile=${runner}.json`);
  expect(status, stderr).toBe(1);
  const results: readonly { name: string }[] = JSON.parse(readFileSync(`${runner}.json`, 'utf8')).testResults;
  for (const { path, error } of files) {
    const result = results.find(({ name }) => name.endsWith(path));
    const text = JSON.stringify(result);
    expect.soft(result, text).toMatchObject({ status: error ? 'failed' : 'passed' });
    if (error) expect.soft(text).toMatch(error);
  }
}

const vitest =
  'node_modules/vitest/vitest.mjs run --dir=vitest --reporter=json --maxWorkers=1 --testTimeout=0';

// With isolation, each file loads the package again.
test('vitest --no-isolate fails exactly the files that have forgotten a verdict', inBothTiers, () =>
  expectResults('vitest', [...vitest.split(' '), '--no-isolate']),
);

test('vitest fails such a file with isolation too', () => {
  const files = userFiles('vitest').filter(({ name }) => name === 'holding');
  expectResults('vitest', [...vitest.split(' '), 'holding'], files);
});

test('so does vitest --pool=threads, for all files', inFullRun, () =>
  expectResults('vitest', [...vitest.split(' '), '--pool=threads']),
);

test.skipIf(TEST_RUNNERS === undefined)('so does Jest', () => {
  const flags = '--roots=jest --testRegex=mjs$ --json --runInBand --forceExit --testTimeout=600000'.split(
    ' ',
  );
  expectResults('jest', ['--experimental-vm-modules', `${TEST_RUNNERS}/jest/bin/jest.js`, ...flags]);
});

/** Each file needs a process, so the gate has one for each hook that swarmlab adds to `node:test` or to a program. */
const inGate = /node\/(sound-failure|after-failure)|plain\/(sound-exit|own-exit-code|swarm)/;
const programs = [...userFiles('node'), ...userFiles('plain')];

test.each(tierItems(programs, { inGate: ({ path }) => inGate.test(path) }))(
  '$path gets the right exit code',
  inBothTiers,
  ({ path, code, error }) => {
    // `node --test` ignores the exit code of a file in which a test that is to do has failed.
    const flags = path.startsWith('node') && !code.includes('todo') ? ['--test'] : [];
    const { status, stdout, stderr } = node(...flags, path);
    expect(status, stdout + stderr).toBe(error ? 1 : 0);
    if (error) expect(stdout + stderr).toMatch(error);
  },
);

test('a program that imports only the mocks of node:test starts no runner', () => {
  expect(node('mock.mjs').stdout).toBe('true\n');
});
