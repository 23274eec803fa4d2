// The waits of a task that do not end by themselves, each with the setting that has made it endless.

import { registryHost } from '../../../simulation/cluster/shape.ts';
import type { RestartRefusal } from '../../../simulation/cluster/waits.ts';
import { isUnusable } from '../../../simulation/manager/orchestrator/placement.ts';
import { rejectionsIn } from '../../../simulation/manager/scheduler/filter.ts';
import { second } from '../../../simulation/model/duration.ts';
import { formatBytes } from '../../../simulation/model/encoding/size.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import type { Loss, Outage, ServiceCount, StoppedUpdate } from '../cause/cause.ts';
import { busyHostPort } from '../cause/host-port.ts';
import { isLostToFault, isPeriodic } from '../cause/losses.ts';
import { hasFailedByOwnFault, whyNoRollback } from '../cause/no-rollback.ts';
import { gapOf } from '../cause/obstacles.ts';
import { hostOf } from '../cause/outages.ts';
import type { ServiceScope, Slot } from '../cause/slots.ts';
import type { Wait } from './phases.ts';

type Setting = Pick<Wait, 'setting' | 'value'>;
type LastingWait = Omit<Wait, 'slot' | 'id'>;

/** Another node would not help a release that fails by itself, so the placement is named only for other tasks. */
export function nodeWait(scope: ServiceScope, task: Task): LastingWait {
  const isBadRelease = scope.state
    .tasksOfService(task.serviceId)
    .some(
      (each) =>
        each.slot === task.slot && each.specVersion === task.specVersion && hasFailedByOwnFault(scope, each),
    );
  const setting = isBadRelease ? {} : placementSetting(scope, task);
  return { kind: 'no node', isLasting: true, since: task.meta.createdAt, ...setting };
}

/** The demand that excludes the available nodes. A constraint counts only if no allowed node is available. */
function placementSetting(scope: ServiceScope, task: Task): Setting {
  const { placement, reservations } = task.spec;
  const filters = rejectionsIn(task.status.err).map(({ filter }) => filter);
  const nodes = scope.swarm.leadership()?.reactors?.scheduler.nodes.values() ?? [];
  if (filters.includes('resources')) {
    const { memoryBytes, nanoCpus, generic } = reservations;
    if (generic[0] !== undefined) return { setting: '--generic-resource', value: generic[0].kind };
    return [...nodes].some((node) => node.memoryBytes < memoryBytes)
      ? { setting: '--reserve-memory', value: formatBytes(memoryBytes) }
      : { setting: '--reserve-cpu', value: String(nanoCpus / 1e9) };
  }
  if (filters.includes('max replicas'))
    return { setting: '--replicas-max-per-node', value: String(placement.maxReplicas) };
  const port = filters.includes('host ports') ? busyHostPort(task, nodes) : undefined;
  if (port) return { setting: '--publish', value: `mode=host,published=${port.split('/')[1]}` };
  const isConstrained = filters.includes('constraints') && !filters.includes('platform');
  return isConstrained && hasSpareNode(scope) ? constraintSetting(placement.constraints) : {};
}

/** Whether a node could start the task without its constraints. A manager that is cut off could not pull the image. */
function hasSpareNode({ swarm, state }: ServiceScope): boolean {
  return state
    .list('node')
    .some((node) => !isUnusable(node) && !swarm.world.isCut(hostOf(swarm, node), registryHost));
}

function constraintSetting(constraints: readonly string[]): Setting {
  return constraints.length === 0 ? {} : { setting: '--constraint', value: constraints.join(', ') };
}

