// The interface of an invariant: a statement about a swarm that is true after every event, whatever fails,
// and the checks that detect a violation. Checks only observe and keep their own state. They never change the
// swarm.

import type { NodeMemory, SwarmTypes, SwarmWorld } from '../../cluster/types.ts';
import type { FaultWorld } from '../../faults/records.ts';
import type { RaftMessage } from '../../manager/peer.ts';
import type { ManagerState } from '../../manager/state.ts';
import type { ControlCall, ControlReply, ManagerCall } from '../../model/calls.ts';
import type { VoteRequest } from '../../raft/index.ts';
import type { Delivery } from '../../sim/event.ts';
import type { Fault } from '../../sim/fault.ts';
import type { DurableState } from './durable-state.ts';
import type { History, NewCommit } from './history.ts';
import type { RaftField, RaftSummary } from './raft-summary.ts';
import type { LeadershipChecks, LeadershipView } from './watched-leadership.ts';

/** An invariant was violated. This is a bug in swarmlab, never in the user's swarm. */
export class BrokenInvariant extends Error {
  readonly id: string;
  /** The name of the violated invariant. */
  readonly invariant: string;
  /** What happened, with hosts, IDs and numbers. */
  readonly details: string;
  /** Virtual time, microseconds. */
  readonly at: number;

  constructor({ id, name }: Pick<Invariant, 'id' | 'name'>, facts: string, at: number) {
    super(`invariant ${id} is violated at ${at} us: ${name}: ${facts}`);
    this.name = 'BrokenInvariant';
    this.id = id;
    this.invariant = name;
    this.details = facts;
    this.at = at;
  }
}

/** Throws a `BrokenInvariant` unless `condition` is true. `describe` is called only on failure. */
type Assert = (condition: boolean, describe: () => string) => void;

/** A running manager after an event that changed its Raft state. */
export interface RaftStateChange {
  readonly host: string;
  readonly manager: ManagerState;
  readonly now: RaftSummary;
  /** Its state after the previous event; undefined if it has just started. */
  readonly before: RaftSummary | undefined;
  /** What was durable on its disk before the event. */
  readonly savedBefore: DurableState;
  /** The Raft message that it handled, if the event was one. */
  readonly message: RaftMessage | undefined;
  /** Whether the event was `lab timeout`, the command that forces a manager's election timeout. */
  readonly isForced?: boolean;
}

/** An entry that a manager is the first to commit, or the state from which a `History` (history.ts) starts. */
interface Commit extends NewCommit {
  /** Virtual time, microseconds. */
  readonly at: number;
  /** Whether the entry was appended after watching began, so that the checks saw what led to it. */
  readonly fullyObserved: boolean;
}

/** A vote request that a manager is about to decide, and the manager's state before it does (R-R43). */
export interface VoteRequestContext {
  readonly host: string;
  readonly request: VoteRequest;
  readonly term: number;
  readonly vote: number;
  readonly leader: number;
  readonly electionElapsed: number;
}

/** The messages that only a leader sends and that reset a follower's election timer. */
export const leaderMessageKinds: readonly RaftMessage['kind'][] = ['append', 'heartbeat', 'snapshot'];

/** Limits the events passed to the hook of the same name. Calling a hook costs more than most checks do. */
export interface EventFilter {
  readonly arriving?: readonly RaftMessage['kind'][];
  readonly sent?: readonly RaftMessage['kind'][];
  readonly message?: readonly RaftMessage['kind'][];
  readonly called?: readonly ManagerCall['method'][];
  /** One of these fields must have changed. A manager that has just started is always passed. */
  readonly manager?: readonly RaftField[];
  /** Also for the `manager` hook: fields that count only if the manager is the leader after the event. */
  readonly leader?: readonly RaftField[];
}

/**
 * The hooks that an invariant can implement. `arriving` runs before an event is handled, the others after.
 */
