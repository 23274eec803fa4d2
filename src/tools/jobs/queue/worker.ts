// `swarmlab worker`: takes shards of campaigns from a Redis queue, and runs them in child processes.

import { exitCodes } from '../../../lab/base/exit-codes.ts';
import { ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import { release } from '../../../lab/base/release.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import { masked } from '../../io/hiding/masks.ts';
import { print, printError } from '../../io/output.ts';
import { type Job, requireOwnScenario } from '../job.ts';
import { JobProcess } from '../job-process.ts';
import { aborted, type Link, type LinkOptions, openLink, queueName } from './link.ts';

export interface WorkerFlags {
  readonly queue: string;
  readonly processes: number;
}

/** Another worker takes over a shard whose worker has been silent for this long, milliseconds. */
const lockDuration = 10_000;
const stalledInterval = 5_000;
/** A shard that crashes every worker is given up after this many takeovers. */
const maxStalledCount = 3;

/** @returns the exit code */
export async function workerCommand({ queue, processes }: WorkerFlags, stop: AbortSignal): Promise<number> {
  try {
    await runWorker(queue, { workers: processes, stop, onReady: print, onMessage: printError });
    return exitCodes.passed;
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    return error instanceof UsageError ? exitCodes.usage : exitCodes.failed;
  }
}

export interface WorkerOptions extends LinkOptions {
  /** How many processes run seeds. */
  readonly workers: number;
  /** Ends the worker after the shards in progress. An abandoned shard returns to the queue. */
  readonly stop: AbortSignal;
  readonly onReady: (text: string) => void;
  /** Gets messages about outages of Redis. */
  readonly onMessage: (text: string) => void;
}

/**
 * Runs shards until it is stopped.
 * @throws ScenarioFailure when Redis does not answer
 */
export async function runWorker(address: string, options: WorkerOptions): Promise<void> {
  const link = await openLink(address, options.onMessage, options);
  try {
    await takeShards(link, options);
  } finally {
    link.close();
  }
}

async function takeShards(
  { bullmq, settings, place, gone, outage }: Link,
  { workers, stop, onReady }: WorkerOptions,
): Promise<void> {
  // Seeds run in other processes, so that this one can always renew its locks.
  const processes = Array.from({ length: workers }, () => new JobProcess<unknown>());
  const free = [...processes];
  /** A process keeps the modules that it has loaded, so it runs only one version of one scenario. */
  const scenarios = new Map<JobProcess<unknown>, string>();
  const run = async ({ data: job }: { readonly data: Job }): Promise<string> => {
    const { workload } = job.spec;
    if (workload?.kind === 'scenario') requireOwnScenario(workload);
    const process = free.pop();
    assert(process !== undefined, 'there are as many processes as shards at a time');
    if (workload?.kind === 'scenario' && scenarios.get(process) !== workload.hash) {
      process.end();
      scenarios.set(process, workload.hash);
    }
    const outcomes = await process.run(job).finally(() => free.push(process));
    return outcomes.map((outcome) => masked(JSON.stringify(outcome), 'replay')).join('\n');
  };
  const worker = new bullmq.Worker<Job, string>(queueName, run, {
    ...settings,
    concurrency: workers,
    lockDuration,
    stalledInterval,
    maxStalledCount,
  });
  // The link reports outages, and a lost shard is run again.
  worker.on('error', () => {});
  const work = async (): Promise<undefined> => {
    await worker.waitUntilReady();
    onReady(`swarmlab ${release} takes shards at ${place}. Press Ctrl-C to stop.`);
    await aborted(stop);
    // Waits for the shards in progress. Unlike `close()`, this leaves a forced close possible.
    await worker.pause();
  };
  try {
    const failure = await Promise.race([
      work(),
      gone.then((message) => `${message}, then this worker`),
      aborted(stop)
        .then(outage)
        .then(() => `stopped while ${place} does not answer: shards in progress are left to other workers`),
    ]);
    if (failure !== undefined) throw new ScenarioFailure(failure);
  } finally {
    await Promise.race([worker.close(true), outage()]);
    for (const process of processes) process.end();
  }
}
