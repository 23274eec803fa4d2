// The limit on the tasks of a whole swarm. It belongs to the simulator: SwarmKit has none.

import { CallFailure } from '../../model/failure.ts';
import { sizeLimits } from '../../model/limits.ts';
import { omissionText } from '../../model/not-simulated.ts';
import type { ServiceSpec } from '../../model/spec.ts';
import type { Reader } from '../../store/reader.ts';
import { meetsConstraints } from '../orchestrator/placement.ts';

/**
 * Rejects a change that adds tasks beyond the limit. A change that adds no tasks is always accepted, even if the global
 * tasks of new nodes have taken the swarm beyond the limit.
 * @param reader the state with the change
 * @param before undefined for a new service
 */
export function checkTaskLimit(reader: Reader, before: ServiceSpec | undefined, after: ServiceSpec): void {
  if (desiredTasks(reader, after) <= (before === undefined ? 0 : desiredTasks(reader, before))) return;
  const total = reader.list('service').reduce((sum, { spec }) => sum + desiredTasks(reader, spec), 0);
  if (total <= sizeLimits.tasks) return;
  const limit = {
    id: 'task-limit',
    what: `swarmlab simulates at most ${sizeLimits.tasks} tasks in a swarm, and service ${after.name} would make it ${total}`,
    remedy: 'scale down or remove a service',
  };
  throw new CallFailure('InvalidArgument', omissionText(limit, ': '), limit);
}

function desiredTasks(reader: Reader, { mode, task }: ServiceSpec): number {
  if (mode.kind === 'replicated') return mode.replicas;
  if (mode.kind === 'replicated-job') return mode.totalCompletions;
  return reader.list('node').filter((node) => meetsConstraints(task.placement.constraints, node)).length;
}
