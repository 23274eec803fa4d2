// Summarizes a Raft log entry in two or three words. The descriptions of `lab log` are too long for the diagram.

import type { EntryData } from '../manager/peer.ts';
import type { Task } from '../model/objects.ts';
import { taskStateName } from '../model/state.ts';
import { taskName } from '../model/task-name.ts';
import type { Entry } from '../raft/index.ts';
import type { StoreEvent } from '../store/event.ts';
import { stackOf } from './service-view.ts';

/** @param hostOf the machine of a node, by its ID */
export function summarizeEntry(entry: Entry<EntryData>, hostOf: (id: string) => string): string {
  if (entry.kind === 'configuration') {
    const member = entry.change?.context;
    return member?.kind === 'member' ? `${member.member.host}: member` : 'members';
  }
  const { data } = entry;
  if (data === null) return 'new leader';
  const [action] = data.kind === 'transaction' ? data.actions : [];
  return action === undefined ? 'nothing' : summarizeAction(action, hostOf);
}

function summarizeAction(action: StoreEvent, hostOf: (id: string) => string): string {
  const verb = `${action.action}d`;
  switch (action.kind) {
    case 'task': {
      const task = action.action === 'remove' ? action.before : action.after;
      const name = withoutStack(taskName(task, hostOf(task.nodeId)), task.serviceAnnotations);
      return `task ${name}: ${action.action === 'update' ? summarizeTaskUpdate(action.before, action.after) : verb}`;
    }
    case 'node': {
      const node = action.action === 'remove' ? action.before : action.after;
      const name = node.description?.hostname ?? hostOf(node.id);
      if (action.action !== 'update') return `${name}: ${verb}`;
      const { before, after } = action;
      if (before.status.state !== after.status.state) return `${name}: ${after.status.state}`;
      const { availability } = after.spec;
      return `${name}: ${before.spec.availability === availability ? verb : availability}`;
    }
    default: {
      const record = action.action === 'remove' ? action.before : action.after;
      return `${withoutStack(record.spec.name, record.spec)}: ${verb}`;
    }
  }
}

function summarizeTaskUpdate(before: Task, after: Task): string {
  if (before.nodeId !== after.nodeId) return 'placed';
  if (before.status.state !== after.status.state) return taskStateName(after.status.state);
  return before.desiredState === after.desiredState ? 'updated' : 'stopping';
}

function withoutStack(name: string, annotations: Task['serviceAnnotations']): string {
  const stack = stackOf(annotations);
  return stack === undefined ? name : name.slice(stack.length + 1);
}
