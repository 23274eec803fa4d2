// An update replaces no more slots at a time than its parallelism allows (R-O78, R-O80). The check counts the
// slots whose new task the updater has created but which is not up yet. It counts only what is definitely the
// updater's work: not replacements of failed tasks or of tasks on lost nodes, and not slots started before a
// newer spec or leader.

import { defaultUpdateConfig } from '../../model/defaults.ts';
import type { Service, Task } from '../../model/objects.ts';
import type { UpdateConfig } from '../../model/spec.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';
import type { Invariant } from '../harness/invariant.ts';
import { tasksInSlot, updatedTasks } from './slots.ts';

export const updateParallelism: Invariant = {
  id: 'orchestration/update-parallelism',
  name: 'an update replaces no more slots at a time than its parallelism allows',
  watch(assert, { history }) {
    /** By service, the tasks that its updater has created and that are not up yet. */
    const starting = new Map<string, Set<string>>();
    let term = 0;
    return {
      committed({ index, entry, events }) {
        if (entry === undefined || entry.term !== term) starting.clear();
        term = entry?.term ?? 0;
        for (const event of events) {
          if (event.kind === 'service') {
            if (event.action !== 'update' || event.before.specVersion !== event.after.specVersion) {
              starting.delete(event.id);
            }
          } else if (event.kind !== 'task') continue;
          else if (event.action === 'remove') starting.get(event.before.serviceId)?.delete(event.id);
          else if (event.after.status.state >= TaskState.Running) {
            starting.get(event.after.serviceId)?.delete(event.id);
          } else if (event.action === 'create' && isCreatedByUpdater(history.state, event.after, events)) {
            const { id, serviceId } = event.after;
            const tasks = starting.get(serviceId) ?? new Set();
            starting.set(serviceId, tasks.add(id));
            const { parallelism } = configOf(history.state.get('service', serviceId));
            assert(
              parallelism === 0 || tasks.size <= parallelism,
              () => `with entry ${index}, ${tasks.size} slots of service ${serviceId} are updated at once`,
            );
          }
        }
      },
    };
  },
};

/** The config of the update or rollback in progress. The service's status says which it is (R-O73). */
function configOf(service: Service | undefined): UpdateConfig {
  const rollsBack = service?.updateStatus?.state === 'rollback_started';
  return (rollsBack ? service.spec.rollback : service?.spec.update) ?? defaultUpdateConfig;
}

/** Whether a new task replaces a task with another spec that could have kept running. */
function isCreatedByUpdater(state: Reader, task: Task, events: readonly StoreEvent[]): boolean {
  if (task.desiredState !== TaskState.Ready) return false;
  const stopped = updatedTasks(events)
    .filter(
      ({ before, after }) =>
        sharesSlot(after, task) &&
        before.desiredState <= TaskState.Running &&
        after.desiredState > TaskState.Running,
    )
    .map(({ before }) => before);
  // The restart supervisor, not the updater, replaces a task that has ended or whose node is lost.
  if (stopped.some((other) => !couldStay(state, other))) return false;
  if (stopped.length > 0) return stopped.some(({ specVersion }) => specVersion !== task.specVersion);
  if (configOf(state.get('service', task.serviceId)).order !== 'start-first') return false;
  return tasksInSlot(state, task).some(
    (other) =>
      sharesSlot(other, task) &&
      other.desiredState <= TaskState.Running &&
      other.specVersion !== task.specVersion &&
      couldStay(state, other),
  );
}

function sharesSlot(other: Task, task: Task): boolean {
  const sameNode = task.slot !== 0 || other.nodeId === task.nodeId;
  return other.id !== task.id && other.serviceId === task.serviceId && other.slot === task.slot && sameNode;
}

function couldStay(state: Reader, { status, nodeId }: Task): boolean {
  if (isTerminal(status.state)) return false;
  if (nodeId === '') return true;
  const node = state.get('node', nodeId);
  return node !== undefined && node.status.state !== 'down' && node.spec.availability !== 'drain';
}
