// Builds the node table for a task: the result of every filter on every node, and what would have to change
// for another node to get the task. Each change is tried on a copy of the scheduler's state, and is reported
// only if it works.

import { demandOf } from '../../../simulation/manager/scheduler/filter.ts';
import { failuresThatDownRank, type NodeInfo } from '../../../simulation/manager/scheduler/nodes.ts';
import { evaluateNodes, type NodeVerdict } from '../../../simulation/manager/scheduler/verdict.ts';
import { volumesWithout } from '../../../simulation/manager/scheduler/volumes.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { NodeFindings, NodeRemedy } from '../draft.ts';
import { list, quantity } from '../phrases.ts';
import type { RunRecord } from '../record.ts';
import { type FilterInput, findingsOf, withTasks } from './filter-findings.ts';
import { portHolders, type SchedulerView } from './scheduler-view.ts';

/** @param chosenId the node that got the task; empty if none did */
export function rowsOf(
  record: RunRecord,
  view: SchedulerView,
  task: Task,
  verdicts: readonly NodeVerdict[],
  chosenId: string,
): readonly NodeFindings[] {
  const chosen = verdicts.find(({ nodeId }) => nodeId === chosenId);
  const demand = demandOf(task, view.store, volumesWithout(view.scheduler.volumes, task.id));
  return verdicts.map((verdict): NodeFindings => {
    const { nodeId, rank } = verdict;
    const info = view.scheduler.nodes.get(nodeId);
    const findings =
      info === undefined
        ? []
        : findingsOf({ task, info }, demand, (port) => list(portHolders(record, view, nodeId, port)));
    const remedies = findings.filter(({ verdict: found }) => found === 'rejects');
    const ifOnly =
      info === undefined || nodeId === chosenId
        ? undefined
        : remedies.length > 0
          ? remedyOf(view, { task, info }, remedies, chosen)
          : chosen && rankingRemedy(record, view, { task, info }, verdict, chosen);
    return {
      node: record.nodeName(nodeId),
      checks: findings.map(({ filter, verdict: found, text }) => ({ filter, verdict: found, finding: text })),
      rejected: remedies.map(({ reason }) => reason),
      failures: rank.failures,
      serviceTasks: rank.serviceTasks,
      allTasks: rank.totalTasks,
      chosen: nodeId === chosenId,
      ...(ifOnly && { ifOnly }),
    };
  });
}

/** The changes that would let a rejected node pass all filters. */
function remedyOf(
  view: SchedulerView,
  match: FilterInput,
  rejecting: ReturnType<typeof findingsOf>,
  chosen: NodeVerdict | undefined,
): NodeRemedy | undefined {
  const remedies = rejecting.flatMap((finding) => finding.remedies);
  const changed = remedies.reduce((before, { change }) => change(before), match);
  // Docker refuses to demote the last manager.
  const managers = view.store.list('node').filter(({ role }) => role === 'manager');
  if (managers.length === 1 && match.info.node.role === 'manager' && changed.info.node.role === 'worker')
    return undefined;
  const verdict = evaluate(view, changed);
  if (verdict === undefined || verdict.failing.length > 0) return undefined;
  const first = chosen !== undefined && isRanked(match.task) && compareVerdicts(verdict, chosen) < 0;
  return { changes: remedies.map(({ what }) => what), outcome: first ? 'comes first' : 'qualifies' };
}

/**
 * The smallest change that would rank a qualifying node above the chosen one: fewer failures or tasks on it,
 * or more tasks on the chosen node.
 */
function rankingRemedy(
  record: RunRecord,
  view: SchedulerView,
  match: FilterInput,
  own: NodeVerdict,
  chosen: NodeVerdict,
): NodeRemedy | undefined {
  // The node may already rank first, because round-robin assignment of a batch can pass over it.
  if (!isRanked(match.task) || compareVerdicts(own, chosen) < 0) return undefined;
  const { rank } = own;
  const { serviceId, serviceAnnotations } = match.task;
  const chosenRank = chosen.rank;
  const failing = rank.failures > chosenRank.failures;
  const withoutPenalty = failing ? clearFailures(match) : match;
  const targetTasks = Math.min(rank.serviceTasks, chosenRank.serviceTasks);
  const fewer = withTasks(withoutPenalty, serviceId, targetTasks);
  const candidates: {
    readonly changes: readonly Message[];
    readonly match: FilterInput;
    readonly rival?: NodeVerdict;
  }[] = [];
  const fewerFailures = failing ? [msg('fewerFailures', failuresThatDownRank)] : [];
  const fewerTasks =
    targetTasks < rank.serviceTasks ? [msg('tasksOfService', targetTasks, serviceAnnotations.name)] : [];
  candidates.push({ changes: [...fewerFailures, ...fewerTasks], match: fewer });
  for (const total of [chosenRank.totalTasks, chosenRank.totalTasks - 1]) {
    if (total < targetTasks || total >= fewer.info.active) continue;
    candidates.push({
      changes: [...fewerFailures, ...fewerTasks, msg('tasksInTotal', total)],
      match: { ...fewer, info: { ...fewer.info, active: total } },
    });
  }
  const more = fewer.info.active - chosenRank.totalTasks + 1;
  candidates.push({
    changes: [
      ...fewerFailures,
      ...fewerTasks,
      msg('moreTasksOn', quantity(more, 'task'), record.nodeName(chosen.nodeId)),
    ],
    match: fewer,
    rival: { ...chosen, rank: { ...chosenRank, totalTasks: chosenRank.totalTasks + more } },
  });
  for (const { changes, match: changed, rival = chosen } of candidates) {
    const verdict = evaluate(view, changed);
    if (changes.length > 0 && verdict?.failing.length === 0 && compareVerdicts(verdict, rival) < 0) {
      return { changes, outcome: 'comes first' };
    }
  }
  return undefined;
}

/** Whether nodes are ranked for a task. They are not if it is preassigned or has placement preferences. */
function isRanked(task: Task): boolean {
  return task.nodeId === '' && task.spec.placement.spread.length === 0;
}

function clearFailures({ task, info }: FilterInput): FilterInput {
  return { task, info: { ...info, failures: new Map() } };
}

/** The scheduler's verdict on one modified node. */
function evaluate(
  { scheduler, store, now }: SchedulerView,
  { task, info }: FilterInput,
): NodeVerdict | undefined {
  const nodes = new Map<string, NodeInfo>([[info.node.id, info]]);
  return evaluateNodes({ ...scheduler, nodes }, task, store, now)[0];
}

/** Orders qualifying nodes (R-S14): negative if `a` ranks first, and zero if chance decides (R-S45). */
export function compareVerdicts(a: NodeVerdict, b: NodeVerdict): number {
  return (
    a.rank.failures - b.rank.failures ||
    a.rank.serviceTasks - b.rank.serviceTasks ||
    a.rank.totalTasks - b.rank.totalTasks
  );
}

/** Formats a remedy like `1.5 CPU more free and label zone=b`. */
export function remedyText({ changes }: NodeRemedy): Message {
  return msg('changes', changes);
}
