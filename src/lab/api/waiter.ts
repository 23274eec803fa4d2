// The part of the lab object that advances virtual time, within the limits of the run.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { NodeState, UpdateState } from '../../simulation/model/state.ts';
import { ScenarioFailure, WaitFailure } from '../base/failure.ts';
import { boolean, duration, oneOf, text } from '../base/validate.ts';
import {
  cachedUntilChange,
  finishedUpdateBlocker,
  leaderBlocker,
  nodeBlocker,
  pausedUpdateBlocker,
} from '../observe/blockers.ts';
import { blockingTaskError, convergenceBlocker } from '../observe/cause/convergence.ts';
import { namesRead } from '../observe/cause/reads.ts';
import { Inspector, isListedAsRunning } from '../observe/inspector.ts';
import { noRestart, type PendingRestart, restartOfNode, restartUnder } from '../observe/restarts.ts';
import { ContainerTracker } from '../observe/running.ts';
import { stableLeader } from '../observe/stable-leader.ts';
import { noteStaleRead, type Read, silentMachines, withWatchedStatus } from '../observe/stale-records.ts';
import { type AliveTask, aliveTasks } from '../observe/task-views.ts';
import { type NodeView, nodeStates, type TaskView, updateStates } from '../observe/views.ts';
import { waitForCondition } from '../operations/conditions.ts';
import { visitSwarmOf } from '../properties/tested-swarm.ts';
import type { Session } from '../session/session.ts';
import { watchIsAlone } from '../session/waiting.ts';
import { conditionName } from './custom-property.ts';
import { DockerClients } from './docker-clients.ts';
import type { LabContext } from './driver.ts';
import { Driver } from './driver.ts';
import type { Lab } from './lab.ts';
import type { Duration } from './options.ts';
import { exceedsReplicas, noteHiddenContainers, withWatchedStates } from './task-reads.ts';

const checkNodeState = oneOf(...nodeStates);
const checkUpdateState = oneOf(...updateStates);

type LabCondition = (lab: Lab) => boolean;

/** Callbacks that explain why a method such as `until` has failed, or must keep waiting. */
interface WaitDiagnostics {
  /** Why the condition cannot become true while the script only waits. A reason ends the wait early. */
  readonly never?: () => string | undefined;
  /** What was still missing when the wait timed out. */
  readonly lacking?: () => string | undefined;
  /** Returns a reason while a restart is in progress. The wait continues until it returns none. */
  readonly restart?: PendingRestart;
}

export class Waiter extends Inspector {
  /** @internal */
  protected readonly driver: Driver;
  /** @internal */
  protected readonly clients: DockerClients;

  /** @internal */
  constructor(session: Session, context: LabContext = {}) {
    super(session);
    this.driver = new Driver(session, context);
    this.clients = new DockerClients(this.driver);
  }

