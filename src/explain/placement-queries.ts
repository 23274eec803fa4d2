// Answers the `placement` and `why-not` subjects: where a task or a service's tasks are placed, and why not
// on a given node.

import { demandOf, rejections } from '../manager/scheduler/filter.ts';
import type { Service } from '../model/objects.ts';
import { TaskState } from '../model/state.ts';
import type { Decider, Explanation, NodeRow } from './explanation.ts';
import { explainAbsent, explainGlobalService, isGlobal } from './global-service.ts';
import { remedyText } from './node-rows.ts';
import type { RunRecord } from './record.ts';
import { schedulerViewOf } from './scheduler-view.ts';
import { explainService } from './service.ts';
import { explainPlacement, findTask } from './task.ts';

/**
 * Explains the placement of a task, of a global service's tasks, or of a replicated service's latest task.
 * Returns undefined if `subject` is neither a task nor a service.
 */
export function explainWhere(record: RunRecord, subject: string): Explanation | undefined {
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
export function explainWhyNot(record: RunRecord, host: string, subject: string): Explanation | undefined {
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
    line: whyNot(host, explanation, row, chosen, fitsNow(record, nodeId, explanation)),
    nodes: [row, chosen].filter((each) => each !== undefined),
    ...(row?.ifOnly && {
      ifOnly: `With ${remedyText(row.ifOnly)}, ${host} ${row.ifOnly.outcome === 'qualifies' ? 'qualifies' : 'comes first'}.`,
    }),
  };
}

/** Whether the filters would accept the task on the node now. */
function fitsNow(record: RunRecord, nodeId: string, { subject }: Explanation): boolean {
  const [leader] = record.leader() ?? [];
  const view = leader === undefined ? undefined : schedulerViewOf(record.world, leader);
  const info = view?.scheduler.nodes.get(nodeId);
  const change = findTask(record, subject).at(-1);
  if (view === undefined || info === undefined || change === undefined || change.event.action === 'remove') {
    return false;
  }
  return rejections(demandOf(change.event.after, view.store), info).length === 0;
}

/** The past participles of availabilities, for use in sentences. */
const participles: ReadonlyMap<string, string> = new Map([
  ['drain', 'drained'],
  ['pause', 'paused'],
]);

function whyNot(
  host: string,
  { subject: name, decidedBy }: Explanation,
  row: NodeRow | undefined,
  chosen: NodeRow | undefined,
  now: boolean,
): string {
  if (decidedBy === 'preset')
    return `The orchestrator made ${name} for ${chosen?.node}, and for no other node.`;
  if (row === undefined) return `${host} was no node of the swarm when the scheduler looked at ${name}.`;
  if (row.rejected.length > 0 && chosen !== undefined) {
    const reasons = row.rejected.map((reason) => participles.get(reason) ?? reason).join('; ');
    const prefix = `${host} was passed over for ${name}: ${reasons} then`;
    const line = now ? `${prefix}, and it qualifies now.` : `${prefix}.`;
    return line.split(' ').length <= 18
      ? line
      : `${host} was passed over for ${name}: ${row.rejected.length} filters of the scheduler rejected it then.`;
  }
  if (row.rejected.length > 0) {
    const reasons = `${host} does not qualify for ${name}: ${row.rejected.join('; ')}.`;
    return reasons.split(' ').length <= 18
      ? reasons
      : `${host} does not qualify for ${name}: ${row.rejected.length} filters of the scheduler reject it.`;
  }
  if (chosen === undefined) return `${host} qualifies for ${name}, which has no node yet.`;
  return `${host} qualified for ${name}, but ${chosen.node} came first: ${comparison(row, chosen, decidedBy)}.`;
}

/** The first key on which the chosen node is better, unless something other than rank decided. */
function comparison(row: NodeRow, chosen: NodeRow, by: Decider | undefined): string {
  if (by === 'spread') return 'preferences are spread over before tasks are counted';
  if (by === 'turn') return 'the group is dealt out in turn';
  if (row.failures !== chosen.failures) return `${chosen.failures} failures to ${row.failures}`;
  if (row.serviceTasks !== chosen.serviceTasks) {
    return `${chosen.serviceTasks} of the service's tasks to ${row.serviceTasks}`;
  }
  if (row.allTasks !== chosen.allTasks) return `${chosen.allTasks} tasks in all to ${row.allTasks}`;
  return 'it has the lower ID';
}

/** The ID of the service's newest task that is meant to run. Unassigned tasks take precedence. */
function latestTask(record: RunRecord, { id }: Service): string {
  const tasks = [...(record.state()?.tasksOfService(id) ?? [])].filter(
    ({ desiredState }) => desiredState <= TaskState.Complete,
  );
  const waiting = tasks.filter(({ nodeId }) => nodeId === '');
  const [latest] = (waiting.length > 0 ? waiting : tasks).sort(
    (a, b) => b.meta.createdAt - a.meta.createdAt || b.slot - a.slot,
  );
  return latest?.id ?? '';
}
