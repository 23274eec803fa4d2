// A case is one run of a fault search: a seed and the faults to inject. It is plain data, so any process can
// run it (runner.ts). The faults are either a schedule with fixed times, or steps. For example, the steps
// `lead manager2` and `crash manager2 for 1m` move the leadership, wait for a quiet swarm, and crash the
// leader.

import type { FaultKind } from '../../simulation/faults/kinds.ts';
import { runName } from '../sweep/run-name.ts';

export interface Case {
  readonly name: string;
  /** The seed decides the timing, and where the tasks first run. */
  readonly seed: string;
  /** A fault schedule, with times since faults began. A case has either this or `steps`. */
  readonly schedule?: string;
  /** With `schedule`: the `lengthOf` (evidence.ts) of the run without faults, in microseconds. */
  readonly usualLength?: number;
  /** Each step waits for the workload to end and the swarm to be quiet. All but the last set the swarm up. */
  readonly steps?: readonly Step[];
  /** The properties that this case does not monitor, because a smaller case has already broken them. */
  readonly ignored?: readonly string[];
}

export type Step =
  /** A schedule whose parts all start with the step, such as `lead manager2` or `crash worker1 for 1m`. */
  | string
  /** A fault on the allowed set of at most `size` machines that does the most harm at that moment. */
  | { readonly worst: FaultKind; readonly size: number }
  /** Faults, one after the other, until the obligation with this key is met (cases/obligations.ts). */
  | { readonly obligation: string };

/** The name has the prefix `timed`, to differ from a saved counterexample with the same schedule. */
export function timedCase(seed: string, schedule: string): Case {
  return { name: runName({ seed, faults: `timed ${schedule}` }), seed, schedule };
}

export function caseOfSteps(seed: string, steps: readonly Step[]): Case {
  const texts = steps.map((step) => (typeof step === 'string' ? step : JSON.stringify(step)));
  return { name: runName({ seed, faults: stepsText(texts) }), seed, steps };
}

/** @param faults a fault schedule, or the result of `stepsText` */
export function caseOf(seed: string, faults: string): Case {
  const steps = readSteps(faults);
  return { name: runName({ seed, faults }), seed, ...(steps ? { steps } : { schedule: faults }) };
}

const then = 'then ';

/** Formats steps for the name of a run, as `then A then B`. Shard files store these names. */
export function stepsText(steps: readonly string[]): string {
  return steps.map((step) => then + step).join(' ');
}

/** The inverse of `stepsText`. Returns undefined for an ordinary schedule. */
export function readSteps(text: string): readonly string[] | undefined {
  return text.startsWith(then) ? text.slice(then.length).split(` ${then}`) : undefined;
}
