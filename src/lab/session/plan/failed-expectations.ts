// Adds the built-in `lab.expect` that failed a scenario to its plan. A failure that the scenario catches is left out.

import { quoted } from '../../base/shell-words.ts';
import type { Session } from '../session.ts';

export class FailedExpectations {
  readonly #session: Session;
  #latest: { readonly error: unknown; readonly at: number; readonly line: string } | undefined;

  constructor(session: Session) {
    this.#session = session;
  }

  /** Runs a call of the lab object, and remembers its error if that comes from a built-in assertion. */
  watch<R>(call: () => R): R {
    const [earlier, at] = [this.#session.checks.unmetExpectation, this.#session.swarm.world.now];
    try {
      return call();
    } catch (error) {
      const unmet = this.#session.checks.unmetExpectation;
      if (unmet !== undefined && unmet !== earlier) {
        const words = ['lab', 'expect', ...(unmet.isNegated ? ['--not'] : []), ...unmet.words];
        this.#latest = { error, at, line: words.map(quoted).join(' ') };
      }
      throw error;
    }
  }

  /**
   * Adds the failed assertion to the plan, if it has thrown `error`, the error that ended the scenario.
   * @returns whether it added the assertion
   */
  record(error: unknown): boolean {
    const { history, swarm } = this.#session;
    if (this.#latest === undefined || this.#latest.error !== error) return false;
    history?.add(this.#latest.at, swarm.machines[0]?.name ?? '', this.#latest.line);
    return true;
  }
}
