// What an invariant is: a sentence about a swarm that is true after every event, and the checks that notice when it is not. Invariants only
// look and remember. Nothing they do changes the swarm. Each says only what holds in every run, whatever fails.

import type { NodeMemory, SwarmTypes, SwarmWorld } from '../cluster/types.ts';
import type { RaftMessage } from '../manager/peer.ts';
import type { ManagerState } from '../manager/state.ts';
import type { ControlReply, ManagerCall } from '../model/calls.ts';
import type { VoteRequest } from '../raft/index.ts';
import type { Fault } from '../sim/fault.ts';
import type { Aspect, Course } from './course.ts';
import type { History, News } from './history.ts';
import type { OfficeChecks, OfficeView } from './office.ts';
import type { Saved } from './saved.ts';

/** An invariant does not hold. This is a defect of swarmlab, never of the user's swarm. */
export class BrokenInvariant extends Error {
  /** The sentence that is not true. */
  readonly invariant: string;
  /** Who did what, with numbers. */
  readonly facts: string;
  /** Virtual time, microseconds. */
  readonly at: number;

  constructor(invariant: string, facts: string, at: number) {
    super(`invariant broken at ${at} us: ${invariant}: ${facts}`);
    this.name = 'BrokenInvariant';
    this.invariant = invariant;
    this.facts = facts;
    this.at = at;
  }
}

/** Throws a `BrokenInvariant` with these facts unless `condition` holds. */
export type Hold = (condition: boolean, facts: () => string) => void;

/** A running manager after an event that changed its Raft state. */
export interface Sight {
  readonly host: string;
  readonly manager: ManagerState;
  readonly now: Course;
  /** Its state after the previous event; undefined when it has just come up. */
  readonly before: Course | undefined;
  /** What was safe on its disk before the event. */
  readonly savedBefore: Saved;
  /** The Raft message that it handled, if the event was one. */
  readonly message: RaftMessage | undefined;
}

/** An entry that a manager is the first to have committed, or the state that a history begins with. */
export interface Commit extends News {
  /** Virtual time, microseconds. */
  readonly at: number;
  /** Whether the history began while the swarm was watched, so that the origin of everything in it is known. */
  readonly fresh: boolean;
}

/** A vote request that a manager judges now, and the manager's state before it does (R-R43). */
export interface Candidacy {
  readonly host: string;
  readonly request: VoteRequest;
  readonly term: number;
  readonly vote: number;
  readonly leader: number;
  readonly electionElapsed: number;
}

/** The messages by which a leader keeps its followers. */
export const fromLeaders: readonly RaftMessage['kind'][] = ['append', 'heartbeat', 'snapshot'];

/** Limits what the checks of the same name are told. A call costs more than most checks do. */
export interface Interests {
  readonly arriving?: readonly RaftMessage['kind'][];
  readonly sent?: readonly RaftMessage['kind'][];
  readonly message?: readonly RaftMessage['kind'][];
  readonly called?: readonly ManagerCall['method'][];
  /** One of these must have changed. A manager that has just come up is always shown. */
  readonly manager?: readonly Aspect[];
  /** Also for the check `manager`: changes that count only where the manager is the leader afterwards. */
  readonly leader?: readonly Aspect[];
}

/**
 * The events that an invariant can observe. `arriving` is called before an event is handled, all others afterwards.
 */
export interface Checks {
  readonly only?: Interests;
  /** A fault was applied to the machines or the network. */
  fault?(fault: Fault): void;
  /** A Raft message is about to be handled by this manager. */
  arriving?(message: RaftMessage, manager: ManagerState): void;
  /** A manager has sent a Raft message, with this on its disk. */
  sent?(message: RaftMessage, manager: ManagerState, saved: Saved): void;
  /** This manager has handled a Raft message, and has sent these at once. */
  message?(message: RaftMessage, manager: ManagerState, sent: readonly RaftMessage[]): void;
  /** A manager has judged a vote request. */
  asked?(candidacy: Candidacy, manager: ManagerState): void;
  /** A manager has begun a cluster of its own by force, from this state. */
  forced?(before: Course, manager: ManagerState): void;
  committed?(commit: Commit): void;
  /** The Raft state of a manager has changed. */
  manager?(sight: Sight): void;
  /** A manager that takes itself for the leader has handled an event other than a tick or a heartbeat. */
  leads?(manager: ManagerState, host: string): void;
  /** A leadership has begun, or its dispatcher has given out sessions. */
  sessions?(manager: ManagerState, host: string): void;
  /** A Raft tick has passed on a running manager. */
  tick?(manager: ManagerState, host: string): void;
  /** The same, on one that takes itself for the leader. */
  leaderTick?(manager: ManagerState, host: string): void;
  /** A running manager has received a call. */
  called?(call: ManagerCall, manager: ManagerState, host: string): void;
  /** A machine with an agent, as it is when the watch begins in the middle of a run. */
  found?(memory: NodeMemory): void;
  /** A machine with an agent has handled an event that may change its tasks or containers. */
  node?(memory: NodeMemory, host: string, body: SwarmTypes['body']): void;
  /** A machine with an agent has handled gossip, a request, or a timer of its networks. */
  network?(memory: NodeMemory, host: string, body: SwarmTypes['body']): void;
  /** A machine has sent a message that is no heartbeat. Only a sample of them is told. */
  handed?(body: SwarmTypes['body'], host: string): void;
  /** A leadership has begun. Returns what is checked until it ends. */
  office?(office: OfficeView): OfficeChecks;
  /** An operator has received the answer to a call. */
  answered?(reply: ControlReply, host: string): void;
}

/** What an invariant may look at besides what it is told. */
export interface Records {
  readonly history: Pick<
    History,
    'last' | 'entry' | 'state' | 'stateHash' | 'members' | 'removed' | 'votersAt' | 'whenVoters'
  >;
  readonly world: Pick<SwarmWorld, 'now' | 'handled' | 'isUp' | 'isPaused' | 'isCut'>;
  /** What a manager would find on its disk if it crashed now, by Raft ID; undefined for a manager that was never seen. */
  saved(raftId: number): Saved | undefined;
  /** The running manager with this Raft ID. */
  running(raftId: number): ManagerState | undefined;
}

export interface Invariant {
  /** The sentence that must be true. */
  readonly name: string;
  /** Begins to check one swarm. */
  watch(hold: Hold, records: Records): Checks;
}
