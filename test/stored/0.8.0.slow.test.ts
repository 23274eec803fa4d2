// The files that release 0.8.0 wrote.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { plans } from '../../src/testing.ts';
import { holds } from '../support/brief-library.ts';
import { inProcess } from '../apps/cli/in-process.ts';
import { filesOf } from './files.ts';

const { released, folder, shell, swarmlab } = filesOf('0.8.0');

test('a session that was saved with a crashed manager and an update continues', async () => {
  const input =
    "lab status; lab repair; sleep 400\ndocker service ls --format '{{.Name}} {{.Replicas}} {{.Image}}'\n";
  const lines = [/^manager1 off/, /^web 4\/4 nginx:1.28/, /^db 0\/1/].map((line) =>
    expect.stringMatching(line),
  );
  expect(await shell('mid-update.json', input)).toEqual(expect.arrayContaining(lines));
});

test('an exported swarm keeps the places of its tasks', async () => {
  const { out } = await inProcess(
    ['shell', '--from', 'swarm.json', '--speed', 'max'],
    folder,
    'sleep 20\ndocker service ps web\n',
  );
  expect(out).toMatch(/web\.1 .*worker2 +Running/);
});

test('the shards of a campaign with a search merge to a pass', async () => {
  const { code, err } = await inProcess(['campaign', 'merge', 'shard-1.jsonl', 'shard-2.jsonl'], folder);
  expect([code, err]).toEqual([0, '']);
});

test('a counterexample that `plans` has saved runs first, and fails', async ({ onTestFinished }) => {
  const cwd = process.cwd();
  process.chdir(folder);
  onTestFinished(() => process.chdir(cwd));
  const setup = ['docker service create --name db --constraint node.hostname==worker1 redis:7'];
  const swarms = plans({ managers: [1], workers: [2], setup, regressions: 'regressions.json' });
  const report = await holds('db.running >= 1 within 30s')
    .assert(swarms, { numRuns: 1, seed: 2 })
    .catch(inspect);
  expect(report).toMatch(/999985.*crash worker1/s);
});

test('a solved task stays solved', async () => {
  cpSync(join(released, 'progress.json'), join(folder, 'swarmlab/progress.json'));
  await swarmlab('learn', '--export', join(folder, 'now.json'));
  expect(readFileSync(join(folder, 'now.json'), 'utf8')).toContain('solved');
});
