// The view model of the playground: the facts that the web page draws, independent of the display language.
// Built by build-view-model.ts. All times are virtual, in microseconds.

import type { Rejection } from '../../../simulation/manager/scheduler/filter.ts';
import type { UpdateConfig } from '../../../simulation/model/spec.ts';
import type { TaskStateName, UpdateState } from '../../../simulation/model/state.ts';
import type { Whereabouts } from '../data/incidents.ts';

/** The whole world. The inherited fields describe the swarm with the most machines, and are empty if there is none. */
export interface ViewModel extends SwarmView {
  readonly now: number;
  /** The number of events handled so far. */
  readonly events: number;
  readonly otherSwarms: readonly SwarmView[];
  /** All machines, in a swarm or not. */
  readonly machines: readonly MachineViewModel[];
  /** External load balancers; absent if there are none. */
  readonly balancers?: readonly BalancerViewModel[];
  /** The image registry. Absent while it is up and no image was built, pushed or given other content. */
  readonly registry?: RegistryViewModel;
  /** The slots that run without their data, oldest first; absent if there are none. */
  readonly dataLacks?: readonly DataLackView[];
}

/** A task whose container runs without the data of its slot. */
export interface DataLackView {
  readonly service: string;
  /** Such as `db.1`. */
  readonly slot: string;
  readonly machine: string;
  readonly data: Whereabouts;
}

/** Up to this many machines are drawn in detail. Larger worlds have no `MachineDetails` and no `sides`. */
export const maxDetailedMachines = 12;

export interface BalancerViewModel {
  readonly name: string;
  readonly port: number;
  /** Whether its machine has power and is not frozen. */
  readonly isUp: boolean;
  /** `isUp` is the result of the load balancer's health checks. */
  readonly backends: readonly { readonly machine: string; readonly port: number; readonly isUp: boolean }[];
}

export interface RegistryViewModel {
  readonly isDown: boolean;
  /** The tags that can have several versions. `digest` is absent until the tag is pushed. */
  readonly images: readonly { readonly name: string; readonly digest?: ShortDigest }[];
}

/** The first digits of an image's digest. */
export type ShortDigest = string;

/** One Raft group and the cluster state that it stores. */
export interface SwarmView {
  /** The leader's machine; undefined while there is no leader. */
  readonly leader: string | undefined;
  /** Set if the leader reaches no quorum, and has not noticed yet. */
  readonly isLeaderStranded?: true;
  readonly managers: readonly ManagerViewModel[];
  /** `reachable`: the most running managers that can reach any one manager. `needed`: the quorum. */
  readonly quorum: { readonly reachable: number; readonly needed: number };
  /** The newest indexes of the Raft logs, and those at which a log starts to differ, in ascending order. */
  readonly log: readonly LogEntryViewModel[];
  /** The Raft messages in flight, in the order of their arrival. */
  readonly messages: readonly RaftMessageViewModel[];
  /** The candidates of the newest term and their votes; absent unless that vote is split. */
  readonly split?: SplitVote;
  readonly services: readonly ServiceViewModel[];
  /**
   * Tasks that are on no machine: not scheduled yet, or assigned to a node that has left. See
   * `ServiceViewModel.unlisted`.
   */
  readonly waiting: readonly TaskViewModel[];
  /** Every task that the managers list, oldest first; absent in a large swarm, and without tasks. */
  readonly history?: readonly TaskRecord[];
  /** Node records that belong to no machine any more; absent if there are none. */
  readonly oldNodes?: readonly OldNodeViewModel[];
  /** Its machines, grouped by which can reach each other; absent unless there are several groups. */
  readonly sides?: readonly SideViewModel[];
  /** The networks, configs and secrets that users have created; absent if there are none. */
  readonly objects?: readonly ObjectViewModel[];
  /** The arguments of `docker swarm join`; absent without a leader. */
  readonly join?: { readonly address: string; readonly worker: string; readonly manager: string };
}

export interface OldNodeViewModel {
  readonly id: string;
  readonly name: string;
  readonly role: 'manager' | 'worker';
  /** The node status that the managers have stored. */
  readonly belief: NodeStatus;
}

