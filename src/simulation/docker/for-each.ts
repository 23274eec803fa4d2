// Helpers for commands that process each argument in turn and continue after a failure (R-D1).

import type { Fiber } from '../engine/fiber.ts';
import { CommandFailure, failureText } from './failure.ts';
import type { DockerHost } from './process.ts';

/**
 * Runs `action` for every item, continuing after failures.
 * @returns the failure messages
 */
export function* collectFailures<T>(
  items: Iterable<T>,
  action: (item: T) => Fiber<void>,
): Fiber<readonly string[]> {
  const failures: string[] = [];
  for (const item of items) {
    try {
      yield* action(item);
    } catch (error) {
      failures.push(failureText(error));
    }
  }
  return failures;
}

/**
 * Returns exit code 0 if there were no failures.
 * @throws CommandFailure with all messages otherwise
 */
export function throwIfFailed(failures: readonly string[]): number {
  if (failures.length > 0) throw new CommandFailure(failures.join('\n'));
  return 0;
}

/**
 * Runs `action` for every argument and prints each one that succeeds.
 * @throws CommandFailure at the end, with all failure messages
 */
export function* forEach(
  references: readonly string[],
  host: DockerHost,
  action: (reference: string) => Fiber<void>,
): Fiber<number> {
  const failures = yield* collectFailures(references, function* (reference) {
    yield* action(reference);
    host.out(`${reference}\n`);
  });
  return throwIfFailed(failures);
}
