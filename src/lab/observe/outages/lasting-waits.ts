// Describes why a service stays down. A `Wait` (phases.ts) is something that a service waits for during an outage, such
// as a node or a restart. The waits in this file are *lasting*: they do not end by themselves. Each names the flag of
// the service that is to blame, if there is one. A *bad release* is a spec whose tasks fail even without any fault.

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

/** The wait of a task without a node. For a bad release it names no flag, because another node would not help. */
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

/** The flag that excludes the available nodes. Names the constraints last, and only if some node is usable. */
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

/** Whether any usable node reaches the registry, and so could start the task if it had no constraints. */
function hasSpareNode({ swarm, state }: ServiceScope): boolean {
  return state
    .list('node')
    .some((node) => !isUnusable(node) && !swarm.world.isCut(hostOf(swarm, node), registryHost));
}

function constraintSetting(constraints: readonly string[]): Setting {
  return constraints.length === 0 ? {} : { setting: '--constraint', value: constraints.join(', ') };
}

/** The wait of a service that wants too few tasks. For example, a global service wants one only per suitable node. */
export function tooFewWantedWait({ spec: { mode, task } }: Service, outages: readonly Outage[]): LastingWait {
  const [awaited] = outages.find(({ state }) => state !== 'drained' && state !== 'paused')?.machines ?? [];
  if (awaited !== undefined) return { kind: 'machine', awaited, isLasting: true };
  if (mode.kind === 'global' || mode.kind === 'global-job')
    return { kind: 'too few nodes', isLasting: true, ...constraintSetting(task.placement.constraints) };
  const replicas = mode.kind === 'replicated' ? mode.replicas : mode.totalCompletions;
  return { kind: 'replicas', isLasting: true, setting: '--replicas', value: String(replicas) };
}

/** The wait of a task that is not restarted. For a bad release it names no flag, because a restart would not help. */
export function restartWait(scope: ServiceScope, task: Task, { by, policy }: RestartRefusal): LastingWait {
  if (hasFailedByOwnFault(scope, task)) return { kind: 'not restarted', isLasting: true };
  const setting: Setting =
    by === 'condition'
      ? { setting: '--restart-condition', value: policy.condition }
      : { setting: '--restart-max-attempts', value: String(policy.maxAttempts) };
  return { kind: 'not restarted', isLasting: true, ...setting };
}

/** The wait of a slot whose tasks keep ending in the same way, and whose next task has the same spec, or undefined. */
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

/** The flag that ends each task of a crash loop, or else the flag that has prevented a rollback. */
function loopSetting(scope: ServiceScope, slot: Slot, loss: Loss): Setting {
  const { kind, task } = loss;
  const { limits } = task.spec;
  if (kind === 'out of memory' && limits.memoryBytes > 0)
    return { setting: '--limit-memory', value: formatBytes(limits.memoryBytes) };
  if (loss.kind === 'unhealthy' && loss.shortStartPeriod !== undefined)
    return { setting: '--health-start-period', value: loss.shortStartPeriod / second };
  return kind === 'dependency' ? {} : rollbackSetting(scope, slot);
}

/**
 * The wait of a service whose update has stopped. If a fault made the task fail, the wait names the flag for the
 * maximum failure ratio. Otherwise it names no flag, because a bad release would exceed any ratio.
 */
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

/** The flag that has kept the updater from rolling back. Empty unless a single flag is to blame. */
function rollbackSetting(scope: ServiceScope, slot: Slot): Setting {
  const verdict = whyNoRollback(scope, [slot]);
  if (verdict?.kind === 'exceeded') return { setting: '--update-failure-action', value: verdict.action };
  if (verdict?.action !== 'rollback' || verdict.kind === 'unwatched') return {};
  return verdict.kind === 'tolerated'
    ? { setting: verdict.limit.flag, value: verdict.limit.value }
    : { setting: '--update-monitor', value: verdict.monitor / second };
}
