// How a scenario fails: always one sentence that names what was expected, what was found and when.

/** A scenario's promise that did not hold, or a request it may not make. `line` says where in the script, if known. */
export class ScenarioFailure extends Error {
  override readonly name = 'ScenarioFailure';
}

/** A refused command: what docker would print. */
export class Refusal extends Error {
  override readonly name = 'Refusal';
}

/** A wait ended without its condition. */
export class WaitFailure extends ScenarioFailure {
  /** @param timeout as the user gave it; undefined if the wait ended early because the condition cannot become true */
  constructor(time: string, what: string, timeout: string | undefined, reason: string | undefined) {
    const outcome = timeout === undefined ? 'gave up' : `timed out after ${timeout}`;
    super(`at ${time}: ${outcome} waiting for ${what}${reason === undefined ? '' : `: ${reason}`}`);
  }
}
