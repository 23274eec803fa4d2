// The errors with which a scenario fails.

/** A failed assertion or an invalid call in a scenario. The message says what was expected and found. */
export class ScenarioFailure extends Error {
  override readonly name = 'ScenarioFailure';
}

/** A docker command failed. The message is what docker prints. `name` is `'Refusal'`, as released. */
export class Rejection extends Error {
  override readonly name = 'Refusal';
}

/** @deprecated Use {@link Rejection}. */
export const Refusal = Rejection;
/** @deprecated Use {@link Rejection}. */
export type Refusal = Rejection;

/** An assertion has no evidence either way. */
export class NotTested extends ScenarioFailure {}

/** A wait ended before its condition became true. */
export class WaitFailure extends ScenarioFailure {
  /**
   * @param timeout as the user gave it; undefined if the wait ended early because the condition cannot become
   * true
   */
  constructor(time: string, what: string, timeout: string | undefined, reason: string | undefined) {
    const outcome = timeout === undefined ? 'gave up' : `timed out after ${timeout}`;
    super(`at ${time}: ${outcome} waiting for ${what}${reason === undefined ? '' : `: ${reason}`}`);
  }
}
