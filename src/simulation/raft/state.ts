// The whole state of one node as plain data (R-R47). What the node does next follows from it and from the
// messages, calls and `Environment` it is given; so a node can be copied, saved as JSON and resumed.

import type { Configuration } from './configuration.ts';
import type { Log } from './log.ts';
import type { Message } from './message.ts';
import type { Progress } from './progress.ts';
import type { Reads } from './readindex.ts';

/** The three roles of §5.1, and the pre-candidate of thesis 9.6. */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The settings of a node, fixed for its life. Times are in ticks, sizes in bytes. */
export interface Config {
  /** Base election timeout (ET); the randomised one is ET to 2 ET - 1. More than `heartbeatInterval`. */
  readonly electionTimeout: number;
  /** At least 1. */
  readonly heartbeatInterval: number;
  /** Ask the voters before raising the term (thesis 9.6). */
  readonly preVote: boolean;
  /** A leader that loses contact with a quorum steps down; followers of a live leader refuse votes. */
  readonly checkQuorum: boolean;
  /** How reads are confirmed (thesis 6.4). `lease-based` needs `checkQuorum`. */
  readonly readOnly: 'safe' | 'lease-based';
  /** Maximum bytes of entries in one append; a single larger entry is sent alone. NO_LIMIT for no limit. */
  readonly maxAppendBytes: number;
  /** Maximum bytes of committed entries in one round; a single larger entry is handed out alone. */
  readonly maxCommittedBytes: number;
  /** Maximum number of unacknowledged appends per member. At least 1. */
  readonly maxInflight: number;
  /**
   * Accept any configuration change into the log. If the caller proposes an invalid one, applying it is fatal
   * (R-R96).
   */
  readonly disableChangeValidation: boolean;
  /** A leader that is removed or demoted becomes follower at once (R-R100). */
  readonly stepDownOnRemoval: boolean;
}

/** The settings of a Swarm manager (R-R2, R-R4, R-R5). */
export const SWARM_CONFIG: Config = {
  electionTimeout: 10,
  heartbeatInterval: 1,
  preVote: false,
  checkQuorum: true,
  readOnly: 'safe',
  maxAppendBytes: 65_535,
  maxCommittedBytes: 65_535,
  maxInflight: 256,
  disableChangeValidation: false,
  stepDownOnRemoval: false,
};

/** The functions a node needs from outside. Fixed per program, passed to every function that needs it. */
export interface Environment<D> {
  /** A uniform integer from 0 to `bound` - 1, for the randomised election timeout (§5.2). */
  random(bound: number): number;
  /** The size of a payload in bytes, for the size limits. */
  sizeOf(data: D): number;
}

/** What must survive a crash besides the entries and the snapshot (R-R48). */
export interface HardState {
  readonly term: number;
  readonly vote: number;
  readonly commit: number;
}

/** The state that the last round reported, so that the next one reports only changes (R-R220). */
interface HandedOut {
  leader: number;
  role: Role;
  term: number;
  vote: number;
  commit: number;
}

/** The round that was taken and is not reported done yet (R-R225). */
interface Outstanding<D, S> {
  active: boolean;
  /** The node's own responses, which count only once the round is saved (R-R106). */
  ownResponses: Message<D, S>[];
  /** The last committed entry of the round, 0 if none. */
  committed: number;
  /** The index of the received snapshot in the round, 0 if none. */
  snapshot: number;
}

/** A vote as it came in; only the first of each voter counts (R-R65). */
interface Vote {
  readonly from: number;
  readonly granted: boolean;
}

/** One node. `D` is the payload of an entry, `S` that of a snapshot. Create it with `restart`. */
export interface RaftState<D, S> {
  readonly id: number;
  readonly config: Config;

  // Figure 2, persistent state.
  term: number;
  /** The candidate voted for in this term, or NONE. */
  vote: number;
  readonly log: Log<D, S>;

  // Figure 2, volatile state.
  role: Role;
  /** The leader of this term, or NONE. */
  leader: number;
  configuration: Configuration;
  /** One for each member, sorted by id; meaningful on a leader. */
  progress: readonly Progress[];
  /** Votes received in the current election. */
  votes: Vote[];

  /** Ticks since the node last received a message from the leader, cast a vote or checked the quorum. */
  electionElapsed: number;
  /** Ticks since the last heartbeat was sent. */
  heartbeatElapsed: number;
  /** Randomized again at every change of role (R-R3). */
  randomizedElectionTimeout: number;

  /** The target of a running leadership transfer, or NONE (thesis 3.10). */
  transferTarget: number;
  /** The last index at which the log may hold a configuration change that is not applied (R-R96). */
  pendingChangeIndex: number;
  readonly reads: Reads;

  // The outboxes of R-R219.
  immediate: Message<D, S>[];
  afterSave: Message<D, S>[];
  ownResponses: Message<D, S>[];

  readonly handedOut: HandedOut;
  readonly outstanding: Outstanding<D, S>;
}
