// Advances a session's virtual time with the wall clock, at a given speed, and runs its fibers.

import { performance } from 'node:perf_hooks';
import { clearTimeout, setTimeout } from 'node:timers';
import type { FiberEnd, FiberHandle } from '../../lab/base/fibers.ts';
import type { Session } from '../../lab/session/session.ts';
import { isSimulatorError } from '../../lab/session/simulator-error.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { Calendar } from '../../simulation/engine/view.ts';
import { maxSpeed } from '../../tools/run/client.ts';
import { WallCalendar } from './clock.ts';

/** Virtual seconds per real second. `max` is as fast as possible, up to an hour per second. */
export type Speed = number | 'max';

/** How long the simulation may run before it yields to the event loop, in wall-clock milliseconds. */
const timeSlice = 10;
/** How often time advances while there are no requests, in wall-clock milliseconds. */
const tickInterval = 10;

/** Runs fibers, and decides how virtual time passes for them. */
export interface FiberRunner {
  /** The dates that clients see in the current world. Default: those of the session. */
  readonly calendar?: Calendar;
  /**
   * Starts a fiber at the current time.
   * @param isPassive as in `Stream`
   */
  start<R>(fiber: Fiber<R>, onEnd: (end: FiberEnd<R>) => void, isPassive?: () => boolean): FiberHandle<R>;
}

/** The wall clock and its timers. */
export interface WallClock {
  /** Monotonic milliseconds. */
  readonly now: () => number;
  /** Calls `callback` after `delay` milliseconds. The returned function cancels the call. */
  readonly schedule: (callback: () => void, delay: number) => () => void;
}

/** A test's fake timers do not replace these. */
export const realWall: WallClock = {
  now: () => performance.now(),
  schedule: (callback, delay) => {
    const timer = setTimeout(callback, delay);
    return () => clearTimeout(timer);
  },
};

export class Pacer implements FiberRunner {
  readonly #session: Session;
  readonly #rate: number;
  readonly #wallClock: WallClock;
  readonly #step: (limit: number) => boolean;
  /** The swarm at the last tick, to detect that the session has replaced its world. */
  #swarm: Swarm;
  /** The last point at which virtual time and wall-clock time (milliseconds) were synchronized. */
  #virtual: number;
  #wall: number;
  readonly #calendars = new WeakMap<Swarm, WallCalendar>();
  #cancelTick: () => void = () => {};
  /** Why time has stopped; undefined while it runs. */
  #end: { readonly error: unknown } | 'stopped' | undefined;
  #onFailure: (error: unknown) => void = () => {};

  /** @param step as `Fibers.step`, for a caller that runs more than the session's fibers */
  constructor(
    session: Session,
    speed: Speed,
    wall = realWall,
    step = (limit: number): boolean => session.fibers.step(limit),
  ) {
    this.#step = step;
    this.#session = session;
    this.#rate = speed === 'max' ? maxSpeed : speed;
    this.#wallClock = wall;
    this.#swarm = session.swarm;
    this.#virtual = session.swarm.world.now;
    this.#wall = wall.now();
    this.calendar.mark();
  }

  get calendar(): WallCalendar {
    const { swarm } = this.#session;
    const calendar = this.#calendars.get(swarm) ?? new WallCalendar(swarm.world, this.#rate);
    this.#calendars.set(swarm, calendar);
    return calendar;
  }

  /** Starts the clock. The promise rejects if the simulator fails, and time then stops. */
  run(): Promise<never> {
    this.#cancelTick = this.#wallClock.schedule(() => this.#tick(), tickInterval);
    return new Promise((_, reject) => {
      this.#onFailure = reject;
      if (typeof this.#end === 'object') reject(this.#end.error);
    });
  }

  stop(): void {
    this.#end ??= 'stopped';
    this.#cancelTick();
  }

  /** Brings virtual time up to date, so that what happens next is dated after this moment. */
  meetWallClock(): void {
    this.#catchUp();
    this.calendar.mark();
  }

  start<R>(fiber: Fiber<R>, onEnd: (end: FiberEnd<R>) => void): FiberHandle<R> {
    this.meetWallClock();
    const task = this.#session.fibers.start(fiber, (end) => {
      this.calendar.mark();
      if ('error' in end && isSimulatorError(end.error)) this.#fail(end.error);
      onEnd(end);
    });
    // A fiber that needs no virtual time finishes before this call returns.
    this.#catchUp();
    return task;
  }

  #tick(): void {
    this.#catchUp();
    if (this.#end === undefined)
      this.#cancelTick = this.#wallClock.schedule(() => this.#tick(), tickInterval);
  }

  /** Advances the world to the time that is due, or as far as one time slice allows. */
  #catchUp(): void {
    if (this.#end !== undefined) return;
    try {
      this.#advance();
    } catch (error) {
      // The failure belongs to the simulation, not to the request that happened to advance it.
      this.#fail(error);
    }
  }

  #advance(): void {
    const start = this.#wallClock.now();
    const { swarm } = this.#session;
    // A new world has its own clock.
    if (swarm !== this.#swarm) this.#synchronize(swarm.world.now, start);
    this.#swarm = swarm;
    // Someone else has skipped time.
    if (swarm.world.now > this.#dueAt(start)) this.#synchronize(swarm.world.now, start);
    const due = this.#dueAt(start);
    while (this.#step(due)) {
      if (this.#wallClock.now() - start < timeSlice) continue;
      // The simulation cannot keep up: slow virtual time down instead of building a backlog.
      this.#synchronize(this.#session.swarm.world.now, this.#wallClock.now());
      return;
    }
  }

  #dueAt(wall: number): number {
    return this.#virtual + Math.floor((wall - this.#wall) * this.#rate * 1_000);
  }

  #fail(error: unknown): void {
    this.#end ??= { error };
    this.#cancelTick();
    this.#onFailure(error);
  }

  #synchronize(virtual: number, wall: number): void {
    this.#virtual = virtual;
    this.#wall = wall;
  }
}
