// The result of `lab.raftState`.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { lastIndex, NONE, type Role } from '../../../simulation/raft/index.ts';
import { formerMember } from './log.ts';

/** Raft's own state in one manager. */
export interface RaftStateView {
  readonly name: string;
  /** The winner of an election has the role `leader` a few milliseconds before `lab.leader()` names it. */
  readonly role: Role;
  readonly term: number;
  /** The manager for which it has voted in this term; undefined if it has not voted. */
  readonly vote: string | undefined;
  /** The leader of this term; undefined if it knows none. */
  readonly leader: string | undefined;
  /** The index of the last entry in its log. */
  readonly lastIndex: number;
  /** The highest index that it knows to be committed. A restart can lower it, because it is not synced to disk. */
  readonly commitIndex: number;
  /** The highest index that it has applied to its store. */
  readonly appliedIndex: number;
}

export function raftStates(swarm: Swarm): readonly RaftStateView[] {
  return swarm.managers().map(([name, { raft, members }]) => {
    const { role, term, log } = raft;
    const nameOf = (id: number): string | undefined =>
      id === NONE ? undefined : (members.get(id)?.host ?? formerMember(log.entries, id));
    return {
      name,
      role,
      term,
      vote: nameOf(raft.vote),
      leader: nameOf(raft.leader),
      lastIndex: lastIndex(log),
      commitIndex: log.committed,
      appliedIndex: log.applied,
    };
  });
}
