// The volatile state of a running manager, as plain data. Lost when its host crashes; the durable state is on
// the disk (storage.ts).

import type { ManagerCall, Member } from '../model/calls.ts';
import type { CallMessage } from '../model/messages.ts';
import type { RaftTicks } from '../model/raft-ticks.ts';
import type { Availability } from '../model/state.ts';
import type { RaftState, Ready } from '../raft/index.ts';
import type { Store } from '../store/store.ts';
import type { Connection } from './connection.ts';
import type { EntryData, RaftMessage, SnapshotData } from './peer.ts';
import type { ReactorJob, States } from './reactors.ts';

/** A connection to another manager, as this one sees it (R-R38). */
export interface Peer {
  /** This machine's address when it opened the connection. */
  source?: string | undefined;
  active: boolean;
  /** When the oldest unanswered message was sent; undefined when none is. */
  awaitingSince: number | undefined;
  /** Whether a snapshot is on its way to it. */
  snapshotSent: boolean;
  connection: Connection;
  /** The forwarded calls that wait behind the unacknowledged data of a stalled connection (R-R235). */
  queued?: readonly WaitingCall[] | undefined;
}

/**
 * A job whose transaction is proposed and not applied yet. It ends when the entry is applied or leadership is
 * lost; there is no timeout (R-R9).
 */
export interface InFlight {
  readonly job: ReactorJob;
  readonly request: number;
  /** The job stopped because its transaction was full, and must be called again. */
  readonly again: boolean;
}

/** A manager that asks to become a member or to change its address. One is handled at a time (R-R121). */
export interface Join {
  /** The number of its health check. */
  readonly check: number;
  readonly nodeId: string;
  readonly host: string;
  readonly addr: string;
  readonly callId: number;
  readonly route: readonly string[];
  /** `checking`: the health check is in progress; `changing`: the configuration change is. */
  phase: 'waiting' | 'checking' | 'changing';
  /** How many more times the health check is sent if it gets no response. */
  retransmissions?: number;
  /** The Raft ID in the proposed change. */
  raftId?: number;
}

/** The state of one leadership term, from when the leader is announced (R-R24). */
export interface Leadership {
  readonly term: number;
  /** The state of each reactor. Undefined only while the reactors are starting. */
  reactors: States | undefined;
  readonly queue: ReactorJob[];
  inFlight: InFlight | undefined;
  /** When the last transaction was proposed, on this manager's clock. */
  proposedAt?: number | undefined;
  readonly joins: Join[];
}

/** A call that waits until a leader is known (R-R29), or can be reached. */
export interface WaitingCall {
  readonly message: CallMessage<ManagerCall>;
  readonly deadline: number;
}

/** The settings of a new swarm. Defaults apply to what is left out. */
export interface ClusterSeed {
  /** The availability of the first node. */
  readonly availability?: Availability;
  readonly autoLock?: boolean;
  readonly defaultAddressPool?: readonly string[];
  readonly subnetSize?: number;
  readonly dataPathPort?: number;
}

/** What a manager is started with besides its disk. */
export interface ManagerOptions {
  /** Whether it uses pre-votes (thesis 9.6). SwarmKit does not (R-R4). */
  readonly preVote: boolean;
  /** Default: Docker's. */
  readonly ticks?: RaftTicks;
  /**
   * The incarnation number, unique on this host: events that were meant for an earlier manager do not reach
   * this one.
   */
  readonly life: number;
  /** Only the first leader of a new swarm reads it. */
  readonly seed?: ClusterSeed;
}

export interface ManagerState {
  readonly life: number;
  readonly seed?: ClusterSeed;
  readonly self: Member;
  readonly raft: RaftState<EntryData, SnapshotData>;
  readonly store: Store;
  readonly members: Map<number, Member>;
  /** The Raft IDs of removed members, which are never reused (R-R11). */
  readonly removed: Set<number>;
  readonly peers: Map<number, Peer>;
  /**
   * By check number, the vote requests that are held until their sender has responded to a health check
   * (R-R43).
   */
  readonly checks: Map<number, { readonly message: RaftMessage; readonly deadline: number }>;
  nextCheck: number;
  nextRequest: number;
  /** The round that is being saved (R-R17). */
  round: Ready<EntryData, SnapshotData> | undefined;
  /** Whether this manager has won the election, even if its reactors have not started yet. */
  elected: boolean;
  /** When this manager won that election, on its own clock. */
  electedAt?: number | undefined;
  /**
   * When this manager was deposed, if that leadership was so brief that its dispatcher may still be running
   * (dispatcher/leak.ts, R-R246).
   */
  brieflyLedAt?: number | undefined;
  leadership: Leadership | undefined;
  /** How many leaderships of this manager have ended since it started (R-O133). */
  endedLeaderships: number;
  /** Consecutive ticks without a known leader (R-R30). */
  leaderless: number;
  readonly waiting: WaitingCall[];
  retrying: boolean;
  /** By the agent's host, the last session call that has arrived on a connection to this manager. */
  sessionCalls?: Map<string, number> | undefined;
  snapshotIndex: number;
  /** Whether this manager has learned that it was removed from the Raft group, and has therefore stopped (R-R44). */
  expelled: boolean;
}

/** The Raft timers with which a manager runs. */
export function ticksOf({ raft: { config } }: ManagerState): RaftTicks {
  return { electionTick: config.electionTimeout, heartbeatTick: config.heartbeatInterval };
}
