// A reference implementation of the scheduler's filters: why a node cannot run a task, computed from the
// store alone (R-S31). It is slow and simple, and shares little code with the scheduler, so that the two do
// not have the same bugs.

import { matches, usableConstraints } from '../../model/constraint.ts';
import { lookupLabel } from '../../model/labels.ts';
import type { Node, Task } from '../../model/objects.ts';
import { isMeantToRun } from '../orchestration/slots.ts';

/** In the wording of the scheduler's error message, and in the order of its filters. */
export const placementBlockers = [
  'not available for new tasks',
  'insufficient resources',
  'scheduling constraints not satisfied',
  'host-mode port already in use',
  'max replicas per node limit exceed',
] as const;

/**
 * The first filter that rejects `task` on a node that already has `nodeTasks`. Plugins, platforms, generic
 * resources and volumes are not considered.
 */
export function findBlocker(
  task: Task,
  node: Node,
  nodeTasks: readonly Task[],
): (typeof placementBlockers)[number] | undefined {
  if (!isSchedulable(node)) return 'not available for new tasks';
  const { reservations, placement } = task.spec;
  const lacks = (resource: 'nanoCpus' | 'memoryBytes'): boolean =>
    nodeTasks.reduce((sum, { spec }) => sum + spec.reservations[resource], reservations[resource]) >
    (node.description?.resources[resource] ?? 0);
  if (reservations.nanoCpus + reservations.memoryBytes > 0 && (lacks('nanoCpus') || lacks('memoryBytes')))
    return 'insufficient resources';
  if (!meetsConstraints(node, placement.constraints)) return 'scheduling constraints not satisfied';
  if (hostPorts(task).some((port) => nodeTasks.some((other) => hostPorts(other).includes(port))))
    return 'host-mode port already in use';
  if (placement.maxReplicas === 0) return undefined;
  const replicas = nodeTasks.filter((other) => other.serviceId === task.serviceId && isMeantToRun(other));
  return replicas.length >= placement.maxReplicas ? 'max replicas per node limit exceed' : undefined;
}

export function isSchedulable({ status, spec }: Node): boolean {
  return status.state === 'ready' && spec.availability === 'active';
}

/** Label values are compared ignoring case, and a missing label counts as empty (R-C5). */
export function meetsConstraints(node: Node, constraints: readonly string[]): boolean {
  return usableConstraints(constraints).every((constraint) => {
    const { field, label, value, operator } = constraint;
    const actual = lookupLabel(node.spec.labels, label) ?? '';
    if (field !== 'node label' || /\P{ASCII}/u.test(actual + value)) return matches([constraint], node);
    return (actual.toLowerCase() === value.toLowerCase()) === (operator === '==');
  });
}

/** The host-mode ports, each formatted like `tcp/8080`. Ports that the node picks itself never collide. */
export function hostPorts({ endpoint }: Task): string[] {
  return (endpoint?.ports ?? [])
    .filter(({ publishMode, publishedPort }) => publishMode === 'host' && publishedPort !== 0)
    .map(({ protocol, publishedPort }) => `${protocol}/${publishedPort}`);
}
