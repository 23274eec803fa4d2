// Manual time: a session's virtual time passes only while a request, a shell line or a sleep needs it, as fast as the
// simulation goes. Nothing here reads the wall clock, so the same calls in the same order give the same run.

import { setImmediate } from 'node:timers';
import type { FiberEnd, FiberHandle } from '../../lab/base/fibers.ts';
import type { Session } from '../../lab/session/session.ts';
import { isSimulatorError } from '../../lab/session/simulator-error.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { ConnectionLost } from '../../simulation/engine/http.ts';
import { minute } from '../../simulation/model/duration.ts';
import type { FiberRunner } from './pacer.ts';

/** The most virtual time that passes for one request. Its connection is then dropped, as by a timeout. */
const requestLimit = 15 * minute;
/** How many steps the simulation takes before it yields to the event loop. */
const stepsPerTurn = 200;

/** Something that waits for virtual time to pass. */
interface Need {
  readonly isMet: () => boolean;
  readonly onMet: () => void;
  readonly abort: (reason: unknown) => void;
}

interface RequestNeed extends Need {
  /** Whether the request only waits for what other clients do, as a followed log does. No time passes for it then. */
  readonly isPassive: () => boolean;
  /** The virtual microseconds until this request is dropped. Time that passes for `passUntil` does not count. */
  remaining: number;
}

export class ManualTime implements FiberRunner {
  readonly #session: Session;
  readonly #step: (limit: number) => void;
  readonly #isStepLong: () => boolean;
  readonly #onFailure: (error: unknown) => void;
  readonly #requests = new Set<RequestNeed>();
  /** The needs of `passUntil`. */
  readonly #waits = new Set<Need>();
  #isScheduled = false;
  /** Why time has stopped for good. */
  #end: { readonly reason: unknown } | undefined;

  /**
   * @param step handles the next event, but does not advance virtual time beyond `limit`
   * @param onFailure receives what the simulation has thrown
   * @param isStepLong whether the next step may compute for long, so that it gets a turn of its own
   */
  constructor(
    session: Session,
    step: (limit: number) => void,
    onFailure: (error: unknown) => void,
    isStepLong: () => boolean,
  ) {
    this.#isStepLong = isStepLong;
    this.#session = session;
    this.#step = step;
    this.#onFailure = onFailure;
  }

  start<R>(fiber: Fiber<R>, onEnd: (end: FiberEnd<R>) => void, isPassive = () => false): FiberHandle<R> {
    const lost = { error: new ConnectionLost() };
    if (this.#end !== undefined) {
      onEnd(lost);
      return { end: lost, cancel: () => {} };
    }
    const task = this.#session.fibers.start(fiber, (end) => {
      if ('error' in end && isSimulatorError(end.error)) this.#onFailure(end.error);
      onEnd(end);
    });
    const cancel = (): void => {
      this.#requests.delete(need);
      task.cancel();
    };
    const need: RequestNeed = {
      isMet: () => task.end !== undefined,
      onMet: () => {},
      isPassive,
      remaining: requestLimit,
      abort: () => {
        cancel();
        if (task.end === undefined) onEnd(lost);
      },
    };
    this.#requests.add(need);
    this.#schedule();
    return {
      get end() {
        return task.end;
      },
      cancel,
    };
  }

  /** Lets time pass until `isMet` returns true. The caller must make sure that it eventually does. */
  passUntil(isMet: () => boolean): Promise<void> {
    return new Promise((onMet, abort) => {
      this.#waits.add({ isMet, onMet, abort });
      this.#schedule();
    });
  }

  /** Drops the pending requests, and rejects the pending waits. */
  abort(reason: unknown): void {
    const needs = [...this.#requests, ...this.#waits];
    this.#requests.clear();
    this.#waits.clear();
    for (const need of needs) need.abort(reason);
  }

  /** Like `abort`, but also ends all later requests and waits. */
  stop(reason: unknown): void {
    this.#end ??= { reason };
    this.abort(this.#end.reason);
  }

  /**
   * Advances in the next turn of the event loop. After `stop`, new waits are also rejected only then, so that a caller
   * that keeps retrying cannot block the loop.
   */
  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      try {
        if (this.#end === undefined) this.#advance();
        else this.abort(this.#end.reason);
      } catch (error) {
        this.#onFailure(error);
      }
    });
  }

  #advance(): void {
    for (let steps = 0; steps < stepsPerTurn; steps++) {
      settle(this.#requests);
      // When a wait of `passUntil` ends, yield to its caller before more time passes.
      if (settle(this.#waits) || (steps > 0 && this.#isStepLong())) break;
      if (this.#waits.size > 0) this.#step(this.#session.swarm.world.now + requestLimit);
      else if (!this.#stepForRequests()) return;
    }
    this.#schedule();
  }

  /** @returns false if no request needs time */
  #stepForRequests(): boolean {
    const active = [...this.#requests].filter(({ isPassive }) => !isPassive());
    if (active.length === 0) return false;
    const { world } = this.#session.swarm;
    const before = world.now;
    this.#step(before + Math.min(...active.map(({ remaining }) => remaining)));
    for (const need of active) {
      need.remaining -= world.now - before;
      if (need.remaining <= 0 && this.#requests.has(need)) need.abort(undefined);
    }
    return true;
  }
}

/** Removes the needs that are met, and returns whether there was one. */
function settle(needs: Set<Need>): boolean {
  const { size } = needs;
  for (const need of needs) if (need.isMet() && needs.delete(need)) need.onMet();
  return needs.size < size;
}
