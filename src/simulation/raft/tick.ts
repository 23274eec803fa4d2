// The logical clock: election and heartbeat timeouts, counted in ticks (§5.2, R-R51 to R-R53).

import { campaign, checkQuorum, isPromotable } from './election.ts';
import { broadcastHeartbeat } from './heartbeat.ts';
import { NONE } from './message.ts';
import { newestReadContext } from './readindex.ts';
import type { Environment, RaftState } from './state.ts';

/**
 * Counts one tick. On a node that does not lead it may start an election (R-R51). etcd: `RawNode.Tick`,
 * `raft.tickElection`.
 */
export function tick<D, S>(raft: RaftState<D, S>, env: Environment<D>): void {
  raft.electionElapsed += 1;
  if (raft.role === 'leader') tickLeader(raft, env);
  else if (raft.electionElapsed >= raft.randomizedElectionTimeout && isPromotable(raft)) {
    raft.electionElapsed = 0;
    campaign(raft, env);
  }
}

/** Ticks until the node starts an election unless a leader contacts it; 0 on a leader. */
export function ticksToElection<D, S>(raft: RaftState<D, S>): number {
  return raft.role === 'leader' ? 0 : raft.randomizedElectionTimeout - raft.electionElapsed;
}

/** Makes a node that has just restarted campaign after `ticks` ticks (0: now) instead of a random timeout. */
export function awaitElection<D, S>(raft: RaftState<D, S>, env: Environment<D>, ticks: number): void {
  if (ticks === 0) campaign(raft, env);
  else raft.randomizedElectionTimeout = raft.electionElapsed + ticks;
}

/**
 * In this order: the quorum check, the end of a transfer, the heartbeat (R-R53). etcd: `raft.tickHeartbeat`.
 */
function tickLeader<D, S>(raft: RaftState<D, S>, env: Environment<D>): void {
  raft.heartbeatElapsed += 1;
  if (raft.electionElapsed >= raft.config.electionTimeout) {
    raft.electionElapsed = 0;
    if (raft.config.checkQuorum) checkQuorum(raft, env);
    // A transfer that took this long has failed (R-R93).
    raft.transferTarget = NONE;
  }
  if (raft.role !== 'leader' || raft.heartbeatElapsed < raft.config.heartbeatInterval) return;
  raft.heartbeatElapsed = 0;
  broadcastHeartbeat(raft, newestReadContext(raft.reads));
}
