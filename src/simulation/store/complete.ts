// Builds stored records from the writer's fields and `meta`. Fields are set one by one in a fixed order, so
// that the records of a kind have few hidden classes in the JavaScript engine, which makes reading them fast.

import type { Kind, Meta, Records, Task, TaskStatus } from '../model/objects.ts';

/** For each kind, builds a new record, not frozen yet. Fields that are undefined may be omitted. */
export const completeRecord: {
  readonly [K in Kind]: (fields: Omit<Records[K], 'meta'>, meta: Meta) => Records[K];
} = {
  cluster: (fields, meta) => Object.assign({}, fields, { meta }),
  config: (fields, meta) => Object.assign({}, fields, { meta }),
  network: (fields, meta) => Object.assign({}, fields, { meta }),
  node: (fields, meta) => Object.assign({}, fields, { meta }),
  secret: (fields, meta) => Object.assign({}, fields, { meta }),
  service: (fields, meta) => Object.assign({}, fields, { meta }),
  task: completeTask,
  volume: (fields, meta) => Object.assign({}, fields, { meta }),
};

type Writable<R> = { -readonly [F in keyof R]: R[F] };

/**
 * Tasks are the most numerous records and the most often written. Copying them field by field costs a third
 * of a general copy.
 */
function completeTask(fields: Omit<Task, 'meta'>, meta: Meta): Writable<Task> {
  const task: Writable<Task> = {
    id: fields.id,
    meta,
    annotations: fields.annotations,
    serviceAnnotations: fields.serviceAnnotations,
    serviceId: fields.serviceId,
    slot: fields.slot,
    nodeId: fields.nodeId,
    spec: fields.spec,
    desiredState: fields.desiredState,
    status: fields.status,
    networks: fields.networks,
    assignedGenericResources: fields.assignedGenericResources,
  };
  // All optional fields of a task; a test checks that none is missing.
  if (fields.specVersion !== undefined) task.specVersion = fields.specVersion;
  if (fields.endpoint !== undefined) task.endpoint = fields.endpoint;
  if (fields.volumes !== undefined) task.volumes = fields.volumes;
  if (fields.jobIteration !== undefined) task.jobIteration = fields.jobIteration;
  if (fields.logDriver !== undefined) task.logDriver = fields.logDriver;
  if (fields.lacksEndpointSpec) task.lacksEndpointSpec = true;
  return task;
}

/** A copy of a task with another status, not frozen. */
export function withStatus(task: Task, status: TaskStatus): Task {
  const copy = completeTask(task, task.meta);
  copy.status = status;
  return copy;
}
