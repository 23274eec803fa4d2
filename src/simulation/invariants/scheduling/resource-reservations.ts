// The scheduler never reserves more than a node has (R-S17, R-S18). This is checked only when a task is
// assigned, because a node may shrink later.

import { equalData } from '../../model/equal.ts';
import type { Node, Task } from '../../model/objects.ts';
import type { GenericResource } from '../../model/spec.ts';
import type { Invariant } from '../harness/invariant.ts';
import { newlyAssigned, occupiesNode, tasksOccupying } from './assigned-tasks.ts';

export const resourceReservations: Invariant = {
  id: 'scheduling/resource-reservations',
  name: 'the tasks on a node reserve no more resources than it has',
  watch(assert, { history }) {
    /** Nodes whose generic resources have changed. Resources released there no longer add up (R-G7). */
    const changed = new Set<string>();
    /** By node, what its tasks reserve. */
    const sums = new Map<string, { nanoCpus: number; memoryBytes: number }>();

    function count(task: Task, sign: 1 | -1): void {
      if (!occupiesNode(task) || !reserves(task)) return;
      const sum = sums.get(task.nodeId) ?? { nanoCpus: 0, memoryBytes: 0 };
      sum.nanoCpus += sign * task.spec.reservations.nanoCpus;
      sum.memoryBytes += sign * task.spec.reservations.memoryBytes;
      sums.set(task.nodeId, sum);
    }

    return {
      committed({ index, events }) {
        for (const event of events) {
          if (event.kind === 'task') {
            if (event.action !== 'create') count(event.before, -1);
            if (event.action !== 'remove') count(event.after, 1);
          } else if (
            event.kind === 'node' &&
            event.action === 'update' &&
            genericResourcesChanged(event.before, event.after)
          ) {
            changed.add(event.id);
          }
        }
        const reserving = newlyAssigned(events).filter(reserves);
        if (reserving.length === 0) return;
        const kinds = kindsOf(reserving);
        for (const task of reserving) {
          const kind = [...kinds].find(
            (each) => amountReserved(task, each) > amountOffered(task.assignedGenericResources, each),
          );
          assert(
            kind === undefined || changed.has(task.nodeId),
            () => `entry ${index} assigns task ${task.id} without its ${kind}`,
          );
        }
        for (const nodeId of new Set(reserving.map((task) => task.nodeId))) {
          const offered = history.state.get('node', nodeId)?.description?.resources;
          if (offered === undefined) continue;
          const { nanoCpus = 0, memoryBytes = 0 } = sums.get(nodeId) ?? {};
          assert(
            nanoCpus <= offered.nanoCpus && memoryBytes <= offered.memoryBytes,
            () =>
              `after entry ${index} node ${nodeId} has ${nanoCpus} nano-CPUs and ${memoryBytes} bytes reserved of ${offered.nanoCpus} and ${offered.memoryBytes}`,
          );
          if (changed.has(nodeId)) continue;
          for (const kind of kinds) {
            const reserved = tasksOccupying(history.state, nodeId).reduce(
              (sum, task) => sum + amountReserved(task, kind),
              0,
            );
            const available = amountOffered(offered.generic, kind);
            assert(
              reserved <= available,
              () => `after entry ${index} node ${nodeId} has ${reserved} ${kind} reserved of ${available}`,
            );
          }
        }
      },
    };
  },
};

function reserves({ spec }: Task): boolean {
  const { nanoCpus, memoryBytes, generic } = spec.reservations;
  return nanoCpus > 0 || memoryBytes > 0 || generic.length > 0;
}

function genericResourcesChanged(before: Node, after: Node): boolean {
  const known = before.description?.resources.generic;
  return known !== undefined && !equalData(known, after.description?.resources.generic);
}

function kindsOf(tasks: readonly Task[]): ReadonlySet<string> {
  return new Set(tasks.flatMap(({ spec }) => spec.reservations.generic.map(({ kind }) => kind)));
}

/**
 * If a task requests the same kind of generic resource twice, SwarmKit checks each request separately (R-G5).
 */
function amountReserved({ spec }: Task, kind: string): number {
  const [requested, ...more] = spec.reservations.generic.filter((resource) => resource.kind === kind);
  return requested !== undefined && 'value' in requested && more.length === 0 ? requested.value : 0;
}

export function amountOffered(offered: readonly GenericResource[], kind: string): number {
  return offered
    .filter((resource) => resource.kind === kind)
    .reduce((sum, resource) => sum + ('value' in resource ? resource.value : 1), 0);
}
