// What the operations that take virtual time have in common.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { sleepUntil } from '../../simulation/engine/fiber.ts';
import { WaitFailure } from '../base/failure.ts';
import { nonNegativeDuration } from '../base/validate.ts';
import type { Session } from '../session/session.ts';

/** The user who waits for an operation. A terminal is one. */
export interface Caller {
  /** Ends the wait without an error, as Ctrl-C does. */
  readonly interrupted: () => boolean;
  /** Other users may change the world meanwhile. */
  readonly isShared?: true;
  /** Other processes of the same user run, such as background jobs. */
  readonly hasJobs?: boolean;
}

export interface WaitLimit {
  /** A duration, such as `1m`. */
  readonly timeout: string;
  readonly caller: Caller;
}

export function deadlineOf({ swarm }: Session, { timeout }: WaitLimit): number {
  return swarm.world.now + nonNegativeDuration('the timeout', timeout);
}

/**
 * @returns false if the caller has interrupted the wait
 * @throws WaitFailure at the timeout
 */
export function* waitFor(
  session: Session,
  what: string,
  test: () => boolean,
  limit: WaitLimit,
): Fiber<boolean> {
  const { interrupted } = limit.caller;
  const deadline = deadlineOf(session, limit);
  if (!test()) yield { until: () => test() || interrupted(), deadline };
  if (interrupted()) return false;
  if (!test()) throw new WaitFailure(session.inspector.time, what, limit.timeout, undefined);
  return true;
}

/** Waits for longer than any property allows an outage to last. */
export function outlast({ swarm, faults }: Session, { interrupted }: Caller): Fiber<void> {
  return sleepUntil(swarm.world.now + faults.outlastingTime, interrupted);
}