/** One side of a network partition. */
export interface SideViewModel {
  readonly machines: readonly string[];
  readonly hasQuorum: boolean;
}

export interface ObjectViewModel {
  readonly kind: 'network' | 'config' | 'secret';
  readonly name: string;
  /** The content of a config, if it is one short line. */
  readonly content?: string;
  /** The services that use it, with their virtual IPs on a network. */
  readonly users: readonly { readonly service: string; readonly virtualIp?: string }[];
}

/** All swarms, largest first. `MachineViewModel.swarm` is an index into this list. */
export function swarmsOf(picture: Omit<ViewModel, 'machines'> | undefined): readonly SwarmView[] {
  return picture === undefined || picture.managers.length === 0 ? [] : [picture, ...picture.otherSwarms];
}

/** Whether a task's container runs and is healthy. Every count of the page uses this. */
export function isRunning({ state }: TaskViewModel): boolean {
  return state === 'running' || state === 'stopping';
}

/** The running and wanted tasks of all swarms. Jobs are left out, because their tasks are meant to end. */
export function totalTasks(picture: Omit<ViewModel, 'machines'>): { running: number; wanted: number } {
  const services = swarmsOf(picture).flatMap((swarm) =>
    swarm.services.filter(({ completed }) => completed === undefined),
  );
  return {
    running: services.reduce((sum, { running, wanted }) => sum + Math.min(running, wanted), 0),
    wanted: services.reduce((sum, { wanted }) => sum + wanted, 0),
  };
}

export function hasQuorum({ quorum }: Pick<SwarmView, 'quorum'>): boolean {
  return quorum.reachable >= quorum.needed;
}

export type ManagerState =
  | 'leads'
  /** Follows a leader, or has just voted. */
  | 'follows'
  /** A candidate. */
  | 'asks'
  /** Has no power. */
  | 'off'
  /** Its Docker daemon is stopped. */
  | 'stopped'
  /** Its disk is locked (autolock). */
  | 'locked'
  /** Has left the swarm without being demoted, so it still counts towards the quorum. */
  | 'left';

export interface ManagerViewModel {
  readonly name: string;
  readonly state: ManagerState;
  readonly term: number;
  /** The remaining and the full election timeout. */
  readonly clock?: { readonly left: number; readonly of: number };
  /** A candidate's granted and rejected votes, and how many it needs. */
  readonly votes?: { readonly got: number; readonly refused: number; readonly needed: number };
  /** The candidate that this manager has voted for in its term. */
  readonly votedFor?: string;
  /** When it lost power. */
  readonly since?: number;
  /** Its last and its commit index; absent if its log cannot be read. */
  readonly indexes?: { readonly last: number; readonly commit: number };
  /** The leader's view of this manager: the last index known to match, and the next index to send. */
  readonly progress?: { readonly match: number; readonly next: number };
  /** The manager's entry at each index of `SwarmView.log`, read from its log or else from its disk. */
  readonly copies: readonly LogCopy[];
}

export type LogCopy =
  /** `compacted`: it is in a snapshot. `unknown`: the disk is locked, or was not read. */
  | { readonly state: 'absent' | 'compacted' | 'unknown' }
  /** `unconfirmed`: it is committed, but this manager does not know that yet. `uncommitted`: it can still be lost. */
  | { readonly state: 'committed' | 'unconfirmed' | 'uncommitted'; readonly term: number }
  /** The entry differs from the prevailing log, and will be discarded unless another log prevails. */
  | ({ readonly state: 'conflict'; readonly term: number } & EntryMeaning);

export interface EntrySummary {
  /** The name of what it changes, such as `web.1`. Absent if it changes no single object. */
  readonly subject?: string;
  /** Such as `running` or `new leader`. */
  readonly change: string;
  /** The subject and the change together, as in `task web.1: running`. */
  readonly text: string;
}

export interface EntryMeaning extends EntrySummary {
  /** The docker command that it came from. */
  readonly command?: string;
}

/** An index, with the entry of the log that prevails: the leader's, or else the most up-to-date one. */
export interface LogEntryViewModel extends EntryMeaning {
  readonly index: number;
}

