// Makes the methods of the lab object (`Lab`, the API of test scripts) synchronous. An operation that takes
// virtual time is a fiber: a generator that yields whenever it waits. The driver advances the simulated world
// until the fiber ends, and throws `ScenarioFailure` if the run reaches its limit of time or events first.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { formatDuration, hour } from '../../simulation/model/duration.ts';
import type { Sender } from '../../simulation/sim/event.ts';
import { LimitFailure, NotReadOnly, ScenarioFailure } from '../base/failure.ts';
import type { Limits } from '../base/fibers.ts';
import { LimitReached, noLimits } from '../base/fibers.ts';
import { formatTime } from '../base/time.ts';
import type { Caller } from '../operations/wait.ts';
import type { ScenarioRecorder } from '../session/plan/scenario-recorder.ts';
import type { Session } from '../session/session.ts';
import { watchForEndlessWait, withWaits } from '../session/waiting.ts';
import { EventStream } from './event-stream.ts';

/** Settings and hooks from the creator of a lab object, such as the scenario runner or the server. */
export interface LabContext {
  /** The limits of virtual time and events. Default: none. */
  readonly limits?: Limits;
  /** Whether the time limit only guards against endless runs. A wait of an hour or more then extends it. */
  readonly hasDefaultTimeLimit?: boolean;
  /** Records the method calls in the session's plan, the timed list of commands that repeats the run. */
  readonly recorder?: ScenarioRecorder;
  /**
   * Reads a file of the user for a docker command. Default: there are none.
   * @throws FileError
   */
  readonly readFile?: (path: string) => string;
  /** The working directory of docker commands. Default: `/lab`. */
  readonly cwd?: string | undefined;
  /** Returns the source location of the scenario line that runs the command `words`, if it is known. */
  readonly locate?: (words: readonly string[]) => string | undefined;
  /** Wraps each call that changes the world. It may throw to reject the call. */
  readonly around?: <R>(action: () => R, takesTime: boolean) => R;
}

export const changedSwarmText =
  'it may only read: run commands, inject faults and wait outside of it, for example after lab.next';

export class Driver implements Caller {
  readonly session: Session;
  readonly context: LabContext;
  readonly events: EventStream;
  #limits: Limits;
  /** Set during `recordAs`: the `lab` command that is equivalent to the current method call. */
  #sender: Sender | undefined;
  /** Set while an invariant or a listener runs. Every operation is then rejected. */
  isObserving = false;

  constructor(session: Session, context: LabContext) {
    this.session = session;
    this.context = context;
    this.events = new EventStream(session);
    this.#limits = context.limits ?? noLimits;
  }

  readonly interrupted = (): boolean => false;

  /** For a clone. */
  continueFrom(original: Driver): void {
    this.#limits = original.#limits;
    this.events.continueFrom(original.events);
  }

  /** Calls an operation that takes no virtual time. */
  call<A extends readonly unknown[], R>(operation: (session: Session, ...args: A) => R, ...args: A): R {
    const result = this.#around(() => this.#withSender(() => operation(this.session, ...args)), false);
    this.checkLimits();
    return result;
  }

  /** Calls an operation that takes virtual time, and waits for its result. */
  run<A extends readonly unknown[], R>(operation: (session: Session, ...args: A) => Fiber<R>, ...args: A): R {
    const fiber = operation(this.session, ...args);
    return this.drive(this.#sender === undefined ? fiber : this.session.commands.run(this.#sender, fiber));
  }

  /**
   * Advances the world until the fiber ends, and returns its result.
   * @param wake a virtual time at which the fiber's wait is polled even if no event is due
   * @param timeout in microseconds
   */
  drive<R>(fiber: Fiber<R>, wake?: number, timeout = Number.POSITIVE_INFINITY): R {
    const { fibers, swarm } = this.session;
    const limits = { ...this.#limits, time: Math.min(this.#limits.time, swarm.world.now + timeout) };
    const whyEndless = watchForEndlessWait(this.session, limits.time);
    let endless: string | undefined;
    const isEndless = (): boolean => {
      // Do not end a command with a timeout early, because its caller may continue after the timeout.
      if (timeout === Number.POSITIVE_INFINITY) endless = whyEndless();
      return endless !== undefined;
    };
    try {
      return this.#around(() => fibers.drive(fiber, limits, wake, isEndless), true);
    } catch (error) {
      if (!(error instanceof LimitReached)) throw error;
      this.checkLimits();
      throw this.#limitFailure(
        endless ?? `the command has not ended within its timeout of ${formatDuration(timeout)}`,
      );
    }
  }

  #limitFailure(reason: string, remedy = ''): ScenarioFailure {
    const text = this.session.commands.waiting.length > 0 ? withWaits(reason, this.session) : reason + remedy;
    return new LimitFailure(`at ${formatTime(this.session.swarm.world.now)}: ${text}`);
  }

  /** @param time in microseconds */
  sleep(time: number): void {
    if (this.context.hasDefaultTimeLimit === true && time >= hour)
      this.#limits = { ...this.#limits, time: this.#limits.time + time };
    this.events.whileWaiting(() => this.runUntil(() => false, time));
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
    if (now >= this.#limits.time)
      throw this.#limitFailure('stopped at the virtual time limit', '; to run longer, raise limits.time');
    if (handled >= this.#limits.events)
      throw this.#limitFailure(
        `stopped at the limit of ${this.#limits.events} events`,
        '; to run longer, raise limits.events',
      );
  }

  /** Describes a command for explanations: its arguments, and the scenario line that is being run. */
  senderOf(words: readonly string[]): Sender {
    const location = this.context.locate?.(words);
    return { words, ...(location !== undefined && { location }) };
  }

  /** Calls `action`, and records it in the session's plan as the command `lab WORDS...`. */
  recordAs<R>(words: readonly string[], action: () => R): R {
    if (this.isObserving) throw new NotReadOnly(changedSwarmText);
    const { recorder } = this.context;
    this.#sender = this.senderOf(['lab', ...words]);
    try {
      return recorder === undefined ? action() : recorder.command(words, action);
    } finally {
      this.#sender = undefined;
    }
  }

  #withSender<R>(action: () => R): R {
    return this.#sender === undefined ? action() : this.session.swarm.world.sentBy(this.#sender, action);
  }

  #around<R>(action: () => R, takesTime: boolean): R {
    if (this.isObserving) throw new NotReadOnly(changedSwarmText);
    const { around } = this.context;
    const act = (): R => this.events.whileActing(action);
    return around === undefined ? act() : around(act, takesTime);
  }
}
