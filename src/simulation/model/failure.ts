// The two expected errors of a user's request: the swarm rejects a call, or a string cannot be parsed. Layers
// above and below the control API throw both. Any other exception is a bug in swarmlab.

import type { CallError } from './messages.ts';
import type { Simplification } from './not-simulated.ts';

/** A rejected call, with a gRPC status code and the text that Docker shows after `desc = `. */
export class CallFailure extends Error {
  override readonly name = 'CallFailure';
  readonly code: CallError['code'];
  /** Set if a real swarm would accept the call. */
  readonly simplification: Simplification | undefined;

  constructor(code: CallError['code'], message: string, simplification?: Simplification) {
    super(message);
    this.simplification = simplification;
    this.code = code;
  }
}

/**
 * User input is not a valid duration, size, image reference or similar. The message is the one Docker prints.
 */
export class ParseFailure extends Error {
  override readonly name = 'ParseFailure';
}

/**
 * Returns the result of `action`, or undefined if it throws a `failure`. Other errors are bugs and propagate.
 */
export function attempt<R>(
  failure: abstract new (...args: never[]) => Error,
  action: () => R,
): R | undefined {
  try {
    return action();
  } catch (error) {
    if (error instanceof failure) return undefined;
    throw error;
  }
}
