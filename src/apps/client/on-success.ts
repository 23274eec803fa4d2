// The conditions that must be true whenever a program reports success.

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
  /** How many requests had come when a fault last found the condition true. */
  #trueAfter: number | undefined;
  /** Such a condition is measured with requests, which take virtual time. */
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
   * Whether it was true when a fault came, after the program had made its last change and had looked at the result.
   * A program cannot know that a crash has just taken a replica with it.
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

  /** Time goes on while the program's other processes are ended, and the condition might come true meanwhile. */
  onExit(): void {
    if (!this.#isMeasured) this.#atExit = this.#whyFalse();
  }

  /** Call it when time is no longer paced. @returns undefined if it was true */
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
