// Default Ctrl-C handling, for commands that do not handle it themselves.

import type { Fiber } from '../engine/fiber.ts';
import type { DockerHost } from './process.ts';

/** Thrown into a command on Ctrl-C. Commands let it propagate and release resources in `finally` blocks. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted';
  /** 128 + SIGINT, as a shell reports it. */
  readonly exitCode = 130;
}

/**
 * Runs a fiber until it ends or Ctrl-C is pressed.
 * @throws Interrupted on Ctrl-C, after throwing it into the fiber
 */
export function* untilInterrupted<R>(fiber: Fiber<R>, { interrupted }: DockerHost): Fiber<R> {
  let step = fiber.next();
  while (step.done !== true) {
    const { until, deadline } = step.value;
    yield { until: () => interrupted() || until(), deadline };
    step = interrupted() ? fiber.throw(new Interrupted()) : fiber.next();
  }
  return step.value;
}
