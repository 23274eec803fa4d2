// Detects quiescence: the swarm will not change any more by itself. Faults may still be active.

import type { Container } from '../../simulation/agent/container.ts';
import { longestCheckTime } from '../../simulation/agent/proxy/health.ts';
import type { ProxyState } from '../../simulation/agent/proxy/state.ts';
import { slowestTicks } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import type { Program } from '../../simulation/container/state.ts';
import { mainSession } from '../../simulation/container/system.ts';
import { isConnected } from '../../simulation/manager/peers.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import type { Node, Service, Task } from '../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../simulation/model/state.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import type { Reader } from '../../simulation/store/reader.ts';
import { countReachedMembers, reachesManager } from './blockers.ts';
import { hasStarted, servicePrograms } from './programs.ts';
import { ContainerTracker } from './running.ts';

/**
 * Longer than the managers need to notice a silent node (three heartbeats of 5 s), and than an agent's
 * longest backoff.
 */
export const quietPeriod = 30 * second;

/** A command that sleeps longer than this, such as `sleep 1d`, only keeps its container alive. */
const longestSleep = 15 * minute;

export class Quiescence {
  readonly #swarm: Swarm;
  readonly #awaitsExitsFrom: number;
  #checkedAt = Number.NEGATIVE_INFINITY;
  #isReached = false;
  #versions = '';
  #quietSince: number;
  /** The virtual time by which every command that was sleeping at the last change has woken up, and may exit. */
  #wakeAt = 0;
  #updatedTasks = 0;
  #busySince: number;
  #outlook: { readonly key: string; readonly willAct: () => boolean } | undefined;

  /**
   * @param awaitsExitsFrom a virtual time. A container that will later exit or turn unhealthy by itself counts as a
   * pending change only if it started at or after this time.
   */
  constructor(swarm: Swarm, awaitsExitsFrom = Number.NEGATIVE_INFINITY) {
    this.#swarm = swarm;
    this.#awaitsExitsFrom = awaitsExitsFrom;
    this.#quietSince = swarm.world.now;
    this.#busySince = swarm.world.now;
  }

