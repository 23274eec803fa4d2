// The built package in real test runners. The step `jest` of the full run covers Jest.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { root } from '../../support/builds.ts';
import { cli } from '../../support/built.ts';
import { inFullRun } from '../../support/tiers.ts';
import { inFolderWith } from '../testing/folder.ts';
import { userFiles } from './runner-files.ts';

const [ofVitest, ofNode] = [userFiles('vitest'), userFiles('node')];

inFolderWith(Object.fromEntries([...ofVitest, ...ofNode].map(({ path, code }) => [path, code])));

beforeAll(() => {
  mkdirSync('node_modules/swarmlab', { recursive: true });
  cpSync(join(root, 'package.json'), 'node_modules/swarmlab/package.json');
  cpSync(dirname(cli), 'node_modules/swarmlab/dist', { recursive: true });
  for (const name of ['fast-check', 'immer', 'seedrandom', 'tsx', 'vitest'])
    symlinkSync(join(root, 'node_modules', name), `node_modules/${name}`, 'junction');
});

function node(...args: readonly string[]) {
  const env = { ...process.env, NODE_OPTIONS: `${process.env.NODE_OPTIONS} --expose-gc` };
  return spawnSync(process.execPath, args, { encoding: 'utf8', env });
}

function expectVitestResults(...flags: readonly string[]): void {
  const args = ['run', '--dir=vitest', '--reporter=json', '--maxWorkers=1', '--testTimeout=0', ...flags];
  const { stdout, stderr } = node('node_modules/vitest/vitest.mjs', ...args);
  expect(stdout, stderr).not.toBe('');
  const results: readonly { name: string }[] = JSON.parse(stdout).testResults;
  for (const { path, error } of ofVitest) {
    const result = results.find(({ name }) => name.endsWith(path));
    expect(result, JSON.stringify(result)).toMatchObject({ status: error ? 'failed' : 'passed' });
    if (error) expect(JSON.stringify(result).replaceAll('\\n', '\n')).toMatch(error);
  }
}

test('vitest fails exactly the files that have forgotten a verdict', () => expectVitestResults());

test.each([['--pool=threads'], ['--no-isolate'], ['--sequence.hooks=list']])(
  'so does vitest %s',
  inFullRun,
  (flag) => expectVitestResults(flag),
);

test.each(ofNode)('node:test gives $path the right result', ({ path, error }) => {
  const { status, stdout } = node('--test', '--test-reporter=spec', path);
  expect(status, stdout).toBe(error ? 1 : 0);
  if (error) expect(stdout).toMatch(error);
});