  get #swarm(): Swarm {
    return this.driver.session.swarm;
  }

  override tasks(service: string): readonly TaskView[] {
    const tasks = super.tasks(service);
    const doubtful = this.#checkTasks(service, tasks);
    if (doubtful.length === 0) return tasks;
    const watched = new Map(
      withWatchedStates(doubtful, service, this.driver.session).map((task) => [task.id, task]),
    );
    return tasks.map((task) => watched.get(task.id) ?? task);
  }

  override running(service: string): readonly TaskView[] {
    const tasks = super.tasks(service).filter(isListedAsRunning);
    this.#recordAsAssertion('running', service);
    this.#checkTasks(service, tasks);
    return tasks;
  }

  /**
   * Returns the tasks whose records may be stale, because their machines do not report to the leader. Adds a caveat (a
   * warning that is reported with the test's result) if a record differs from what really runs.
   */
  #checkTasks(service: string, tasks: readonly TaskView[]): readonly TaskView[] {
    const silent = new Set(this.clients.isPolling ? [] : silentMachines(this.#swarm));
    if (silent.size === 0) return [];
    const doubtful = tasks.filter(({ node }) => silent.has(node));
    this.#warnIfStale({ kind: 'tasks', service, tasks: doubtful });
    return doubtful;
  }

  override alive(service: string): readonly AliveTask[] {
    const healthy = super.alive(service);
    this.#recordAsAssertion('alive', service);
    const all = ContainerTracker.of(this.#swarm).list(service);
    if (all.length === healthy.length || this.clients.isPolling) return healthy;
    const { condition } = this.clients;
    if (condition === undefined) noteHiddenContainers(this.driver.session, service, all.length);
    else {
      condition.unhealthyOf = service;
      if (exceedsReplicas(this.driver.session, service, all.length)) condition.surplusOf = service;
    }
    return condition?.countsUnhealthy === true ? aliveTasks(all, 'all') : healthy;
  }

  /** Adds a caveat if what the script has read from the managers' records differs from what really runs. */
  #warnIfStale(read: Read): void {
    noteStaleRead(this.driver.session, read);
  }

  /**
   * Records a query as a possible assertion, because the script may check the result itself. If faults begin only after
   * the query, a caveat can then warn that nothing has checked their effect.
   */
  #recordAsAssertion(method: string, service: string): void {
    if (this.clients.isPolling || this.clients.condition !== undefined) return;
    this.driver.session.properties.assertions.addRead({
      text: `lab.${method}('${service}')`,
      condition: { kind: 'converged', service },
    });
  }

  override managers(): readonly string[] {
    if (this.clients.condition !== undefined) this.#warnIfStale({ kind: 'managers' });
    return super.managers();
  }

  override leader(): string | undefined {
    if (this.clients.condition !== undefined) this.#warnIfStale({ kind: 'leader', allowsDelay: true });
    return super.leader();
  }

  override nodes(): readonly NodeView[] {
    const nodes = super.nodes();
    return this.clients.isPolling ? nodes : withWatchedStatus(this.driver.session, nodes);
  }

  override containers(host: string): readonly string[] {
    const names = super.containers(host);
    if (names.length > 0 && !this.clients.isPolling) this.#warnIfStale({ kind: 'containers', machine: host });
    return names;
  }

  override converged(service?: string): boolean {
    const isConverged = super.converged(service);
    if (isConverged && !this.clients.isPolling) this.#warnIfStale({ kind: 'converged', service });
    return isConverged;
  }

  /** Advances virtual time: `lab.wait('10s')`. */
  wait<T extends string>(time: Duration<T>): void {
    this.driver.sleep(duration('wait', time));
  }

  /**
   * Waits until a built-in condition is true: `lab.until('web responds')`.
   * @param limit default: `5m`
   * @throws ScenarioFailure after `limit`, or as soon as it can no longer become true
   */
  until<T extends string>(condition: string, limit?: Duration<T>): void;
  /**
   * Waits until a function of the lab returns true: `lab.until((lab) => lab.alive('web').length === 3)`. It is evaluated
   * after every event and must be read-only.
   * @param limit default: `2m`
   * @throws ScenarioFailure if it is still false after `limit`
   */
  until<T extends string>(this: Lab, condition: (lab: Lab) => boolean, limit?: Duration<T>): void;
  /** The same, with a description for the story and for errors. */
  until<T extends string>(
    what: string,
    condition: (() => boolean) | ((lab: Lab) => boolean),
    limit?: Duration<T>,
  ): void;
  /** The same, for a function without parameters. */
  until<T extends string>(what: string, condition: () => boolean, limit?: Duration<T>): void;
  until(this: Lab, first: string | LabCondition, second?: string | LabCondition, third?: string): void {
    if (typeof first === 'function') {
      this.#untilTrue(conditionName(first), first, this, second);
      return;
    }
    text('the first argument of lab.until', first);
    if (typeof second === 'function') this.#untilTrue(first, second, this, third);
    else if (second === undefined || typeof second === 'string') {
      const { driver } = this;
      driver.events.whileWaiting(() =>
        driver.run(waitForCondition, [first], { timeout: second ?? '5m', caller: driver }),
      );
    } else
      throw new ScenarioFailure(
        "the second argument of lab.until must be a function, or a timeout such as '2m'",
      );
  }

  #untilTrue(what: string, isTrue: LabCondition, lab: Lab, limit: unknown = '2m'): void {
    duration('until', limit);
    const name = `the result of the condition ${JSON.stringify(what)}`;
    const condition = (): boolean => {
      // Pass the lab only if `isTrue` requires a parameter, so that a parameter with a default keeps that default.
      const result: unknown = Reflect.apply(isTrue, undefined, isTrue.length > 0 ? [lab] : []);
      boolean(name, result);
      return result === true;
    };
    this.#waitUntil(what, condition, String(limit));
  }

  #waitUntil(
    what: string,
    condition: () => boolean,
    limit: string,
    { never, lacking, restart = noRestart }: WaitDiagnostics = {},
  ): void {
    const cachedNever = cachedUntilChange(this.#swarm, () => never?.());
    // Do not give up early while a fault schedule runs, because it repairs its faults by itself.
    const blocker = () => (this.driver.session.faults.isRunning ? undefined : cachedNever());
    const isOver = () => restart() === undefined && (this.clients.poll(condition) || blocker() !== undefined);
    const { driver, clients } = this;
    const timeout = duration('until', limit);
    driver.events.whileWaiting(() => clients.readOnly(() => driver.runUntil(isOver, timeout)));
    if (restart() !== undefined) throw new WaitFailure(this.time, what, limit, restart());
    if (this.clients.readOnly(condition)) {
      driver.session.onWaitMet?.(what);
      return;
    }
    // Evaluate the condition again to record which names it queries. The failure report looks for the cause there.
    namesRead(this.#swarm.world, () => clients.readOnly(condition));
    const reason = blocker();
    throw new WaitFailure(this.time, what, reason === undefined ? limit : undefined, reason ?? lacking?.());
  }

  /**
   * Waits until there is a leader, and returns its name. The default limit allows 30 s for managers to
   * reconnect after an outage (R-R232), and 60 s for the election.
   */
  untilLeader<T extends string>(limit: Duration<T> | '2m' = '2m'): string {
    const never = () => leaderBlocker(this.#swarm);
    this.#waitUntil('a leader', () => this.leader() !== undefined, limit, { never });
    this.#warnIfStale({ kind: 'leader' });
    return this.leader() ?? '';
  }

  /**
   * Waits until a leader has a quorum and knows the state of every node, and no manager is catching up, joining,
   * leaving or restarting. Returns its name.
   */
  untilStableLeader<T extends string>(limit: Duration<T> | '5m' = '5m'): string {
    const never = () => leaderBlocker(this.#swarm);
    this.#waitUntil('a stable leader', () => stableLeader(this.#swarm) !== undefined, limit, { never });
    return this.leader() ?? '';
  }

  /**
   * Waits until a service, or every service, has converged ({@link Lab.converged}), none of its
   * containers is stopping, none of its machines is restarting or reconnecting, and no election is in progress.
   */
  untilConverged<T extends string>(service?: string, limit: Duration<T> | '5m' = '5m'): void {
    if (service !== undefined) text('the name of a service', service);
    const isConverged = () => this.converged(service);
    const deadline = this.#swarm.world.now + duration('until', limit);
    const isAlone = watchIsAlone(this.driver.session, 0);
    const isFinal = () => isAlone() || this.#swarm.world.now >= deadline;
    const leave = visitSwarmOf(this.driver.session, service);
    try {
      this.#waitUntil(`${service ?? 'every service'} to converge`, isConverged, limit, {
        restart: restartUnder(this.#swarm, service, isFinal),
        never: () => convergenceBlocker(this.#swarm, service),
        lacking: () => blockingTaskError(this.#swarm, service, (name) => this.converged(name)),
      });
    } finally {
      leave();
    }
    this.driver.context.recorder?.converged(service, limit);
  }

  /**
   * Waits until the managers report a node with this status. A restarting node counts as `ready` only when it
   * is back.
   */
  untilNode<T extends string>(name: string, status: NodeState, limit: Duration<T> | '2m' = '2m'): void {
    this.check([name]);
    checkNodeState('the state of a node', status);
    const current = () => this.nodes().find((node) => node.name === name)?.status;
    const never = () => nodeBlocker(this.#swarm, name, status);
    this.#waitUntil(`node ${name} to be ${status}`, () => current() === status, limit, {
      never,
      lacking: () => `it is ${current() ?? 'not in the swarm'}`,
      restart: restartOfNode(this.#swarm, name, status),
    });
    this.#warnIfStale({ kind: 'nodes', nodes: [{ name, status }] });
  }

  /** Waits until the update status of a service has this state. */
  untilUpdate<T extends string>(
    service: string,
    state: UpdateState,
    limit: Duration<T> | '10m' = '10m',
  ): void {
    checkUpdateState('the state of an update', state);
    const current = () => this.updateStatus(service)?.state;
    const never = () =>
      leaderBlocker(this.#swarm) ??
      pausedUpdateBlocker(this.inspect(service), state) ??
      finishedUpdateBlocker(current(), state);
    const lacking = () => (current() === undefined ? 'no update has started' : `it is ${current()}`);
    this.#waitUntil(`the update of ${service} to be ${state}`, () => current() === state, limit, {
      never,
      lacking,
    });
  }
}
