// Tracks the commands that are running in a session, for `lab explain` and for timeout errors. A command is a
// fiber: a generator that yields whenever it waits. Each input that it gives the simulated world is tagged
// with its `Sender` (arguments and script line), so that an explanation can quote the command. The tracker
// also records which service a docker command is waiting for.

import type { AwaitedService } from '../../simulation/docker/process.ts';
import type { Fiber, Wait } from '../../simulation/engine/fiber.ts';
import type { Remark, Sender } from '../../simulation/sim/event.ts';
import type { WaitingCommand } from '../observe/cause/cause.ts';
import type { Session } from './session.ts';

interface RunningCommand {
  readonly sender: Sender;
  /** Undefined if it waits for the exit of a container. */
  awaited?: AwaitedService | undefined;
  /** The virtual time at which the command was cancelled during a wait, for example by a time limit. */
  stoppedAt?: number;
}

export class RunningCommands {
  readonly #session: Session;
  /** The commands that have waited for a service or a container. A cancelled command stays until the next command starts. */
  readonly #waiters = new Set<RunningCommand>();
  /** The innermost command whose fiber is running. */
  #current: RunningCommand | undefined;

  /** The command that was last to begin a wait, until it ends. */
  suspended: Sender | undefined;

  /** Called when a command starts. */
  onStart: (sender: Sender) => void = () => {};

  constructor(session: Session) {
    this.#session = session;
  }

  get current(): Sender | undefined {
    return this.#current?.sender;
  }

  /** Wraps a fiber, so that each of its steps runs as a part of the command that `sender` describes. */
  run<R>(sender: Sender, fiber: Fiber<R>): Fiber<R> {
    for (const other of this.#waiters) if (other.stoppedAt !== undefined) this.#waiters.delete(other);
    this.#session.valueWatcher?.command(sender.words);
    this.onStart(sender);
    return this.#steps({ sender }, fiber);
  }

  /** Wraps a fiber that the current command starts, so that its steps belong to that command too. */
  within<R>(fiber: Fiber<R>): Fiber<R> {
    return this.#current === undefined ? fiber : this.#steps(this.#current, fiber);
  }

  *#steps<R>(command: RunningCommand, fiber: Fiber<R>): Fiber<R> {
    const steps: Iterator<Wait, R, void> = fiber;
    let isSuspended = false;
    try {
      for (;;) {
        const { done, value } = this.#advance(command, steps);
        if (done === true) return value;
        isSuspended = true;
        this.suspended = command.sender;
        yield value;
        isSuspended = false;
      }
    } finally {
      if (this.suspended === command.sender) this.suspended = undefined;
      // Keep a cancelled command, because the error about the limit still has to name it.
      if (isSuspended) command.stoppedAt = this.#session.swarm.world.now;
      else this.#waiters.delete(command);
      steps.return?.();
    }
  }

  /** Called by the docker client after each poll of a service that has not converged, and when it has started a container. */
  readonly onWait = (awaited?: AwaitedService): void => {
    if (this.#current === undefined) return;
    this.#current.awaited = awaited;
    this.#waiters.add(this.#current);
  };

  readonly onRemark = (remark: Remark): void => {
    const { sender } = this.#current ?? {};
    if (sender)
      sender.remarks = [...(sender.remarks ?? []), { ...remark, at: this.#session.swarm.world.now }];
  };

  /** The commands that wait, including commands that were cancelled in that wait just now. */
  get waiters(): readonly RunningCommand[] {
    const { now } = this.#session.swarm.world;
    return [...this.#waiters].filter(({ stoppedAt = now }) => stoppedAt === now);
  }

  /** The commands that wait for a service. */
  get waiting(): readonly WaitingCommand[] {
    return this.waiters.flatMap(({ sender, awaited }) => (awaited ? { sender, ...awaited } : []));
  }

  #advance<R>(command: RunningCommand, steps: Iterator<Wait, R, void>): IteratorResult<Wait, R> {
    const outer = this.#current;
    this.#current = command;
    try {
      return this.#session.swarm.world.sentBy(command.sender, () => steps.next());
    } finally {
      this.#current = outer;
    }
  }
}
