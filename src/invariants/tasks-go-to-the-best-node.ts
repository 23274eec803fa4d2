// Of the nodes that can take a task, the scheduler prefers those where its spec has not failed five times in five minutes, then those with the
// fewest tasks of its service, then those with the fewest of all (R-S14, R-S15). A preference shares the tasks out first (R-S21).

import { afterPrefix, nodeLabelPrefix } from '../model/constraint.ts';
import { minute, second } from '../model/duration.ts';
import { lookupLabel } from '../model/labels.ts';
import type { Node, Task } from '../model/objects.ts';
import { TaskState } from '../model/state.ts';
import type { Reader } from '../store/reader.ts';
import { type FirstGroup, firstGroup } from './first-group.ts';
import type { Invariant } from './invariant.ts';
import { obstacleOf } from './obstacles.ts';
import { holders, holdsNode } from './placement.ts';
import { isWanted, updated } from './places.ts';

const manyFailures = 5;
const failureWindow = 5 * minute;
/** The scheduler dates a failure when it reads of it, at most this much after its commit. */
const unread = 30 * second;

/** By node, when the tasks of one spec have failed there, the oldest first. */
type Failures = Map<string, number[]>;

export const tasksGoToTheBestNode: Invariant = {
  name: 'a task goes to a node that can take it, and no other is better',
  watch: (hold) => ({
    office(office) {
      const { state } = office;
      /** By service and version of its spec. */
      const failures = new Map<string, Failures>();

      function failuresOf(task: Task): Failures {
        const byNode: Failures = failures.get(specOf(task)) ?? new Map();
        failures.set(specOf(task), byNode);
        return byNode;
      }

      const oldestAge = (times: readonly number[]): number => office.now - (times[0] ?? office.now);

      function recent(times: number[] = []): number[] {
        while (oldestAge(times) > failureWindow + unread) times.shift();
        return times;
      }

      return {
        applied({ actions }) {
          for (const { before, after } of updated(actions)) {
            const hasFailed =
              after.status.state === TaskState.Failed || after.status.state === TaskState.Rejected;
            if (!hasFailed || !holdsNode(before)) continue;
            const byNode = failuresOf(after);
            const times = recent(byNode.get(after.nodeId));
            times.push(office.now);
            byNode.set(after.nodeId, times);
          }
        },
        proposed(write) {
          const group = firstGroup(office, write);
          const chosen = group && state.get('node', group.placed[0]?.nodeId ?? '');
          if (group === undefined || chosen === undefined) return;
          const { task } = group;
          const obstacle = obstacleOf(task, chosen, holders(state, chosen.id));
          hold(obstacle === undefined, () => `task ${task.id} goes to node ${chosen.id}: ${obstacle}`);
          if (task.spec.placement.spread.length > 0) {
            const crowded = crowdedValue(state, group);
            hold(
              crowded === undefined,
              () =>
                `the nodes with the value "${crowded}" get more than their share of service ${task.serviceId}`,
            );
            return;
          }
          if (!office.fresh || !office.steady) return;
          const byNode = failuresOf(task);
          for (const times of byNode.values()) if (oldestAge(recent(times)) >= failureWindow) return;
          const better = betterNode(state, task, chosen, byNode);
          hold(
            better === undefined,
            () => `task ${task.id} goes to node ${chosen.id}, and node ${better?.id} is better`,
          );
        },
      };
    },
  }),
};

function specOf({ serviceId, specVersion }: Task): string {
  return `${serviceId}/${specVersion}`;
}

/** How many tasks are meant to run on a node. */
interface Load {
  readonly all: number;
  readonly byService: ReadonlyMap<string, number>;
}

/** The store hands out the same list until a task of the node changes. So only nodes that have changed are counted again. */
const loads = new WeakMap<readonly Task[], Load>();

function loadOf(tasksOfNode: readonly Task[]): Load {
  const known = loads.get(tasksOfNode);
  if (known !== undefined) return known;
  const active = tasksOfNode.filter((task) => holdsNode(task) && isWanted(task));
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
    return { failed: failed < manyFailures ? 0 : failed, own: byService.get(task.serviceId) ?? 0, all };
  };
  const best = rankOf(chosen);
  return state.list('node').find((node) => {
    const { failed, own, all } = rankOf(node);
    const isBetter = (failed - best.failed || own - best.own || all - best.all) < 0;
    return isBetter && obstacleOf(task, node, holders(state, node.id)) === undefined;
  });
}

/** The value of a label whose nodes get more than their share, where that is the only preference and each node could take the whole group. */
function crowdedValue(state: Reader, { task, placed }: FirstGroup): string | undefined {
  const [preference = '', ...further] = task.spec.placement.spread;
  const label = afterPrefix(preference, nodeLabelPrefix);
  if (label === undefined || further.length > 0) return undefined;
  const group = placed.map((decision) => decision.task);
  const counts = new Map<string, number>();
  const gainers = new Set<string>();
  for (const node of state.list('node')) {
    const there = holders(state, node.id);
    if (obstacleOf(task, node, [...there, ...group]) !== undefined) return undefined;
    const value = lookupLabel(node.spec.labels, label) ?? '';
    const gained = placed.filter(({ nodeId }) => nodeId === node.id).length;
    const had = there.filter((other) => other.serviceId === task.serviceId && isWanted(other)).length;
    counts.set(value, (counts.get(value) ?? 0) + had + gained);
    if (gained > 0) gainers.add(value);
  }
  const share = Math.ceil([...counts.values()].reduce((sum, count) => sum + count, 0) / counts.size);
  return [...gainers].find((value) => (counts.get(value) ?? 0) > share);
}
