// Processes: fibers that run concurrently in virtual time. Ready processes run one at a time, in the order
// they were started, so a seed always gives the same run. The caller advances time when none is ready.

import type { Fiber, Wait } from '../../simulation/engine/fiber.ts';
import { parseSignal, signalNames } from '../../simulation/model/signal.ts';
import { LimitExceeded } from './errors.ts';
import { ShellMemory } from './memory.ts';
import { StatusCauses } from './status-causes.ts';

export type Signal = (typeof signalNames)[number];

export function isSignal(name: string): name is Signal {
  return signalNames.some((each) => each === name);
}

/** The exit status of a command that this signal has ended. */
export function signalStatus(signal: Signal): number {
  return 128 + parseSignal(signal);
}

/** They would suspend a process, which is not simulated. */
export const stopSignals: readonly string[] = ['STOP', 'TSTP', 'TTIN', 'TTOU'];
const harmlessSignals: readonly string[] = ['CHLD', 'CONT', 'URG', 'WINCH', ...stopSignals];

/** Thrown into a process to kill it. Its descriptors are closed as the stack unwinds. */
export class Killed extends Error {
  override readonly name = 'Killed';
  readonly signal: Signal;
  /** Set if it ends only this shell of the process, with those inside it. */
  readonly shellId: number | undefined;

  constructor(signal: Signal, shellId?: number) {
    super(signal);
    this.shellId = shellId;
    this.signal = signal;
  }

  /** The exit status that a shell reports. */
  get status(): number {
    return signalStatus(this.signal);
  }
}

/** A wait for a condition, without a deadline. */
export function until(done: () => boolean): Wait {
  return { until: done, deadline: Number.POSITIVE_INFINITY };
}

/** Yields to the other processes. */
export const turn = until(() => true);

export class Process {
  readonly pid: number;
  /** The exit status; undefined while the process runs. */
  status: number | undefined;
  readonly causes = new StatusCauses();
  /** Returns true if the process traps the signal. */
  onSignal: ((signal: Signal) => boolean) | undefined;
  /** Called however the process ends, to close its descriptors. */
  onEnd: () => void = () => {};
  /** Whether a shell already uses this process ID. */
  hasShell = false;
  /** Whether it belongs to a job that `&` has started. */
  isInBackground = false;
  /** The nested shells that run in it, by their IDs, each with its own `onSignal`. */
  readonly shells = new Map<number, (signal: Signal) => boolean>();
  #killed: Killed | undefined;
  #wait: Wait = turn;
  readonly #fiber: Fiber<number>;

  constructor(pid: number, body: (self: Process) => Fiber<number>) {
    this.pid = pid;
    this.#fiber = body(this);
  }

  /** Returns the status of a child, for a command that passes it on. */
  adoptStatus({ status, causes }: Process): number {
    if (status !== 0) this.causes.adopt(causes);
    return status ?? 0;
  }

  /** Does nothing if the process has ended. @param shellId one of its shells, if the signal is for that one */
  kill(signal: Signal, shellId?: number): void {
    const onSignal = shellId === undefined ? this.onSignal : this.shells.get(shellId);
    if (this.status !== undefined || (signal !== 'KILL' && onSignal?.(signal))) return;
    if (!harmlessSignals.includes(signal)) this.#killed ??= new Killed(signal, shellId);
  }

  get isReady(): boolean {
    return this.#killed !== undefined || this.#wait.until();
  }

  /** Runs until the next wait, or to the end. */
  advance(): void {
    const killed = this.#killed;
    this.#killed = undefined;
    try {
      const step = killed === undefined ? this.#fiber.next() : this.#fiber.throw(killed);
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

/** The maximum number of concurrent processes, similar to a per-user limit on Linux. */
const maxProcesses = 4_000;

export class Processes {
  readonly memory = new ShellMemory();
  readonly #running = new Map<number, Process>();
  #next = 1_000;

  start(body: (self: Process) => Fiber<number>): Process {
    if (this.#running.size >= maxProcesses) {
      throw new LimitExceeded(`stopped: ${maxProcesses} processes are running at the same time`);
    }
    const proc = new Process(this.newId(), body);
    this.#running.set(proc.pid, proc);
    return proc;
  }

  /** Allocates an ID for a process, or for a shell within one. */
  newId(): number {
    this.#next += 1;
    return this.#next;
  }

  find(pid: number): Process | undefined {
    return this.#running.get(pid) ?? [...this.#running.values()].find(({ shells }) => shells.has(pid));
  }

  get size(): number {
    return this.#running.size;
  }

  get isEmpty(): boolean {
    return this.#running.size === 0;
  }

  killAll(): void {
    for (const proc of this.#running.values()) proc.kill('KILL');
  }

  /** Whether any process can run. */
  get isReady(): boolean {
    for (const proc of this.#running.values()) if (proc.isReady) return true;
    return false;
  }

  /**
   * Runs each ready process once.
   * @returns whether there was one
   */
  advance(): boolean {
    // This is called after every event of the world, and mostly all processes wait.
    if (!this.isReady) return false;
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
