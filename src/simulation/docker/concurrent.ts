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
    while (all.some(({ outcome }) => outcome === undefined)) {
      for (const entry of yield* nextReady(all)) advance(entry);
    }
    return all.map(({ outcome }) => outcome ?? {});
  } finally {
    // On Ctrl-C, let the fibers release their resources.
    for (const { fiber } of all) fiber.return();
  }
}

/**
 * Runs `main` to its end, with `background` fibers beside it. Those that have not ended by then are cancelled.
 * The first error in any fiber cancels the others, and is rethrown.
 */
export function* withBackground(main: Fiber<void>, ...background: readonly Fiber<void>[]): Fiber<void> {
  const all = [main, ...background].map(
    (fiber): RunningFiber => ({ fiber, wait: undefined, outcome: undefined }),
  );
  try {
    for (let ready = all; ; ready = yield* nextReady(all)) {
      for (const entry of ready) {
        advance(entry);
        if (entry.outcome?.failure !== undefined) throw entry.outcome.failure;
        if (entry.outcome !== undefined && entry.fiber === main) return;
      }
    }
  } finally {
    for (const { fiber } of all) fiber.return();
  }
}

/** Waits until some of the unfinished fibers can be resumed, and returns those. */
function* nextReady(all: readonly RunningFiber[]): Fiber<RunningFiber[]> {
  const waiting = all.filter(({ outcome }) => outcome === undefined);
  const deadline = waiting.reduce(
    (first, { wait }) => Math.min(first, wait?.deadline ?? first),
    Number.POSITIVE_INFINITY,
  );
  yield { until: () => waiting.some(isReady), deadline };
  const ready = waiting.filter(isReady);
  // If no condition holds, the earliest deadline has passed.
  return ready.length > 0 ? ready : waiting.filter(({ wait }) => wait?.deadline === deadline);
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