/** What a Raft message says. `indexTerm` is the term of the entry at `index`. */
export type RaftMessageFields = { readonly term: number } & (
  | /** `index`: the candidate's last entry, or the snapshot's. */
  { readonly type: 'vote-request' | 'snapshot'; readonly index: number; readonly indexTerm: number }
  | { readonly type: 'vote-response'; readonly isAccepted: boolean }
  /** `index`: the entry before those that it carries. */
  | {
      readonly type: 'append';
      readonly index: number;
      readonly indexTerm: number;
      readonly entries: number;
      readonly commit: number;
    }
  /** `index`: the last entry that matches, or the one that does not. */
  | { readonly type: 'append-response'; readonly index: number; readonly isAccepted: boolean }
  | { readonly type: 'heartbeat'; readonly commit: number }
  | { readonly type: 'heartbeat-response' | 'timeout-now' }
);

export type RaftMessageViewModel = RaftMessageFields & {
  /** `seq` is the sequence number of the message's own event, and `event` that of the event that sent it. */
  readonly seq: number;
  readonly event: number;
  readonly from: string;
  readonly to: string;
  readonly due: number;
};

/** A term in which several candidates share the votes, so that none can win. */
export interface SplitVote {
  readonly term: number;
  readonly candidates: readonly { readonly name: string; readonly votes: number }[];
  readonly needed: number;
}

export type NodeStatus = 'ready' | 'down' | 'unknown' | 'disconnected';

export interface MachineViewModel extends MachineDetails {
  readonly name: string;
  /** The index of its swarm in `swarmsOf`; undefined if no manager knows it. */
  readonly swarm: number | undefined;
  /** `none`: it is in no swarm. */
  readonly role: 'manager' | 'worker' | 'none';
  /** Whether it acts as a leader. A cut-off leader does so until it steps down, so two machines can lead at once. */
  readonly leads: boolean;
  /**
   * Its real state. `stopped`: it has power, but its Docker daemon is stopped. `locked`: it waits for the unlock key.
   * `cut`: it reaches no manager that has a quorum or, if none has one, no other manager.
   */
  readonly truth: 'on' | 'off' | 'stopped' | 'frozen' | 'locked' | 'cut';
  /** The node status that the managers have stored; undefined if no manager knows it. */
  readonly belief: NodeStatus | undefined;
  readonly availability: 'active' | 'pause' | 'drain';
  /** Node labels as `key=value`; absent if there are none. */
  readonly labels?: readonly string[];
  /** What its tasks reserve; absent if they reserve nothing. */
  readonly reserved?: { readonly nanoCpus: Share; readonly memoryBytes: Share };
  /** Its volumes; absent if there are none. */
  readonly volumes?: readonly VolumeViewModel[];
  /** Oldest first. Tasks that ended long ago are left out. */
  readonly tasks: readonly TaskViewModel[];
}

export function isDaemonDown(
  truth: MachineViewModel['truth'] | undefined,
): truth is 'off' | 'stopped' | 'frozen' {
  return truth === 'off' || truth === 'stopped' || truth === 'frozen';
}

/** What is drawn only for up to `maxDetailedMachines` machines. Each list is absent if it is empty. */
export interface MachineDetails {
  /** The published ports on which it listens: through the routing mesh, or for a container of its own. */
  readonly ports?: readonly { readonly port: number; readonly mode: 'ingress' | 'host' }[];
  /** The networks of `SwarmView.objects` that it has set up. */
  readonly networks?: readonly string[];
  /** Its versions of the repositories in `ViewModel.registry`. The name has no tag if none points to the version. */
  readonly images?: readonly { readonly name: string; readonly digest: ShortDigest }[];
  /** The containers that belong to no service. */
  readonly containers?: readonly ContainerViewModel[];
  /** The machines on this machine's side of a partition that its messages do not reach. */
  readonly cutFrom?: readonly string[];
}

export interface ContainerViewModel {
  readonly id: string;
  readonly name: string;
  readonly image: string;
  readonly state: 'created' | 'running' | 'paused' | 'unhealthy' | 'exited';
  /** Absent unless it has exited. */
  readonly exitCode?: number;
}

