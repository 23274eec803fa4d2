// The agent's volatile state, as plain data. Its durable state is on disk (`AgentRecord`).

import { hasChange } from '../model/engine-versions.ts';
import type { AssignedFile, ManagerPeer } from '../model/messages.ts';
import type { NodeDescription, Task, TaskStatus } from '../model/objects.ts';
import { type Container, isStandalone } from './container.ts';
import type { FollowedLogs } from './logs.ts';
import { createNetworkState, type NetworkState } from './network/state.ts';
import type { Pull } from './pull.ts';
import type { LocalVolume } from './volumes.ts';

/** A call that awaits its reply, and its timeout timer. */
export interface PendingCall {
  readonly call: number;
  readonly timer: number;
}

/** A report in flight. `leader` is set if the node's own manager forwards it. */
export interface PendingReport extends PendingCall {
  readonly leader?: RemoteLeader;
}

/** The leader to which the node's own manager forwards calls. */
export interface RemoteLeader {
  readonly raftId: number;
  readonly host: string;
}

/** A report that has outlived its session, in a stalled connection to the leader of that time (R-R243). */
interface StuckReport {
  readonly leader: RemoteLeader;
  readonly socket: OwnSocket;
}

/**
 * How a real agent would be connected while the simulated agent calls its own node's manager. That is the local socket,
 * except in the first session after a manager has joined, which uses the address given to `swarm join`.
 */
type OwnSocket = 'local' | 'join address';

type Session =
  /** Backing off after a failure (R-R185). */
  | { readonly phase: 'waiting'; readonly timer: number }
  | {
      readonly phase: 'opening';
      readonly manager: string;
      readonly pending: PendingCall;
      /** How often the call will be sent again before it times out (R-R240). */
      readonly retransmissions?: number;
    }
  | OpenSession
  /** The agent has been stopped and opens no further session. */
  | { readonly phase: 'closed' };

export interface OpenSession {
  readonly phase: 'open';
  readonly manager: string;
  /** The ID of the session call. Managers push further messages as replies to it. */
  readonly call: number;
  /** The sequence number of the last message that the manager has pushed in this session. */
  sequence: number;
  /** The timer until the next heartbeat, or the heartbeat in flight. */
  heartbeat: { readonly timer: number } | PendingCall;
  assignments: {
    readonly call: number;
    /** The `resultsIn` of the last message; 0 before the first. */
    position: number;
    /** The timeout for the first message. */
    timer: number | undefined;
  };
  /** The report in flight. */
  report: PendingReport | undefined;
}

/** A manager that an agent can talk to, and how reliable it has been (R-R187). */
export interface Remote {
  readonly peer: ManagerPeer;
  readonly weight: number;
}

export interface LocalTask {
  /** The task as assigned, but with the local status, which no assignment overwrites (R-R180). */
  task: Task;
  /** An operation is in progress. The task continues when it ends. */
  busy: boolean;
  /** The ID of the image pull that the task waits for; `ended` after the pull, and undefined before it. */
  pull: number | 'ended' | undefined;
  /** Why that pull has failed, if the engine reports it. */
  pullError?: string;
  /** The retry timer. The task does not continue until it fires. */
  retry: number | undefined;
  /** When the task began to wait for the node's network attachments, by this host's clock; otherwise undefined. */
  unattachedSince: number | undefined;
  /**
   * For a stopping task without a running program: when its load balancer drain ends, by this host's clock.
   * Otherwise undefined.
   */
  forgottenAt: number | undefined;
  /** Set if the task was starting or running when its machine or engine stopped. Only observers read it. */
  wasInterrupted?: true;
  /** For a program that has exited at once: how long after its start the engine reports that. */
  exitReportAfter?: number;
  /**
   * Set when the preparation of the task reaches its overlay networks (network/bulk-sync.ts): the time, the overlays
   * that the node has to join for the task, and whether the node has sent its gossip syncs for them.
   */
  join?: { readonly at: number; readonly overlays: readonly string[]; isSent: boolean };
}

/**
 * The state of a daemon: its containers and data plane and, in a swarm, its session and tasks. Outside a swarm
 * the session is closed and there are no tasks.
 */
