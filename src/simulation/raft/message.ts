// The messages between nodes. Their fields match those of the paper's RPCs (figure 2, figure 13) and R-R224.
// Messages are immutable plain data. The local messages of etcd's library (tick, campaign, report ...) are
// functions here.

import type { Entry, Proposal } from './entry.ts';
import type { Snapshot } from './snapshot.ts';

/** No node: the leader is unknown, no vote was cast, or no transfer is in progress. */
export const NONE = 0;

interface Envelope {
  readonly from: number;
  readonly to: number;
  /** The sender's term, except in forwarded proposals and reads (0) and in pre-votes (R-R56, R-R63). */
  readonly term: number;
}

/** RequestVote (§5.2), or its pre-vote variant (thesis 9.6). */
export interface VoteRequest extends Envelope {
  readonly kind: 'vote';
  readonly preVote: boolean;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The old leader requested this campaign, so voters ignore their lease (R-R58). */
  readonly transfer: boolean;
}

/** The response to a {@link VoteRequest}. */
export interface VoteResponse extends Envelope {
  readonly kind: 'vote-response';
  readonly preVote: boolean;
  readonly granted: boolean;
}

/** AppendEntries (§5.3). */
export interface Append<D> extends Envelope {
  readonly kind: 'append';
  readonly previousIndex: number;
  readonly previousTerm: number;
  readonly entries: readonly Entry<D>[];
  readonly commit: number;
}

/** The response to an {@link Append} or an {@link InstallSnapshot}. */
export interface AppendResponse extends Envelope {
  readonly kind: 'append-response';
  /** Accepted: the last index known to match. Rejected: the previous index that did not. */
  readonly index: number;
  readonly rejected: boolean;
  /** Rejected: where the logs may agree (R-R71). */
  readonly hintIndex: number;
  /** Rejected: the follower's term at `hintIndex`, 0 if unknown. */
  readonly hintTerm: number;
}

/** The leader's heartbeat. `context` names the newest pending read, or is empty. */
export interface Heartbeat extends Envelope {
  readonly kind: 'heartbeat';
  readonly commit: number;
  readonly context: string;
}

/** The response to a {@link Heartbeat}, which echoes its context. */
export interface HeartbeatResponse extends Envelope {
  readonly kind: 'heartbeat-response';
  readonly context: string;
}

/** InstallSnapshot (§7), in one piece. */
export interface InstallSnapshot<S> extends Envelope {
  readonly kind: 'snapshot';
  readonly snapshot: Snapshot<S>;
}

/** Tells the target of a leadership transfer to campaign at once (thesis 3.10). */
export interface TimeoutNow extends Envelope {
  readonly kind: 'timeout-now';
}

/** A proposal that a follower forwards to its leader (R-R229). */
export interface Propose<D> extends Envelope {
  readonly kind: 'propose';
  readonly proposal: Proposal<D>;
}

/** A transfer request that a follower forwards; `from` is the target (R-R94). */
export interface TransferLeader extends Envelope {
  readonly kind: 'transfer-leader';
}

/** A read request that a follower forwards to its leader (thesis 6.4). */
export interface ReadIndex extends Envelope {
  readonly kind: 'read-index';
  readonly context: string;
}

/** The leader's response: the read may be served once `index` is applied. */
export interface ReadIndexResponse extends Envelope {
  readonly kind: 'read-index-response';
  readonly index: number;
  readonly context: string;
}

/** Everything that can cross the network. */
export type Message<D, S> =
  | VoteRequest
  | VoteResponse
  | Append<D>
  | AppendResponse
  | Heartbeat
  | HeartbeatResponse
  | InstallSnapshot<S>
  | TimeoutNow
  | Propose<D>
  | TransferLeader
  | ReadIndex
  | ReadIndexResponse;

/** Whether a message is a response: those are accepted from members only (R-R60). etcd: `IsResponseMsg`. */
export function isResponse<D, S>(message: Message<D, S>): boolean {
  switch (message.kind) {
    case 'append-response':
    case 'heartbeat-response':
    case 'vote-response':
    case 'read-index-response':
      return true;
    default:
      return false;
  }
}
