// How much of a manager's log is committed in fact. Its own commit index may be lower: a follower learns of a
// commit later, and a restarted manager has forgotten the last ones (R-R13).

import type { ManagerState } from '../../../simulation/manager/state.ts';
import { lastIndex, termAt } from '../../../simulation/raft/index.ts';
import { majority } from '../../../simulation/raft/quorum.ts';

interface Position {
  readonly index: number;
  readonly term: number;
}

/**
 * The index of the last entry in a manager's log that no future leader can lack.
 * @param managers all whose logs can be read, from memory or disk
 */
export function committedThrough(manager: ManagerState, managers: readonly ManagerState[]): number {
  const { raft, members } = manager;
  const voters = raft.configuration.voters.map((id) =>
    managers.find(({ self }) => self.raftId === id && self.nodeId === members.get(id)?.nodeId),
  );
  const readable = voters.filter((voter) => voter !== undefined);
  const isCommitted = (entry: Position): boolean =>
    readable.some((voter) => voter.raft.log.committed >= entry.index && has(voter, entry)) ||
    (readable.length === voters.length && decidesEveryElection(entry, readable));
  return (
    raft.log.entries.slice(raft.log.committed - raft.log.baseIndex).findLast(isCommitted)?.index ??
    raft.log.committed
  );
}

/** A majority of copies is not enough: a log that ends in a later term can still win their votes (§5.4.2). */
function decidesEveryElection(entry: Position, voters: readonly ManagerState[]): boolean {
  const holders = voters.filter((voter) => has(voter, entry) && savedEnd(voter).index >= entry.index);
  const canWin = (candidate: ManagerState): boolean => {
    const end = has(candidate, entry) ? savedEnd(candidate) : at(candidate, lastIndex(candidate.raft.log));
    const refusals = holders.filter((holder) => isAhead(savedEnd(holder), end)).length;
    return voters.length - refusals >= majority(voters.length);
  };
  return (
    holders.length >= majority(voters.length) &&
    voters.every((voter) => holders.includes(voter) || !canWin(voter))
  );
}

function has({ raft: { log } }: ManagerState, { index, term }: Position): boolean {
  return termAt(log, index) === term;
}

/** The last entry that survives a loss of power. */
function savedEnd(manager: ManagerState): Position {
  const unsaved = manager.round?.entries[0]?.index ?? Number.POSITIVE_INFINITY;
  return at(manager, Math.min(manager.raft.log.saving, unsaved - 1));
}

function at({ raft: { log } }: ManagerState, index: number): Position {
  return { index, term: termAt(log, index) };
}

function isAhead(a: Position, b: Position): boolean {
  return (a.term - b.term || a.index - b.index) > 0;
}
