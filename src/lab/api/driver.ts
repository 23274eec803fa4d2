// Runs operations for the lab object, whose methods are synchronous: it advances the world until an operation
// ends, within the limits of the run.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { ScenarioFailure } from '../base/failure.ts';
import type { Limits } from '../base/fibers.ts';
import { LimitReached, noLimits } from '../base/fibers.ts';
import { formatTime } from '../base/time.ts';
import type { Caller } from '../operations/wait.ts';
import type { ScenarioRecorder } from '../session/plan/scenario-recorder.ts';
import type { Session } from '../session/session.ts';

/** What a lab object needs of the place in which it is used. */
export interface LabContext {
  /** Default: none. */
  readonly limits?: Limits;
  /** Adds what the methods do to the session's plan. */
  readonly recorder?: ScenarioRecorder;
  /**
   * Reads a file of the user for a docker command. Default: there are none.
   * @throws FileError
   */
  readonly readFile?: (path: string) => string;
  /** The working directory of docker commands. Default: `/lab`. */
  readonly cwd?: string | undefined;
  /** Wraps each call that changes the world. It may refuse the call. */
  readonly around?: <R>(action: () => R, takesTime: boolean) => R;
}

export class Driver implements Caller {
  readonly session: Session;
  readonly context: LabContext;
  readonly #limits: Limits;

  constructor(session: Session, context: LabContext) {
    this.session = session;
    this.context = context;
    this.#limits = context.limits ?? noLimits;
  }

  readonly interrupted = (): boolean => false;

  /** Calls an operation that takes no virtual time. */
  call<A extends readonly unknown[], R>(operation: (session: Session, ...args: A) => R, ...args: A): R {
    const result = this.#around(() => operation(this.session, ...args), false);
    this.checkLimits();
    return result;
  }

  /** Calls an operation that takes virtual time, and waits for its result. */
  run<A extends readonly unknown[], R>(operation: (session: Session, ...args: A) => Fiber<R>, ...args: A): R {
    return this.drive(operation(this.session, ...args));
  }

  /** @param wake as in `Fibers.drive` */
  drive<R>(fiber: Fiber<R>, wake?: number): R {
    try {
      return this.#around(() => this.session.fibers.drive(fiber, this.#limits, wake), true);
    } catch (error) {
      if (error instanceof LimitReached) this.checkLimits();
      throw error;
    }
  }

  /** @returns false if the condition is not true within `limit` microseconds */
  runUntil(condition: () => boolean, limit: number): boolean {
    const {
      fibers,
      swarm: { world },
    } = this.session;
    if (limit < 0) throw new ScenarioFailure(`at ${formatTime(world.now)}: time does not go backwards`);
    let held = false;
    const isOver = (): boolean => {
      held = condition();
      return held || world.handled >= this.#limits.events;
    };
    const left = Math.max(this.#limits.time - world.now, 0);
    this.#around(() => fibers.runUntil(isOver, Math.min(limit, left)), true);
    // A condition that becomes true exactly at a limit still counts.
    if (!held) this.checkLimits();
    return held;
  }

  /** @throws ScenarioFailure if the run has reached its limit of time or events */
  checkLimits(): void {
    const { now, handled } = this.session.swarm.world;
    if (now >= this.#limits.time) {
      throw new ScenarioFailure(
        `at ${formatTime(now)}: stopped at the virtual time limit; to run longer, raise limits.time`,
      );
    }
    if (handled >= this.#limits.events) {
      throw new ScenarioFailure(
        `at ${formatTime(now)}: stopped at the limit of ${this.#limits.events} events; to run longer, raise limits.events`,
      );
    }
  }

  /** Calls an action, which the plan of the run has as the `lab` command with these arguments. */
  recordAs<R>(words: readonly string[], action: () => R): R {
    const { recorder } = this.context;
    return recorder === undefined ? action() : recorder.command(words, action);
  }

  #around<R>(action: () => R, takesTime: boolean): R {
    const { around } = this.context;
    return around === undefined ? action() : around(action, takesTime);
  }
}
