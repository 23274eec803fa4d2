// Adds background to the explanation of a converged service: how its tasks are spread, which paused nodes
// were skipped, and whether it was down on the way.

import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { compareStrings } from '../../base/wording.ts';
import { msg } from '../catalogue/message.ts';
import type { ChainLink } from '../draft.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import { changeThatMade } from '../origins/spec-origins.ts';
import { list } from '../phrases.ts';
import { branchOf, valueText } from '../placement/decision.ts';
import { explainPlaced } from '../placement/placement.ts';
import type { Change, RunRecord } from '../record.ts';

/** @param running the running tasks of one service */
export function circumstancesOf(record: RunRecord, running: readonly Task[]): readonly ChainLink[] {
  const placed = lastReaching(record, running, TaskState.Assigned);
  const started = lastReaching(record, running, TaskState.Running);
  const newest = running.find(({ id }) => id === started?.event.id);
  if (placed === undefined || newest === undefined) return [];
  return [
    ...pausedLinks(record, placed),
    ...spreadLinks(record, running, newest, placed),
    ...outageLinks(record, newest),
  ];
}

/** The last change in which one of the tasks has reached a state. */
export function lastReaching(
  record: RunRecord,
  tasks: readonly Task[],
  state: TaskState,
): Change<'task'> | undefined {
  const ids = new Set(tasks.map(({ id }) => id));
  return record
    .changesOf('task')
    .findLast(
      ({ event }) =>
        ids.has(event.id) &&
        event.action === 'update' &&
        event.before.status.state < state &&
        event.after.status.state >= state,
    );
}

/** The command that paused a node, up to event `seq`. */
function availabilityCommand(record: RunRecord, nodeId: string, seq: number): readonly ChainLink[] {
  const changes = record.historyOf('node', nodeId).filter((each) => !record.isBefore(seq, each.seq));
  const change = changeThatMade(changes, ({ spec }) => spec.availability === 'pause');
  return causesOf(record, change).slice(0, 1);
}

/** The nodes that would have qualified for a task, had they not been paused. */
function pausedLinks(record: RunRecord, placed: Change<'task'>): readonly ChainLink[] {
  const paused = (record.state()?.list('node') ?? []).filter(
    ({ id }) => record.nodeBefore(id, placed.seq)?.spec.availability === 'pause',
  );
  const rows = paused.length === 0 ? [] : (explainPlaced(record, placed)?.nodes ?? []);
  const skipped = paused.filter(({ id }) =>
    rows.some(({ node, rejected }) => node === record.nodeName(id) && rejected.length === 1),
  );
  const [first] = skipped;
  if (first === undefined) return [];
  const names = list(skipped.map(({ id }) => record.nodeName(id)).sort(compareStrings));
  return [
    ...availabilityCommand(record, first.id, placed.seq),
    linkAt(placed, 'scheduler', msg('nodesSkipped', msg('withDetail', names, msg('state', 'paused')))),
  ];
}

/** The number of tasks for each value of the first placement preference. */
function spreadLinks(
  record: RunRecord,
  running: readonly Task[],
  { spec }: Task,
  placed: Change<'task'>,
): readonly ChainLink[] {
  const [descriptor = ''] = spec.placement.spread;
  const valueIn = branchOf(descriptor);
  if (valueIn === undefined) return [];
  const counts = new Map<string, number>();
  for (const { nodeId } of running) {
    const node = record.nodeBefore(nodeId, placed.seq);
    if (node !== undefined) counts.set(valueIn(node), (counts.get(valueIn(node)) ?? 0) + 1);
  }
  const groups = [...counts]
    .sort(([a], [b]) => compareStrings(a, b))
    .map(([value, tasks]) => msg('tasksWithValue', tasks, valueText(value)));
  return [linkAt(placed, 'scheduler', msg('spreadResult', descriptor, list(groups, 3)))];
}

/** The report, since `task` was created, that the last running task of its service has shut down. */
function outageLinks(record: RunRecord, task: Task): readonly ChainLink[] {
  const running = new Set<string>();
  let isCreated = false;
  for (const change of record.changesOf('task')) {
    const { event } = change;
    isCreated ||= event.id === task.id;
    if (event.action === 'remove') running.delete(event.id);
    else if (event.after.serviceId !== task.serviceId) continue;
    else if (event.after.status.state === TaskState.Running) running.add(event.id);
    else if (running.delete(event.id) && running.size === 0 && isCreated) {
      const { nodeId, status, serviceAnnotations } = event.after;
      if (status.state !== TaskState.Shutdown) continue;
      const [node, name] = [record.nodeName(nodeId), record.taskName(event.after)];
      return [linkAt(change, 'agent', msg('lastTaskStopped', node, name, serviceAnnotations.name))];
    }
  }
  return [];
}