/** Machines that fail in the same way. `down`: it works, but the managers have marked it down. */
export interface OutageView {
  readonly state: Exclude<MachineViewModel['truth'], 'on'> | 'down';
  readonly machines: readonly string[];
}

export function outagesOf(machines: readonly MachineViewModel[]): readonly OutageView[] {
  const byState = new Map<OutageView['state'], string[]>();
  for (const { name, truth, belief } of machines) {
    const state = truth !== 'on' ? truth : belief === 'down' ? belief : undefined;
    if (state === undefined) continue;
    const names = byState.get(state);
    if (names === undefined) byState.set(state, [name]);
    else names.push(name);
  }
  return [...byState].map(([state, names]) => ({ state, machines: names }));
}

/** A part of a total, such as 2 of 3 replicas. */
export type Share = readonly [used: number, total: number];

/** The role of a volume for the data of a service. */
export interface VolumeRole {
  /** `home`: the volume has the data. `new`: a task got it instead of the data. `emptied`: it has lost the data. */
  readonly is: 'home' | 'new' | 'emptied';
  /** The slot whose data it is, or the service if several of its slots share the volume. */
  readonly owner: string;
}

export interface VolumeViewModel {
  readonly name: string;
  /** Docker made it for one container, and its name is random. */
  readonly isAnonymous?: true;
  /** Whether a container that runs here mounts it. */
  readonly inUse: boolean;
  /** Whether it has files, or the data of a service. The first files of a database in a `new` volume do not count. */
  readonly hasData: boolean;
  /** Absent unless it has, lacks or has lost the data of a service. */
  readonly role?: VolumeRole;
  /** Its first files, each with its content if that is one short line; absent if it has none. */
  readonly files?: readonly { readonly name: string; readonly content?: string }[];
  /** The export that holds its data, such as `nfs://192.0.2.1/files`; absent if the machine holds it. */
  readonly share?: string;
}

export interface TaskViewModel {
  readonly id: string;
  /** `web.1`, or `web` for a global service. */
  readonly name: string;
  /** The ID of its service. */
  readonly service: string;
  /** Its desired state. */
  readonly wanted: 'run' | 'stop';
  /**
   * The task's real state, in Docker's terms. It is `running` or `stopping` exactly when properties count its container
   * as running and healthy, and `stopping` once its machine has been told to stop it. `silent`: the task was last
   * reported as running but does not run, or it has not ended and its daemon is down.
   */
  readonly state: TaskStateWord;
  /** When its status last changed. */
  readonly since: number;
  readonly image: string;
  /** The version of the image that its container runs. */
  readonly digest?: ShortDigest;
  /** The state of its health check; absent unless its container runs and has one. */
  readonly health?: HealthViewModel;
  /** Docker's error for a task that has failed or is pending. */
  readonly error?: string;
  /** When its restart delay ends; absent unless it is prepared and waits for nothing else. */
  readonly startsAt?: number;
  /** Set while it is prepared, and waits for the end of the task that it replaces. */
  readonly awaitsOldTask?: true;
}

export interface TaskRecord extends TaskViewModel {
  readonly machine?: string;
  /** The task's container, if it has started and still exists. The times are by its machine's clock. */
  readonly container?: {
    readonly id: string;
    readonly startedAt: number;
    readonly finishedAt?: number;
    /** The start of the last line of its log. */
    readonly output?: string;
  };
}

export interface HealthViewModel {
  readonly status: 'starting' | 'healthy' | 'unhealthy';
  /** Consecutive failed checks, and how many make it unhealthy. */
  readonly failures: Share;
}

/** `paused`: by `docker pause`. */
export type TaskStateWord = TaskStateName | 'unhealthy' | 'paused' | 'silent' | 'stopping';

