// A child process that executes jobs. A job describes a few simulated runs as plain data (job.ts).

import { type ChildProcess, fork } from 'node:child_process';
import { existsSync } from 'node:fs';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { abandonment, throwIfAbandoned } from '../io/abandon.ts';
import { addRunValue, type RunValue } from '../io/hiding/masks.ts';
import { searchFlags } from './compiler-flags.ts';
import type { Job } from './job.ts';

/** The child's program: a source file in a checkout, and a separate entry point in the package. */
const program = ['../../apps/cli/job-program.ts', '../cli/job-program.js']
  .map((path) => fileURLToPath(new URL(path, import.meta.url)))
  .find((path) => existsSync(path));

/**
 * A run allocates many short-lived objects, and takes a fifth less time with a young generation of 64 MiB.
 */
const youngGeneration = '--max-semi-space-size=64';

export type JobReply<Outcome> = { readonly outcomes: readonly Outcome[] } | { readonly error: string };

export interface JobMessage<Outcome> {
  readonly reply: JobReply<Outcome>;
  /** The values to hide that the child has found since its last message. The reply may quote them. */
  readonly values: readonly RunValue[];
}

/** Runs jobs one after the other. The child process starts with the first. */
export class JobProcess<Outcome> {
  /** Receives the share of its current job that the child has done, if the job reports it. */
  onProgress: (share: number) => void = () => {};
  #child: ChildProcess | undefined;
  /** The jobs that the child has been sent and has not answered, oldest first. */
  readonly #waiting: { readonly runs: string; readonly settle: (reply: JobReply<Outcome>) => void }[] = [];

  /**
   * @throws ScenarioFailure if the job cannot run, or the process exits; the next job starts a new one
   * @throws RunAbandoned after Ctrl-C
   */
  async run(job: Pick<Job<unknown>, 'spec' | 'runs'>): Promise<readonly Outcome[]> {
    const reply = await new Promise<JobReply<Outcome>>((settle) => {
      this.#child ??= this.#start();
      this.#waiting.push({ runs: job.runs.join(), settle });
      // Ignore a failed send: the process has exited or never started, which `exit` or `error` reports.
      if (this.#child.connected) this.#child.send(job, () => {});
    });
    if ('outcomes' in reply) return reply.outcomes;
    throwIfAbandoned();
    throw new ScenarioFailure(reply.error);
  }

  #start(): ChildProcess {
    assert(program !== undefined, 'the package has the program of its processes');
    const child = fork(program, {
      execArgv: [...process.execArgv, youngGeneration, ...searchFlags],
      // A signal to the parent's process group would end the child before it has set its handlers.
      detached: process.platform !== 'win32',
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    void abandonment.then(() => child.kill('SIGKILL'));
    child.on('message', (message: JobMessage<Outcome> | number) => {
      if (typeof message === 'number') return this.onProgress(message);
      for (const value of message.values) addRunValue(value);
      this.#waiting.shift()?.settle(message.reply);
    });
    const onEnd = (how: string): void => {
      if (this.#child !== child) return;
      this.#child = undefined;
      for (const { runs, settle } of this.#waiting.splice(0))
        settle({ error: `the process of run ${runs} ${how}` });
    };
    child.once('exit', (code, signal) => onEnd(`exited with ${signal ?? code}`));
    child.on('error', ({ message }) => onEnd(`cannot be started (${message}): use fewer --processes`));
    return child;
  }

  /** Ends the job in progress, whose `run` then throws. */
  kill(): void {
    this.#child?.kill('SIGKILL');
  }

  /** Call it while no job is waiting. A later job starts a new process. */
  end(): void {
    this.#child?.disconnect();
    this.#child = undefined;
  }
}
