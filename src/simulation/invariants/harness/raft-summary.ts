// A summary of a manager's Raft state, which checks compare before and after an event.

import type { ManagerState } from '../../manager/state.ts';
import { type Configuration, lastIndex, lastTerm, type Role } from '../../raft/index.ts';

export interface RaftSummary {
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
export const raftFieldBits = {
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

export type RaftField = keyof typeof raftFieldBits;

export function summarizeRaft({ raft, store }: ManagerState): RaftSummary {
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
export function changedSince(before: RaftSummary, { raft, store }: ManagerState): number {
  const { log } = raft;
  let changed = 0;
  if (before.term !== raft.term) changed += raftFieldBits.term;
  if (before.vote !== raft.vote) changed += raftFieldBits.vote;
  if (before.role !== raft.role) changed += raftFieldBits.role;
  if (before.leader !== raft.leader) changed += raftFieldBits.leader;
  if (before.transferTarget !== raft.transferTarget) changed += raftFieldBits.transferTarget;
  if (before.baseIndex !== log.baseIndex) changed += raftFieldBits.baseIndex;
  if (before.applied !== store.version) changed += raftFieldBits.applied;
  if (before.committed !== log.committed) changed += raftFieldBits.committed;
  if (before.lastIndex !== lastIndex(log) || before.lastTerm !== lastTerm(log)) changed += raftFieldBits.last;
  if (before.configuration !== raft.configuration) changed += raftFieldBits.configuration;
  return changed;
}
