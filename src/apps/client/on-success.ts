// Evaluates `--on-success`: a condition on the swarm that must be true whenever the program under test exits with 0.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { watchHits } from '../../lab/observe/hits.ts';
import { commandProbe } from '../../lab/properties/conditions/in-command.ts';
import { parseCondition } from '../../lab/properties/conditions/parse.ts';
import { isTrue } from '../../lab/properties/conditions/probe.ts';
import type { Session } from '../../lab/session/session.ts';
import { hour } from '../../simulation/model/duration.ts';
import { isPing, isWrite } from './places.ts';

export class SuccessCondition {
  readonly text: string;
  readonly #session: Session;
  /** How many requests the program had sent when a fault last hit while the condition was true. */
  #trueAfter: number | undefined;
  /** Whether evaluating the condition sends requests to a service, which takes virtual time. */
  readonly #isMeasured: boolean;
  #atExit: string | undefined;

  constructor(text: string, session: Session) {
    this.text = text;
    this.#session = session;
    const { kind } = parseCondition([text]);
    this.#isMeasured = kind === 'responds' || kind === 'success';
    if (this.#isMeasured) return;
    watchHits(session.swarm, () => {
      if (this.#whyFalse() === undefined) this.#trueAfter = session.faults.requests.seen.length;
    });
  }

  /**
   * Whether the condition was still true when a fault hit, after the program's last write and a later read. The program
   * is then not to blame, because it cannot know that a crash has just taken a replica away.
   */
  get wasUndoneByFault(): boolean {
    if (this.#trueAfter === undefined) return false;
    const { seen } = this.#session.faults.requests;
    return seen.slice(seen.findLastIndex(isWrite) + 1, this.#trueAfter).some((request) => !isPing(request));
  }

  /** Call it when the program is run again. A fault of the first attempt cannot excuse a false success of the second. */
  onRerun(): void {
    this.#trueAfter = undefined;
  }

  /**
   * Evaluates the condition at the exit. It might become true later, while the remaining processes are being killed.
   */
  onExit(): void {
    if (!this.#isMeasured) this.#atExit = this.#whyFalse();
  }

  /** Why the condition was false, or undefined if it was true. Call it once time no longer follows the wall clock. */
  whyFalseAtExit(): string | undefined {
    return this.#isMeasured ? this.#whyFalse() : this.#atExit;
  }

  #whyFalse(): string | undefined {
    try {
      const probe = commandProbe([this.text], this.#session);
      const { measurement } = probe;
      if (measurement !== undefined) {
        this.#session.fibers.runUntil(() => measurement.incomplete() === undefined, 24 * hour);
        measurement.stop();
      }
      return isTrue(probe) ? undefined : (probe.unavailable?.() ?? probe.found());
    } catch (error) {
      if (error instanceof ScenarioFailure) return error.message;
      throw error;
    }
  }
}
