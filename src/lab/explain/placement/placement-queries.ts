// Answers the `placement` and `why-not` subjects: where a task or a service's tasks are placed, and why not
// on a given node.

import { demandOf, rejections } from '../../../simulation/manager/scheduler/filter.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { english } from '../catalogue/english.ts';
import { type Message, msg, render, type Text } from '../catalogue/message.ts';
import type { Draft, NodeFindings, NodeRemedy } from '../draft.ts';
import type { Decider } from '../explanation.ts';
import { fitLine, list } from '../phrases.ts';
import type { RunRecord } from '../record.ts';
import { explainService } from '../services/service.ts';
import { explainPlacement, findTask, isWantedTask, taskOf } from '../tasks/task.ts';
import { explainAbsent, explainGlobalService, isGlobal } from './global-service.ts';
import { withDataWarning } from './local-data.ts';
import { remedyText } from './node-rows.ts';
import { schedulerViewOf } from './scheduler-view.ts';

/**
 * Explains the placement of a task, of a global service's tasks, or of a replicated service's latest task.
 * Returns undefined if `subject` is neither a task nor a service.
 */
export function explainWhere(record: RunRecord, subject: string): Draft | undefined {
  const service = record.state()?.findByName('service', subject);
  if (service === undefined) return explainPlacement(record, findTask(record, subject));
  if (isGlobal(service)) return explainGlobalService(record, service);
  const task = findTask(record, latestTask(record, service));
  return explainPlacement(record, task) ?? explainService(record, service);
}

/**
 * Explains why a task, or a service's task, is not on a node. Undefined if the node, task or service is
 * unknown.
 */
export function explainWhyNot(record: RunRecord, host: string, subject: string): Draft | undefined {
  const nodeId = record.nodeId(host);
  if (nodeId === undefined) return undefined;
  const service = record.state()?.findByName('service', subject);
  if (service !== undefined && isGlobal(service)) {
    const onNode = explainAbsent(record, service, nodeId) ?? explainWhere(record, `${subject}.${host}`);
    return onNode ?? explainService(record, service);
  }
  const explanation = explainWhere(record, subject);
  const row = explanation?.nodes?.find(({ node }) => node === host);
  if (explanation?.nodes === undefined || row?.chosen === true) return explanation;
  const { ifOnly: _, youCan: __, ...placement } = explanation;
  const chosen = explanation.nodes.find((each) => each.chosen);
  return {
    ...placement,
    subject: `${host} for ${explanation.subject}`,
    line: whyNot(host, explanation, row, chosen, rejectionsNow(record, nodeId, explanation)),
    nodes: [row, chosen].filter((each) => each !== undefined),
    ...(row?.ifOnly && { ifOnly: suggestionFor(record, explanation.subject, host, row.ifOnly) }),
  };
}

function suggestionFor(record: RunRecord, taskName: string, host: string, remedy: NodeRemedy): Message {
  const id = remedy.outcome === 'qualifies' ? 'ifOnlyQualifies' : 'ifOnlyRanksFirst';
  const suggestion = msg(id, remedyText(remedy), host);
  const [first] = findTask(record, taskName);
  return first === undefined ? suggestion : withDataWarning(record, suggestion, taskOf(first), host);
}

/** The filters that would reject the task on the node now. Undefined if no scheduler can tell. */
function rejectionsNow(record: RunRecord, nodeId: string, { subject }: Draft): readonly string[] | undefined {
  const view = schedulerViewOf(record.world);
  const info = view?.scheduler.nodes.get(nodeId);
  const change = findTask(record, subject).at(-1);
  if (view === undefined || info === undefined || change === undefined || change.event.action === 'remove') {
    return undefined;
  }
  return rejections(demandOf(change.event.after, view.store), info);
}

/** Turns an availability into a participle, for use in a sentence. */
function asParticiple(reason: Text): Text {
  const word = render(reason, english);
  return word === 'drain' || word === 'pause'
    ? msg('state', word === 'drain' ? 'drained' : 'paused')
    : reason;
}

function whyNot(
  host: string,
  { subject: name, decidedBy, line: placed }: Draft,
  row: NodeFindings | undefined,
  chosen: NodeFindings | undefined,
  rejectedNow: readonly string[] | undefined,
): Message {
  if (decidedBy === 'preset') return msg('createdForOtherNode', name, chosen?.node ?? '');
  if (row === undefined) return msg('notInSwarmThen', host, name);
  if (row.rejected.length > 0 && chosen !== undefined) {
    const reasons = msg('semicolonSeparated', row.rejected.map(asParticiple));
    const prefix = msg('passedOver', host, name, reasons);
    const line = rejectedNow?.length === 0 ? msg('qualifiesNow', prefix) : msg('sentence', prefix);
    return fitLine(line, msg('passedOverByFilters', host, name, row.rejected.length));
  }
  if (row.rejected.length > 0) {
    const reasons = msg('doesNotQualify', host, name, msg('semicolonSeparated', row.rejected));
    return fitLine(reasons, msg('rejectedByFilters', host, name, row.rejected.length));
  }
  if (chosen === undefined) return msg('qualifiesUnassigned', host, name);
  if (rejectedNow?.length) return msg('rejectedSince', host, name, list(rejectedNow));
  if (decidedBy === 'turn') return placed;
  return msg('outranked', host, name, chosen.node, comparison(row, chosen, decidedBy));
}

/** The first key on which the chosen node is better, unless something other than rank decided. */
function comparison(row: NodeFindings, chosen: NodeFindings, by: Decider | undefined): Message {
  if (by === 'spread') return msg('leadBySpread');
  if (row.failures !== chosen.failures) return msg('leadByFailures', chosen.failures, row.failures);
  if (row.serviceTasks !== chosen.serviceTasks) {
    return msg('leadByServiceTasks', chosen.serviceTasks, row.serviceTasks);
  }
  if (row.allTasks !== chosen.allTasks) return msg('leadByTotalTasks', chosen.allTasks, row.allTasks);
  return msg('leadByChance');
}

/** The ID of the service's newest task that is meant to run. Unassigned tasks take precedence. */
function latestTask(record: RunRecord, { id }: Service): string {
  const tasks = (record.state()?.tasksOfService(id) ?? []).filter(isWantedTask);
  const waiting = tasks.filter(({ nodeId }) => nodeId === '');
  const [latest] = (waiting.length > 0 ? waiting : tasks).sort(
    (a, b) => b.meta.createdAt - a.meta.createdAt || b.slot - a.slot,
  );
  return latest?.id ?? '';
}
