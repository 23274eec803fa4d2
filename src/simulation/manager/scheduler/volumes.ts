// Scheduling of cluster (CSI) volumes: which exist and which tasks use them on which node; which volume a
// mount gets; and which are unpublished from a node (R-S40 to R-S44). Plain data. It follows SwarmKit even
// where that behaves oddly.

import type { Node, Task, Volume, VolumeAttachment } from '../../model/objects.ts';
import type { Labels, Mount } from '../../model/spec.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import { inMapOrder, type MapOrder } from '../../sim/map-order.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';
import type { Transaction } from '../../store/transaction.ts';

interface VolumeUse {
  readonly nodeId: string;
  readonly readOnly: boolean;
}

interface VolumeInfo {
  /** The volume as it was first known: later updates are ignored (R-S41). */
  readonly volume: Volume;
  /** The tasks that use the volume, by task ID. */
  readonly uses: Map<string, VolumeUse>;
}

/** The cluster volumes, by volume ID. */
export type Volumes = Map<string, VolumeInfo>;

/** The cluster volumes that a task needs. */
export interface VolumeDemand {
  readonly mounts: readonly Mount[];
  readonly volumes: Volumes;
}

/** All volumes that the plugin has created, with the tasks that use them (R-S3). */
export function loadVolumes(store: Reader): Volumes {
  const volumes: Volumes = new Map();
  for (const volume of store.list('volume')) putVolume(volumes, volume);
  if (volumes.size === 0) return volumes;
  for (const task of store.list('task')) {
    const { state } = task.status;
    if (state > TaskState.Pending && !isTerminal(state)) reserveVolumes(volumes, task);
  }
  return volumes;
}

/**
 * Applies an update of a volume; other events are ignored.
 * @returns whether a task may fit now that did not fit before
 */
export function handleVolumeEvent(
  volumes: Volumes,
  event: StoreEvent & { readonly kind: 'volume' },
): boolean {
  return event.action === 'update' && putVolume(volumes, event.after);
}

function putVolume(volumes: Volumes, volume: Volume): boolean {
  if (volume.pluginVolumeId === '') return false;
  if (volumes.has(volume.id)) return true;
  volumes.set(volume.id, { volume, uses: new Map() });
  return true;
}

/** The mounts of a task that need a cluster volume; undefined when none does. */
export function volumeDemandOf(task: Task, store: Reader, volumes?: Volumes): VolumeDemand | undefined {
  const mounts = task.spec.container.mounts.filter(({ type }) => type === 'cluster');
  if (mounts.length === 0) return undefined;
  if (volumes !== undefined) return { mounts, volumes };
  return { mounts, volumes: volumesWithout(loadVolumes(store), task.id) };
}

/**
 * The volumes without the uses of one task, so that the task does not block itself when its placement is
 * evaluated again.
 */
export function volumesWithout(volumes: Volumes, taskId: string): Volumes {
  return new Map(
    [...volumes].map(([id, { volume, uses }]) => {
      const others = new Map(uses);
      others.delete(taskId);
      return [id, { volume, uses: others }];
    }),
  );
}

/** The filter: one mount that can be satisfied is enough (R-S31, R-S43). */
export function hasVolume({ mounts, volumes }: VolumeDemand, node: Node): boolean {
  return mounts.some((mount) => findVolume(volumes, volumes.values(), mount, node) !== undefined);
}

const none: readonly VolumeAttachment[] = [];

/**
 * Chooses a volume for every mount of a task on a node, or returns the source of the first mount without one.
 * Reserves nothing.
 */
export function chooseVolumes(
  demand: VolumeDemand | undefined,
  task: Task,
  node: Node,
  order: MapOrder,
): { readonly attachments: readonly VolumeAttachment[] } | { readonly missing: string } {
  if (demand === undefined) return { attachments: none };
  const { mounts, volumes } = demand;
  const attachments: VolumeAttachment[] = [];
  let missing: string | undefined;
  for (const { source, target, readOnly } of mounts) {
    const found = findVolume(volumes, inMapOrder(volumes.values(), order), { source, readOnly }, node);
    if (found === undefined) {
      missing = source;
      break;
    }
    // Reserved while the others are chosen, because two mounts of a task can conflict.
    found.uses.set(task.id, { nodeId: node.id, readOnly });
    attachments.push({ volumeId: found.volume.id, source, target });
  }
  releaseVolumes(volumes, task.id);
  return missing === undefined ? { attachments } : { missing };
}

