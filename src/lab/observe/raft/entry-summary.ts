// Summarizes a Raft log entry in two or three words. The descriptions of `lab log` are too long for the diagram.

import type { EntryData } from '../../../simulation/manager/peer.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { taskStateName } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import type { Entry } from '../../../simulation/raft/index.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';
import { stackOf } from '../view-model/service-view.ts';
import type { EntrySummary } from '../view-model/view-model.ts';
import { commandOfEntry } from './entry-command.ts';

function summary(change: string, subject?: string, prefix = ''): EntrySummary {
  if (subject === undefined) return { change, text: change };
  return { subject, change, text: `${prefix}${subject}: ${change}` };
}

/** @param hostOf the machine of a node, by its ID */
export function summarizeEntry(entry: Entry<EntryData>, hostOf: (id: string) => string): EntrySummary {
  if (entry.kind === 'configuration') {
    const member = entry.change?.context;
    return member?.kind === 'member' ? summary('member', member.member.host) : summary('members');
  }
  const { data } = entry;
  if (data === null) return summary('new leader');
  const [action] = data.kind === 'transaction' ? data.actions : [];
  return action === undefined ? summary('nothing') : summarizeAction(action, hostOf);
}

function summarizeAction(action: StoreEvent, hostOf: (id: string) => string): EntrySummary {
  const verb = `${action.action}d`;
  switch (action.kind) {
    case 'task': {
      const task = action.action === 'remove' ? action.before : action.after;
      const name = withoutStack(taskName(task, hostOf(task.nodeId)), task.serviceAnnotations);
      const change = action.action === 'update' ? summarizeTaskUpdate(action.before, action.after) : verb;
      return summary(change, name, 'task ');
    }
    case 'node': {
      const node = action.action === 'remove' ? action.before : action.after;
      const name = node.description?.hostname ?? hostOf(node.id);
      if (action.action !== 'update') return summary(verb, name);
      const { before, after } = action;
      if (before.status.state !== after.status.state) return summary(after.status.state, name);
      const { availability } = after.spec;
      return summary(before.spec.availability === availability ? verb : availability, name);
    }
    default: {
      const record = action.action === 'remove' ? action.before : action.after;
      return summary(verb, withoutStack(record.spec.name, record.spec));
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

/** Entries that follow each other, and what they would have done. */
export interface DiscardedEntries {
  readonly first: number;
  readonly last: number;
  /** The term of the first. */
  readonly term: number;
  /** The docker commands that they came from. */
  readonly commands: readonly string[];
  /** The summary of the first. */
  readonly text: string;
  /** The object that the first changes. */
  readonly subject?: string;
}

export function summarizeDiscarded(
  entries: readonly Entry<EntryData>[],
  hostOf: (id: string) => string,
): DiscardedEntries {
  const [first] = entries;
  assert(first !== undefined, 'at least one entry is discarded');
  const { text, subject } = summarizeEntry(first, hostOf);
  return {
    first: first.index,
    last: first.index + entries.length - 1,
    term: first.term,
    commands: entries.flatMap((entry) => commandOfEntry(entry) ?? []),
    text,
    ...(subject !== undefined && { subject }),
  };
}
