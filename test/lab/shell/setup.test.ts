// Scripts that select their own world: the summary names the seed that ran, and a failed selection stops the script.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { afterAll, expect, test, vi } from 'vitest';
import type { RunFlags } from '../../../src/apps/cli/run/flags.ts';
import { runCommand } from '../../../src/apps/cli/run/run.ts';
import { startsWithCluster } from '../../../src/lab/shell/setup-guard.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { runTest } from '../../../src/tools/run/test.ts';
import { runWith } from './run.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-setup-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** What `swarmlab run` prints on both streams. */
async function printed(name: string, text: string, flags: Partial<RunFlags> = {}): Promise<string> {
  const file = join(folder, name);
  writeFileSync(file, text);
  let all = '';
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation((chunk) => {
      all += Buffer.from(chunk).toString();
      return true;
    }),
  );
  try {
    await runCommand(file, flags);
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
  return all;
}

const small = 'lab cluster --managers 1 --workers 0';

test.each([
  ['a.sh', `${small} --seed 7`],
  ['b.sh', `${small}; lab seed 7`],
  [
    'c.json',
    '{ "swarmlab": "plan", "cluster": { "managers": 1 }, "lines": [{ "at": "3s", "type": "lab seed 7" }] }',
  ],
])('the summary of %s names the seed that ran', async (name, text) => {
  expect(await printed(name, text)).toContain('(seed 7,');
  expect(JSON.parse(await printed(name, text, { json: true }))).toMatchObject({ seed: '7' });
});

test('--seeds counts the seeds that ran', async () => {
  const seeds = ['1', '2', '3'];
  expect(await printed('free.sh', small, { seeds })).toMatch(/^free.sh: 3 seeds: 3 passed, 0 failed/);
  expect(await printed('fixed.sh', `${small} --seed 7`, { seeds })).toMatch(
    /sets its own seed, so 3 runs used only seed 7\..*\nfixed.sh: 1 seed: 1 passed, 0 failed/,
  );
  expect(await printed('fixed.sh', `${small} --seed 7; false`, { seeds, json: true })).toContain(
    '"seeds":1,"passed":0,"failed":["7"]',
  );
});

test.each([
  ['lab cluster --label nonsense', 1],
  ['lab cluster --nonsense', 2],
  ["lab seed ''", 1],
  ['lab load-world missing.json', 1],
  ['lab cluster --managers 0 | cat', 1],
  ["bash -c 'lab cluster --managers 0'", 1],
])('a failed `%s` stops the script', async (line, exitCode) => {
  const result = await runWith(`${line}\necho continued`);
  expect(result).toMatchObject({ exitCode, out: '' });
  expect(result.all).toContain('line 1: stopped, because `lab ');
});

test('a script can handle the failure itself', async () => {
  expect(await runWith(`lab load-world missing.json || ${small}\ndocker node ls -q | wc -l`)).toMatchObject({
    exitCode: 0,
    out: '1\n',
  });
});

test.each([
  [
    '#!/bin/bash\n# why\nset -euo pipefail\nN=3\n\nlab cluster --workers 2 \\\n  --label worker1:zone=a # two\n',
    true,
  ],
  ['docker node ls\nlab cluster', false],
  ['# joined? \\\ndocker node ls\nlab cluster', false],
  ['N=$(docker node ls -q)\nlab cluster', false],
  ['lab cluster --workers x || true', false],
  ['lab cluster --help', false],
  ['lab cluster &', false],
  ['set -n\nlab cluster', false],
])('whether %j replaces its first world before it uses it', (script, expected) => {
  expect(startsWithCluster(script)).toBe(expected);
});

test('a script that starts with lab cluster runs as one that does so later', async () => {
  const script = 'lab cluster --workers 1\ndocker service create -q --name web nginx; date';
  const [first, later] = [await runWith(script), await runWith(`true\n${script}`)];
  expect([first.all, first.digest]).toEqual([later.all, later.digest]);
  expect((await runWith('lab cluster\nsleep 3; echo $SECONDS')).out).toBe('3\n');
});

test('the properties of a test apply to the swarm that a script starts with, not to the default', async () => {
  const failuresOf = async (text: string) => {
    const workload = scriptWorkload({ file: 'test.sh', text }, () => {});
    const { session } = await runTest({ workload, seed: '1', properties: ['never managers 3'] });
    return session.properties.failures.map(({ verdict }) => verdict);
  };
  expect(await failuresOf('lab cluster --managers 1')).toEqual([]);
  expect(await failuresOf('lab cluster --managers 3')).toEqual(['violated']);
});
