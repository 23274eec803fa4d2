// The process that runs seeds for `checked.ts`, with the same functions as `swarmlab check`.

import process from 'node:process';
import type { PropertyFailure } from '../../src/lab/properties/failure.ts';
import { embeddedPlan } from '../../src/lab/session/export/embedded.ts';
import { readPlan } from '../../src/lab/session/plan/read.ts';
import { reportOf } from '../../src/tools/campaign/report/plan-text.ts';
import type { Result } from '../../src/tools/self-test/result.ts';
import { runAndCheck } from '../../src/tools/self-test/run-plan.ts';
import { shrink } from '../../src/tools/self-test/shrink.ts';
import { generatedPlan } from '../../src/tools/self-test/strategy.ts';
import { runWithVariations } from '../../src/tools/self-test/vary.ts';
import { cpuTime, limitCpuTime } from './cpu-limit.ts';
import { reachedMutants, resetProbes } from './probe-reader.ts';
import type { Baseline } from './probes.ts';

export interface SeedRequest {
  readonly seed: number;
  /** Seconds of CPU time after which the run counts as hung. */
  readonly cpuLimit: number;
  /** Whether to shrink the plan if it fails. */
  readonly shrinks: boolean;
}

export interface SeedRun extends Baseline {
  readonly broken?: PropertyFailure;
  /** The number of commands in the shrunk counterexample. */
  readonly lines?: number;
  /** The digest of the first run, and the events and virtual time of all its variations. */
  readonly digest: string;
}

/** Seconds of CPU time for shrinking. `swarmlab check` allows as much wall-clock time. */
const shrinkTime = 60;

/** Script lines that do not count as commands: cluster setup, waits, and logins to other machines. */
const boilerplate =
  /^(?:#|lab cluster |lab wait to \S+$|ssh \S+ <<|cd \/lab$|LINES$|wait$|trap wait EXIT$|$)/;

async function run({ seed, cpuLimit, shrinks }: SeedRequest): Promise<SeedRun> {
  limitCpuTime(cpuLimit);
  resetProbes();
  const start = cpuTime();
  const result = await runWithVariations(generatedPlan(String(seed)));
  const { broken, digest, events, time } = result;
  return {
    digest: `${digest} ${events} ${time}`,
    cpu: cpuTime() - start,
    reached: reachedMutants(),
    ...(broken && { broken }),
    ...(broken && shrinks && { lines: await shrunkLength(result, broken) }),
  };
}

/** @returns the number of commands in the shrunk script; 0 if the swarm fails to form */
async function shrunkLength(result: Result, broken: PropertyFailure): Promise<number> {
  limitCpuTime(2 * shrinkTime);
  const end = cpuTime() + shrinkTime;
  const smallest = await shrink(result, runAndCheck, () => cpuTime() < end);
  const report = (await reportOf(smallest.plan, broken, 'swarmlab run')) ?? '';
  const [, script = ''] = /This script reproduces it:\n((?: .*\n|\n)*)/.exec(`${report}\n`) ?? [];
  const plan = embeddedPlan(script.replace(/^ {4}/gm, ''));
  if (plan !== undefined) return readPlan(plan).lines.length;
  return script.split('\n').filter((line) => !boilerplate.test(line.trim())).length;
}

process.on('message', async (request: SeedRequest) => {
  // A run that awaits something that never happens ends the process, instead of idling forever.
  process.channel?.unref();
  const reply = await run(request);
  process.channel?.ref();
  process.send?.(reply);
});
