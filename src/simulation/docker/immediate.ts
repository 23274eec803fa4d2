// Adapter that turns a synchronous command handler into a fiber.

import type { Fiber } from '../engine/fiber.ts';
import type { Invocation } from './command-line/command.ts';

/** @param handler returns the exit code */
export function immediate(
  handler: (invocation: Invocation) => number,
): (invocation: Invocation) => Fiber<number> {
  return function* (invocation) {
    yield* [];
    return handler(invocation);
  };
}
