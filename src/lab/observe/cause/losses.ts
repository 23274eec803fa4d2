// Determines a task's "loss": why it ended or was told to stop. The reason comes from the orchestrator and the agent,
// as long as they still have it in memory (cluster/waits.ts).

import { registryHost } from '../../../simulation/cluster/shape.ts';
import {
  missedDependency,
  stopReasonOf,
  wasKilled,
  wouldHavePassed,
} from '../../../simulation/cluster/waits.ts';
import { defaultRestartDelay } from '../../../simulation/model/defaults.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { shouldRun } from '../converged.ts';
import { rolloutOf } from '../quiescence.ts';
import type { Loss } from './cause.ts';
import { isMissingInRegistry, lackOf } from './lacks.ts';
import { hasLeft, hostOf, outagesOf } from './outages.ts';
import {
  containerOf,
  hasEndedByItself,
  healthTestOf,
  isStoppedWithEngine,
  machineOf,
  type ServiceScope,
} from './slots.ts';

/** Why the first task in the list has ended. The rest are the older tasks of its slot, newest first. */
export function lossOf(scope: ServiceScope, [task, ...older]: readonly Task[]): Loss | undefined {
  if (task === undefined) return undefined;
  const { state, err } = task.status;
  const hasSameEnding = ({ status, specVersion }: Task) =>
    status.state === state && status.err === err && specVersion === task.specVersion;
  const hasEnded = hasEndedByItself(task);
  const firstDifferent = older.findIndex((each) => !hasSameEnding(each));
  const base = { task, times: hasEnded ? 1 + (firstDifferent < 0 ? older.length : firstDifferent) : 1 };
  const container = containerOf(scope, task);
  if (!hasEnded) {
    const reason = stopReasonOf(scope.swarm, task.id);
    if (reason === 'new leader') return { ...base, kind: reason, leader: scope.swarm.leader() ?? '' };
    if (reason === 'update') return updateLoss(scope, task);
    const loss = machineLoss(scope, task) ?? faultLoss(scope, task);
    if (loss !== undefined) return loss;
    // The leader that knew the reason is gone, so infer an update from the task's outdated spec.
    if (!shouldRun(task) && !equalData(task.spec, scope.service.spec.task)) return updateLoss(scope, task);
    if (!shouldRun(task) || container === undefined)
      return { ...base, kind: 'given up', machine: machineOf(scope, task) };
  }
  const fault = faultLoss(scope, task);
  if (fault?.why === 'restart') return fault;
  if (container?.refusal !== undefined) return { ...base, kind: 'refusal', refusal: container.refusal };
  // Ask the container: if it was stopped as unhealthy, it may exit with 0, and its task then has no error.
  if (container?.health.status === 'unhealthy') {
    const check = wouldHavePassed(container) ? container.healthCheck : undefined;
    const early = check && { shortStartPeriod: check.startPeriod };
    return { ...base, kind: 'unhealthy', ...healthTestOf(task, container), ...early, lacks: container.lacks };
  }
  const lack = lackOf(scope, task);
  if (container?.outOfMemory)
    return lack ? { ...base, kind: 'lack', lack } : { ...base, kind: 'out of memory' };
  if (container !== undefined && wasKilled(container)) return { task, times: 1, kind: 'killed' };
  const address = container && missedDependency(container);
  if (address !== undefined) return { ...base, kind: 'dependency', address };
  const removed = removedFile(scope, task);
  if (removed !== undefined) return { ...base, kind: 'removed file', ...removed };
  if (
    state === TaskState.Rejected &&
    container === undefined &&
    machineOf(scope, task) !== '' &&
    lacksRegistry(scope, task)
  )
    return { ...base, kind: 'registry', before: lossOf(scope, older.slice(base.times - 1)) };
  if (lack !== undefined) return { ...base, kind: 'lack', lack };
  return hasEnded && err !== ''
    ? { ...base, kind: 'error', error: err }
    : { ...base, kind: 'exit', code: container?.exitCode ?? 0 };
}

function updateLoss({ service }: ServiceScope, task: Task): Loss {
  const name = rolloutOf(service);
  // A rollback does not stop the tasks of the spec to which it returns.
  const isOfEarlierUpdate = name === 'rollback' && equalData(task.spec, service.spec.task);
  return {
    kind: 'update',
    task,
    times: 1,
    ...(!isOfEarlierUpdate && { by: { name, config: service.spec[name] } }),
  };
}

/** Whether the program is a periodic job: it exits with 0, and its restart delay is above the default. */
export function isPeriodic(loss: Loss): boolean {
  return (
    loss.kind === 'exit' && loss.code === 0 && (loss.task.spec.restart?.delay ?? 0) > defaultRestartDelay
  );
}

/** False if the task has ended because of its image or its settings, or through an update. */
export function isLostToFault({ kind }: Loss): boolean {
  return kind === 'machine' || kind === 'given up' || kind === 'killed';
}

/** Returns a loss if a fault of its machine has ended the task, even if that machine is back. */
export function faultLoss(scope: ServiceScope, task: Task): Extract<Loss, { kind: 'given up' }> | undefined {
  const { swarm } = scope;
  const machine = machineOf(scope, task);
  const reason = stopReasonOf(swarm, task.id);
  const memory = machine === '' ? undefined : swarm.memoryOf(machine);
  const local = memory?.agent?.tasks.get(task.id);
  // An engine that is still starting has yet to read its tasks from the disk.
  const isUnread = memory !== undefined && local === undefined && task.status.state === TaskState.Running;
  const hasRestarted = local?.wasInterrupted === true || (isUnread && shouldRun(task));
  const why = reason === 'node down' || reason === 'drain' ? reason : hasRestarted && 'restart';
  return why ? { kind: 'given up', task, times: 1, machine, why } : undefined;
}

/** Returns a loss if the task's node has left or is unavailable. A paused node keeps its tasks. */
export function machineLoss(scope: ServiceScope, task: Task): Loss | undefined {
  const { swarm, state } = scope;
  if (task.nodeId === '') return undefined;
  if (isStoppedWithEngine(scope, task))
    return {
      kind: 'machine',
      task,
      times: 1,
      outages: [{ state: 'stopped', machines: [machineOf(scope, task)] }],
    };
  const node = state.get('node', task.nodeId);
  if (node === undefined || hasLeft(swarm, hostOf(swarm, node), node.id))
    return { kind: 'node left', task, times: 1 };
  const outages = outagesOf(swarm, [node]).filter((outage) => outage.state !== 'paused');
  return outages.length === 0 ? undefined : { kind: 'machine', task, times: 1, outages };
}

function lacksRegistry(scope: ServiceScope, task: Task): boolean {
  const { swarm } = scope;
  const registry = swarm.world.configOf(registryHost);
  const hasPulled = swarm.memoryOf(machineOf(scope, task))?.agent?.tasks.get(task.id)?.pull === 'ended';
  const isDown = registry.role === 'registry' && registry.state.down;
  return (
    hasPulled && isDown && !isMissingInRegistry(swarm, machineOf(scope, task), task.spec.container.image)
  );
}

function removedFile({ state }: ServiceScope, { spec: { container } }: Task) {
  const files = [
    ...container.secrets.map(({ id, name }) => ({ file: 'secret', id, name }) as const),
    ...container.configs.map(({ id, name }) => ({ file: 'config', id, name }) as const),
  ];
  const missing = files.find(({ file, id }) => state.get(file, id) === undefined);
  return missing && { file: missing.file, name: missing.name };
}
