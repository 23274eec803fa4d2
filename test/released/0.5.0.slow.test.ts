// The files that release 0.5.0 wrote.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { Project } from '../docs/project.ts';
import { needs } from '../support/installed.ts';

const project = new Project();
cpSync(join(import.meta.dirname, '0.5.0'), project.folder, { recursive: true });
beforeEach(() => needs('posix'));
afterAll(() => project.remove());

const printing = (exitCode: number, text: RegExp) => ({ exitCode, output: expect.stringMatching(text) });

test('a session that was saved while an engine restarted goes on', () => {
  expect(
    project.run("echo 'sleep 300; docker service ls' | swarmlab shell --load returning.json.gz"),
  ).toEqual(printing(0, /api +replicated +3\/3 .*db +replicated +1\/1 /s));
});

test('a saved counterexample runs first, and fails', () => {
  expect(
    project.run('swarmlab campaign deploy.sh --seeds 1 --verbose --regressions regressions.json'),
  ).toEqual(printing(1, /^saved counterexample, seed 1: db\.running >= 1 within 2m: violated/m));
});

test('the shards of a campaign have six failed seeds', () => {
  const { exitCode, output } = project.run('swarmlab campaign merge campaign-1.json campaign-2.json --json');
  expect([exitCode, JSON.parse(output).failed.length]).toEqual([1, 6]);
});

test('the shards of a search say that any one reboot is tolerated', () => {
  const { exitCode, output } = project.run('swarmlab tolerance merge in-turn-1.json in-turn-2.json --json');
  expect([exitCode, JSON.parse(output)]).toMatchObject([
    0,
    { tolerates: 1, complete: true, files: [{ search: { fault: 'reboot' } }] },
  ]);
});

test('a run with a schedule is exported as a bash script', () => {
  const faults = 'reboot worker2 at 0s; daemon-restart manager2 at 60s';
  expect(
    project.run(`swarmlab run deploy.sh --faults '${faults}' --export confirm.sh && bash -n confirm.sh`),
  ).toEqual(printing(0, /deploy\.sh: passed/));
});
