// Sums up the events of a chapter in a few sentences.

import { groupsOf } from '../../lab/base/groups.ts';
import { listOf } from '../../lab/base/wording.ts';
import type { LabEvent } from '../../lab/observe/events/lab-event.ts';
import { compareNatural } from '../../simulation/docker/output/format.ts';
import type { NodeState, UpdateState } from '../../simulation/model/state.ts';

/** Changes with the same predicate share a sentence. */
export interface Change {
  readonly subject: string;
  /** In the past tense, which is the same for one subject and for several. */
  readonly predicate: string;
}

const updateTexts: Partial<Record<UpdateState, string>> = {
  paused: 'paused its update',
  completed: 'completed its update',
  rollback_paused: 'paused its rollback',
  rollback_completed: 'rolled back',
};

const maxSubjects = 4;
const maxSentences = 6;

/** Returns a function that describes an event, or returns undefined for a minor one. */
export function changeReader(): (event: LabEvent) => Change | undefined {
  /** The last status of each node apart from `unknown`, which every node has for a moment after an election. */
  const statuses = new Map<string, NodeState>();
  /** The machines that have lost power, and have not run a task since. */
  const crashed = new Set<string>();
  return (event) => {
    switch (event.kind) {
      case 'fault':
        if (event.fault === 'crash') for (const machine of event.machines) crashed.add(machine);
        return undefined;
      case 'leader':
        return { subject: event.name, predicate: `won the election (term ${event.term})` };
      case 'update': {
        const predicate = updateTexts[event.state];
        return predicate === undefined ? undefined : { subject: event.service, predicate };
      }
      case 'node': {
        const { id, name, status } = event.node;
        if (status === 'unknown' || status === (statuses.get(id) ?? 'ready')) return undefined;
        statuses.set(id, status);
        return { subject: name, predicate: `got the status ${status}` };
      }
      case 'task': {
        const { name, slot, node, state, desired, error } = event.task;
        // The name of a global service's task has the ID of its node.
        const subject = slot === 0 ? event.service : name;
        // A machine that returns reports the tasks that ended with its power, which is old news.
        if (state === 'failed' && crashed.has(node)) return undefined;
        if (state === 'running') crashed.delete(node);
        if (state === 'running') return { subject, predicate: 'started' };
        if (desired === 'remove') return state === 'shutdown' ? { subject, predicate: 'stopped' } : undefined;
        if (state === 'complete') return { subject, predicate: 'finished' };
        return state === 'failed' || state === 'rejected'
          ? { subject, predicate: `failed (${error})` }
          : undefined;
      }
      default:
        return undefined;
    }
  };
}

export function changeSentences(changes: readonly Change[]): readonly string[] {
  const all = groupsOf(changes, ({ predicate }) => predicate).map(
    (alike) =>
      `${listOf([...new Set(alike.map(({ subject }) => subject))].sort(compareNatural), maxSubjects)} ${alike[0].predicate}`,
  );
  if (all.length <= maxSentences) return all;
  return [
    ...all.slice(0, maxSentences - 2),
    `${all.length - maxSentences + 1} further changes`,
    ...all.slice(-1),
  ];
}
