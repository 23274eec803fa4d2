// Running seeds in child processes.

import { spawnSync } from 'node:child_process';
import { expect, test, vi } from 'vitest';
import type { SeedOutcome } from '../../src/campaign/outcome.ts';
import { runInProcesses } from '../../src/campaign/seed-process.ts';
import { generatePlan } from '../../src/self-test/generate.ts';

const children = () =>
  spawnSync('ps', ['-o', 'pid=,args=', '--ppid', String(process.pid)], { encoding: 'utf8' })
    .stdout.split('\n')
    .filter((line) => line.includes('seed-program'))
    .map((line) => Number.parseInt(line, 10));

test('the seed whose process is killed is named, and the others have their outcomes', async () => {
  const plans = ['1', '2', '3'].map((seed) => generatePlan(seed));
  const heard: string[] = [];
  const hear = ({ seed }: SeedOutcome) => {
    heard.push(seed);
    if (heard.length === 1) for (const pid of children()) process.kill(pid, 'SIGKILL');
  };
  const running = runInProcesses(1, plans, hear, new AbortController().signal);
  await expect(running).rejects.toThrow('the process of seed 2 exited with SIGKILL');
  expect(heard).toEqual(['1', '3']);
  await vi.waitUntil(() => children().length === 0, { timeout: 60_000 });
});