/** Chooses volumes for a queued task and reserves them. If one is missing, the task gets none (R-S43). */
export function attachVolumes(
  demand: VolumeDemand | undefined,
  task: Task,
  node: Node,
  order: MapOrder,
): readonly VolumeAttachment[] {
  if (demand === undefined) return none;
  const chosen = chooseVolumes(demand, task, node, order);
  if ('missing' in chosen) return none;
  reserveVolumes(demand.volumes, { ...task, nodeId: node.id, volumes: chosen.attachments });
  return chosen.attachments;
}

function reserveVolumes(volumes: Volumes, task: Task): void {
  for (const { volumeId, source, target } of task.volumes ?? none) {
    const { mounts } = task.spec.container;
    const mount = mounts.find((each) => each.source === source && each.target === target);
    if (mount === undefined) continue;
    const { readOnly } = mount;
    volumes.get(volumeId)?.uses.set(task.id, { nodeId: task.nodeId, readOnly });
  }
}

export function releaseVolumes(volumes: Volumes, taskId: string): void {
  for (const { uses } of volumes.values()) uses.delete(taskId);
}

/**
 * Writes that volumes must be published to a node (R-S27). False, with nothing written, when one is gone or
 * not active.
 */
export function requestPublish(
  tx: Transaction,
  attachments: readonly VolumeAttachment[],
  nodeId: string,
): boolean {
  if (attachments.some(({ volumeId }) => tx.get('volume', volumeId)?.spec.availability !== 'active')) {
    return false;
  }
  for (const { volumeId } of attachments) {
    const published = tx.get('volume', volumeId)?.publish.some((status) => status.nodeId === nodeId);
    if (published === true) continue;
    tx.update('volume', volumeId, (draft) => {
      draft.publish.push({ nodeId, state: 'pending-publish' });
    });
  }
  return true;
}

/**
 * Writes that volumes must be unpublished from the nodes where no task uses them, as far as the scheduler
 * knows (R-S30, R-S44).
 */
export function freeVolumes(volumes: Volumes, tx: Transaction): 'done' | 'again' {
  for (const [id, { uses }] of volumes) {
    const used = new Set([...uses.values()].map(({ nodeId }) => nodeId));
    const free = tx
      .get('volume', id)
      ?.publish.filter(({ nodeId, state }) => state === 'published' && !used.has(nodeId));
    if (free === undefined || free.length === 0) continue;
    if (tx.full) return 'again';
    tx.update('volume', id, (draft) => {
      for (const status of draft.publish) {
        if (status.state === 'published' && !used.has(status.nodeId)) status.state = 'pending-node-unpublish';
      }
    });
  }
  return 'done';
}

/**
 * `group:` names a group of volumes, any other source the newest volume of that name (R-S40).
 * @param inOrder the same volumes, in the order in which the members of a group are tried
 */
function findVolume(
  volumes: Volumes,
  inOrder: Iterable<VolumeInfo>,
  { source, readOnly }: Pick<Mount, 'source' | 'readOnly'>,
  node: Node,
): VolumeInfo | undefined {
  if (!source.startsWith('group:')) {
    const named = [...volumes.values()].findLast(({ volume }) => volume.spec.name === source);
    return named !== undefined && fits(named, readOnly, node) ? named : undefined;
  }
  const group = source.slice('group:'.length);
  for (const info of inOrder) if (info.volume.spec.group === group && fits(info, readOnly, node)) return info;
  return undefined;
}

/** Whether a volume's availability, access mode and topology allow a mount on a node (R-S42). */
function fits({ volume, uses }: VolumeInfo, readOnly: boolean, node: Node): boolean {
  const { availability, scope, sharing, driver } = volume.spec;
  if (availability !== 'active') return false;
  const users = [...uses.values()];
  if (scope === 'single' && users.some(({ nodeId }) => nodeId !== node.id)) return false;
  if (sharing === 'none' && users.length > 0) return false;
  if (sharing === 'onewriter' && !readOnly && users.some((use) => !use.readOnly)) return false;
  if (sharing === 'readonly' && !readOnly) return false;
  const topology = node.description?.csi?.find(({ plugin }) => plugin === driver)?.topology;
  return isWithin(topology, volume.accessible ?? []);
}

/**
 * True when one side has no topology, or when the node has all segments of one of the volume's accessible
 * topologies.
 */
function isWithin(topology: Labels | undefined, accessible: readonly Labels[]): boolean {
  if (topology === undefined || accessible.length === 0) return true;
  const nodeSegments = new Map(topology);
  return accessible.some((segments) => segments.every(([key, value]) => nodeSegments.get(key) === value));
}
