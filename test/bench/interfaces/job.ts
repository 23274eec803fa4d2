// Times a job at a usual size and at ten times that size. The ratio of the two CPU times is the figure, so the speed of
// the machine cancels out.

import { inspect } from 'node:util';
import type { BenchRow } from '../budget.ts';
import { isSmall, sized } from '../size.ts';

/** One use of a feature through one interface. */
export interface Job {
  /** `N` stands for the size. */
  readonly name: string;
  /** The usual value of `N`. */
  readonly size: number;
  /** Does the job, and throws if its answer is wrong. */
  readonly run: (size: number, stopwatch: Stopwatch) => unknown;
}

/** Measures CPU time in seconds, from the start of a job. */
export class Stopwatch {
  #start = process.cpuUsage();
  #ofChildren = 0;

  /** Leaves the setup of a job out of its time. */
  restart(): void {
    this.#start = process.cpuUsage();
    this.#ofChildren = 0;
  }

  addChildProcess(seconds: number): void {
    this.#ofChildren += seconds;
  }

  get seconds(): number {
    const { user, system } = process.cpuUsage(this.#start);
    return (user + system) / 1e6 + this.#ofChildren;
  }
}

const atMost = 12;

interface Times {
  readonly usual: number;
  readonly large: number;
}

const ratioOf = ({ usual, large }: Times): number => large / usual;

export interface Interface {
  readonly name: string;
  readonly jobs: readonly Job[];
  /** The jobs run in child processes, so a first call does not warm them up. */
  readonly isCold?: true;
}

/** @param row only the jobs whose rows have this text in their names are timed */
export async function benchJobs(
  { name: interfaceName, jobs, isCold }: Interface,
  row: string,
): Promise<BenchRow[]> {
  const rows: BenchRow[] = [];
  for (const job of jobs) {
    const name = `interfaces/${interfaceName}: ${job.name}`;
    if (!name.includes(row)) continue;
    // A job that gives a wrong answer must not cost the figures of the others.
    try {
      // The warm-up has another size, so that no cache has the input of the measured run.
      if (!isCold || isSmall) await secondsOf(job, sized(job.size + 1, 2));
      if (!isSmall) rows.push(await rowOf(name, job));
    } catch (error) {
      process.stderr.write(`${name}: ${inspect(error)}\n`);
      process.exitCode = 1;
    }
  }
  return rows;
}

async function rowOf(name: string, job: Job): Promise<BenchRow> {
  let times = await timesOf(job);
  // A busy machine can only add time, so a miss is measured again, and the least time of each size counts.
  if (ratioOf(times) > atMost) {
    const again = await timesOf(job);
    times = { usual: Math.min(times.usual, again.usual), large: Math.min(times.large, again.large) };
  }
  return {
    name,
    figure: `${times.usual.toFixed(2)} s for ${job.size}, ${times.large.toFixed(2)} s for ${10 * job.size}`,
    ratio: `${ratioOf(times).toFixed(1)} times`,
    value: ratioOf(times),
    atMost,
  };
}

async function timesOf(job: Job): Promise<Times> {
  return { usual: await secondsOf(job, job.size), large: await secondsOf(job, 10 * job.size) };
}

async function secondsOf({ run }: Job, size: number): Promise<number> {
  const stopwatch = new Stopwatch();
  await run(size, stopwatch);
  return stopwatch.seconds;
}
