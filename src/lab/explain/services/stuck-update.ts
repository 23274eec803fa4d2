// Explains a stuck update: the updater waits for a pending task, which does not count as a failure.

import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { allEdits, edits } from '../../fixes/catalogue.ts';
import { remediesFor } from '../../fixes/remedies.ts';
import { busyHostPort } from '../../observe/cause/host-port.ts';
import { isSameSlot } from '../../observe/same-slot.ts';
import { msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { rollBack } from '../future/release-remedies.ts';
import { stepFor } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import { fitLine, list } from '../phrases.ts';
import { explainPendingTask } from '../placement/pending.ts';
import { portHolders, schedulerViewOf } from '../placement/scheduler-view.ts';
import type { RecordedUpdate, RunRecord } from '../record.ts';

/**
 * Explains why a running updater makes no progress; undefined if it is not stuck.
 * @param startLinks the command that started the update
 */
export function explainStuck(
  record: RunRecord,
  service: Service,
  recorded: RecordedUpdate,
  startLinks: readonly ChainLink[],
): Draft | undefined {
  return (
    explainDeadlock(record, service, recorded, startLinks) ??
    explainPending(record, service, recorded, startLinks)
  );
}

/** A new task has no node, and the updater waits for it indefinitely. */
function explainPending(
  record: RunRecord,
  service: Service,
  { update }: RecordedUpdate,
  startLinks: readonly ChainLink[],
): Draft | undefined {
  const state = record.state();
  const waiting = [...update.lanes.values()]
    .map(({ taskId }) => state?.get('task', taskId))
    .find((task): task is Task => task?.status.state === TaskState.Pending && task.status.err !== '');
  if (waiting === undefined) return undefined;
  const why = explainPendingTask(record, waiting);
  const task = record.taskName(waiting);
  const { name } = service.spec;
  const long = msg('updateBlocked', name, task, waiting.status.err);
  const unwanted = waiting.desiredState > TaskState.Running;
  return {
    ...why,
    subject: name,
    line: unwanted
      ? msg('updateBlockedByObsoleteTask', name, task)
      : fitLine(long, msg('updateBlockedByPendingTask', name, task)),
    chain: chainOf([
      ...startLinks,
      ...why.chain.filter(({ root }) => root === undefined).slice(-3),
      linkAt(record.last, 'updater', msg('updaterWaits', task)),
    ]),
    rule: sourceRule('R-O80', msg('rulePendingUpdate')),
  };
}

/** Start-first with a host port: the new task waits for the old one, which waits for the new one. */
function explainDeadlock(
  record: RunRecord,
  service: Service,
  recorded: RecordedUpdate,
  startLinks: readonly ChainLink[],
): Draft | undefined {
  const { update } = recorded;
  const state = record.state();
  const view = schedulerViewOf(record.world);
  if (update.config.order !== 'start-first' || state === undefined || view === undefined) return undefined;
  const waiting = [...update.createdTasks.keys()]
    .map((id) => state.get('task', id))
    .find(
      (task): task is Task =>
        task?.status.state === TaskState.Pending && task.status.err.includes('host-mode port'),
    );
  if (waiting === undefined) return undefined;
  const name = record.taskName(waiting);
  const port = busyHostPort(waiting, view.scheduler.nodes.values()) ?? '';
  const holdsPort = ({ id, nodeId }: Task) =>
    view.scheduler.nodes.get(nodeId)?.tasks.get(id)?.hostPorts.includes(port) === true;
  if (!state.tasksOfService(service.id).some((old) => isSameSlot(old, waiting) && holdsPort(old)))
    return undefined;
  const holders = [...view.scheduler.nodes.keys()].flatMap((nodeId) =>
    portHolders(record, view, nodeId, port),
  );
  const pending = record.historyOf('task', waiting.id).at(-1);
  const moment = pending ?? record.last;
  // Without --force, the updater would keep the pending task, which the scheduler then drops (R-S38).
  const order = stepFor(
    record,
    remediesFor(service.spec)('stopFirst'),
    allEdits(edits.force(), edits.stopFirst()),
  );
  const advice = testedRemedy(record, [order, rollBack(record, service)], { serviceId: service.id });
  return {
    subject: service.spec.name,
    line: msg('updateDeadlock', service.spec.name, name),
    chain: chainOf([
      ...startLinks,
      linkAt(recorded, 'updater', msg('startFirst', name)),
      {
        ...linkAt(moment, 'scheduler', msg('hostPortBusy', port, list(holders))),
        facts: { port, holders: holders.length },
      },
      ...causesOf(record, pending).slice(-1),
      linkAt(moment, 'updater', msg('oldTaskNeverStops', name)),
    ]),
    rule: sourceRule('R-O80', msg('rulePendingUpdate')),
    ...(advice !== undefined && { youCan: advice }),
  };
}
