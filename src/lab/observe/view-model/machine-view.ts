// The view model of a machine: its node record, combined with what really runs on it.

import { backingAt, entriesAt } from '../../../simulation/cluster/daemon/volume-files.ts';
import { hasPath } from '../../../simulation/cluster/daemon/volumes.ts';
import type { NodeMemory, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { isInitialFile } from '../../../simulation/model/images/known-images.ts';
import type { Node, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { anonymousLabel } from '../../../simulation/model/volume-options.ts';
import { plainContainersOn } from '../plain-containers.ts';
import type { RunningContainer } from '../running.ts';
import type { DataStore } from './data-view.ts';
import { shortLine } from './object-view.ts';
import { isRecent, isShown, type StartWait, shouldRun, taskView } from './task-view.ts';
import type { MachineDetails, MachineViewModel, TaskViewModel, VolumeViewModel } from './view-model.ts';

export interface MachineFacts extends Pick<MachineViewModel, 'name' | 'swarm' | 'leads' | 'truth'> {
  readonly node: Node | undefined;
  /** The tasks that the managers have stored for its node. */
  readonly stored: readonly Task[];
  /** For a machine whose daemon does not run: its state just after a restart. */
  readonly memory: NodeMemory | undefined;
  readonly running: readonly RunningContainer[];
  readonly waits: ReadonlyMap<string, StartWait>;
  readonly details: MachineDetails | undefined;
  readonly dataStores: readonly DataStore[];
}

/** The cache key for `machineView`: while all of these values are unchanged, so is its result. */
export function machineKey(
  { swarm, leads, truth, node, stored, memory, running, waits, details, dataStores }: MachineFacts,
  world: SwarmWorld,
): readonly unknown[] {
  const { now } = world;
  let hash = 0;
  const mix = (value: number): void => {
    hash = (Math.imul(hash, 31) + value + 1) | 0;
  };
  for (const task of stored) if (isTerminal(task.status.state)) mix(Number(isShown(task, now)));
  if (memory?.agent !== undefined && memory.agent.tasks.size > 0) {
    for (const { task } of memory.agent.tasks.values()) {
      mix(task.status.state);
      if (isTerminal(task.status.state)) mix(Number(isRecent(task, now)));
    }
  }
  for (const { task, container, isHealthy } of running) {
    mix(container.pid);
    mix(Number(isHealthy) + 2 * Number(container.paused === undefined));
    mix(Number(isToldToStop(memory, task.id)));
    mix(container.health.failures);
  }
  for (const { startsAt = 0 } of waits.values()) mix(startsAt);
  if (memory !== undefined && memory.volumes.size > 0) {
    for (const { size } of memory.volumes.values()) mix(size);
    for (const { size } of world.shared.values()) mix(size);
  }
  const tasks = stored.length === 0 ? 0 : stored;
  const texts = [details && JSON.stringify(details), dataStores.length > 0 && JSON.stringify(dataStores)];
  return [swarm, leads, truth, node, tasks, roleOf(node, memory), hash, ...texts];
}

export function machineView(world: SwarmWorld, facts: MachineFacts): MachineViewModel {
  const { name, swarm, leads, truth, node, stored, memory, details } = facts;
  const labels = (node?.spec.labels ?? []).map(([key, value]) => (value === '' ? key : `${key}=${value}`));
  const reserved = reservedOn(node, stored);
  const volumes = volumesOn(world, facts);
  return {
    name,
    swarm,
    role: roleOf(node, memory),
    leads,
    truth,
    belief: node?.status.state,
    availability: node?.spec.availability ?? 'active',
    ...(labels.length > 0 && { labels }),
    ...(reserved && { reserved }),
    ...(volumes.length > 0 && { volumes }),
    ...details,
    tasks: tasksOn(world, facts),
  };
}

function roleOf(node: Node | undefined, memory: NodeMemory | undefined): MachineViewModel['role'] {
  return node?.role ?? memory?.identity?.role ?? (memory?.locked === undefined ? 'none' : 'manager');
}

/** Whether the agent has been told to stop a task, even if it has not signalled the container yet. */
function isToldToStop(memory: MachineFacts['memory'], taskId: string): boolean {
  const local = memory?.agent?.tasks.get(taskId);
  return (
    memory?.agent?.containers.get(taskId)?.stopping !== undefined ||
    (local !== undefined && !shouldRun(local.task))
  );
}

function tasksOn(
  world: SwarmWorld,
  { truth, node, stored, memory, running, waits }: MachineFacts,
): readonly TaskViewModel[] {
  const isDown = truth === 'off' || truth === 'stopped';
  const local = isDown ? undefined : memory?.agent?.tasks;
  // Prefer the agent's status. It is newer than the managers' record, which cannot change without a quorum.
  const known = stored.map((task) => {
    const status = local?.get(task.id)?.task.status;
    return status !== undefined && status.state > task.status.state ? { ...task, status } : task;
  });
  // A container outlives the record of its task if the agent has not learned of the removal.
  const ids = new Set(stored.map(({ id }) => id));
  const containers = new Map(running.map((each) => [each.task.id, each]));
  const unknown = running
    .filter(({ task }) => !ids.has(task.id))
    .map(({ task }) => (node === undefined ? task : { ...task, desiredState: TaskState.Remove }));
  return [...known, ...unknown]
    .filter(({ spec }) => spec.attachment === undefined)
    .sort((a, b) => a.meta.createdAt - b.meta.createdAt || a.slot - b.slot)
    .flatMap((task): readonly TaskViewModel[] => {
      // A task that was starting makes no progress without a daemon, or if it was given up before its agent got it.
      const isAbandoned = !shouldRun(task) && node?.status.state === 'down' && !local?.has(task.id);
      if ((isDown || isAbandoned) && !isTerminal(task.status.state))
        return [{ ...taskView(task), state: 'silent' }];
      const live = containers.get(task.id);
      const wait = task.status.state === TaskState.Ready ? waits.get(task.id) : undefined;
      if (live === undefined) return isShown(task, world.now) ? [{ ...taskView(task), ...wait }] : [];
      const digest = memory?.images.get(live.container.imageId)?.digest;
      return [taskView(task, { ...live, digest, isToldToStop: isToldToStop(memory, task.id) })];
    });
}

/** The resources reserved on a node. As in the scheduler, a task holds its reservation until it has ended. */
function reservedOn(node: Node | undefined, tasks: readonly Task[]): MachineViewModel['reserved'] {
  const total = node?.description?.resources;
  const active = tasks.filter(({ status }) => !isTerminal(status.state)).map(({ spec }) => spec.reservations);
  const nanoCpus = active.reduce((sum, each) => sum + each.nanoCpus, 0);
  const memoryBytes = active.reduce((sum, each) => sum + each.memoryBytes, 0);
  if (total === undefined || nanoCpus + memoryBytes === 0) return undefined;
  return { nanoCpus: [nanoCpus, total.nanoCpus], memoryBytes: [memoryBytes, total.memoryBytes] };
}

function volumesOn(
  world: SwarmWorld,
  { name: host, memory, running, dataStores }: MachineFacts,
): readonly VolumeViewModel[] {
  if (memory === undefined || memory.volumes.size === 0) return [];
  const plain = plainContainersOn(world, host).filter(({ phase }) => phase === 'running');
  const users = [...running.map(({ container }) => container), ...plain];
  const mounted = new Set(users.flatMap(({ mounts }) => mounts.map(({ source }) => source)));
  const volumes = [...memory.volumes.keys()].filter((name) => !isHostFolder(name));
  // A folder of the host is drawn only if a service has had data in it.
  const folders = dataStores.flatMap(({ name }) => (isHostFolder(name) && hasPath(memory, name) ? name : []));
  const storesByName = new Map(dataStores.map((store) => [store.name, store]));
  return [...volumes, ...folders].map((name) => {
    const backing = backingAt(memory, name);
    const entries = [...entriesAt(world, memory, name)];
    const written = entries.filter((file) => !isInitialFile(...file));
    const store = storesByName.get(name);
    const isStartedOver = store !== undefined && store.is !== 'home';
    const hasData = store?.standsForData || (isStartedOver ? written : entries).length > 0;
    return {
      name,
      ...(memory.volumeInfo.get(name)?.labels.some(([key]) => key === anonymousLabel) && {
        isAnonymous: true,
      }),
      inUse: mounted.has(name),
      hasData,
      ...(store && (hasData || isStartedOver) && { role: { is: store.is, owner: store.owner } }),
      ...(written.length > 0 && { files: filesOf(written) }),
      ...(backing.kind === 'share' && { share: backing.url }),
    };
  });
}

function isHostFolder(name: string): boolean {
  return name.startsWith('/');
}

const maxFiles = 2;

function filesOf(entries: readonly (readonly [string, string])[]): NonNullable<VolumeViewModel['files']> {
  return entries.slice(0, maxFiles).map(([name, text]) => {
    const content = shortLine(text);
    return { name, ...(content && { content }) };
  });
}
