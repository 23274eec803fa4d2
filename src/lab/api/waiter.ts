// The part of the lab object that advances virtual time, within the limits of the run.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { NodeState, UpdateState } from '../../simulation/model/state.ts';
import { ScenarioFailure, WaitFailure } from '../base/failure.ts';
import type { Limits } from '../base/fibers.ts';
import { duration, oneOf } from '../base/validate.ts';
import {
  blockingTaskError,
  cachedUntilChange,
  convergenceBlocker,
  finishedUpdateBlocker,
  leaderBlocker,
  nodeBlocker,
  pausedUpdateBlocker,
} from '../observe/blockers.ts';
import { Inspector } from '../observe/inspector.ts';
import { nodeStates, updateStates } from '../observe/views.ts';
import type { Background } from './background.ts';
import { DockerClients } from './docker-clients.ts';
import type { LabListener } from './listener.ts';

const checkNodeState = oneOf(...nodeStates);
const checkUpdateState = oneOf(...updateStates);

/** Explains why a wait fails. */
interface WaitDiagnostics {
  /** Why the condition cannot become true while the script only waits. A reason ends the wait early. */
  readonly never?: () => string | undefined;
  /** What was still missing when the wait timed out. */
  readonly lacking?: () => string | undefined;
}

export class Waiter extends Inspector {
  protected readonly clients: DockerClients;
  readonly #swarm: Swarm;
  readonly #limits: Limits;
  readonly #listener: LabListener;
  readonly #background: Background;

  constructor(swarm: Swarm, limits: Limits, listener: LabListener, background: Background) {
    super(swarm);
    this.#swarm = swarm;
    this.#limits = limits;
    this.#listener = listener;
    this.#background = background;
    this.clients = new DockerClients(swarm, background.fibers, listener, limits, () => this.checkLimits());
  }

  /** Advances virtual time: `lab.wait('10s')`. */
  wait(time: string): void {
    this.#run(() => false, duration('wait', time));
  }

  /**
   * Waits until a condition is true. It is evaluated after every event and must be read-only.
   * @throws ScenarioFailure if it is still false after `limit`
   */
  until(what: string, condition: () => boolean, limit = '2m'): void {
    this.waitUntil(what, condition, limit);
  }

  protected waitUntil(
    what: string,
    condition: () => boolean,
    limit: string,
    { never, lacking }: WaitDiagnostics = {},
  ): void {
    const cached = cachedUntilChange(this.#swarm, () => never?.());
    // A fault schedule repairs its faults by itself.
    const blocker = () => (this.#background.faults.isRunning ? undefined : cached());
    const isOver = () => condition() || blocker() !== undefined;
    this.clients.readOnly(() => this.#run(isOver, duration('until', limit)));
    if (this.clients.readOnly(condition)) return;
    const early = blocker();
    throw new WaitFailure(this.time, what, early === undefined ? limit : undefined, early ?? lacking?.());
  }

  /**
   * Waits until there is a leader, and returns its name. The default limit allows 30 s for managers to
   * reconnect after an outage (R-R232), and 60 s for the election.
   */
  untilLeader(limit = '2m'): string {
    const never = () => leaderBlocker(this.#swarm);
    this.waitUntil('a leader', () => this.leader() !== undefined, limit, { never });
    return this.leader() ?? '';
  }

  /** Waits until a service, or every service, has converged: see {@link Lab.converged}. */
  untilConverged(service?: string, limit = '5m'): void {
    const is = () => this.converged(service);
    this.waitUntil(`${service ?? 'every service'} to converge`, is, limit, {
      never: () => convergenceBlocker(this.#swarm, service),
      lacking: () => blockingTaskError(this.#swarm, service, (name) => this.converged(name)),
    });
    this.#listener.onConverged?.(service, limit);
  }

  /** Waits until the managers report a node with this status. */
  untilNode(name: string, status: NodeState, limit = '2m'): void {
    this.check([name]);
    checkNodeState('the state of a node', status);
    const is = () => this.nodes().find((node) => node.name === name)?.status === status;
    const never = () => nodeBlocker(this.#swarm, name, status);
    this.waitUntil(`node ${name} to be ${status}`, is, limit, { never });
  }

  /** Waits until the update status of a service has this state. */
  untilUpdate(service: string, state: UpdateState, limit = '10m'): void {
    checkUpdateState('the state of an update', state);
    const now = () => this.updateStatus(service)?.state;
    const never = () =>
      leaderBlocker(this.#swarm) ??
      pausedUpdateBlocker(this.inspect(service), state) ??
      finishedUpdateBlocker(now(), state);
    this.waitUntil(`the update of ${service} to be ${state}`, () => now() === state, limit, { never });
  }

  #run(condition: () => boolean, limit: number): boolean {
    const { world } = this.#swarm;
    if (limit < 0) throw new ScenarioFailure(`at ${this.time}: time does not go backwards`);
    let held = false;
    const left = this.#limits.time - world.now;
    this.#background.fibers.runUntil(
      () => {
        held = condition();
        return held || world.handled >= this.#limits.events;
      },
      Math.min(limit, Math.max(left, 0)),
    );
    // A condition that becomes true exactly at a limit still counts.
    if (!held) this.checkLimits();
    return held;
  }

  protected checkLimits(): void {
    const { world } = this.#swarm;
    if (world.now >= this.#limits.time) {
      throw new ScenarioFailure(
        `at ${this.time}: stopped at the virtual time limit; to run longer, raise limits.time`,
      );
    }
    if (world.handled >= this.#limits.events) {
      throw new ScenarioFailure(
        `at ${this.time}: stopped at the limit of ${this.#limits.events} events; to run longer, raise limits.events`,
      );
    }
  }
}