/** A global service wants a task for each suitable node, so none is pending. */
export function tooFewWantedWait({ spec: { mode, task } }: Service, outages: readonly Outage[]): LastingWait {
  const [awaited] = outages.find(({ state }) => state !== 'drained' && state !== 'paused')?.machines ?? [];
  if (awaited !== undefined) return { kind: 'machine', awaited, isLasting: true };
  if (mode.kind === 'global' || mode.kind === 'global-job')
    return { kind: 'too few nodes', isLasting: true, ...constraintSetting(task.placement.constraints) };
  const replicas = mode.kind === 'replicated' ? mode.replicas : mode.totalCompletions;
  return { kind: 'replicas', isLasting: true, setting: '--replicas', value: String(replicas) };
}

/** A restart would not help a release that fails by itself, so the policy is named only for other tasks. */
export function restartWait(scope: ServiceScope, task: Task, { by, policy }: RestartRefusal): LastingWait {
  if (hasFailedByOwnFault(scope, task)) return { kind: 'not restarted', isLasting: true };
  const setting: Setting =
    by === 'condition'
      ? { setting: '--restart-condition', value: policy.condition }
      : { setting: '--restart-max-attempts', value: String(policy.maxAttempts) };
  return { kind: 'not restarted', isLasting: true, ...setting };
}

/** Undefined unless the tasks of the slot keep ending in one way, and its next task has the same spec. */
export function crashLoopWait(scope: ServiceScope, slot: Slot): LastingWait | undefined {
  const { task, loss, obstacle } = gapOf(scope, slot) ?? {};
  if (loss === undefined || loss.times < 2 || loss.task.specVersion !== task?.specVersion) return undefined;
  if (obstacle?.kind === 'not restarted' || task === undefined || isPeriodic(loss)) return undefined;
  // The restart policy has yet to decide whether there is a second restart.
  if (loss.times === 2 && loss.task.id === task.id) return undefined;
  const first = slot[slot.findIndex(({ id }) => id === loss.task.id) + loss.times - 1] ?? loss.task;
  const loop = {
    isLasting: true,
    attempt: task.id,
    since: first.meta.createdAt,
    lastFailure: loss.task.meta.createdAt,
  } as const;
  if (loss.kind === 'registry') return { kind: 'registry', ...loop };
  const isClean = loss.kind === 'exit' && loss.code === 0;
  return { kind: 'crash loop', ...loop, ...(isClean && { isClean }), ...loopSetting(scope, slot, loss) };
}

/** The setting that ends each task, or else the one that leaves a bad release in place. */
function loopSetting(scope: ServiceScope, slot: Slot, loss: Loss): Setting {
  const { kind, task } = loss;
  const { limits } = task.spec;
  if (kind === 'out of memory' && limits.memoryBytes > 0)
    return { setting: '--limit-memory', value: formatBytes(limits.memoryBytes) };
  if (loss.kind === 'unhealthy' && loss.shortStartPeriod !== undefined)
    return { setting: '--health-start-period', value: loss.shortStartPeriod / second };
  return kind === 'dependency' ? {} : rollbackSetting(scope, slot);
}

/** The ratio counts if a fault has failed the task. A release that fails by itself would exceed any ratio. */
export function stoppedUpdateWait({ service, loss, failure }: StoppedUpdate & ServiceCount): LastingWait {
  const isFault = loss !== undefined && isLostToFault(loss);
  const limit = isFault && failure && { setting: failure.limit.flag, value: failure.limit.value };
  return {
    kind: 'update stopped',
    isLasting: true,
    state: service.updateStatus?.state ?? 'paused',
    ...limit,
  };
}

/** The setting that alone has kept the updater from rolling back. */
function rollbackSetting(scope: ServiceScope, slot: Slot): Setting {
  const verdict = whyNoRollback(scope, [slot]);
  if (verdict?.kind === 'exceeded') return { setting: '--update-failure-action', value: verdict.action };
  if (verdict?.action !== 'rollback' || verdict.kind === 'unwatched') return {};
  return verdict.kind === 'tolerated'
    ? { setting: verdict.limit.flag, value: verdict.limit.value }
    : { setting: '--update-monitor', value: verdict.monitor / second };
}
