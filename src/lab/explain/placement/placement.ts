// Explains why a task is on its node: every node with its filter results, what decided between the qualifying
// nodes, and what would change the outcome.

import { untrackTask } from '../../../simulation/manager/scheduler/nodes.ts';
import type { SchedulerState } from '../../../simulation/manager/scheduler/state.ts';
import { evaluateNodes } from '../../../simulation/manager/scheduler/verdict.ts';
import { groupsOf } from '../../base/groups.ts';
import { compareStrings } from '../../base/wording.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, type Draft, type NodeFindings, sourceRule } from '../draft.ts';
import { chainOf, type Decider } from '../explanation.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import { list } from '../phrases.ts';
import type { Change, RunRecord } from '../record.ts';
import { decisionOf } from './decision.ts';
import { withDataWarning } from './local-data.ts';
import { missedPreference } from './near-misses.ts';
import { remedyText, rowsOf } from './node-rows.ts';
import { schedulerViewOf } from './scheduler-view.ts';

/** Explains a task's assignment. Returns undefined if the scheduler's decision was not recorded. */
export function explainPlaced(record: RunRecord, change: Change<'task'>): Draft | undefined {
  const { event, origin } = change;
  if (event.action !== 'update' || origin === undefined) return undefined;
  const task = event.after;
  const view = schedulerViewOf(record.worldAfter(origin.begun), origin.host);
  if (view === undefined) return undefined;
  undoDecisionsFrom(view.scheduler, task.id);
  const all = evaluateNodes(view.scheduler, event.before, view.store, view.now);
  // A preassigned task is checked only against its own node.
  const verdicts =
    event.before.nodeId === '' ? all : all.filter(({ nodeId }) => nodeId === event.before.nodeId);
  const rows = rowsOf(record, view, event.before, verdicts, task.nodeId);
  const service = task.serviceAnnotations.name;
  const qualifying = verdicts.filter(({ failing }) => failing.length === 0);
  const decision = decisionOf(record, view, event.before, verdicts, task.nodeId);
  const begun = record.eventOf(origin.begun);
  const link = (sentence: Message, facts: ChainLink['facts']): ChainLink =>
    linkAt(begun, 'scheduler', sentence, facts);
  const rejected = rows.filter((row) => row.rejected.length > 0);
  const rivals = qualifying.map(({ nodeId, rank }) =>
    msg('candidate', record.nodeName(nodeId), service, rank.serviceTasks, rank.totalTasks),
  );
  const links = [
    ...causesOf(record, change).slice(0, -1),
    ...(rejected.length === 0
      ? []
      : [link(msg('nodesRejected', rejectedText(rejected)), { rejected: rejected.length })]),
    ...(decision.by === 'preset'
      ? []
      : [link(msg('nodesCompared', list(rivals, 3)), { qualify: qualifying.length })]),
    ...decision.comparisons.map(({ sentence, facts }) => link(sentence, facts)),
  ];
  const currentService = record.state()?.get('service', task.serviceId);
  // A placement preference that matches no node's label.
  const nearMiss = currentService && missedPreference(record, currentService);
  if (nearMiss !== undefined) links.splice(-1, 0, link(nearMiss.sentence, {}));
  const couldRankFirst = rows.filter(({ ifOnly }) => ifOnly?.outcome === 'comes first');
  const runnerUp = couldRankFirst.find(({ rejected: reasons }) => reasons.length === 0) ?? couldRankFirst[0];
  return {
    subject: record.taskName(task),
    line:
      nearMiss === undefined
        ? decision.line
        : msg(
            'placedWithoutPreference',
            record.taskName(task),
            record.nodeName(task.nodeId),
            nearMiss.written,
          ),
    chain: chainOf(links),
    nodes: rows,
    decidedBy: decision.by,
    rule: ruleOf(decision.by),
    ...(runnerUp?.ifOnly && {
      ifOnly: withDataWarning(
        record,
        msg('ifOnlyRanksFirst', remedyText(runnerUp.ifOnly), runnerUp.node),
        task,
        runnerUp.node,
      ),
    }),
  };
}

function ruleOf(by: Decider): CitedRule {
  switch (by) {
    case 'preset':
      return sourceRule('R-S10', msg('rulePreassigned'));
    case 'chance':
      return sourceRule('R-S45', msg('ruleTie'));
    case 'spread':
      return sourceRule('R-S21', msg('ruleSpread'));
    default:
      return sourceRule('R-S14', msg('ruleRanking'));
  }
}

/**
 * Groups nodes by their first rejection reason and formats the two largest groups, like `manager1 and
 * manager2 (drain); worker1 (down)`.
 */
function rejectedText(rows: readonly NodeFindings[]): Message {
  const shown = groupsOf(rows, ({ rejected }) => rejected[0])
    .toSorted((a, b) => b.length - a.length)
    .slice(0, 2);
  const parts = shown.map((group) =>
    msg(
      'withDetail',
      list(group.map(({ node }) => node).sort(compareStrings), 3),
      group[0].rejected[0] ?? '',
    ),
  );
  const others = rows.length - shown.flat().length;
  return msg('semicolonSeparated', [...parts, ...(others > 0 ? [msg('more', others)] : [])]);
}

/**
 * Undoes the current pass's decisions from `taskId` on, so that the nodes are as the scheduler saw them for
 * that task.
 */
function undoDecisionsFrom(scheduler: SchedulerState, taskId: string): void {
  const decisions = scheduler.pass?.decisions ?? [];
  const position = decisions.findIndex(({ task }) => task.id === taskId);
  for (const { task, nodeId } of position < 0 ? [] : decisions.slice(position).reverse()) {
    const info = scheduler.nodes.get(nodeId);
    if (info !== undefined) untrackTask(info, task.id);
  }
}
