// Explains what decided between the nodes that could run a task: the comparison of their ranks, key by key,
// or the placement preferences that come before it.

import { failuresThatDownRank } from '../manager/scheduler/nodes.ts';
import type { SchedulerState } from '../manager/scheduler/state.ts';
import type { NodeVerdict } from '../manager/scheduler/verdict.ts';
import { afterPrefix, engineLabelPrefix, nodeLabelPrefix } from '../model/constraint.ts';
import { lookupLabel } from '../model/labels.ts';
import type { Node, Task } from '../model/objects.ts';
import { compareStrings, count, type Decider, type Facts, listOf } from './explanation.ts';
import { compareVerdicts } from './node-rows.ts';
import type { RunRecord } from './record.ts';
import type { SchedulerView } from './scheduler-view.ts';

export interface Decision {
  readonly by: Decider;
  /** The one-line summary. */
  readonly line: string;
  /** One item per comparison, in the order in which the scheduler makes them. */
  readonly comparisons: readonly { readonly sentence: string; readonly facts: Facts }[];
}

/** @param task the task before it was scheduled; a preassigned task already has its node */
export function decisionOf(
  record: RunRecord,
  view: SchedulerView,
  task: Task,
  verdicts: readonly NodeVerdict[],
  chosenId: string,
): Decision {
  const name = record.taskName(task);
  const service = task.serviceAnnotations.name;
  const node = record.nodeName(chosenId);
  const fit = verdicts.filter(({ failing }) => failing.length === 0);
  const chosen = fit.find(({ nodeId }) => nodeId === chosenId);
  if (task.nodeId !== '') {
    return {
      by: 'preset',
      line: `The scheduler confirms ${name} on ${node}: a global service has one task a node.`,
      comparisons: [
        {
          sentence: `The scheduler confirms the node that the orchestrator chose, for ${service} is global.`,
          facts: {},
        },
      ],
    };
  }
  if (chosen === undefined || fit.length === 1) {
    return {
      by: 'alone',
      line: `The scheduler puts ${name} on ${node}: it alone qualifies.`,
      comparisons: [
        {
          sentence: `The scheduler takes ${node}: it alone passes all filters.`,
          facts: { qualify: fit.length },
        },
      ],
    };
  }
  const levels = levelsOf(view.scheduler, task, chosenId);
  if (levels.length === 0) return decideByRank(record, task, fit, chosen, '');
  // Ranks are compared only within the chosen branch.
  const leaf = levels.at(-1);
  const within = fit.filter(({ nodeId }) => leaf?.nodes.has(nodeId) === true);
  const last =
    within.length === 1
      ? `The scheduler takes ${node}: it alone qualifies there.`
      : decideByRank(record, task, within, chosen, ' there').comparisons[0]?.sentence;
  return {
    by: 'spread',
    line: `The scheduler puts ${name} on ${node}: it spreads ${service} over ${levels[0]?.descriptor ?? ''}.`,
    comparisons: [
      ...levels.map(({ descriptor, value, counts }) => ({
        sentence: `The scheduler spreads tasks over ${descriptor}: ${listOf(counts.map(countText))} before this one.`,
        facts: { ...Object.fromEntries(counts), taken: value },
      })),
      ...(last === undefined ? [] : [{ sentence: last, facts: { qualify: within.length } }]),
    ],
  };
}

