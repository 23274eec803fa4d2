// Of the nodes that can run a task, the scheduler prefers those where its spec has not failed five times in
// five minutes, then those with the fewest tasks of its service, then those with the fewest tasks overall
// (R-S14, R-S15). A placement preference spreads the tasks first (R-S21).

import { afterPrefix, nodeLabelPrefix } from '../../model/constraint.ts';
import { minute, second } from '../../model/duration.ts';
import { lookupLabel } from '../../model/labels.ts';
import type { Node, Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import type { Invariant } from '../harness/invariant.ts';
import { isMeantToRun, updatedTasks } from '../orchestration/slots.ts';
import { occupiesNode, tasksOccupying } from './assigned-tasks.ts';
import { type FirstGroup, firstGroup } from './first-task-group.ts';
import { findBlocker } from './placement-blockers.ts';

const failureThreshold = 5;
const failureWindow = 5 * minute;
/** The scheduler timestamps a failure when it reads the event, at most this long after the commit. */
const maxReadDelay = 30 * second;

/** By node, the times at which tasks of one spec failed there, oldest first. */
type Failures = Map<string, number[]>;

export const nodeRanking: Invariant = {
  id: 'scheduling/node-ranking',
  name: 'a task goes to a node that can run it, and no other node ranks higher',
  watch: (assert) => ({
    leadership(leader) {
      const { state } = leader;
      /** By service and spec version. */
      const failures = new Map<string, Failures>();
      /**
       * By service and spec version, the time of the first failure. The ranking is not checked if a clock fault has
       * happened since, because the scheduler then misjudges the age of failures.
       */
      const firstFailures = new Map<string, number>();

      function failuresOf(task: Task): Failures {
        const byNode: Failures = failures.get(specKey(task)) ?? new Map();
        failures.set(specKey(task), byNode);
        return byNode;
      }

      const oldestAge = (times: readonly number[]): number => leader.now - (times[0] ?? leader.now);

      function recent(times: number[] = []): number[] {
        while (oldestAge(times) > failureWindow + maxReadDelay) times.shift();
        return times;
      }

      return {
        applied({ actions }) {
          for (const { before, after } of updatedTasks(actions)) {
            const hasFailed =
              after.status.state === TaskState.Failed || after.status.state === TaskState.Rejected;
            if (!hasFailed || !occupiesNode(before)) continue;
            if (!firstFailures.has(specKey(after))) firstFailures.set(specKey(after), leader.now);
            const byNode = failuresOf(after);
            const times = recent(byNode.get(after.nodeId));
            times.push(leader.now);
            byNode.set(after.nodeId, times);
          }
        },
        proposed(write) {
          const group = firstGroup(leader, write);
          const chosen = group && state.get('node', group.placed[0]?.nodeId ?? '');
          if (group === undefined || chosen === undefined) return;
          const { task } = group;
          const blocker = findBlocker(task, chosen, tasksOccupying(state, chosen.id));
          assert(blocker === undefined, () => `task ${task.id} goes to node ${chosen.id}: ${blocker}`);
          if (task.spec.placement.spread.length > 0) {
            const crowded = crowdedValue(state, group);
            assert(
              crowded === undefined,
              () =>
                `the nodes with the value "${crowded}" get more than their share of service ${task.serviceId}`,
            );
            return;
          }
          if (!leader.fullyObserved || !leader.isSteadySince(firstFailures.get(specKey(task)) ?? leader.now))
            return;
          const byNode = failuresOf(task);
          for (const times of byNode.values()) if (oldestAge(recent(times)) >= failureWindow) return;
          const better = betterNode(state, task, chosen, byNode);
          assert(
            better === undefined,
            () => `task ${task.id} goes to node ${chosen.id}, but node ${better?.id} is better`,
          );
          const starved = byNode.size === 0 ? starvedNode(state, group) : undefined;
          assert(
            starved === undefined,
            () => `node ${starved?.id} gets less than its share of service ${task.serviceId}`,
          );
        },
      };
    },
  }),
};

function specKey({ serviceId, specVersion }: Task): string {
  return `${serviceId}/${specVersion}`;
}

/** How many tasks are meant to run on a node. */
interface Load {
  readonly all: number;
  readonly byService: ReadonlyMap<string, number>;
}

/** Caches the load of each node. The store returns the same array until one of the node's tasks changes. */
const loads = new WeakMap<readonly Task[], Load>();

function loadOf(tasksOfNode: readonly Task[]): Load {
  const known = loads.get(tasksOfNode);
  if (known !== undefined) return known;
  const active = tasksOfNode.filter((task) => occupiesNode(task) && isMeantToRun(task));
  const byService = new Map<string, number>();
  for (const { serviceId } of active) byService.set(serviceId, (byService.get(serviceId) ?? 0) + 1);
  const load = { all: active.length, byService };
  loads.set(tasksOfNode, load);
  return load;
}

function betterNode(state: Reader, task: Task, chosen: Node, failures: Failures): Node | undefined {
  const rankOf = ({ id }: Node) => {
    const failed = failures.get(id)?.length ?? 0;
    const { all, byService } = loadOf(state.tasksOfNode(id));
    return { failed: failed < failureThreshold ? 0 : failed, own: byService.get(task.serviceId) ?? 0, all };
  };
  const best = rankOf(chosen);
  return state.list('node').find((node) => {
    const { failed, own, all } = rankOf(node);
    const isBetter = (failed - best.failed || own - best.own || all - best.all) < 0;
    return isBetter && findBlocker(task, node, tasksOccupying(state, node.id)) === undefined;
  });
}

/**
 * Finds a node that could run another task of the group, but got at least two tasks fewer than another node. Checked
 * only for a service's first tasks: SwarmKit does not level out an earlier imbalance exactly.
 */
function starvedNode(state: Reader, { task, placed }: FirstGroup): Node | undefined {
  if (placed.length < 2 || state.tasksOfService(task.serviceId).some(occupiesNode)) return undefined;
  // Tasks that are no longer meant to run are placed too, but not counted (R-S17).
  if (!placed.every((decision) => isMeantToRun(decision.task))) return undefined;
  const gained = new Map<string, Task[]>();
  for (const decision of placed)
    gained.set(decision.nodeId, [...(gained.get(decision.nodeId) ?? []), decision.task]);
  const most = [...gained.values()].reduce((max, { length }) => Math.max(max, length), 0);
  return state.list('node').find((node) => {
    const tasks = gained.get(node.id) ?? [];
    return (
      tasks.length < most - 1 &&
      findBlocker(task, node, [...tasksOccupying(state, node.id), ...tasks]) === undefined
    );
  });
}

/**
 * A label value whose nodes get more than their share of tasks. Checked only if the label is the only
 * preference and every node could run the whole group.
 */
function crowdedValue(state: Reader, { task, placed }: FirstGroup): string | undefined {
  const [preference = '', ...further] = task.spec.placement.spread;
  const label = afterPrefix(preference, nodeLabelPrefix);
  if (label === undefined || further.length > 0) return undefined;
  const group = placed.map((decision) => decision.task);
  const counts = new Map<string, number>();
  const valuesWithNewTasks = new Set<string>();
  for (const node of state.list('node')) {
    const nodeTasks = tasksOccupying(state, node.id);
    if (findBlocker(task, node, [...nodeTasks, ...group]) !== undefined) return undefined;
    const value = lookupLabel(node.spec.labels, label) ?? '';
    const gained = placed.filter(({ nodeId }) => nodeId === node.id).length;
    const existing = nodeTasks.filter(
      (other) => other.serviceId === task.serviceId && isMeantToRun(other),
    ).length;
    counts.set(value, (counts.get(value) ?? 0) + existing + gained);
    if (gained > 0) valuesWithNewTasks.add(value);
  }
  const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
  // A service's first tasks are spread exactly.
  const isFresh = total === placed.length && group.every(isMeantToRun);
  const share = isFresh ? Math.min(...counts.values()) + 1 : Math.ceil(total / counts.size);
  return [...valuesWithNewTasks].find((value) => (counts.get(value) ?? 0) > share);
}
