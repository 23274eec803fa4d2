// Describes task changes for the story, the readable event log of a run. Tasks that one transaction changed
// in the same way share a line.

import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';

export interface TaskChange {
  /** The component or node that acts. */
  readonly who: string;
  /** `%` stands for the tasks. */
  readonly text: string;
  /** The task's name, with its node where that matters. */
  readonly subject: string;
  readonly slot: number;
  /** Whether the line reports a problem. */
  readonly trouble: boolean;
}

/** False for a change that has no line and does not end the task, such as an agent's steps before running. */
export function isNotable(before: Task | undefined, { desiredState, status }: Task): boolean {
  if (before?.desiredState !== desiredState || isTerminal(status.state)) return true;
  if (status.state === TaskState.Pending) return status.err !== '';
  const isReported = status.state === TaskState.Assigned || status.state === TaskState.Running;
  return isReported && status.state !== before.status.state;
}

/**
 * The changes of a task that the story reports: created, scheduled, running, finished, shut down,
 * unschedulable. The agent's steps between assigned and running are omitted.
 *
 * @param before undefined for a new task
 * @param node the host name of the task's node; empty while it has none
 */
export function taskChanges(before: Task | undefined, after: Task, node: string): TaskChange[] {
  const { slot, desiredState } = after;
  const isNamedAfterNode = slot === 0 && node !== '';
  // The first task of a replicated job has slot 0, and no node at first.
  const name = slot === 0 && node === '' ? `${after.serviceAnnotations.name}.0` : taskName(after, node);
  const nameWithNode = isNamedAfterNode || node === '' ? name : `${name} on ${node}`;
  const changes: TaskChange[] = [];
  const add = (who: string, text: string, subject = name) =>
    changes.push({ who, text, subject, slot, trouble: false });
  const warn = (who: string, text: string, subject = name) =>
    changes.push({ who, text, subject, slot, trouble: true });

  if (before === undefined) add('orchestrator', `creates % (${shortImage(after.spec.container.image)})`);
  else if (before.desiredState !== desiredState && !isTerminal(after.status.state)) {
    if (desiredState === TaskState.Remove) add('orchestrator', 'removes %', nameWithNode);
    else if (desiredState === TaskState.Shutdown) add('orchestrator', 'shuts down %', nameWithNode);
    else if (desiredState === TaskState.Running) add('orchestrator', 'lets % start', nameWithNode);
  }

  const { state, err, message } = after.status;
  if (before?.status.state === state) {
    if (state === TaskState.Pending && err !== '' && before.status.err !== err) {
      warn('scheduler', `cannot place %: ${err}`);
    }
    return changes;
  }
  switch (state) {
    case TaskState.Assigned:
      // A task that should already be shut down is scheduled too, so that an agent can end it (R-O9).
      if (desiredState >= TaskState.Shutdown)
        add('scheduler', 'places %, to be shut down there', nameWithNode);
      else add('scheduler', isNamedAfterNode ? 'confirms %' : 'places %', nameWithNode);
      break;
    case TaskState.Running:
      add(node, 'runs %');
      break;
    case TaskState.Complete:
      add(node, 'has finished % (exit 0)');
      break;
    case TaskState.Shutdown:
      add(node || 'scheduler', 'has shut down %');
      break;
    case TaskState.Orphaned:
      warn(
        'dispatcher',
        `gives up % as orphaned${message.startsWith('Task belonged') ? `: ${message}` : ''}`,
      );
      break;
    case TaskState.Failed:
    case TaskState.Rejected: {
      // Either an enforcer on the leader evicted the task and named itself in the message, or the agent
      // failed it.
      const [, enforcer] = /^task rejected by (.*)$/.exec(message) ?? [];
      if (enforcer === undefined) warn(node, `% ${taskStateName(state)}: ${err || message}`);
      else warn('enforcer', `rejects %: ${err}`, nameWithNode);
      break;
    }
    default:
  }
  return changes;
}
