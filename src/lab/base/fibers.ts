// The fiber scheduler. A fiber resumes as soon as its wait is over. Fibers that are ready at the same time
// resume in the order in which they were started.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { type Fiber, sleepUntil, type Wait } from '../../simulation/engine/fiber.ts';

/** The value that a fiber returned, or the error that it threw. */
export type FiberEnd<R> = { readonly result: R } | { readonly error: unknown };

/** A handle on a started fiber. `end` is undefined until the fiber finishes. */
export interface FiberHandle<R> {
  readonly end: FiberEnd<R> | undefined;
  /** Stops a waiting fiber. Its `finally` blocks run, and it produces no result. */
  cancel(): void;
}

export class Fibers {
  readonly #swarm: Swarm;
  readonly #running = new Set<ScheduledFiber>();

  constructor(swarm: Swarm) {
    this.#swarm = swarm;
  }

  /**
   * Starts a fiber and runs it until its first wait.
   * @param onEnd called when the fiber finishes, unless it is cancelled
   */
  start<R>(fiber: Fiber<R>, onEnd?: (end: FiberEnd<R>) => void): FiberHandle<R> {
    const task = new RunningFiber(fiber, onEnd);
    this.#running.add(task);
    task.onCancel = () => this.#running.delete(task);
    this.#advance(task);
    return task;
  }

  /** The number of unfinished fibers. */
  get size(): number {
    return this.#running.size;
  }

  /** Ends every waiting fiber with a `WorldReplaced` error. Call it when another world replaces this one. */
  abortAll(): void {
    for (const task of [...this.#running]) task.abort();
  }

  /** The earliest deadline of any fiber, in microseconds of virtual time. Infinity if none has a deadline. */
  get deadline(): number {
    let first = Number.POSITIVE_INFINITY;
    for (const { wait } of this.#running)
      if (wait !== undefined && wait.deadline < first) first = wait.deadline;
    return first;
  }

  /** Runs these fibers as one fiber of another scheduler, until all have finished. */
  *asFiber(): Fiber<void> {
    while (this.size > 0) {
      yield { until: () => this.#isReady(), deadline: this.deadline };
      this.poll();
    }
  }

  #isReady(): boolean {
    for (const { wait } of this.#running) if (this.#isOver(wait)) return true;
    return false;
  }

  /** Resumes every fiber whose wait is over. Call it after every event and whenever time has advanced. */
  poll(): void {
    for (let moved = true; moved; ) {
      moved = false;
      for (const task of this.#running) {
        if (!this.#isOver(task.wait)) continue;
        this.#advance(task);
        // A resumed fiber may satisfy the wait of another.
        moved = true;
      }
    }
  }

  /**
   * Handles the next event, or advances time to the earliest deadline, but never goes past `limit`.
   * @returns false once virtual time has reached `limit`
   */
  step(limit: number): boolean {
    const { world } = this.#swarm;
    // A plain wait has no fiber, and iterating even an empty set after every event is costly.
    const next = this.size === 0 ? limit : Math.min(limit, Math.max(this.deadline, world.now));
    if (!world.step(next)) world.runUntil(next);
    if (this.size > 0) this.poll();
    return world.now < limit;
  }

  /**
   * Runs until `condition` holds, and checks it after every event.
   * @returns false if it does not hold within `limit` microseconds
   */
  runUntil(condition: () => boolean, limit: number): boolean {
    const { world } = this.#swarm;
    const end = world.now + limit;
    while (!condition()) {
      const { handled } = world;
      if (!this.step(end) && world.handled === handled) return condition();
    }
    return true;
  }

  /**
   * Runs the world until a fiber finishes.
   * @param wake virtual time at which the fiber's wait is polled even if no event is due
   * @param mustStop asked after each step
   * @throws LimitReached if a limit is reached first. Errors of the fiber are rethrown.
   */
  drive<R>(fiber: Fiber<R>, { time, events }: Limits = noLimits, wake?: number, mustStop = () => false): R {
    const alarm = wake === undefined ? undefined : this.start(sleepUntil(wake));
    const task = this.start(fiber);
    while (task.end === undefined && this.step(time) && this.#swarm.world.handled < events && !mustStop()) {}
    alarm?.cancel();
    if (task.end === undefined) {
      task.cancel();
      throw new LimitReached('the command did not finish within the limits of the run');
    }
    if ('error' in task.end) throw task.end.error;
    return task.end.result;
  }

  #isOver(wait: Wait | undefined): boolean {
    return wait !== undefined && (wait.deadline <= this.#swarm.world.now || wait.until());
  }

  #advance(task: ScheduledFiber): void {
    do task.advance();
    while (this.#isOver(task.wait));
    if (task.end !== undefined) this.#running.delete(task);
  }
}

/** The scheduler's view of a fiber, independent of its result type. */
interface ScheduledFiber extends FiberHandle<unknown> {
  readonly wait: Wait | undefined;
  advance(): void;
  abort(): void;
}

class RunningFiber<R> implements FiberHandle<R>, ScheduledFiber {
  readonly #fiber: Fiber<R>;
  readonly #onEnd: ((end: FiberEnd<R>) => void) | undefined;
  end: FiberEnd<R> | undefined;
  wait: Wait | undefined;
  onCancel: () => void = () => {};

  constructor(fiber: Fiber<R>, onEnd: ((end: FiberEnd<R>) => void) | undefined) {
    this.#fiber = fiber;
    this.#onEnd = onEnd;
  }

  advance(): void {
    this.wait = undefined;
    try {
      const { done, value } = this.#fiber.next();
      if (done !== true) {
        this.wait = value;
        return;
      }
      this.end = { result: value };
    } catch (error) {
      this.end = { error };
    }
    this.#onEnd?.(this.end);
  }

  abort(): void {
    // The fiber that is replacing the world is running, not waiting. It continues.
    if (this.wait === undefined) return;
    this.cancel();
    this.end = { error: new WorldReplaced() };
    this.#onEnd?.(this.end);
  }

  cancel(): void {
    if (this.end !== undefined || this.wait === undefined) return;
    this.wait = undefined;
    this.onCancel();
    // Fibers release their resources in `finally` blocks, and must not wait there.
    const closing: Iterator<Wait, unknown, void> = this.#fiber;
    closing.return?.();
  }
}

/** A fiber was aborted because another world replaced its own. */
export class WorldReplaced extends Error {
  override readonly name = 'WorldReplaced';

  constructor() {
    super('the world was replaced');
  }
}

/** A fiber was aborted because the world reached its time or event limit. */
export class LimitReached extends Error {
  override readonly name = 'LimitReached';
}

/** Upper bounds on a run. */
export interface Limits {
  /** Virtual time, microseconds. */
  readonly time: number;
  readonly events: number;
}

export const noLimits: Limits = { time: Number.MAX_SAFE_INTEGER, events: Number.MAX_SAFE_INTEGER };
