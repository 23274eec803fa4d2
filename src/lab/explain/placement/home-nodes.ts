// Finds the nodes on which a service has run. They have its data, so a suggested fix should return the service to them.

import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { shouldRun } from '../../observe/converged.ts';
import type { RunRecord } from '../record.ts';

/** The tasks of a service that have run, in the order of their last report as running. */
export function tasksThatRan(record: RunRecord, serviceId: string): readonly Task[] {
  return record
    .changesOf('task')
    .flatMap(({ event }) => (event.action === 'update' ? event.after : []))
    .filter(
      (task) => task.serviceId === serviceId && task.status.state === TaskState.Running && shouldRun(task),
    );
}

/** The listed nodes on which a service has run, except those that a change of its own constraints has excluded. */
export function homeNodes(record: RunRecord, { id, spec }: Service): readonly Node[] {
  const tasks = tasksThatRan(record, id);
  const { constraints } = spec.task.placement;
  return (record.state()?.list('node') ?? []).filter((node) => {
    const earlier = tasks.findLast(({ nodeId }) => nodeId === node.id)?.spec.placement.constraints;
    return (
      earlier !== undefined &&
      meetsConstraints(
        constraints.filter((each) => !earlier.includes(each)),
        node,
      )
    );
  });
}