export interface ServiceViewModel {
  readonly id: string;
  readonly name: string;
  /** The stack that it was deployed with. */
  readonly stack?: string;
  readonly mode: 'replicated' | 'global' | 'replicated-job' | 'global-job';
  /** The number of running tasks, as properties count them. It includes tasks that are stopping or were given up. */
  readonly running: number;
  readonly wanted: number;
  /** The replica counts that `docker service ls` prints; absent if they equal `running` and `wanted`. */
  readonly believed?: Share;
  /** A job's completed and total tasks. */
  readonly completed?: Share;
  readonly image: string;
  /** The version that its spec is pinned to. */
  readonly digest?: ShortDigest;
  /** The image that an update replaces, while it is in progress or paused. */
  readonly formerImage?: string;
  /** Published ports, such as `8080`. */
  readonly ports: readonly number[];
  readonly update?: UpdateState;
  /** The update and rollback settings of its spec; each is absent if the spec has no such block. */
  readonly updateConfig?: UpdateConfig;
  readonly rollbackConfig?: UpdateConfig;
  /** While an update or rollback is in progress or paused: how many of `running` have the new spec. */
  readonly updated?: number;
  /** The number of its unscheduled tasks that `waiting` leaves out, because there can be thousands. */
  readonly unlisted?: number;
  /** Tasks for which the scheduler finds no node. */
  readonly pending?: {
    readonly count: number;
    /** The scheduler's error, such as `no suitable node (insufficient resources on 6 nodes)`. */
    readonly reason: string;
    readonly rejections: readonly Rejection[];
    /** Whether the task is bound to one node, like a task of a global service. */
    readonly hasNode: boolean;
    /** The task's placement constraints; absent unless `reason` blames them. */
    readonly constraints?: readonly string[];
  };
  /** Why tasks are missing; absent if `running` has reached `wanted`, and for a job. */
  readonly shortage?: Shortage;
}

/** Why tasks do not run. */
export type Shortage =
  /** The scheduler finds no node for them. */
  | { readonly why: 'pending'; readonly tasks: number }
  /** They are assigned to machines that do not work or cannot be reached. */
  | { readonly why: 'lost'; readonly outages: readonly OutageView[] }
  | { readonly why: 'unhealthy'; readonly command: string }
  | { readonly why: 'rejected'; readonly error: string }
  /** They are assigned to a node that has left. */
  | { readonly why: 'stranded' }
  /** `stopped`: whether they are replaced is not decided yet. */
  | { readonly why: 'not restarted' | 'restarting' | 'stopped' }
  /** The allocator has no address for them. */
  | { readonly why: 'unallocated' }
  /** Their containers run, and have neither passed nor failed a health check that counts. */
  | { readonly why: 'checking' }
  | { readonly why: 'paused' | 'starting' };

/** A message in flight between two machines. */
export interface Flight {
  readonly id: number;
  /** The event during which it was sent. */
  readonly event: number;
  readonly from: string;
  readonly to: string;
  readonly kind: FlightKind;
  /** It is an agent's heartbeat to the managers. */
  readonly isNodeHeartbeat?: true;
  readonly sent: number;
  /** When it arrives; undefined if it is lost on the way. */
  readonly due: number | undefined;
}

export type FlightKind =
  | 'heartbeat'
  | 'heartbeat-answer'
  /** Carries log entries. */
  | 'entries'
  | 'entries-taken'
  | 'entries-refused'
  | 'vote?'
  | 'yes'
  | 'no'
  | 'snapshot'
  /** Between a manager and an agent. */
  | 'tasks'
  | 'report'
  | 'other';

/** One hop of a request to a service: to a machine, on to the task that the machine has chosen, or back. */
export interface RequestLeg {
  /** The same for all hops of one request. */
  readonly request: string;
  readonly kind:
    | 'request'
    /** A successful response. */
    | 'answer'
    /** Refused, cut off, or answered with an error. */
    | 'failure'
    /** The client timed out, wherever the request is. */
    | 'silence'
    /** An agent's heartbeat, which the page draws like a request during its first experiment. */
    | 'heartbeat';
  readonly from: Stop;
  readonly to: Stop;
  readonly sent: number;
  /** When it arrives; undefined if it is lost on the way. */
  readonly due: number | undefined;
}

/** One end of a `RequestLeg`. */
export interface Stop {
  /** Empty outside the swarm. */
  readonly machine: string;
  /** The ID of a task there. */
  readonly task?: string;
  /** Outside: the published port that the client connects to. */
  readonly port?: number;
  /** Outside: the load balancer that sends or receives it. */
  readonly balancer?: string;
}
