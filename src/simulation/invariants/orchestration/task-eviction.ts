// Outside of updates, a task is evicted only if its node is down, drained or removed (R-O37), or is
// active but no longer meets the service's constraints or has room for the task (R-O117).

import { hasChange } from '../../model/engine-versions.ts';
import { equalData } from '../../model/equal.ts';
import type { Node, Task } from '../../model/objects.ts';
import type { GenericResource } from '../../model/spec.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import type { Invariant } from '../harness/invariant.ts';
import { meetsConstraints } from '../scheduling/placement-blockers.ts';
import { amountOffered } from '../scheduling/resource-reservations.ts';
import { isNodeLost, stoppedTasks, updatedTasks } from './slots.ts';

export const taskEviction: Invariant = {
  id: 'orchestration/task-eviction',
  name: 'a task is evicted only if its node is lost or no longer fits',
  watch: (assert) => ({
    leadership({ state, manager, fullyObserved }) {
      /** Nodes that were lost at some point since the leader was last idle. */
      const wereLost = new Set<string>();
      const constraintsOf = (task: Task) =>
        (state.get('service', task.serviceId)?.spec.task ?? task.spec).placement.constraints;
      return {
        applied({ actions }) {
          for (const action of actions) {
            if (action.kind === 'node' && action.action === 'update' && isNodeLost(action.before))
              wereLost.add(action.id);
          }
        },
        proposed({ reactor, job, actions, isWholeJob }) {
          if (reactor === 'replicated' && job.kind === 'tick' && fullyObserved) {
            for (const { id, nodeId, status } of stoppedTasks(actions)) {
              assert(
                isTerminal(status.state) || wereLost.has(nodeId) || isNodeLost(state.get('node', nodeId)),
                () => `task ${id} is evicted from node ${nodeId}, which is not lost`,
              );
            }
          }
          if (reactor !== 'enforcer' || !isWholeJob) return;
          const engine = state.get('node', manager.self.nodeId)?.description?.engineVersion;
          const sparesEnded = engine !== undefined && hasChange(engine, 'jobEviction');
          const isCounted = ({ status, desiredState }: Task): boolean =>
            !isTerminal(status.state) || (!sparesEnded && desiredState <= TaskState.Complete);
          for (const { before: task } of updatedTasks(actions)) {
            const node = state.get('node', task.nodeId);
            assert(
              node?.spec.availability === 'active' &&
                isCounted(task) &&
                (isOvercommitted(state, node, isCounted) || !meetsConstraints(node, constraintsOf(task))),
              () => `task ${task.id} is rejected, but is allowed to stay on node ${task.nodeId}`,
            );
          }
        },
        settled: () => wereLost.clear(),
      };
    },
  }),
};

/** Whether the tasks of a node hold more than it has, or a named resource that it no longer has. */
function isOvercommitted(
  state: Reader,
  { id, description }: Node,
  isCounted: (task: Task) => boolean,
): boolean {
  if (description === undefined) return true;
  const { resources } = description;
  // The enforcer also counts the tasks that are pending on the node (R-O117), and before Docker 29.6 those
  // that have ended (O-E59).
  const tasks = state.tasksOfNode(id).filter(isCounted);
  const exceeds = (resource: 'nanoCpus' | 'memoryBytes'): boolean =>
    tasks.reduce((sum, { spec }) => sum + spec.reservations[resource], 0) > resources[resource];
  const held = tasks.flatMap(({ assignedGenericResources }) => assignedGenericResources);
  const isLost = (resource: GenericResource): boolean =>
    'named' in resource
      ? !resources.generic.some((offered) => equalData(offered, resource))
      : amountOffered(held, resource.kind) > amountOffered(resources.generic, resource.kind);
  return exceeds('nanoCpus') || exceeds('memoryBytes') || held.some(isLost);
}
