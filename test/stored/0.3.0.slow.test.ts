// Files that users made with release 0.3.0, which calls itself 0.1.0. The files in `0.3.0/` never change.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openWorld } from '../../src/apps/web/worker/worlds.ts';
import { release } from '../../src/lab/base/release.ts';
import { readLink } from '../../src/lab/session/plan/link.ts';
import { inFullRun } from '../support/tiers.ts';
import { filesOf } from './files.ts';

const { released, folder, swarmlab, shell } = filesOf('0.3.0');

test('a session saved with running containers has its time, seed and fault', async () => {
  const lines = await shell('containers.json', 'lab status\n');
  expect(lines).toEqual(expect.arrayContaining(['time 00:29.492', 'seed 21', 'worker1 off ready active']));
});

test('a container that was saved in a loop writes each line once, and the others keep running', async () => {
  const commands = [
    'sleep 90',
    'docker exec $(docker ps -q -f name=counter) cat /data/log /run/secrets/token; echo',
    "docker ps -f name=tool --format '{{.Names}} {{.State}}'",
    "docker service ls -f name=web --format '{{.Name}} {{.Replicas}}'",
  ];
  const lines = await shell('containers.json', `${commands.join('\n')}\n`);
  expect(lines.filter((line) => line !== '')).toEqual([
    ...[1, 2, 3, 4, 5, 6].map((number) => `line ${number}`),
    's3cret',
    'tool running',
    'web 2/2',
  ]);
});

test('the progress in the course is kept', async () => {
  cpSync(join(released, 'progress.json'), join(folder, 'swarmlab/progress.json'));
  const { code, out } = await swarmlab('learn');
  expect(out.split('\n').filter((line) => line.includes('['))).toEqual([
    expect.stringMatching(/ 1 .*\[done\]$/),
    expect.stringMatching(/ 15 .*\[step 3 of \d+\]$/),
  ]);
  expect(code).toBe(0);
});

test('a lesson passes its check', inFullRun, async () => {
  expect(await swarmlab('learn', '--check', 'lesson.md')).toMatchObject({
    code: 0,
    out: expect.stringContaining('lesson.md: passed'),
  });
});

test('a shard is read, but not merged with a shard of this version', async () => {
  const second = join(folder, 'shard-2-of-2.jsonl');
  const options = ['--seeds', '1..4', '--shard', '2/2', '--json', '--processes', '1'];
  writeFileSync(second, (await swarmlab('campaign', 'web.sh', ...options)).out);
  const { code, out, err } = await swarmlab('campaign', 'merge', 'shard-1-of-2.jsonl', second);
  expect(out).toContain('4 seeds: 4 passed');
  expect(out + err).toMatch(/from different campaigns .* version of swarmlab/);
  expect(code).toBe(1);
});

test('a link is recognised as that of another version, and opens', async () => {
  const text = readFileSync(join(released, 'link.txt'), 'utf8').trim();
  const link = await readLink(text);
  expect(link.release).toBe('0.1.0');
  expect(link.release).not.toBe(release);
  const { branches } = await openWorld({ kind: 'link', text });
  expect(branches?.map(({ run }) => run.now)).toEqual([60_000_000]);
});