export interface Checks {
  readonly only?: EventFilter;
  /** A fault was applied to the machines or the network. */
  fault?(fault: Fault): void;
  /** The world has shifted all periodic timers by random offsets, so earlier heartbeat times no longer apply. */
  rephased?(managers: readonly ManagerState[]): void;
  /** A Raft message is about to be handled by this manager. */
  arriving?(message: RaftMessage, manager: ManagerState): void;
  /** A manager has sent a Raft message. `saved` is what was durable on its disk. */
  sent?(message: RaftMessage, manager: ManagerState, saved: DurableState): void;
  /** This manager has handled a Raft message. `sent` is what it sent during the same event. */
  message?(message: RaftMessage, manager: ManagerState, sent: readonly RaftMessage[]): void;
  /** A manager has decided a vote request. */
  voteDecided?(candidacy: VoteRequestContext, manager: ManagerState): void;
  /** A manager has forced a new cluster. `before` is its state in the old one. */
  forcedNewCluster?(before: RaftSummary, manager: ManagerState): void;
  committed?(commit: Commit): void;
  /** The Raft state of a manager has changed. */
  manager?(change: RaftStateChange): void;
  /** A manager in the leader role has handled an event other than a tick or a heartbeat. */
  leaderEvent?(manager: ManagerState, host: string): void;
  /** A leadership has begun, or its dispatcher has opened sessions. */
  sessions?(manager: ManagerState, host: string): void;
  /** A Raft tick has passed on a running manager. */
  tick?(manager: ManagerState, host: string): void;
  /** Like `tick`, but only for a manager in the leader role. */
  leaderTick?(manager: ManagerState, host: string): void;
  /** A running manager has received a call. */
  called?(call: ManagerCall, manager: ManagerState, host: string): void;
  /** Called once for each machine with an agent when watching begins in the middle of a run. */
  existingNode?(memory: NodeMemory): void;
  /** A machine with an agent has handled an event that may change its tasks or containers. */
  node?(memory: NodeMemory, host: string, body: SwarmTypes['body']): void;
  /** A machine with an agent has handled gossip, a request or a network timer. */
  network?(memory: NodeMemory, host: string, body: SwarmTypes['body']): void;
  /**
   * A machine has handled a message from another swarm. No other hook gets that event.
   * @param hasChanged whether the Raft state of its manager has changed
   */
  stranger?(
    message: Delivery<SwarmTypes>,
    memory: NodeMemory,
    sent: readonly SwarmTypes['body'][],
    hasChanged: boolean,
  ): void;
  /** A machine has sent a message other than a heartbeat. Only a sample of the messages is passed. */
  sampledMessage?(body: SwarmTypes['body'], host: string): void;
  /** A leadership has begun. Returns the checks to run until it ends. */
  leadership?(leader: LeadershipView): LeadershipChecks;
  /** A manager has received a control call, over the network or from an operator at its own machine. */
  controlCall?(call: ControlCall, manager: ManagerState, isForwarded: boolean): void;
  /** A manager has answered a control call itself. Replies that it only passes on do not count. */
  controlAnswer?(reply: ControlReply, manager: ManagerState, host: string): void;
  /** An operator has received the reply to a call. */
  controlReply?(reply: ControlReply, host: string): void;
}

/** What an invariant can read besides the arguments of its hooks. */
export interface InvariantContext {
  readonly history: Pick<
    History,
    'last' | 'entry' | 'state' | 'members' | 'removed' | 'votersAt' | 'firstIndexWithVoters'
  >;
  readonly world: FaultWorld &
    Pick<SwarmWorld, 'now' | 'handled' | 'journal' | 'hostNames' | 'stateOf' | 'diskStateOf'>;
  /** Reports that a check is suspended. `text` says which check, and under what condition. */
  onUnchecked(text: string): void;
  /** What a manager would find on its disk if it crashed now; undefined for a manager that was never seen. */
  saved(raftId: number): DurableState | undefined;
  /** The running manager with this Raft ID. */
  running(raftId: number): ManagerState | undefined;
}

/** The in-memory state of the node on a host; undefined if no node runs there, or if `host` is empty. */
export function memoryOf(world: InvariantContext['world'], host = ''): NodeMemory | undefined {
  const state = host === '' ? undefined : world.stateOf(host);
  return state?.role === 'node' ? state : undefined;
}

/** Whether a machine runs a manager that has left a leader's Raft group by `--force-new-cluster`. */
export function hasSplitFrom(leader: ManagerState, memory: NodeMemory | undefined): boolean {
  return memory?.manager?.removed.has(leader.raft.id) === true;
}

export interface Invariant {
  /** The path of its file under `invariants/`, such as `raft/leader-lease`. */
  readonly id: string;
  /** The statement that must be true. */
  readonly name: string;
  /** Creates the checks for one cluster. */
  watch(assert: Assert, context: InvariantContext): Checks;
}