/** The comparison by rank (R-S14): the first key on which the chosen node beats the runner-up. */
function decideByRank(
  record: RunRecord,
  task: Task,
  fit: readonly NodeVerdict[],
  chosen: NodeVerdict,
  where: string,
): Decision {
  const name = record.taskName(task);
  const service = task.serviceAnnotations.name;
  const node = record.nodeName(chosen.nodeId);
  const { failures, serviceTasks, totalTasks } = chosen.rank;
  const rivals = fit.filter(({ nodeId }) => nodeId !== chosen.nodeId);
  const better = rivals.filter((rival) => compareVerdicts(rival, chosen) < 0);
  const names = (nodes: readonly NodeVerdict[]) =>
    listOf(
      nodes.map(({ nodeId }) => record.nodeName(nodeId)),
      3,
    );
  const decided = (by: Decider, line: string, sentence: string, facts: Facts): Decision => ({
    by,
    line: `The scheduler puts ${name} on ${node}: ${line}.`,
    comparisons: [{ sentence: `The scheduler ${sentence}${where}.`, facts }],
  });
  if (better.length > 0) {
    return decided(
      'turn',
      'it deals the group out in turn',
      `deals the tasks of a group out in turn, and it is the turn of ${node}`,
      { serviceTasks, totalTasks, better: better.length },
    );
  }
  const tiedOnFailures = rivals.filter(({ rank }) => rank.failures === failures);
  const tiedOnService = tiedOnFailures.filter(({ rank }) => rank.serviceTasks === serviceTasks);
  const tiedOnTotal = tiedOnService.filter(({ rank }) => rank.totalTasks === totalTasks);
  const line = `fewest ${service} tasks (${serviceTasks}) among ${count(fit.length, 'node')} that ${fit.length === 1 ? 'qualifies' : 'qualify'}`;
  if (tiedOnFailures.length === 0) {
    const least = Math.min(...rivals.map(({ rank }) => rank.failures));
    return decided(
      'failures',
      `the others failed ${service} ${least} times or more`,
      `puts nodes with ${failuresThatDownRank} failures of ${service} in 5 minutes last: ${node} has fewer`,
      { failures, least, limit: failuresThatDownRank },
    );
  }
  if (tiedOnService.length === 0) {
    return decided(
      'tasks of the service',
      line,
      `takes ${node}: no other node that qualifies has as few as ${serviceTasks}`,
      { serviceTasks, qualify: fit.length },
    );
  }
  if (tiedOnTotal.length === 0) {
    return decided(
      'tasks in all',
      line,
      `breaks the tie with ${names(tiedOnService)}: ${node} has the fewest tasks in all, ${totalTasks}`,
      { serviceTasks, totalTasks, tied: tiedOnService.length },
    );
  }
  return decided(
    'node ID',
    `of ${tiedOnTotal.length + 1} equal nodes it has the lowest ID`,
    `finds ${node} equal to ${names(tiedOnTotal)}, and takes the lower ID`,
    {
      serviceTasks,
      totalTasks,
      tied: tiedOnTotal.length,
    },
  );
}

/** One level of the preference tree, on the path to the chosen node (R-S16). */
interface Level {
  readonly descriptor: string;
  /** The branch that was taken. */
  readonly value: string;
  /** The service's active tasks per branch, including those on nodes that do not qualify (R-S21). */
  readonly counts: readonly (readonly [value: string, tasks: number])[];
  /** The nodes of that branch. */
  readonly nodes: ReadonlySet<string>;
}

function levelsOf(scheduler: SchedulerState, task: Task, chosenId: string): readonly Level[] {
  const chosen = scheduler.nodes.get(chosenId);
  const levels: Level[] = [];
  let nodes = [...scheduler.nodes.values()];
  for (const descriptor of task.spec.placement.spread) {
    const valueIn = branchOf(descriptor);
    // Only label preferences add a level.
    if (valueIn === undefined || chosen === undefined) continue;
    const counts = new Map<string, number>();
    for (const { node, activeByService } of nodes) {
      const value = valueIn(node);
      counts.set(value, (counts.get(value) ?? 0) + (activeByService.get(task.serviceId) ?? 0));
    }
    const value = valueIn(chosen.node);
    nodes = nodes.filter(({ node }) => valueIn(node) === value);
    levels.push({
      descriptor,
      value,
      counts: [...counts].sort(([a], [b]) => compareStrings(a, b)),
      nodes: new Set(nodes.map(({ node }) => node.id)),
    });
  }
  return levels;
}

/** Returns a function that reads the preference's label from a node. A missing label counts as empty. */
function branchOf(descriptor: string): ((node: Node) => string) | undefined {
  const nodeLabel = afterPrefix(descriptor, nodeLabelPrefix);
  if (nodeLabel !== undefined) return ({ spec }) => lookupLabel(spec.labels, nodeLabel) ?? '';
  const engineLabel = afterPrefix(descriptor, engineLabelPrefix);
  if (engineLabel === undefined) return undefined;
  return ({ description }) => lookupLabel(description?.engineLabels ?? [], engineLabel) ?? '';
}

function valueText(value: string): string {
  return value === '' ? 'no value' : value;
}

function countText([value, tasks]: readonly [string, number]): string {
  return `${valueText(value)} ${tasks}`;
}
