// The wire and disk formats of a manager: messages between managers, the payloads of Raft entries and
// snapshots, and disk records. Plain data only.

import type { Member } from '../model/calls.ts';
import type { Dialled } from '../model/networking/manager-port.ts';
import type { Entry, HardState, Message, Snapshot } from '../raft/index.ts';
import type { StoreEvent } from '../store/event.ts';
import type { StoreSnapshot } from '../store/store.ts';

/**
 * The payload of an entry: a store transaction, or, as the context of a configuration change, the member that
 * it adds or changes.
 */
export type EntryData =
  | {
      readonly kind: 'transaction';
      /**
       * The proposer's Raft ID and its request number, by which it recognises its entry when that is applied
       * (R-R19).
       */
      readonly by: number;
      readonly request: number;
      readonly actions: readonly StoreEvent[];
      /** Estimated size on the wire. */
      readonly bytes: number;
    }
  | { readonly kind: 'member'; readonly request: number; readonly by: number; readonly member: Member };

/** What a snapshot contains (R-R20). */
export interface SnapshotData {
  readonly store: StoreSnapshot;
  readonly members: readonly Member[];
  readonly removed: readonly number[];
}

export type RaftMessage = Message<EntryData, SnapshotData>;

/** The messages between managers. */
export type PeerMessage = Dialled &
  (
    | { readonly kind: 'raft'; readonly message: RaftMessage }
    /**
     * The response to a message from a removed member (R-R42). A real manager refuses a blacklisted node's certificate
     * before it sends this response (R-R244). Simulated messages carry no certificate, so the removed member ignores
     * the response if its node is in `blacklist`.
     */
    | { readonly kind: 'raft.removed'; readonly raftId: number; readonly blacklist?: readonly string[] }
    /**
     * A TCP acknowledgement. It is sent only where no Raft response follows: for a message that reached a manager with
     * another Raft ID, or for a forwarded call.
     */
    | { readonly kind: 'raft.delivered'; readonly raftId: number }
    /**
     * Asks a peer for the host of a message's recipient, which the sender does not know yet (R-R45); and the
     * response.
     */
    | { readonly kind: 'raft.resolve'; readonly message: RaftMessage }
    | { readonly kind: 'raft.resolved'; readonly message: RaftMessage; readonly host: string }
    /**
     * A TCP retransmission or a connection attempt to a member (R-R232, R-R234), and the answer of the machine
     * at its address: whether a manager listens there.
     */
    | { readonly kind: 'raft.probe'; readonly raftId: number }
    | { readonly kind: 'raft.probed'; readonly raftId: number; readonly listening: boolean }
    /** The manager with that Raft ID has stopped, and its machine closes the connections to it (R-R238). */
    | { readonly kind: 'raft.closed'; readonly raftId: number }
    /** A health check of a node that requests a vote or wants to join (R-R43, R-R121), and its response. */
    | { readonly kind: 'raft.check'; readonly purpose: 'vote' | 'join'; readonly check: number }
    /** `refused`: no manager listens at the address that a joining node advertises. */
    | {
        readonly kind: 'raft.healthy';
        readonly purpose: 'vote' | 'join';
        readonly check: number;
        readonly refused?: true;
      }
  );

/** A manager's timers and finished disk writes, each with the `life` of the manager that set it. */
export type ManagerTimer = { readonly life: number } & (
  | { readonly kind: 'manager.tick' }
  | { readonly kind: 'manager.saved' }
  | { readonly kind: 'manager.retry' }
  | { readonly kind: 'manager.join-limit'; readonly check: number; readonly phase: 'checking' | 'changing' }
);

/** The records of a manager's disk (R-R12). */
export type ManagerRecord =
  | { readonly kind: 'raft.identity'; readonly member: Member }
  | { readonly kind: 'raft.entries'; readonly entries: readonly Entry<EntryData>[] }
  | { readonly kind: 'raft.hard-state'; readonly hardState: HardState }
  | { readonly kind: 'raft.snapshot'; readonly snapshot: Snapshot<SnapshotData> };
