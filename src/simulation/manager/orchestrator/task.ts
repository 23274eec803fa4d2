// Creating tasks and raising their desired state, for the orchestrators. A task's spec, slot and node never
// change afterwards; a restart creates a new task (R-O4).

import { defaultClusterSpec } from '../../model/defaults.ts';
import type { Service, Task } from '../../model/objects.ts';
import type { LogDriver } from '../../model/spec.ts';
import { TaskState } from '../../model/state.ts';
import { fullTaskName } from '../../model/task-name.ts';
import type { Reader } from '../../store/reader.ts';
import type { Transaction } from '../../store/transaction.ts';

/**
 * Where a task belongs: a slot of a replicated service (1, 2, ...) or job (0, 1, ...) with an empty node ID,
 * or a node of a global service or job with slot 0.
 */
export interface Place {
  readonly slot: number;
  readonly nodeId: string;
}

/** The desired state of a started task: complete for a job's task, running for all others (R-O59). */
export function startedDesiredState({ jobIteration }: Pick<Task, 'jobIteration'>): TaskState {
  return jobIteration === undefined ? TaskState.Running : TaskState.Complete;
}

/**
 * Creates a task from the current service (R-O10). A task of a job belongs to the job's current iteration
 * (R-O59).
 */
export function createTask(
  tx: Transaction,
  id: string,
  service: Service,
  place: Place,
  desiredState: TaskState,
): Task {
  const { spec, specVersion, jobStatus } = service;
  const logDriver = spec.task.logDriver ?? defaultLogDriver(tx);
  const serviceAnnotations = { name: spec.name, labels: spec.labels };
  return tx.create('task', {
    id,
    annotations: { name: fullTaskName({ ...place, id, serviceAnnotations }), labels: [] },
    serviceAnnotations,
    serviceId: service.id,
    slot: place.slot,
    nodeId: place.nodeId,
    spec: spec.task,
    specVersion,
    desiredState,
    status: { state: TaskState.New, timestamp: tx.now, message: 'created', err: '' },
    ...(spec.endpoint
      ? { endpoint: { spec: spec.endpoint, ports: [], virtualIps: [] } }
      : { lacksEndpointSpec: true }),
    networks: [],
    assignedGenericResources: [],
    ...(jobStatus && { jobIteration: jobStatus.iteration }),
    ...(logDriver && { logDriver }),
  });
}

/** The cluster's log driver for tasks whose service names none. */
function defaultLogDriver(reader: Reader): LogDriver | undefined {
  return reader.findByName('cluster', defaultClusterSpec.name)?.spec.taskLogDriver;
}

/**
 * Raises a task's desired state, which never goes down (R-O2).
 * @returns false when the task is gone or already has this desired state or a later one
 */
export function raiseDesired(tx: Transaction, taskId: string, desiredState: TaskState): boolean {
  const task = tx.get('task', taskId);
  if (task === undefined || task.desiredState >= desiredState) return false;
  tx.assign('task', taskId, { desiredState });
  return true;
}
