// Finds what the machine of a failed task lacks, and which machines have it. Many outages begin when a task moves to a
// machine without a file, an image, credentials or memory. For missing labels, see obstacles.ts.

import type { Container } from '../../../simulation/agent/container.ts';
import { findImage, imageIdOf } from '../../../simulation/agent/local-images.ts';
import { exceedsMemoryLimit, statedBytes } from '../../../simulation/agent/memory.ts';
import { needsLogin } from '../../../simulation/agent/registry.ts';
import { hasPath } from '../../../simulation/cluster/daemon/volumes.ts';
import { registryHost } from '../../../simulation/cluster/shape.ts';
import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import type { NodeMemory } from '../../../simulation/cluster/types.ts';
import { behaviourOf } from '../../../simulation/model/images/image-behaviour.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import { diskContent } from '../../../simulation/sim/disk.ts';
import { byDescending } from '../../base/order.ts';
import { compareStrings } from '../../base/wording.ts';
import { shouldRun } from '../converged.ts';
import { isSameSlot } from '../same-slot.ts';
import { findUnpushed, isNeverPushed, type UnpushedImage } from '../unpushed.ts';
import { containerOf, machineOf, type ServiceScope } from './slots.ts';

export type Lack = { readonly machine: string } & (
  | (WithHolders & { readonly kind: 'path'; readonly path: string })
  | (WithHolders & { readonly kind: 'credentials' })
  | (WithHolders & { readonly kind: 'image'; readonly unpushed?: UnpushedImage })
  /** The user's own registry lacks the image, and no machine has built it. */
  | (WithHolders & { readonly kind: 'push' })
  /** `users`: the killed task, followed by the other tasks that should run on the machine, largest first. */
  | { readonly kind: 'memory'; readonly bytes: number; readonly users: readonly MemoryUser[] }
);

interface WithHolders {
  /** The machines that have the missing thing, even if they are off. For `credentials`, the thing is the image. */
  readonly holders: readonly string[];
}

export interface MemoryUser {
  readonly task: Task;
  readonly name: string;
  readonly bytes: number;
  /** The last task of its slot on another machine. */
  readonly earlier?: { readonly task: Task; readonly machine: string };
}

/** Undefined unless the task failed because its machine lacks something. */
export function lackOf(scope: ServiceScope, task: Task): Lack | undefined {
  const machine = machineOf(scope, task);
  if (machine === '') return undefined;
  const container = containerOf(scope, task);
  if (container?.outOfMemory) return memoryLack(scope, task, machine, container);
  const path = missingSourceOf(task);
  if (path !== undefined) return { kind: 'path', machine, path, holders: holdersOfPath(scope.swarm, path) };
  return task.status.err.startsWith('No such image: ') ? imageLack(scope.swarm, task, machine) : undefined;
}

/** The missing mount source that the task's error names, if any. */
export function missingSourceOf({ status: { err } }: Task): string | undefined {
  const found =
    /bind source path does not exist: (.*)$/.exec(err) ??
    /local volume: mount (.*?):.*no such file or directory$/.exec(err);
  return found?.[1];
}

export function holdersOfPath(swarm: SwarmState, path: string): readonly string[] {
  return holdersOf(swarm, (stored) => hasPath(stored, path));
}

function imageLack(swarm: SwarmState, { spec }: Task, machine: string): Lack | undefined {
  const { image, registryAuth } = spec.container;
  const registry = swarm.world.configOf(registryHost);
  const holders = holdersOf(swarm, ({ images }) => findImage(images, image) !== undefined);
  if (registry.role !== 'registry' || holders.includes(machine)) return undefined;
  const behaviour = behaviourOf(registry.images, machine, image);
  if (needsLogin(behaviour, registryAuth)) return { kind: 'credentials', machine, holders };
  const unpushed = findUnpushed(swarm.world, image);
  if (unpushed !== undefined) return { kind: 'image', machine, holders, unpushed };
  if (isNeverPushed(swarm.world, image)) return { kind: 'push', machine, holders };
  // Report no lack if the pull failed with a scripted error or because the registry was down. Those explain more.
  return holders.length > 0 && isMissingInRegistry(swarm, machine, image)
    ? { kind: 'image', machine, holders }
    : undefined;
}

/** Whether a pull fails even while the registry is up. */
export function isMissingInRegistry({ world }: SwarmState, machine: string, image: string): boolean {
  const registry = world.configOf(registryHost);
  const pull = registry.role === 'registry' ? behaviourOf(registry.images, machine, image).pull : undefined;
  return pull?.kind === 'denied' || pull?.kind === 'unknown';
}

type StoredData = Pick<NodeMemory, 'volumes' | 'images'>;

function holdersOf(swarm: SwarmState, has: (stored: StoredData) => boolean): readonly string[] {
  const { world } = swarm;
  return world
    .hostNames()
    .filter(
      (host) => world.configOf(host).role === 'node' && has(swarm.memoryOf(host) ?? onDisk(swarm, host)),
    )
    .sort(compareStrings);
}

function onDisk({ world }: SwarmState, host: string): StoredData {
  const stored: StoredData = { volumes: new Map(), images: new Map() };
  for (const record of diskContent(world.hostOf(host).disk).flatMap(([, records]) => records)) {
    if (record.kind === 'volume') stored.volumes.set(record.name, new Map(record.entries));
    if (record.kind === 'image') stored.images.set(imageIdOf(record.image.digest), record.image);
  }
  return stored;
}

function memoryLack(scope: ServiceScope, task: Task, machine: string, killed: Container): Lack | undefined {
  const { swarm, state } = scope;
  const daemon = swarm.memoryOf(machine)?.daemon;
  if (!daemon || killed.behaviour.run?.kind === 'out-of-memory' || exceedsMemoryLimit(daemon, killed))
    return undefined;
  // Count tasks that wait to start too, because tasks that OOM-kill each other in turn seldom run at the same time.
  const others = state
    .tasksOfNode(task.nodeId)
    .filter((each) => shouldRun(each) && !isSameSlot(each, task))
    .flatMap((each) => {
      const container = containerOf(scope, each);
      return container && statedBytes(container) > 0 ? memoryUser(scope, each, container) : [];
    })
    .sort(byDescending(({ bytes }) => bytes));
  const bytes = state.get('node', task.nodeId)?.description?.resources.memoryBytes ?? 0;
  return { kind: 'memory', machine, bytes, users: [memoryUser(scope, task, killed), ...others] };
}

function memoryUser(scope: ServiceScope, task: Task, container: Container): MemoryUser {
  const [earlier] = scope.state
    .tasksOfService(task.serviceId)
    .filter((each) => isSameSlot(each, task) && ![task.nodeId, ''].includes(each.nodeId))
    .filter(({ meta }) => meta.createdAt < task.meta.createdAt)
    .sort(byDescending(({ meta }) => meta.createdAt));
  const from = earlier && machineOf(scope, earlier);
  return {
    task,
    name: taskName(task, machineOf(scope, task)),
    bytes: statedBytes(container),
    ...(from && { earlier: { task: earlier, machine: from } }),
  };
}
