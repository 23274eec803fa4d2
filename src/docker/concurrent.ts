// Concurrent requests, for commands that act on several containers at once.

import type { Fiber, Wait } from '../engine/fiber.ts';
import { failureText } from './failure.ts';
import { throwIfFailed } from './for-each.ts';
import type { DockerHost } from './process.ts';

/** A fiber's outcome: `failure` is what it threw, if anything. */
export type FiberOutcome = { readonly failure?: unknown };

interface RunningFiber {
  readonly fiber: Fiber<void>;
  wait: Wait | undefined;
  outcome: FiberOutcome | undefined;
}

/** Runs fibers concurrently, resuming each as soon as it is ready, until all have ended. */
export function* runConcurrently(fibers: readonly Fiber<void>[]): Fiber<readonly FiberOutcome[]> {
  const all = fibers.map((fiber): RunningFiber => ({ fiber, wait: undefined, outcome: undefined }));
  try {
    for (const entry of all) advance(entry);
    for (;;) {
      const waiting = all.filter(({ outcome }) => outcome === undefined);
      if (waiting.length === 0) return all.map(({ outcome }) => outcome ?? {});
      const deadline = waiting.reduce(
        (first, { wait }) => Math.min(first, wait?.deadline ?? first),
        Number.POSITIVE_INFINITY,
      );
      yield { until: () => waiting.some(isReady), deadline };
      const ready = waiting.filter(isReady);
      // If no condition holds, the earliest deadline has passed.
      for (const entry of ready.length > 0
        ? ready
        : waiting.filter(({ wait }) => wait?.deadline === deadline)) {
        advance(entry);
      }
    }
  } finally {
    // On Ctrl-C, let the fibers release their resources.
    for (const { fiber } of all) fiber.return();
  }
}

function isReady({ wait }: RunningFiber): boolean {
  return wait?.until() === true;
}

function advance(running: RunningFiber): void {
  try {
    const step = running.fiber.next();
    if (step.done === true) running.outcome = {};
    else running.wait = step.value;
  } catch (failure) {
    running.outcome = { failure };
  }
}

/**
 * Runs `action` for all arguments concurrently, then prints those that succeeded, in argument order.
 * @param isWarning whether a failure is only printed and does not fail the command
 * @throws CommandFailure at the end, with all other failures
 */
export function* forEachConcurrently(
  references: readonly string[],
  host: DockerHost,
  action: (reference: string) => Fiber<void>,
  isWarning: (failure: unknown) => boolean = () => false,
): Fiber<number> {
  const outcomes = yield* runConcurrently(references.map(action));
  const failures: string[] = [];
  for (const [i, { failure }] of outcomes.entries()) {
    if (failure === undefined) host.out(`${references[i]}\n`);
    else if (isWarning(failure)) host.err(`${failureText(failure)}\n`);
    else failures.push(failureText(failure));
  }
  return throwIfFailed(failures);
}