export interface AgentState {
  /** The manager that was dialled last, and this machine's address at that time. Absent for the node's own manager. */
  connection?: { readonly peer: ManagerPeer; readonly source: string } | undefined;
  /** Set only if the last session was with the node's own manager, after that manager had finished starting. */
  ownSocket?: OwnSocket | undefined;
  session: Session;
  /** While a report is stuck, the agent sends no other reports (reports.ts). */
  stuckReport?: StuckReport | undefined;
  /** The daemon is about to exit: it accepts no assignments and restarts no containers. */
  shuttingDown: boolean;
  /**
   * The IDs of the tasks whose networked containers have exited during a daemon shutdown, and that a real daemon would
   * not have removed yet. Undefined outside a shutdown, and after that removal.
   */
  unremoved?: string[] | undefined;
  /** The exit codes of the containers that the previous daemon did not get to remove, by task ID. */
  leftExitCodes?: Map<string, number>;
  /** The last session's ID; empty before the first. */
  sessionId: string;
  /** The error that ended the last session or attempt; empty while a session is open. */
  sessionError: string;
  /** The upper bound of the last reconnect backoff, in microseconds (R-R185). */
  backoff: number;
  /** The description last sent to a manager. */
  description: NodeDescription;
  descriptionTimer: number | undefined;
  /** The known managers, by host. A node that runs a manager uses them only while its own manager starts. */
  readonly remotes: Map<string, Remote>;
  /** The ID of the last call or pull. */
  lastCall: number;
  readonly tasks: Map<string, LocalTask>;
  /** By `Container.key`. A container stays after its task is gone, until it has been stopped and removed. */
  readonly containers: Map<string, Container>;
  /** Whether any container has been `networked`. Until then, no event needs to look for endpoints. */
  everNetworked: boolean;
  /** By pull ID. */
  readonly pulls: Map<number, Pull>;
  readonly secrets: Map<string, AssignedFile>;
  readonly configs: Map<string, AssignedFile>;
  /** The log subscriptions that follow, by ID. They end with the session. */
  readonly followed: Map<number, FollowedLogs>;
  readonly network: NetworkState;
  /** Cluster volumes, by ID. */
  readonly volumes: Map<string, LocalVolume>;
  /** Cluster volumes that the node has unpublished and not reported yet. */
  readonly unpublished: Set<string>;
  /** The newest status of each task that no manager has accepted yet (R-R181). */
  readonly reports: Map<string, TaskStatus>;
}

/**
 * The state of a daemon without a session or tasks.
 * @param previous the state before the node joined or left a swarm, from which the standalone containers and
 *   their requests are taken over
 */
export function createAgentState(description: NodeDescription, previous?: AgentState): AgentState {
  const containers = new Map([...(previous?.containers ?? [])].filter(([, each]) => isStandalone(each)));
  const network = createNetworkState();
  if (hasChange(description.engineVersion, 'stalePorts')) network.sharesVirtualIps = true;
  if (previous !== undefined && containers.size > 0) {
    network.queries = previous.network.queries;
    for (const [key, request] of previous.network.serving) {
      if (containers.has(request.taskId)) network.serving.set(key, request);
    }
  }
  return {
    session: { phase: 'closed' },
    shuttingDown: previous?.shuttingDown ?? false,
    sessionId: '',
    sessionError: '',
    backoff: 0,
    description,
    descriptionTimer: undefined,
    remotes: new Map(),
    lastCall: 0,
    tasks: new Map(),
    containers,
    everNetworked: previous?.everNetworked ?? false,
    pulls: new Map(),
    secrets: new Map(),
    configs: new Map(),
    followed: new Map(),
    network,
    volumes: new Map(),
    unpublished: new Set(),
    reports: new Map(),
  };
}

export function addContainer(state: AgentState, container: Container): void {
  state.containers.set(container.key, container);
  state.everNetworked ||= container.networked;
}

/** Allocates an ID for a call or a pull. */
export function nextCallId(state: AgentState): number {
  state.lastCall += 1;
  return state.lastCall;
}
