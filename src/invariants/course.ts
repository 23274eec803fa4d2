// A summary of a manager's Raft state, which checks compare before and after an event.

import type { ManagerState } from '../manager/state.ts';
import { type Configuration, lastIndex, lastTerm, type Role } from '../raft/index.ts';

export interface Course {
  /** 0 before the first term. */
  readonly term: number;
  readonly vote: number;
  readonly role: Role;
  readonly leader: number;
  readonly transferTarget: number;
  readonly baseIndex: number;
  readonly applied: number;
  readonly committed: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly configuration: Configuration;
}

/** One bit per field; a set of fields is the sum of its bits. `last` covers the last index and term. */
export const aspects = {
  term: 1,
  vote: 2,
  role: 4,
  leader: 8,
  transferTarget: 16,
  baseIndex: 32,
  applied: 64,
  committed: 128,
  last: 256,
  configuration: 512,
} as const;

export type Aspect = keyof typeof aspects;

export function courseOf({ raft, store }: ManagerState): Course {
  const { term, vote, role, leader, transferTarget, configuration, log } = raft;
  return {
    term,
    vote,
    role,
    leader,
    transferTarget,
    baseIndex: log.baseIndex,
    applied: store.version,
    committed: log.committed,
    lastIndex: lastIndex(log),
    lastTerm: lastTerm(log),
    configuration,
  };
}

/** The set of fields that differ from `before`, as bits. It is 0 after most events. */
export function changedSince(before: Course, { raft, store }: ManagerState): number {
  const { log } = raft;
  let changed = 0;
  if (before.term !== raft.term) changed += aspects.term;
  if (before.vote !== raft.vote) changed += aspects.vote;
  if (before.role !== raft.role) changed += aspects.role;
  if (before.leader !== raft.leader) changed += aspects.leader;
  if (before.transferTarget !== raft.transferTarget) changed += aspects.transferTarget;
  if (before.baseIndex !== log.baseIndex) changed += aspects.baseIndex;
  if (before.applied !== store.version) changed += aspects.applied;
  if (before.committed !== log.committed) changed += aspects.committed;
  if (before.lastIndex !== lastIndex(log) || before.lastTerm !== lastTerm(log)) changed += aspects.last;
  if (before.configuration !== raft.configuration) changed += aspects.configuration;
  return changed;
}
