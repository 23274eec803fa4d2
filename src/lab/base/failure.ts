// The errors with which a scenario fails.

import { type ErrorFact, factOf, invalidValue, withFact } from './error-fact.ts';

/** A failed assertion or an invalid call in a scenario. The message says what was expected and found. */
export class ScenarioFailure extends Error {
  override readonly name = 'ScenarioFailure';
}

export function failureWith(fact: ErrorFact, message: string): ScenarioFailure {
  return withFact(new ScenarioFailure(message), fact);
}

/** The error for a value that does not have the form of `example`. */
export function unlikeExample(what: string, example: string, value: string): ScenarioFailure {
  return failureWith(
    invalidValue(what, value, { example }),
    `${what} must be like ${example}, not ${JSON.stringify(value)}`,
  );
}

/** A docker command failed. The message is what docker prints. */
export class Rejection extends Error {
  override readonly name = 'Rejection';
  /** Advice for the user, if docker's message does not explain why the command failed. */
  remedy: string | undefined;
}

/** A call has an unknown option or a bad value. The error does not depend on the state of the swarm. */
export class InvalidArgument extends ScenarioFailure {}

/** A condition, or the command that takes it, has a syntax error. The condition is neither true nor false. */
export class MalformedCondition extends InvalidArgument {}

/** Calls a function that parses a condition, and rethrows its ScenarioFailure as a MalformedCondition. */
export function asMalformedCondition<R>(parse: () => R): R {
  try {
    return parse();
  } catch (error) {
    throw error instanceof ScenarioFailure
      ? withFact(new MalformedCondition(error.message), factOf(error))
      : error;
  }
}

/** A query has found nothing, such as no volume with that name. */
export class NegativeAnswer extends ScenarioFailure {}

/** An assertion could not be checked, so it is neither true nor false. */
export class NotTested extends ScenarioFailure {}

/** A wait ended before its condition became true. */
export class WaitFailure extends ScenarioFailure {
  /** Private, because a test runner would print a field of the error. */
  readonly #hasTimedOut: boolean;

  /**
   * @param timeout as the user gave it; undefined if the wait ended early because the condition cannot become
   * true
   */
  constructor(time: string, what: string, timeout: string | undefined, reason: string | undefined) {
    const outcome = timeout === undefined ? 'gave up' : `timed out after ${timeout}`;
    super(`at ${time}: ${outcome} waiting for ${what}${reason === undefined ? '' : `: ${reason}`}`);
    this.#hasTimedOut = timeout !== undefined;
  }

  get hasTimedOut(): boolean {
    return this.#hasTimedOut;
  }
}

/** A command has timed out, or the run has reached its limit of time or events. */
export class LimitFailure extends ScenarioFailure {}

/** A flag or an option has a bad value. The command exits with 2. */
export class UsageError extends ScenarioFailure {}

/** Calls a function that checks the value of a flag, and rethrows its ScenarioFailure as a UsageError. */
export function asUsageError<R>(check: () => R): R {
  try {
    return check();
  } catch (error) {
    throw error instanceof ScenarioFailure ? new UsageError(error.message) : error;
  }
}

/** Prefixes a ScenarioFailure's message with a file name, unless it already has a location or is about a flag. */
export function inFile(file: string, error: unknown): unknown {
  if (!(error instanceof ScenarioFailure) || error instanceof UsageError) return error;
  return 'place' in error || error.message.startsWith(`${file}:`)
    ? error
    : new ScenarioFailure(`${file}: ${error.message}`);
}

/** An assertion of the lab object is false. */
export class AssertionFailure extends ScenarioFailure {}

/** A condition, an invariant or a listener has tried to change the swarm, or to let time pass. */
export class NotReadOnly extends ScenarioFailure {}

// A scenario that imports swarmlab gets its own copy of these two public classes from tsx. So `instanceof` also accepts
// errors of the other copy, by their name. For subclasses, `instanceof` works as usual.
for (const type of [ScenarioFailure, Rejection]) {
  const { name } = new type();
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, error: unknown): boolean {
      if (this === type && error instanceof Error && error.name === name) return true;
      return Function.prototype[Symbol.hasInstance].call(this, error);
    },
  });
}
