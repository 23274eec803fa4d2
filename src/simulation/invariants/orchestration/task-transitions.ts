// The transitions of SwarmKit's TLA+ specification (R-O123): each transition of a task's observed state
// belongs to one component, which the status message identifies. When an agent makes several transitions, a
// manager may see only the last.

import type { Task, TaskStatus } from '../../model/objects.ts';
import { TaskState, taskStateName } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';

export const taskTransitions: Invariant = {
  id: 'orchestration/task-transitions',
  name: 'every task transition is made by the component that owns it',
  watch(assert, { history }) {
    return {
      committed({ index, entry, events }) {
        if (entry === undefined) return;
        for (const event of events) {
          if (event.kind !== 'task' || event.action === 'remove') continue;
          const { after } = event;
          if (event.action === 'create') {
            assert(
              after.status.state === TaskState.New && after.status.message === 'created',
              () => `entry ${index} creates task ${after.id} in state ${taskStateName(after.status.state)}`,
            );
            continue;
          }
          const { before } = event;
          if (before.status === after.status) continue;
          const isLegal = isReport(before.status, after.status)
            ? isAgentTransition(before.status, after.status)
            : isManagerTransition(before, after, history.state.get('node', after.nodeId) !== undefined);
          assert(
            isLegal,
            () =>
              `entry ${index} moves task ${after.id} from ${describeStatus(before.status)} to ${describeStatus(after.status)}, which no component may do`,
          );
        }
      },
    };
  },
};

function describeStatus({ state, message, err }: TaskStatus): string {
  return `${taskStateName(state)} (${[message, err].filter((text) => text !== '').join(': ')})`;
}

/** The dispatcher adds the time at which it received a report (R-R183). */
function isReport(before: TaskStatus, after: TaskStatus): boolean {
  return after.appliedAt !== undefined && after.appliedAt !== before.appliedAt;
}

/** The status messages with which an agent reports successful transitions. */
const messages: ReadonlyMap<TaskState, string> = new Map([
  [TaskState.Accepted, 'accepted'],
  [TaskState.Preparing, 'preparing'],
  [TaskState.Ready, 'prepared'],
  [TaskState.Starting, 'starting'],
  [TaskState.Running, 'started'],
  [TaskState.Complete, 'finished'],
  [TaskState.Shutdown, 'shutdown'],
]);

function isAgentTransition(before: TaskStatus, after: TaskStatus): boolean {
  if (before.state < TaskState.Assigned) return false;
  if (after.state === before.state) return true;
  if (before.state > TaskState.Running) return false;
  if (after.state === TaskState.Rejected) return before.state < TaskState.Starting && after.err !== '';
  if (after.state === TaskState.Failed) return after.err !== '';
  return messages.get(after.state) === after.message;
}

function isManagerTransition(before: Task, after: Task, nodeExists: boolean): boolean {
  const from = before.status.state;
  const { state: to, message, err } = after.status;
  switch (to) {
    // The allocator makes this transition. The scheduler then updates the message while it finds no node.
    case TaskState.Pending:
      return from === TaskState.New || from === TaskState.Pending;
    case TaskState.Assigned:
      return from === TaskState.Pending && message.startsWith('scheduler ') && err === '';
    case TaskState.Shutdown:
      return from === TaskState.Pending;
    case TaskState.Rejected:
      // Before Docker 29.6, the constraint enforcer also rejects tasks that have ended (O-E59).
      if (message.endsWith(' by constraint enforcer')) return from <= TaskState.Rejected;
      return from < TaskState.Complete && message.endsWith(' by volume enforcer');
    case TaskState.Orphaned:
      if (nodeExists) {
        return from >= TaskState.Assigned && from <= TaskState.Running && message === before.status.message;
      }
      return from < TaskState.Complete && message === 'Task belonged to a node that has been deleted';
    default:
      return false;
  }
}
