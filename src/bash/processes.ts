// Processes: what runs beside each other in virtual time, each a fiber. A process goes on when its wait is over; one at a time, in the order
// in which they were started, so that two runs of one seed are the same. Whoever drives them lets virtual time pass when none can go on.

import type { Fiber, Wait } from '../engine/fiber.ts';
import { Endless } from './errors.ts';

export const signals = {
  HUP: 1,
  INT: 2,
  QUIT: 3,
  KILL: 9,
  USR1: 10,
  USR2: 12,
  PIPE: 13,
  ALRM: 14,
  TERM: 15,
} as const;

export type Signal = keyof typeof signals;

/** A process was ended from outside. What it has open is closed on the way. */
export class Killed extends Error {
  override readonly name = 'Killed';
  readonly signal: Signal;

  constructor(signal: Signal) {
    super(signal);
    this.signal = signal;
  }

  /** As a shell counts it. */
  get status(): number {
    return 128 + signals[this.signal];
  }
}

/** Goes on when it is true, whatever the time. */
export function until(done: () => boolean): Wait {
  return { until: done, deadline: Number.POSITIVE_INFINITY };
}

/** Lets the others go on. */
export const turn = until(() => true);

export class Process {
  readonly pid: number;
  /** Once it has ended. */
  status: number | undefined;
  /** Takes a signal that the process has a trap for, and says so. */
  onSignal: ((signal: Signal) => boolean) | undefined;
  /** Closes what it has open, however it ends. */
  onEnd: () => void = () => {};
  /** A shell has its number. */
  hasShell = false;
  #killed: Signal | undefined;
  #wait: Wait = turn;
  readonly #fiber: Fiber<number>;

  constructor(pid: number, body: (self: Process) => Fiber<number>) {
    this.pid = pid;
    this.#fiber = body(this);
  }

  /** Nothing, once it has ended. */
  kill(signal: Signal): void {
    if (this.status !== undefined || (signal !== 'KILL' && this.onSignal?.(signal))) return;
    this.#killed ??= signal;
  }

  get isReady(): boolean {
    return this.#killed !== undefined || this.#wait.until();
  }

  /** Goes on to the next wait, or to the end. */
  advance(): void {
    const signal = this.#killed;
    this.#killed = undefined;
    try {
      const step = signal === undefined ? this.#fiber.next() : this.#fiber.throw(new Killed(signal));
      if (step.done === true) this.status = step.value;
      else this.#wait = step.value;
    } catch (error) {
      if (!(error instanceof Killed)) throw error;
      this.status = error.status;
    }
    if (this.status !== undefined) this.onEnd();
  }
}

/** Runs a fiber as a process of its own, and waits for it. */
export function* onNewStack<R>(processes: Processes, fiber: Fiber<R>): Fiber<R> {
  const ends: ({ readonly result: R } | { readonly error: unknown })[] = [];
  const proc = processes.start(function* () {
    try {
      ends.push({ result: yield* fiber });
    } catch (error) {
      ends.push({ error });
    }
    return 0;
  });
  try {
    yield until(() => ends.length > 0);
  } finally {
    proc.kill('KILL');
  }
  const [end] = ends;
  if (end === undefined || 'error' in end) throw end?.error;
  return end.result;
}

/** Processes that may run beside each other: as many as Linux gives somebody who is logged in. */
const mostProcesses = 4_000;

export class Processes {
  readonly #running = new Map<number, Process>();
  #next = 1_000;

  start(body: (self: Process) => Fiber<number>): Process {
    if (this.#running.size >= mostProcesses) {
      throw new Endless(`stopped, for ${mostProcesses} of its processes run at the same time`);
    }
    const proc = new Process(this.newId(), body);
    this.#running.set(proc.pid, proc);
    return proc;
  }

  /** The number of a process, or of a shell in one. */
  newId(): number {
    this.#next += 1;
    return this.#next;
  }

  find(pid: number): Process | undefined {
    return this.#running.get(pid);
  }

  /** One of them can go on. */
  get isReady(): boolean {
    for (const proc of this.#running.values()) if (proc.isReady) return true;
    return false;
  }

  /** Lets each go on whose wait is over. @returns whether there was one */
  advance(): boolean {
    let moved = false;
    for (const proc of [...this.#running.values()]) {
      if (proc.status === undefined && proc.isReady) {
        proc.advance();
        moved = true;
      }
      if (proc.status !== undefined) this.#running.delete(proc.pid);
    }
    return moved;
  }
}
