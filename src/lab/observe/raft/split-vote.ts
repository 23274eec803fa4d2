// Detects split votes. No manager knows of one: each only sees that it has not won.

import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { RaftMessage } from '../../../simulation/manager/peer.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import { areLinked } from '../blockers.ts';
import type { SplitVote } from '../view-model/view-model.ts';
import { majorityOf } from './groups.ts';

/**
 * The split vote in the term of a manager, among the managers that it reaches: a quorum is in that term, several
 * have voted for themselves, none has a majority, and no vote request is left to answer.
 */
export function splitVoteAt(world: SwarmWorld, host: string): SplitVote | undefined {
  const own = runningManager(world, host);
  if (own === undefined || own.raft.leader !== 0) return undefined;
  const { term } = own.raft;
  const peers = [...own.members.values()].flatMap(
    ({ host: other }) => (areLinked(world, host, other) && runningManager(world, other)) || [],
  );
  const voters = peers.filter(({ raft }) => raft.term === term);
  const candidates = voters
    .filter(({ raft }) => raft.vote === raft.id)
    .map(({ self }) => ({
      name: self.host,
      votes: voters.filter(({ raft }) => raft.vote === self.raftId).length,
    }))
    .sort((a, b) => b.votes - a.votes || (a.name < b.name ? -1 : 1));
  const needed = majorityOf(own);
  if (candidates.length < 2 || voters.length < needed) return undefined;
  if (candidates.some(({ votes }) => votes >= needed) || voters.some(({ raft }) => raft.leader !== 0))
    return undefined;
  const isRequest = (message: RaftMessage): boolean => message.kind === 'vote' && message.term === term;
  const isOpen =
    peers.some(({ raft, round, checks }) =>
      [
        ...raft.immediate,
        ...(round?.messages ?? []),
        ...[...checks.values()].map(({ message }) => message),
      ].some(isRequest),
    ) || world.messagesInFlight((body) => body.kind === 'raft' && isRequest(body.message)).length > 0;
  return isOpen ? undefined : { term, candidates, needed };
}

function runningManager(world: SwarmWorld, host: string): ManagerState | undefined {
  const state = world.isPaused(host) ? undefined : world.stateOf(host);
  return state?.role === 'node' && state.manager?.expelled === false ? state.manager : undefined;
}

/** Reports each split vote once. It looks at the world only while a term has several candidates and no winner. */
export class SplitVotes {
  /** By term. */
  readonly #candidates = new Map<number, Set<string>>();
  /** The candidates of the last term that has several. */
  #rivals: readonly string[] = [];

  note(host: string, note: SwarmTypes['note']): void {
    if (note.kind === 'raft.elected') {
      this.#candidates.clear();
      this.#rivals = [];
    }
    if (note.kind !== 'raft.campaign' || note.preVote) return;
    for (const [term, hosts] of this.#candidates) {
      if (hosts.delete(host) && hosts.size === 0) this.#candidates.delete(term);
    }
    const hosts = (this.#candidates.get(note.term) ?? new Set()).add(host);
    this.#candidates.set(note.term, hosts);
    this.#rivals = hosts.size > 1 ? [...hosts] : this.#rivals.filter((rival) => rival !== host);
  }

  /** Call it after each event. */
  take(world: SwarmWorld): SplitVote | undefined {
    if (this.#rivals.length < 2) return undefined;
    for (const host of this.#rivals) {
      const split = splitVoteAt(world, host);
      if (split === undefined) continue;
      this.#candidates.delete(split.term);
      this.#rivals = [];
      return split;
    }
    return undefined;
  }
}
