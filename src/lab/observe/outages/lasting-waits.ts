// The waits of a task that do not end by themselves, each with the setting that has made it endless.

import { wouldHavePassed } from '../../../simulation/cluster/waits.ts';
import { rejectionsIn } from '../../../simulation/manager/scheduler/filter.ts';
import { defaultUpdateConfig, defaultUpdateMonitor } from '../../../simulation/model/defaults.ts';
import { second } from '../../../simulation/model/duration.ts';
import { formatBytes } from '../../../simulation/model/encoding/size.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import type { Loss, StoppedUpdate } from '../cause/cause.ts';
import { isLostToFault } from '../cause/losses.ts';
import { whyNoRollback } from '../cause/no-rollback.ts';
import { gapOf } from '../cause/obstacles.ts';
import { containerOf, type ServiceScope, type Slot } from '../cause/slots.ts';
import type { Phase, Wait } from './phases.ts';

type Setting = Pick<Phase, 'setting' | 'value'>;
type LastingWait = Pick<Wait, 'kind' | 'isLasting' | 'setting' | 'value'>;

export function nodeWait(scope: ServiceScope, task: Task): LastingWait {
  return { kind: 'no node', isLasting: true, ...placementSetting(scope, task) };
}

/** The demand that excludes the available nodes. A constraint counts only if no allowed node is available. */
function placementSetting({ swarm }: ServiceScope, { status, spec, endpoint }: Task): Setting {
  const { placement, reservations } = spec;
  const filters = rejectionsIn(status.err).map(({ filter }) => filter);
  if (filters.includes('resources')) {
    const { memoryBytes, nanoCpus, generic } = reservations;
    if (generic[0] !== undefined) return { setting: '--generic-resource', value: generic[0].kind };
    const nodes = [...(swarm.leadership()?.reactors?.scheduler.nodes.values() ?? [])];
    return nodes.some((node) => node.memoryBytes < memoryBytes)
      ? { setting: '--reserve-memory', value: formatBytes(memoryBytes) }
      : { setting: '--reserve-cpu', value: String(nanoCpus / 1e9) };
  }
  if (filters.includes('max replicas'))
    return { setting: '--replicas-max-per-node', value: String(placement.maxReplicas) };
  const port = endpoint?.ports.find(({ publishMode }) => publishMode === 'host');
  if (filters.includes('host ports') && port)
    return { setting: '--publish', value: `mode=host,published=${port.publishedPort}` };
  return filters.includes('platform') ? {} : constraintSetting(placement.constraints);
}

function constraintSetting(constraints: readonly string[]): Setting {
  return constraints.length === 0 ? {} : { setting: '--constraint', value: constraints.join(', ') };
}

/** A global service wants a task for each suitable node. */
export function tooFewWantedWait({ spec: { mode, task } }: Service): LastingWait {
  if (mode.kind === 'global' || mode.kind === 'global-job')
    return { kind: 'no node', isLasting: true, ...constraintSetting(task.placement.constraints) };
  const replicas = mode.kind === 'replicated' ? mode.replicas : mode.totalCompletions;
  return { kind: 'replicas', isLasting: true, setting: '--replicas', value: String(replicas) };
}

export function restartWait({ spec }: Task): LastingWait {
  const { condition = 'any', maxAttempts = 0 } = spec.restart ?? {};
  const setting =
    maxAttempts > 0 && condition !== 'none'
      ? { setting: '--restart-max-attempts', value: String(maxAttempts) }
      : { setting: '--restart-condition', value: condition };
  return { kind: 'not restarted', isLasting: true, ...setting };
}

/** Undefined unless the tasks of the slot keep ending in one way, and its next task has the same spec. */
export function crashLoopWait(scope: ServiceScope, slot: Slot): LastingWait | undefined {
  const { task, loss } = gapOf(scope, slot) ?? {};
  if (loss === undefined || loss.times < 2 || loss.task.specVersion !== task?.specVersion) return undefined;
  if (loss.kind === 'registry') return { kind: 'registry', isLasting: true };
  return { kind: 'crash loop', isLasting: true, ...loopSetting(scope, slot, loss) };
}

/** The setting that ends each task, or else the one that leaves a bad release in place. */
function loopSetting(scope: ServiceScope, slot: Slot, { kind, task }: Loss): Setting {
  const { limits } = task.spec;
  if (kind === 'out of memory' && limits.memoryBytes > 0)
    return { setting: '--limit-memory', value: formatBytes(limits.memoryBytes) };
  const container = containerOf(scope, task);
  if (kind === 'unhealthy' && container?.healthCheck && wouldHavePassed(container))
    return { setting: '--health-start-period', value: container.healthCheck.startPeriod / second };
  return kind === 'dependency' ? {} : rollbackSetting(scope, slot);
}

/** The ratio counts if a fault has failed the task. A release that fails by itself would exceed any ratio. */
export function stoppedUpdateWait({ loss, failure }: StoppedUpdate): LastingWait {
  const isFault = loss !== undefined && isLostToFault(loss);
  const ratio = isFault &&
    failure && { setting: '--update-max-failure-ratio', value: String(failure.maxFailureRatio) };
  return { kind: 'update stopped', isLasting: true, ...ratio };
}

/** The setting that has kept the updater from rolling back. */
function rollbackSetting(scope: ServiceScope, slot: Slot): Setting {
  const { failureAction, monitor, maxFailureRatio } = scope.service.spec.update ?? defaultUpdateConfig;
  switch (whyNoRollback(scope, [slot])) {
    case 'action':
      return { setting: '--update-failure-action', value: failureAction };
    case 'monitor':
      return { setting: '--update-monitor', value: (monitor ?? defaultUpdateMonitor) / second };
    case 'ratio':
      return { setting: '--update-max-failure-ratio', value: maxFailureRatio.toFixed(2) };
    default:
      return {};
  }
}
