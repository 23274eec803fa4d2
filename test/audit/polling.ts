// Reads the state of a world four times a second, and after each change. It imports only the simulation, and none of the observers that it
// is compared with.

import type { SwarmState } from '../../src/simulation/cluster/swarm-view.ts';
import { millisecond, second } from '../../src/simulation/model/duration.ts';
import { TaskState, taskStateName } from '../../src/simulation/model/state.ts';
import { readClock } from '../../src/simulation/sim/clock.ts';
import { reader } from '../../src/simulation/store/store.ts';

export const pollSeconds = 0.25;

export type Snapshot = ReturnType<typeof snapshotOf>;

/** The managers that have won an election, even if they do not act as the leader yet. */
function electedOf(swarm: SwarmState): readonly string[] {
  return swarm.managers().flatMap(([host, { raft }]) => (raft.role === 'leader' ? host : []));
}

/** In place of the name of a service. The update is then that of web. */
export const everyService = '';

/** @param at microseconds; no event may come between it and the state of the world */
export function snapshotOf(swarm: SwarmState, service = 'web', at = swarm.world.now) {
  const { world } = swarm;
  const state = swarm.state();
  const record = state?.findByName('service', service);
  const nodes = state?.list('node') ?? [];
  const managers = swarm.managers();
  const members = Math.max(0, ...managers.map(([, manager]) => manager.members.size));
  const voters = managers.map(([host]) => host).filter((host) => !world.isPaused(host));
  const isLinked = (a: string, b: string) => a === b || !(world.isCut(a, b) || world.isCut(b, a));
  const reachesMajority = (host: string) =>
    voters.includes(host) && 2 * voters.filter((other) => isLinked(host, other)).length > members;
  const leader = swarm.leader();
  const leaderState = managers.flatMap(([host, { store }]) => (host === leader ? reader(store) : [])).at(0);
  const hosts = world.hostNames();
  const machines = hosts.map((name) => {
    const memory = swarm.memoryOf(name);
    const node = nodes.findLast(({ description }) => description?.hostname === name);
    const isFrozen = world.isPaused(name);
    const hasEngine = memory !== undefined && memory.shutdown === undefined;
    const isCut = voters.some((manager) => !isLinked(name, manager));
    const hasSession = memory?.agent?.session.phase === 'open';
    return {
      name,
      isOn: world.isUp(name),
      isFrozen,
      hasEngine,
      isCut,
      hasClosedPort: world.isClosed(name, '4789/udp'),
      isConnected: hasEngine && hasSession && !isFrozen && isLinked(name, leader ?? name),
      status: node?.status.state,
      /** After two forced new clusters, `status` is that of whichever has written last. */
      statusAtLeader: (leaderState ?? state)?.get('node', node?.id ?? '')?.status.state,
      availability: node?.spec.availability,
      labels: node?.spec.labels,
      role: node?.spec.role,
    };
  });
  const containers = hosts.flatMap((machine) => {
    const memory = swarm.memoryOf(machine);
    const now = readClock(world.hostOf(machine).clock, at);
    return [...(memory?.daemon.containers.values() ?? [])]
      .filter(({ config }) => service === everyService || config.name.startsWith(`${service}.`))
      .map(({ taskId, config, phase, behaviour, startedAt, health, paused, stopping, lacks, ...rest }) => {
        const runs = phase === 'running' && !world.isPaused(machine);
        const age = now - startedAt;
        const listens = runs && lacks === undefined && (age < 0 || age >= (behaviour.serves?.after ?? 0));
        const until = behaviour.health?.kind === 'passes' ? behaviour.health.until : undefined;
        const hangs =
          runs && (paused !== undefined || health.hungAt !== undefined || age >= (until ?? Infinity));
        const local = memory?.agent?.tasks.get(taskId)?.task;
        const isHealthy =
          runs && local !== undefined && !paused && ['none', 'healthy'].includes(health.status);
        const isStopping = stopping !== undefined;
        const serves =
          isHealthy && listens && !hangs && !isStopping && local?.status.state === TaskState.Running;
        const { exitCode, outOfMemory, signals } = rest;
        const facts = {
          probes: rest.probes.log.length,
          runs,
          listens,
          hangs,
          isHealthy,
          isStopping,
          serves,
          isPaused: paused !== undefined,
        };
        const end = { exitCode, outOfMemory, wasSignalled: signals.length > 0 };
        return {
          taskId,
          machine,
          image: config.image,
          phase,
          health: health.status,
          lacks,
          service: config.name.split('.')[0],
          slot: config.name.split('.')[1],
          hasStarted: startedAt !== 0,
          /** The named volumes of its machine that it has been started with. */
          volumes: config.mounts.flatMap(({ type, source }) =>
            type === 'volume' && source !== '' && startedAt !== 0 ? source : [],
          ),
          ...facts,
          ...end,
        };
      });
  });
  const stored = service === everyService ? state?.list('task') : state?.tasksOfService(record?.id ?? '');
  const tasks = (stored ?? []).map((task) => {
    const machine = state?.get('node', task.nodeId)?.description?.hostname ?? '';
    const [state_, desired] = [task.status.state, task.desiredState].map(taskStateName);
    const name = `${task.serviceAnnotations.name}.${task.slot || machine}`;
    const isOutdated = record !== undefined && task.specVersion !== record.specVersion;
    return { id: task.id, name, machine, state: state_, desired, error: task.status.err, isOutdated };
  });
  const registry = hosts.map((host) => world.configOf(host)).find(({ role }) => role === 'registry');
  return {
    /** In seconds. */
    at: at / second,
    /** It was taken after a change, in addition to the regular ones. */
    isExtra: false,
    leader,
    elected: electedOf(swarm),
    hasMajority: voters.some(reachesMajority),
    hasQuorum: leader !== undefined && reachesMajority(leader),
    machines,
    nodes: nodes.length,
    /** The entries of all leaders. A machine that has joined again has two. */
    listedNodes: managers.flatMap(([host, { raft, store }]) =>
      raft.role === 'leader'
        ? reader(store)
            .list('node')
            .map(({ id, description, status }) => `${host} ${id} ${description?.hostname} ${status.state}`)
        : [],
    ),
    containers,
    tasks,
    update: (service === everyService ? state?.findByName('service', 'web') : record)?.updateStatus?.state,
    spec: record?.spec,
    isRegistryDown: registry?.role === 'registry' && registry.state.down,
  };
}

