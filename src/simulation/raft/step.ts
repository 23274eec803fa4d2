// The entry point for messages: first their term is compared (§5.1), then vote requests are handled in every
// role, then the step function of the current role handles the rest.

import { stepCandidate } from './candidate.ts';
import { handleVoteRequest } from './election.ts';
import { stepFollower } from './follower.ts';
import { stepLeader } from './leader.ts';
import { isResponse, type Message, NONE } from './message.ts';
import { acceptAppend, sendVoteResponse } from './outbox.ts';
import { findProgress } from './progress.ts';
import type { Outcome } from './proposal.ts';
import { becomeFollower } from './role.ts';
import type { Environment, RaftState } from './state.ts';

/** Delivers a message from another node. etcd: `RawNode.Step`. */
export function step<D, S>(raft: RaftState<D, S>, env: Environment<D>, message: Message<D, S>): Outcome {
  if (isResponse(message) && findProgress(raft.progress, message.from) === undefined) {
    return 'peer not found';
  }
  return receive(raft, env, message);
}

/**
 * Like {@link step}, but takes a node's own responses too. Term 0 means no term and is not compared (R-R57).
 * etcd: `raft.Step`.
 */
export function receive<D, S>(raft: RaftState<D, S>, env: Environment<D>, message: Message<D, S>): Outcome {
  if (message.term > raft.term) {
    if (isUnderLease(raft, message)) return 'ok';
    adoptTerm(raft, env, message);
  } else if (message.term < raft.term && message.term !== 0) {
    handleLowerTerm(raft, message);
    return 'ok';
  }
  if (message.kind === 'vote') {
    handleVoteRequest(raft, message);
    return 'ok';
  }
  if (raft.role === 'leader') return stepLeader(raft, env, message);
  if (raft.role === 'follower') return stepFollower(raft, env, message);
  return stepCandidate(raft, env, message);
}

/**
 * Whether the lease of a live leader makes this node ignore a vote request (§6 end, thesis 4.2.3). The
 * request is dropped unless that leader itself requested the campaign (R-R58). A request of the node's own
 * term is rejected instead (R-R89).
 */
function isUnderLease<D, S>(raft: RaftState<D, S>, message: Message<D, S>): boolean {
  return (
    message.kind === 'vote' &&
    !message.transfer &&
    raft.config.checkQuorum &&
    raft.leader !== NONE &&
    raft.electionElapsed < raft.config.electionTimeout
  );
}

/** Adopts a higher term, except from a pre-vote, whose term is only tentative (R-R58). */
function adoptTerm<D, S>(raft: RaftState<D, S>, env: Environment<D>, message: Message<D, S>): void {
  const { kind, term, from } = message;
  if (kind === 'vote' && message.preVote) return;
  if (kind === 'vote-response' && message.preVote && message.granted) return;
  const fromLeader = kind === 'append' || kind === 'heartbeat' || kind === 'snapshot';
  becomeFollower(raft, env, term, fromLeader ? from : NONE);
}

/**
 * Ignores a message of an earlier term, except where silence could leave its sender stuck (R-R59): with
 * leases or pre-votes the sender cannot learn the higher term from this node's campaigns.
 */
function handleLowerTerm<D, S>(raft: RaftState<D, S>, message: Message<D, S>): void {
  const { config } = raft;
  if (message.kind === 'append' || message.kind === 'heartbeat') {
    if (config.checkQuorum || config.preVote) acceptAppend(raft, message.from, 0);
  } else if (message.kind === 'vote' && message.preVote) {
    sendVoteResponse(raft, message.from, raft.term, true, false);
  }
}
