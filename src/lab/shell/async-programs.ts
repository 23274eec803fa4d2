// Programs that run simulations of their own, such as a campaign. Virtual time stands still while they work.

import { until } from '../bash/processes.ts';
import type { Call, ShellProgram } from '../bash/shell.ts';

/** Yields between pieces of work, and returns its exit code. */
export type AsyncProgram = (call: Call) => AsyncGenerator<undefined, number, void>;

interface Job {
  readonly work: ReturnType<AsyncProgram>;
  status?: number;
}

export class AsyncPrograms {
  readonly programs: readonly (readonly [string, ShellProgram])[];
  readonly #jobs = new Set<Job>();

  constructor(programs: Readonly<Record<string, AsyncProgram>>) {
    const jobs = this.#jobs;
    this.programs = Object.entries(programs).map(([name, start]) => [
      name,
      function* (call) {
        const job: Job = { work: start(call) };
        jobs.add(job);
        try {
          yield until(() => job.status !== undefined);
          return job.status ?? 0;
        } finally {
          jobs.delete(job);
        }
      },
    ]);
  }

  get isWaiting(): boolean {
    return this.#jobs.size > 0;
  }

  /** Runs the next piece of the oldest program. */
  async runNext(): Promise<void> {
    const [job] = this.#jobs;
    const next = await job?.work.next();
    if (job !== undefined && next?.done === true) job.status = next.value;
  }
}
