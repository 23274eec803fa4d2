// Whether a task still matches its service (R-O12 to R-O19). This decides which tasks an update replaces.

import { defaultEndpointSpec } from '../../model/defaults.ts';
import { equalData } from '../../model/equal.ts';
import type { Service, Task } from '../../model/objects.ts';
import type { TaskSpec } from '../../model/spec.ts';
import { TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import { meetsConstraints } from './placement.ts';

/**
 * True when `task` must be replaced to bring `service` up to date (R-O12 to R-O17). `reader` must know the
 * task's node.
 */
export function isDirty(reader: Reader, service: Service, task: Task): boolean {
  if (task.specVersion === service.specVersion) return false;
  const wanted = service.spec.task;
  // Only the placement has changed, and the task's node still fits. SwarmKit compares only the task spec
  // here, so it misses a port that the same update publishes (R-O14, R-O15).
  if (
    !equalData(wanted.placement, task.spec.placement) &&
    equalData(wanted, { ...task.spec, placement: wanted.placement })
  ) {
    const node = task.nodeId === '' ? undefined : reader.get('node', task.nodeId);
    if (node !== undefined && meetsConstraints(wanted.placement.constraints, node)) return false;
  }
  const spec = pulled(task) ? withPullOptionsOf(wanted, task.spec) : task.spec;
  return (
    !equalData(wanted, spec) ||
    isEndpointSpecAddedOrDropped(service, task) ||
    !equalData(service.spec.endpoint ?? defaultEndpointSpec, task.endpoint?.spec ?? defaultEndpointSpec)
  );
}

/**
 * Whether the service has gained or lost its endpoint spec since the task was created. A task from a saved session may
 * lack `lacksEndpointSpec`, so a loss counts only if the previous spec had an endpoint spec.
 */
function isEndpointSpecAddedOrDropped({ spec, previousSpec }: Service, { lacksEndpointSpec }: Task): boolean {
  if (lacksEndpointSpec) return spec.endpoint !== undefined;
  return spec.endpoint === undefined && previousSpec?.endpoint !== undefined;
}

/** Whether the task's image has been pulled, so that registry credentials no longer matter (R-O16). */
function pulled(task: Task): boolean {
  return (
    task.desiredState <= TaskState.Running &&
    task.status.state >= TaskState.Ready &&
    task.status.state <= TaskState.Running
  );
}

function withPullOptionsOf(wanted: TaskSpec, spec: TaskSpec): TaskSpec {
  if (spec.container.registryAuth === wanted.container.registryAuth) return spec;
  return { ...spec, container: { ...spec.container, registryAuth: wanted.container.registryAuth } };
}