/**
 * Returns a list that grows while the world runs.
 * @param from seconds
 * @param interval the seconds between two regular polls
 */
export function poll(swarm: SwarmState, from: number, service = 'web', interval = pollSeconds): Snapshot[] {
  const snapshots: Snapshot[] = [];
  let next = Math.ceil(from * 1000) * millisecond;
  let [version, changedAt, hasChanged] = ['', 0, false];
  swarm.world.watch({
    event: ({ at }) => {
      if (hasChanged && snapshots.length > 0)
        snapshots.push({ ...snapshotOf(swarm, service, changedAt), isExtra: true });
      for (; next < at; next += interval * second) snapshots.push(snapshotOf(swarm, service, next));
    },
    // Some states last only for a moment, such as a container that exits at once, or a leader that steps down.
    handled: ({ at, kind, body }) => {
      const before = version;
      version = `${electedOf(swarm)} ${Math.max(0, ...swarm.managers().map(([, { store }]) => store.version))}`;
      [changedAt, hasChanged] = [
        at,
        kind === 'fault' || body.kind === 'agent.container' || version !== before,
      ];
    },
  });
  return snapshots;
}

/** Polls are taken before each event, so they end early once all machines are off. */
export function withPollsUntilNow(snapshots: readonly Snapshot[], swarm: SwarmState): readonly Snapshot[] {
  const now = snapshotOf(swarm);
  const last = snapshots.at(-1)?.at ?? now.at;
  const length = Math.floor((now.at - last) / pollSeconds);
  return [...snapshots, ...Array.from({ length }, (_, i) => ({ ...now, at: last + (i + 1) * pollSeconds }))];
}

export function between(snapshots: readonly Snapshot[], from: number, to: number): readonly Snapshot[] {
  return snapshots.filter(({ at }) => at >= from && at <= to);
}

export interface Period {
  readonly from: number;
  readonly to: number;
  readonly isOver: boolean;
  /** Whether it has gone on after a short run. */
  readonly isLoop?: boolean;
}

/**
 * The periods in which `holds` is false.
 * @param isTurn whether the change between two states is the crash of a container in a loop. If the condition has held
 * for under 30 s before it, the previous outage goes on
 */
export function outagesIn(
  snapshots: readonly Snapshot[],
  holds: (snapshot: Snapshot) => boolean,
  isTurn: (before: Snapshot, after: Snapshot, last: Period) => boolean,
): readonly Period[] {
  const periods: { from: number; to: number; isOver: boolean; isLoop?: boolean }[] = [];
  for (const [i, snapshot] of snapshots.entries()) {
    const { at } = snapshot;
    const last = periods.at(-1);
    if (holds(snapshot)) {
      if (last?.isOver === false) Object.assign(last, { to: at, isOver: true });
    } else if (
      last &&
      (!last.isOver || (at - last.to < 30 && isTurn(snapshots[i - 1] ?? snapshot, snapshot, last)))
    )
      Object.assign(last, { to: at, isOver: false, isLoop: last.isLoop || last.isOver });
    else periods.push({ from: at, to: at, isOver: false });
  }
  return periods;
}

/** The share of the time for which a test is true. */
export function shareOf(states: readonly Snapshot[], test: (state: Snapshot) => boolean): number {
  const regular = states.filter(({ isExtra }) => !isExtra);
  const sample = regular.length >= 4 ? regular : states;
  return sample.filter(test).length / sample.length;
}