  /** Continues in a copy of the swarm. */
  copyTo(swarm: Swarm): Quiescence {
    const copy = new Quiescence(swarm, this.#awaitsExitsFrom);
    [copy.#checkedAt, copy.#isReached, copy.#versions] = [this.#checkedAt, this.#isReached, this.#versions];
    [copy.#quietSince, copy.#busySince] = [this.#quietSince, this.#busySince];
    [copy.#wakeAt, copy.#updatedTasks] = [this.#wakeAt, this.#updatedTasks];
    return copy;
  }

  /** Whether nothing has changed or been pending for the quiet period. Ask at least once per virtual second. */
  isReached(): boolean {
    const { now } = this.#swarm.world;
    if (now >= this.nextCheckAt) {
      this.#checkedAt = now;
      this.#isReached = this.#check(now);
    }
    return this.#isReached;
  }

  /** The virtual time before which `isReached` repeats its answer. */
  get nextCheckAt(): number {
    return this.#checkedAt + second;
  }

  /** For how long the swarm has had no scheduled fault and no update that advances, in microseconds. */
  get withoutProgressFor(): number {
    return this.#swarm.world.now - this.#busySince;
  }

  #willManagersAct(state: Reader, versions: string): boolean {
    const swarm = this.#swarm;
    const key = `${versions} ${swarm.changes}`;
    // Do not use the cached result while a manager joins, because it can vote before any commit or change shows it.
    if (this.#outlook?.key !== key || swarm.machines.some(({ name }) => swarm.memoryOf(name)?.joining))
      this.#outlook = { key, willAct: outlookOf(swarm, state) };
    return this.#outlook.willAct();
  }

  #check(now: number): boolean {
    const swarm = this.#swarm;
    const state = swarm.state();
    const pause = this.#followUpdates(state, now);
    const versions = `${swarm.world.struck} ${swarm.allManagers().map(([, { store }]) => store.version)}`;
    const containers = containersOfAwakeMachines(swarm);
    const awaited = containers.filter(({ startedAt }) => startedAt >= this.#awaitsExitsFrom);
    const isPending =
      versions !== this.#versions ||
      swarm.hasScheduledInputs ||
      containers.some(isChanging) ||
      awaited.some(isSetToFail) ||
      isProgramStarting(swarm) ||
      (state !== undefined && this.#willManagersAct(state, versions));
    this.#versions = versions;
    if (isPending) {
      this.#quietSince = now;
      this.#wakeAt = lastWakeup(awaited, now);
    }
    const quietFor = now - this.#quietSince;
    return (
      quietFor >= quietPeriod + pause &&
      // A leader without a quorum steps down only after up to two election timeouts.
      quietFor >= 2 * slowestTicks(swarm.machines).electionTick * second + pause &&
      now > this.#wakeAt + second &&
      quietFor > balancerCatchUpTime(swarm) &&
      containers.every((container) => hasCaughtUp(container, quietFor))
    );
  }

  /** Records the progress of updates, and returns the longest time for which any of them may pause. */
  #followUpdates(state: Reader | undefined, now: number): number {
    let pause = 0;
    let updatedTasks = 0;
    for (const service of state?.list('service').filter(isUpdating) ?? []) {
      pause = Math.max(pause, longestPause(service));
      for (const task of state?.tasksOfService(service.id) ?? [])
        if (task.specVersion === service.specVersion && task.desiredState <= TaskState.Running)
          updatedTasks += 1;
    }
    if (updatedTasks !== this.#updatedTasks || this.#swarm.hasScheduledInputs) this.#busySince = now + pause;
    this.#updatedTasks = updatedTasks;
    return pause;
  }
}

function containersOfAwakeMachines(swarm: Swarm): readonly Container[] {
  const containers: Container[] = [];
  for (const { name } of swarm.machines) {
    const agent = swarm.world.isPaused(name) ? undefined : swarm.memoryOf(name)?.agent;
    if (agent !== undefined) for (const container of agent.containers.values()) containers.push(container);
  }
  return containers;
}

function lastWakeup(containers: readonly Container[], now: number): number {
  return containers
    .flatMap(({ commands }) => [...(commands?.table.processes.values() ?? [])])
    .map(({ waiting }) => waiting?.until ?? 0)
    .reduce((latest, until) => (until > now + longestSleep ? latest : Math.max(latest, until)), 0);
}

/** A health check notices a change only at its next run. */
function hasCaughtUp({ proxy, healthCheck: check }: Container, quietFor: number): boolean {
  if (proxy !== undefined && quietFor <= catchUpTime(proxy)) return false;
  return check === undefined || quietFor >= check.interval + check.timeout;
}

/** A proxy learns of a change at its next poll, and then checks the new backends. The 5 s let requests show it. */
function catchUpTime(proxy: ProxyState): number {
  return (proxy.settings?.interval ?? 0) + longestCheckTime(proxy) + 5 * second;
}

/** An external load balancer drops or takes back a backend only after several checks in a row. */
function balancerCatchUpTime({ world }: Swarm): number {
  const times = world.hostNames().map((name) => {
    const config = world.configOf(name);
    if (config.role !== 'load-balancer') return 0;
    return Math.max(config.rise, config.fall) * config.checkEvery + config.timeout + 5 * second;
  });
  return Math.max(0, ...times);
}

export function isUpdating({ updateStatus }: Service): boolean {
  return updateStatus?.state === 'updating' || updateStatus?.state === 'rollback_started';
}

/** Which settings of a service govern the replacement of its tasks now (R-O73). */
export function rolloutOf({ updateStatus }: Service): 'update' | 'rollback' {
  return updateStatus?.state.startsWith('rollback') ? 'rollback' : 'update';
}

/** After its last delay, an update monitors the new tasks for at least as long as that delay. */
function longestPause({ spec, updateStatus }: Service): number {
  const { delay = 0, monitor = 0 } = (updateStatus?.state === 'updating' ? spec.update : spec.rollback) ?? {};
  return delay + Math.max(monitor, delay);
}

/** The managers that can vote, and reach a majority. */
export function electableManagers(swarm: Swarm): ReturnType<Swarm['managers']> {
  return swarm
    .managers()
    .filter(([host, { members }]) => countReachedMembers(swarm, host) >= majority(members.size))
    .filter(([host]) => !swarm.world.isPaused(host));
}

/**
 * Looks for changes that may take longer than the quiet period: reconnects, elections, missed heartbeats, restart
 * delays, pulls. The returned function reads the leader and the connections, which change without a fault or commit.
 */
function outlookOf(swarm: Swarm, state: Reader): () => boolean {
  const electable = electableManagers(swarm);
  if (electable.length === 0) return () => false;
  const hosts = electable.map(([host]) => host);
  const links = electable.flatMap(([host, manager]) =>
    [...manager.members.values()]
      .filter(({ host: peer }) => hosts.includes(peer) && reachesManager(swarm, host, peer))
      .map(({ raftId }) => ({ manager, raftId })),
  );
  const isBusy =
    state.list('node').some((node) => willBeMarkedDown(swarm, node, hosts)) ||
    state.list('task').some(isStarting);
  return () =>
    isBusy ||
    !hosts.includes(swarm.leader() ?? '') ||
    links.some(({ manager, raftId }) => !isConnected(manager, raftId));
}

function willBeMarkedDown(swarm: Swarm, { status, description }: Node, managers: readonly string[]): boolean {
  if (status.state !== 'ready') return status.state === 'unknown';
  const host = swarm.machines.find(({ name }) => name === description?.hostname)?.name;
  if (host === undefined) return false;
  const isSilent =
    swarm.memoryOf(host)?.agent === undefined ||
    swarm.world.isPaused(host) ||
    isInOtherSwarm(swarm.world, host);
  return isSilent || !managers.some((manager) => reachesManager(swarm, host, manager));
}

function isStarting({ desiredState, status: { state } }: Task): boolean {
  if (desiredState > TaskState.Complete || isTerminal(state)) return false;
  return state >= TaskState.Assigned && state < TaskState.Running;
}

function isChanging({ phase, stopped, refusal, healthCheck, health }: Container): boolean {
  if (phase !== 'running') return phase === 'starting';
  return (
    stopped ||
    refusal !== undefined ||
    (healthCheck !== undefined && (health.failures > 0 || health.hungAt !== undefined))
  );
}

/** Whether the image's scripted behaviour will make a running container exit or become unhealthy. */
export function isSetToFail({ phase, healthCheck, behaviour: { run, health } }: Container): boolean {
  const turnsUnhealthy =
    healthCheck !== undefined && (health?.kind === 'never' || health?.until !== undefined);
  return phase === 'running' && (turnsUnhealthy || (run !== undefined && run.kind !== 'forever'));
}

/** A sleep that is longer than this counts as endless. */
const endlessSleep = 12 * 60 * minute;

/** Whether the command of a container does nothing but sleep for a limited time, outside a loop. */
export function sleepsBeforeExit({ commands }: Container, now: number): boolean {
  const programs = [...(commands?.table.processes.values() ?? [])]
    .filter(({ session }) => session === mainSession)
    .map(({ program }) => program);
  const willEnd = (program: Program): boolean => {
    if (program.kind === 'sleep') return program.until !== undefined && program.until < now + endlessSleep;
    return program.kind === 'shell' && program.stack.every(({ kind }) => kind !== 'while' && kind !== 'turn');
  };
  return programs.some(({ kind }) => kind === 'sleep') && programs.every(willEnd);
}

/** The managers do not see the startup of a service's program, which may be longer than the quiet period. */
function isProgramStarting(swarm: Swarm): boolean {
  const { world } = swarm;
  return [...servicePrograms(world).keys()].some((service) =>
    ContainerTracker.of(swarm)
      .list(service)
      .some((each) => !hasStarted(each, world)),
  );
}
