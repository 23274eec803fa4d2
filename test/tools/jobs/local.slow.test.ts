// Running seeds in child processes.

import { spawnSync } from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { SeedOutcome } from '../../../src/tools/campaign/outcome.ts';
import { runJob } from '../../../src/tools/campaign/spec.ts';
import type { Work } from '../../../src/tools/jobs/job.ts';
import { type LocalOptions, runLocally } from '../../../src/tools/jobs/local.ts';
import { needs } from '../../support/installed.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { defaults, noFiles } from '../campaign/harness.ts';

const children = () =>
  spawnSync('ps', ['-o', 'pid=,args=', '--ppid', String(process.pid)], { encoding: 'utf8' })
    .stdout.split('\n')
    .filter((line) => line.includes('job-program'))
    .map((line) => Number.parseInt(line, 10));

const spec = {
  ...defaults,
  workload: { kind: 'script', file: 'a.sh', text: 'lab cluster --managers 1 --workers 1' },
} as const;
const jobOf = (seeds: readonly string[]) => ({ spec, files: noFiles, runs: seeds });
const work = { runs: ['1', '2', '3', '4', '5'], jobOf, stop: new AbortController().signal };
const runAndEnd = <O>(all: Work<O>, options: Omit<LocalOptions<O>, 'processes'>) => {
  const processes: LocalOptions<O>['processes'] = [];
  return runLocally(all, { ...options, processes }).finally(() => {
    for (const each of processes) each.end();
  });
};
const notHere = () => Promise.reject(new Error('a seed ran in this process'));

test(
  'the seeds whose processes are killed are named, and the others have their outcomes',
  inFullRun,
  async () => {
    needs('linux');
    const heard: string[] = [];
    const onOutcome = ({ seed }: SeedOutcome) => {
      heard.push(seed);
      if (heard.length === 1) for (const pid of children()) process.kill(pid, 'SIGKILL');
    };
    const running = runAndEnd({ ...work, onOutcome }, { run: notHere, workers: 2, timeLeft: () => 0 });
    await expect(running).rejects.toThrow(/^the process of run \d exited with SIGKILL \(and 1 more\)$/);
    expect(heard).toHaveLength(3);
    await vi.waitUntil(() => children().length === 0, { timeout: 300_000 });
  },
);

test('a process that cannot be started is reported', async () => {
  const { execPath } = process;
  onTestFinished(() => {
    process.execPath = execPath;
  });
  process.execPath = `${execPath}-missing`;
  const running = runAndEnd(
    { ...work, onOutcome: () => {} },
    { run: notHere, workers: 2, timeLeft: () => 0 },
  );
  await expect(running).rejects.toThrow(/^the process of run 1 cannot be started .*ENOENT.* \(and 4 more\)$/);
});

test.each(
  tierItems([
    [2, 0, 5],
    [2, 60_000, 3],
    [1, 60_000, 5],
  ]),
)(
  'with %i cores and %i ms of work left, this process runs at most %i of five seeds',
  inBothTiers,
  async (cores, left, most) => {
    const spy = vi.spyOn(os, 'availableParallelism').mockReturnValue(cores);
    syncBuiltinESMExports();
    onTestFinished(() => {
      spy.mockRestore();
      syncBuiltinESMExports();
    });
    const [here, all]: [string[], string[]] = [[], []];
    const run = async (seed: string) => {
      here.push(seed);
      const [outcome] = await runJob(jobOf([seed]));
      return outcome ?? notHere();
    };
    await runAndEnd({ ...work, onOutcome: ({ seed }) => all.push(seed) }, { run, timeLeft: () => left });
    expect(all.sort()).toEqual(work.runs);
    expect(here.length).toBeLessThanOrEqual(most);
    expect(here.length === 5).toBe(most === 5);
  },
);
