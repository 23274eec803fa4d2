// Explains what decided between the nodes that could run a task: the comparison of their ranks, key by key,
// or the placement preferences that come before it.

import { failuresThatDownRank } from '../../../simulation/manager/scheduler/nodes.ts';
import type { SchedulerState } from '../../../simulation/manager/scheduler/state.ts';
import type { NodeVerdict } from '../../../simulation/manager/scheduler/verdict.ts';
import { afterPrefix, engineLabelPrefix, nodeLabelPrefix } from '../../../simulation/model/constraint.ts';
import { lookupLabel } from '../../../simulation/model/labels.ts';
import type { Node, Task } from '../../../simulation/model/objects.ts';
import { compareStrings } from '../../base/wording.ts';
import { type Message, msg, type Text } from '../catalogue/message.ts';
import type { Decider, Facts } from '../explanation.ts';
import { list } from '../phrases.ts';
import type { RunRecord } from '../record.ts';
import { compareVerdicts } from './node-rows.ts';
import type { SchedulerView } from './scheduler-view.ts';

export interface Decision {
  readonly by: Decider;
  /** The one-line summary. */
  readonly line: Message;
  /** One item per comparison, in the order in which the scheduler makes them. */
  readonly comparisons: readonly { readonly sentence: Message; readonly facts: Facts }[];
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
      line: msg('globalTaskConfirmed', name, node),
      comparisons: [
        {
          sentence: msg('preassignedNodeConfirmed', service),
          facts: {},
        },
      ],
    };
  }
  if (chosen === undefined || fit.length === 1) {
    return {
      by: 'alone',
      line: msg('placedOnOnlyNode', name, node),
      comparisons: [
        {
          sentence: msg('onlyNodePasses', node),
          facts: { qualify: fit.length },
        },
      ],
    };
  }
  const levels = levelsOf(view.scheduler, task, chosenId);
  if (levels.length === 0) return decideByRank(record, task, fit, chosen);
  // Ranks are compared only within the chosen branch.
  const leaf = levels.at(-1);
  const within = fit.filter(({ nodeId }) => leaf?.nodes.has(nodeId) === true);
  const last =
    within.length === 1
      ? msg('onlyNodeInGroup', node)
      : decideByRank(record, task, within, chosen).comparisons[0]?.sentence;
  return {
    by: 'spread',
    line: msg('placedBySpread', name, node, service, levels[0]?.descriptor ?? ''),
    comparisons: [
      ...levels.map(({ descriptor, value, counts }) => ({
        sentence: msg('spreadCounts', descriptor, list(counts.map(countText))),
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
): Decision {
  const name = record.taskName(task);
  const service = task.serviceAnnotations.name;
  const node = record.nodeName(chosen.nodeId);
  const { failures, serviceTasks, totalTasks } = chosen.rank;
  const rivals = fit.filter(({ nodeId }) => nodeId !== chosen.nodeId);
  const better = rivals.filter((rival) => compareVerdicts(rival, chosen) < 0);
  const names = (nodes: readonly NodeVerdict[]) =>
    list(
      nodes.map(({ nodeId }) => record.nodeName(nodeId)),
      3,
    );
  const decided = (by: Decider, line: Message, sentence: Message, facts: Facts): Decision => ({
    by,
    line: msg('placedBecause', name, node, line),
    comparisons: [{ sentence, facts }],
  });
  if (better.length > 0) {
    return decided('turn', msg('reasonRoundRobin'), msg('comparesRoundRobin', node), {
      serviceTasks,
      totalTasks,
      better: better.length,
    });
  }
  const tiedOnFailures = rivals.filter(({ rank }) => rank.failures === failures);
  const tiedOnService = tiedOnFailures.filter(({ rank }) => rank.serviceTasks === serviceTasks);
  const tiedOnTotal = tiedOnService.filter(({ rank }) => rank.totalTasks === totalTasks);
  const line = msg('reasonFewestTasks', service, serviceTasks, fit.length);
  if (tiedOnFailures.length === 0) {
    const least = Math.min(...rivals.map(({ rank }) => rank.failures));
    return decided(
      'failures',
      msg('reasonFailures', service, least),
      msg('comparesFailures', failuresThatDownRank, service, node),
      { failures, least, limit: failuresThatDownRank },
    );
  }
  if (tiedOnService.length === 0) {
    return decided('tasks of the service', line, msg('comparesServiceTasks', node, serviceTasks), {
      serviceTasks,
      qualify: fit.length,
    });
  }
  if (tiedOnTotal.length === 0) {
    return decided('tasks in all', line, msg('comparesTotalTasks', names(tiedOnService), node, totalTasks), {
      serviceTasks,
      totalTasks,
      tied: tiedOnService.length,
    });
  }
  return decided(
    'chance',
    msg('reasonChance', tiedOnTotal.length + 1),
    msg('comparesEqual', node, names(tiedOnTotal)),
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
export function branchOf(descriptor: string): ((node: Node) => string) | undefined {
  const nodeLabel = afterPrefix(descriptor, nodeLabelPrefix);
  if (nodeLabel !== undefined) return ({ spec }) => lookupLabel(spec.labels, nodeLabel) ?? '';
  const engineLabel = afterPrefix(descriptor, engineLabelPrefix);
  if (engineLabel === undefined) return undefined;
  return ({ description }) => lookupLabel(description?.engineLabels ?? [], engineLabel) ?? '';
}

export function valueText(value: string): Text {
  return value === '' ? msg('noLabelValue') : value;
}

function countText([value, tasks]: readonly [string, number]): Message {
  return msg('about', valueText(value), String(tasks));
}
