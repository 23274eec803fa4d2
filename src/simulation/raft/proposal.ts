// Proposals: client requests to append to the log (§5.3, §8), and the checks on configuration changes (§6).

import { assert } from './assert.ts';
import { isJoint } from './configuration.ts';
import type { ConfigurationChange, Proposal } from './entry.ts';
import { lastIndex } from './log.ts';
import { NONE } from './message.ts';
import { send } from './outbox.ts';
import { findProgress } from './progress.ts';
import { appendProposal } from './replication.ts';
import type { Environment, RaftState } from './state.ts';

/**
 * - `ok`: accepted. This does not guarantee a commit: the proposal can still be lost.
 * - `proposal dropped`: rejected, and it will never be committed.
 * - `peer not found`: a response was rejected because its sender is not a member (R-R60).
 */
export type Outcome = 'ok' | 'proposal dropped' | 'peer not found';

/**
 * Proposes an entry. A follower forwards it to its leader. The proposal is dropped when no leader is known,
 * on a candidate, during a leadership transfer, and on a leader that was removed (R-R92, R-R229). etcd:
 * `RawNode.Propose`.
 */
export function propose<D, S>(raft: RaftState<D, S>, env: Environment<D>, data: D): Outcome {
  return proposeEntry(raft, env, { kind: 'normal', data });
}

/**
 * Proposes a configuration change, like {@link propose}. A change that could not be applied safely becomes an
 * empty normal entry, and the proposer is not notified (R-R96). etcd: `RawNode.ProposeConfChange`.
 */
export function proposeConfigurationChange<D, S>(
  raft: RaftState<D, S>,
  env: Environment<D>,
  change: ConfigurationChange<D>,
): Outcome {
  const { form, operations, transition } = change;
  const wellFormed = form === 'list' || (operations.length === 1 && transition === 'auto');
  assert(wellFormed, 'a single change has one operation and no transition');
  return proposeEntry(raft, env, { kind: 'configuration', change });
}

/** Handles a proposal of this node. */
export function proposeEntry<D, S>(
  raft: RaftState<D, S>,
  env: Environment<D>,
  proposal: Proposal<D>,
): Outcome {
  return handleProposal(raft, env, raft.id, proposal);
}

/**
 * Handles a proposal of this node or of one that forwarded it. etcd: `stepLeader` and `stepFollower`, case
 * `MsgProp`.
 */
export function handleProposal<D, S>(
  raft: RaftState<D, S>,
  env: Environment<D>,
  from: number,
  proposal: Proposal<D>,
): Outcome {
  if (raft.role !== 'leader') {
    if (raft.role !== 'follower' || raft.leader === NONE) return 'proposal dropped';
    send(raft, { kind: 'propose', from, to: raft.leader, term: 0, proposal });
    return 'ok';
  }
  if (raft.transferTarget !== NONE) return 'proposal dropped';
  if (findProgress(raft.progress, raft.id) === undefined) return 'proposal dropped';
  if (proposal.kind === 'normal') {
    appendProposal(raft, env, proposal);
  } else if (!raft.config.disableChangeValidation && !isSafe(raft, proposal.change)) {
    appendProposal(raft, env, { kind: 'normal', data: null });
  } else {
    raft.pendingChangeIndex = lastIndex(raft.log) + 1;
    appendProposal(raft, env, proposal);
  }
  return 'ok';
}

/**
 * Whether a change may be proposed: one change at a time, and in a joint configuration only the one that
 * leaves it (thesis 4.1, R-R96).
 */
function isSafe<D, S>(raft: RaftState<D, S>, change: ConfigurationChange<D> | null): boolean {
  if (raft.pendingChangeIndex > raft.log.applied) return false;
  const leaves = change === null || change.operations.length === 0;
  return isJoint(raft.configuration) === leaves;
}
