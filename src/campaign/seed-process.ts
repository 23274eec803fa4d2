// Child processes that run the seeds of a campaign.

import { type ChildProcess, fork } from 'node:child_process';
import { existsSync } from 'node:fs';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { ScenarioFailure } from '../base/failure.ts';
import type { Plan } from '../session/plan/plan.ts';
import { assert } from '../sim/assert.ts';
import type { SeedOutcome } from './outcome.ts';

/** Next to this file in a checkout, and a separate entry point in the package. */
const program = ['./seed-program.ts', './campaign/seed-program.js']
  .map((path) => fileURLToPath(new URL(path, import.meta.url)))
  .find((path) => existsSync(path));

/**
 * A run allocates many short-lived objects, and takes a fifth less time with a young generation of 64 MiB.
 */
const youngGeneration = '--max-semi-space-size=64';

/** Runs one seed at a time. The child process starts with the first seed. */
export class SeedProcess {
  #child: ChildProcess | undefined;

  /** @throws ScenarioFailure if the process exits; the next seed starts a new one */
  async run(plan: Plan): Promise<SeedOutcome> {
    this.#child ??= this.#start();
    const child = this.#child;
    return await new Promise((resolve, reject) => {
      const end = (code: number | null, signal: string | null): void =>
        reject(new ScenarioFailure(`the process of seed ${plan.seed} exited with ${signal ?? code}`));
      child.once('exit', end);
      child.once('message', (outcome: SeedOutcome) => {
        child.off('exit', end);
        resolve(outcome);
      });
      // A send error means that the process has exited, which `exit` reports.
      child.send(plan, () => {});
    });
  }

  #start(): ChildProcess {
    assert(program !== undefined, 'the package has the program of its processes');
    const child = fork(program, {
      execArgv: [...process.execArgv, youngGeneration],
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    child.once('exit', () => {
      this.#child = undefined;
    });
    return child;
  }

  end(): void {
    this.#child?.disconnect();
  }
}

/**
 * Runs plans in several processes.
 * @throws ScenarioFailure when some of them have no outcome
 */
export async function runInProcesses(
  count: number,
  plans: Iterable<Plan>,
  onOutcome: (outcome: SeedOutcome) => void,
  stop: AbortSignal,
): Promise<void> {
  const left = plans[Symbol.iterator]();
  const lost: string[] = [];
  const work = async (): Promise<void> => {
    const process = new SeedProcess();
    try {
      while (!stop.aborted) {
        const { value: plan, done } = left.next();
        if (done === true) break;
        try {
          onOutcome(await process.run(plan));
        } catch (error) {
          if (!(error instanceof ScenarioFailure)) throw error;
          lost.push(error.message);
        }
      }
    } finally {
      // After an unexpected error here, the other processes get no more plans either.
      left.return?.();
      process.end();
    }
  };
  await Promise.all(Array.from({ length: count }, work));
  const [first, ...others] = lost;
  if (first !== undefined)
    throw new ScenarioFailure(others.length === 0 ? first : `${first} (and ${others.length} more)`);
}
