// Placement explanations: every node with the filters that reject a task there, and the keys by which nodes
// are ranked. No scheduling decision depends on this file.

import type { Task } from '../../model/objects.ts';
import type { Reader } from '../../store/reader.ts';
import { demandOf, type FilterName, rejections } from './filter.ts';
import { failureKey, inOrder } from './nodes.ts';
import { compareNodes, rankNodes } from './rank.ts';
import type { SchedulerState } from './state.ts';
import { volumesWithout } from './volumes.ts';

export interface NodeVerdict {
  readonly nodeId: string;
  /**
   * In pipeline order; empty when the node could take the task. The first is the one counted in `Status.Err`.
   */
  readonly failing: readonly FilterName[];
  /** The keys of R-S14, most significant first; smaller is better. Fewer than five failures count as 0. */
  readonly rank: { readonly failures: number; readonly serviceTasks: number; readonly totalTasks: number };
}

/**
 * Evaluates each node for `task`, best rank first, including the nodes that reject it. A task that is already
 * counted on a node counts against itself there.
 */
export function evaluateNodes(
  state: SchedulerState,
  task: Task,
  store: Reader,
  now: number,
): readonly NodeVerdict[] {
  const demand = demandOf(task, store, volumesWithout(state.volumes, task.id));
  const ranking = { serviceId: task.serviceId, failureKey: failureKey(task), now };
  return rankNodes(inOrder(state.nodes), ranking)
    .sort(compareNodes)
    .map(({ info, failures, serviceTasks, totalTasks }) => ({
      nodeId: info.node.id,
      failing: rejections(demand, info),
      rank: { failures, serviceTasks, totalTasks },
    }));
}
