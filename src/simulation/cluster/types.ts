// The types of a swarm's simulated world: its hosts' config, volatile state, messages, disk records and
// notes. A note is a report to watchers, and never affects the simulation.

import type { AgentNote, AgentRecord, AgentState, AgentTimer } from '../agent/agent.ts';
import type { CopiedEntry, CopyRequest } from '../agent/archive.ts';
import type { ExecSpec } from '../agent/commands/state.ts';
import type { ContainerConfig, ContainerNetwork } from '../agent/config.ts';
import type { KeptContainer } from '../agent/container.ts';
import type { LocalImages } from '../agent/local-images.ts';
import type { LocalNetwork } from '../agent/network/local-network.ts';
import type { RegistryState, RegistryTimer } from '../agent/registry.ts';
import type { ContainerChange } from '../agent/standalone.ts';
import type { Input } from '../container/sessions.ts';
import type { ManagerBody, ManagerNote } from '../manager/context.ts';
import type { ManagerRecord, PeerMessage } from '../manager/peer.ts';
import type { ClusterSeed, ManagerState } from '../manager/state.ts';
import type { ControlCall, ControlReply, ManagerCall, ManagerReply } from '../model/calls.ts';
import type { ImageBehaviours } from '../model/images/image-behaviour.ts';
import type { ImageConfig } from '../model/images/image-config.ts';
import type {
  CallError,
  CallMessage,
  LogRequest,
  LookedUpMessage,
  LookUpMessage,
  PullMessage,
  PullReplyMessage,
  PullStartedMessage,
  ReplyMessage,
  TaskLog,
} from '../model/messages.ts';
import type { GossipMessage, TrafficMessage } from '../model/networking/traffic.ts';
import type { NodeDescription } from '../model/objects.ts';
import type { RaftTicks } from '../model/raft-ticks.ts';
import type { Labels, Platform } from '../model/spec.ts';
import type { Availability, NodeRole } from '../model/state.ts';
import type { RecordedPeer } from '../sim/addresses.ts';
import type { World } from '../sim/world.ts';
import type { DaemonSettings } from './daemon/daemon-json.ts';
import type { ImageNote, ImageRecord, PruneNote } from './daemon/images.ts';
import type { LocalNetworkRecord } from './daemon/local-networks.ts';
import type { OpenPull } from './daemon/pull-command.ts';
import type { Shutdown, StopRequest } from './daemon/shutdown.ts';
import type { Startup } from './daemon/startup.ts';
import type { VolumeInfo, VolumeRecord } from './daemon/volumes.ts';
import type { NodeFailure } from './membership/restart.ts';
import type { RegistryMemory } from './registry-host.ts';
import type { LoadBalancerConfig, LoadBalancerMemory, LoadBalancerTimer } from './traffic/load-balancer.ts';
import type { Requests, RequestsCommand, RequestsNote, RequestsTimer } from './traffic/requests.ts';

/** A machine with a Docker Engine. */
export interface NodeConfig {
  readonly role: 'node';
  /** Its IP address. */
  readonly addr: string;
  readonly description: NodeDescription;
  readonly raft: {
    /** Whether its manager uses pre-votes (thesis 9.6); SwarmKit does not (R-R4). */
    readonly preVote: boolean;
    /** Default: Docker's. */
    readonly ticks?: RaftTicks;
  };
  /** The scripts of images on this machine. */
  readonly images: ImageBehaviours;
  /** The host of the registry. */
  readonly registry: string;
  /** How long the machine is off in a reboot, in microseconds. Default: `bootTime` in daemon/shutdown.ts. */
  readonly bootTime?: number;
}

/** The machine that images are pulled from. */
export interface RegistryConfig {
  readonly role: 'registry';
  readonly state: RegistryState;
  readonly images: ImageBehaviours;
}

/** A machine outside the swarm, from which requests come. */
export interface ClientConfig {
  readonly role: 'client';
  /** Its IP address. */
  readonly addr: string;
}

/** The node's identity in its swarm, stored on disk. */
export interface Identity {
  /**
   * Stands for the swarm's root certificate, cluster ID and gossip keys. `docker swarm init` makes a new one, and
   * `--force-new-cluster` and a restored backup keep it.
   */
  readonly swarmId: string;
  readonly nodeId: string;
  readonly role: NodeRole;
  /** The advertise address, `ip:port`. Absent: the machine's own address. */
  readonly advertised?: string;
  /** Where its manager listens, `ip:port`. Absent: on all addresses, at the port that it advertises. */
  readonly listen?: string | undefined;
  /** The validity of the node's certificate. Without it, the certificate never expires. */
  readonly validity?: Validity;
}

/** A certificate's validity period. The issuer's clock sets it, and each node checks it by its own clock. */
export interface Validity {
  readonly from: number;
  readonly until: number;
}

/** A `docker swarm join` in progress. */
export interface Joining {
  /** The command to answer; undefined when a promoted node joins the managers by itself. */
  readonly command: number | undefined;
  readonly manager: string;
  /** The address at which `manager` is dialled. Default: its first. */
  readonly managerAddr?: string | undefined;
  readonly token: string;
  readonly availability: Availability;
  /** The advertise address, `ip:port`; undefined for the machine's own address. */
  readonly advertised: string | undefined;
  /** As in `Identity`. */
  readonly listen?: string | undefined;
  /** Set once it is issued. A manager then still has to join the Raft group. */
  certificate: Certificate | undefined;
  /** The current phase, and the number of attempts in it. */
  phase: 'root' | 'certificate' | 'membership';
  tries: number;
  /** The ID of the pending call, and the timer of its timeout or of the retry delay after it. */
  call: number;
  timer: number;
  /** The part of the call's timeout that remains after `timer`, in microseconds. */
  timeLeft?: number;
  /** The last rejection, during the retry delay after it. */
  refusal: CallError | undefined;
}

/** A node's certificate, with the managers that it can connect to. */
export interface Certificate extends Identity {
  readonly managers: readonly string[];
}

/** A request for a new certificate: before expiry (R-R236), or for the node's new role (R-R128, R-R134). */
interface Renewal {
  readonly wanted: NodeRole;
  /** How many requests were sent. */
  attempt: number;
  /** The ID of the last call; 0 if none was sent, or if it returned a certificate. */
  call: number;
  /** The timer of the next request. */
  timer: number;
}

/** A call that awaits the swarm's reply. `limit` is its timeout timer. */
interface WaitingCall {
  readonly purpose: 'command' | 'leave';
  readonly command: number;
  readonly limit: number;
}

/** A stream of logs that a client at this node reads. */
export interface OpenLogs {
  readonly command: number;
  readonly follow: boolean;
  /** The number of the last message. */
  sequence: number;
  /** The Raft ID of the leader that serves it; undefined before the first message. */
  leader: number | undefined;
  /** The timeout timer for the first message and, without `follow`, for the end of the stream. */
  limit: number;
}

/** The volatile state of a node's engine. */
export interface NodeMemory {
  readonly role: 'node';
  identity: Identity | undefined;
  manager: ManagerState | undefined;
  /** The daemon's containers and data plane. It is replaced when the node joins or leaves a swarm. */
  daemon: AgentState;
  /** The same object as `daemon` while the node's agent runs. */
  agent: AgentState | undefined;
  /** What the daemon has read from daemon.json at its start. */
  readonly daemonJson?: DaemonSettings;
  /** Set until the daemon answers requests. */
  startup?: Startup | undefined;
  /** Set from a manager's restart until the daemon has a connection to it (R-R241). */
  managerStarting?: true | undefined;
  /** Set from when the daemon is told to stop until it exits. */
  shutdown: Shutdown | undefined;
  joining: Joining | undefined;
  /** The manager named in `docker swarm join`, until the engine restarts. A promotion asks it first (R-R128). */
  joinedThrough?: RecordedPeer | undefined;
  /** Set once the swarm node has stopped on its own (R-R154). */
  failure?: NodeFailure | undefined;
  /** The engine has started with a manager's certificate, and the node has yet to join the Raft group. */
  awaitsFirstManager?: true | undefined;
  renewal: Renewal | undefined;
  /** When the node found that its certificate had expired or was not yet valid, by its own clock. */
  expiredAt: number | undefined;
  /** Set while `docker swarm leave` is in progress and the agent stops its tasks. */
  leaving: { readonly command: number } | undefined;
  /**
   * The key that the disk is locked with. The manager and agent do not run until a user enters it (R-R153).
   */
  locked: string | undefined;
  /** The key that the disk was last locked with; empty when it is not locked. */
  lockKey: string;
  /** By call ID. */
  readonly calls: Map<number, WaitingCall>;
  /** By the ID of the call that opened them. */
  readonly logs: Map<number, OpenLogs>;
  /** `docker pull` commands in progress, by call ID. */
  readonly pulls: Map<number, OpenPull>;
  /** Pending lookups of an image's digest and platforms, by call ID. */
  readonly lookUps: Map<number, { readonly command: number; readonly timer: number }>;
  lastCall: number;
  /** By ID. */
  readonly images: LocalImages;
  /** Named volumes, and directories by their absolute path. Each holds strings by key. */
  readonly volumes: Map<string, Map<string, string>>;
  /** Local-scope networks, by name. */
  readonly localNetworks: Map<string, LocalNetwork>;
  /** Driver, options and labels of the named volumes. */
  readonly volumeInfo: Map<string, VolumeInfo>;
  /** The clients on this machine; undefined before the first. */
  requests: Requests | undefined;
  /** Whether a sync of the engine's database is in progress, and whether another must follow it. */
  saving: 'no' | 'once' | 'again';
  /**
   * A generation counter of the managers and agents started since boot, and the generation of the current
   * agent.
   */
  lives: number;
  agentLife: number;
}

/**
 * The state that an engine passes to another version of itself that replaces it while the machine stays up.
 */
export interface KeptNode {
  /** Whether the node is not waiting for its unlock key. */
  readonly unlocked: boolean;
  /**
   * The number of ticks until its manager would ask for votes, 0 if it leads; undefined without a manager.
   */
  readonly election: number | undefined;
  readonly containers: readonly KeptContainer[];
}

/** An agent's timer, tagged with the generation of the agent that set it. */
type NodeAgentTimer = AgentTimer & { readonly life: number };

/** An operator's command to a node. `command` is an ID chosen by the operator, which the answer repeats. */
export type NodeCommand =
  | {
      readonly kind: 'node.init';
      readonly command: number;
      readonly forceNewCluster: boolean;
      readonly seed?: ClusterSeed;
      readonly advertised?: string;
      readonly listen?: string;
    }
  | {
      readonly kind: 'node.join';
      readonly command: number;
      readonly manager: string;
      /** The port of `manager`, if it is not 2377. */
      readonly port?: number;
      readonly token: string;
      readonly availability: Availability;
      readonly advertised?: string;
      readonly listen?: string;
    }
  | { readonly kind: 'node.leave'; readonly command: number; readonly force: boolean }
  | { readonly kind: 'node.unlock'; readonly command: number; readonly key: string }
  | { readonly kind: 'node.call'; readonly command: number; readonly call: WithoutId<ControlCall> }
  /** Opens a log stream. Its lines are reported as notes, and its end is the answer. */
  | { readonly kind: 'node.logs'; readonly command: number; readonly request: LogRequest }
  /** Closes the stream that the given command has opened; that command gets no answer any more. */
  | { readonly kind: 'node.close-logs'; readonly stream: number }
  /** Asks the registry for the digest and platforms of an image. */
  | { readonly kind: 'node.look-up'; readonly command: number; readonly image: string; readonly auth: string }
  /** `docker pull`, and the pull of a base image for the `platform` of a build. Default: the machine's. */
  | {
      readonly kind: 'node.pull';
      readonly command: number;
      readonly image: string;
      readonly auth: string;
      readonly platform?: Platform;
    }
  /** Stores an image that was built on this machine. */
  | {
      readonly kind: 'node.add-image';
      readonly digest: string;
      readonly name: string;
      readonly config: ImageConfig;
    }
  /** A local image has been pushed under a tag. */
  | { readonly kind: 'node.pushed-image'; readonly id: string; readonly reference: string }
  /** Points a reference at a local image. */
  | { readonly kind: 'node.tag-image'; readonly id: string; readonly reference: string }
  /** Drops references of one image. */
  | { readonly kind: 'node.untag-image'; readonly references: readonly string[] }
  | { readonly kind: 'node.drop-image'; readonly id: string }
  | {
      readonly kind: 'node.make-volume';
      readonly name: string;
      readonly options: Labels;
      readonly labels: Labels;
    }
  | { readonly kind: 'node.drop-volume'; readonly name: string }
  | { readonly kind: 'node.make-network'; readonly network: Omit<LocalNetwork, 'createdAt'> }
  | { readonly kind: 'node.drop-network'; readonly name: string }
  /** `lab timeout`. */
  | { readonly kind: 'node.election-timeout' }
  /** `lab lead`. It is sent to the leader. */
  | { readonly kind: 'node.hand-over'; readonly successor: string }
  /** A prune has finished; the engine emits its event. */
  | { readonly kind: 'node.pruned'; readonly what: PruneNote['what'] }
  /** Without a value, it deletes the file. */
  | { readonly kind: 'node.write'; readonly volume: string; readonly key: string; readonly value?: string }
  /** `systemctl stop docker`, `reboot`, `pkill dockerd`. */
  | ({ readonly kind: 'node.stop-daemon' } & StopRequest)
  /** `systemctl reset-failed`. Only the journal matters: the starts of Docker are counted from there. */
  | { readonly kind: 'node.reset-unit' }
  /** `docker create`. */
  | { readonly kind: 'node.create-container'; readonly command: number; readonly config: ContainerConfig }
  /** `docker rename` and `docker update`. `taskId` is the ID of a task, or of a standalone container. */
  | {
      readonly kind: 'node.change-container';
      readonly command: number;
      readonly taskId: string;
      readonly change: ContainerChange;
    }
  /** `docker cp`. */
  | {
      readonly kind: 'node.copy';
      readonly command: number;
      readonly taskId: string;
      readonly request: CopyRequest;
    }
  | ContainerCommand;

/** A command for one container. `taskId` is its key: its task's ID, or its own ID if it is standalone. */
export type ContainerCommand =
  | { readonly kind: 'node.start-container'; readonly taskId: string }
  | { readonly kind: 'node.pause-container'; readonly taskId: string; readonly paused: boolean }
  | { readonly kind: 'node.connect-container'; readonly taskId: string; readonly network: ContainerNetwork }
  | { readonly kind: 'node.disconnect-container'; readonly taskId: string; readonly networkId: string }
  | { readonly kind: 'node.kill'; readonly taskId: string }
  /** `docker kill --signal`. */
  | { readonly kind: 'node.signal'; readonly taskId: string; readonly signal: number }
  /**
   * `docker stop`, or `docker restart` with `restart`. `grace`: microseconds, negative for no limit. Absent
   * fields: the container's own values.
   */
  | {
      readonly kind: 'node.stop';
      readonly taskId: string;
      readonly signal?: number;
      readonly grace?: number;
      readonly restart?: true;
    }
  /** `docker rm`. With `volumes`, it also removes the container's anonymous volumes. */
  | { readonly kind: 'node.remove-container'; readonly taskId: string; readonly volumes?: true }
  /** `docker exec`. Its output and its end are notes. */
  | { readonly kind: 'node.exec'; readonly taskId: string; readonly exec: ExecSpec }
  /** Standard input for an exec, or for the main command (`mainSession`). */
  | { readonly kind: 'node.input'; readonly taskId: string; readonly session: string; readonly input: Input }
  | { readonly kind: 'node.hang'; readonly taskId: string };

/**
 * Everything that a machine can receive from outside the world.
 * @public `npm run regenerate -- forms` finds it by its name.
 */
export type SwarmCommand = NodeCommand | RequestsCommand;

/** A call before its sender assigns it an ID. */
export type WithoutId<C extends { readonly id: number }> = C extends unknown ? Omit<C, 'id'> : never;

type NodeTimer =
  | { readonly kind: 'node.saved' }
  | { readonly kind: 'node.call-limit'; readonly call: number }
  | { readonly kind: 'node.logs-limit'; readonly call: number }
  | { readonly kind: 'node.pull-limit'; readonly pull: number }
  | { readonly kind: 'node.look-up-limit'; readonly call: number }
  | { readonly kind: 'node.shutdown' }
  | { readonly kind: 'node.startup-limit' }
  | { readonly kind: 'node.manager-ready' }
  | { readonly kind: 'node.join-retry' }
  | { readonly kind: 'node.join-limit'; readonly command: number }
  | { readonly kind: 'node.restart-swarm' }
  | { readonly kind: 'node.renew' }
  /** A removed manager's wait for the worker role has expired. After the second wait it rejoins (R-R134). */
  | { readonly kind: 'node.expelled'; readonly nodeId: string; readonly again: boolean }
  | { readonly kind: 'node.leave-limit'; readonly command: number };

/** The answer to an operator's command. */
export type NodeAnswer =
  | { readonly kind: 'answer'; readonly command: number; readonly reply: ControlReply }
  | { readonly kind: 'answer'; readonly command: number; readonly joined: Identity }
  | { readonly kind: 'answer'; readonly command: number; readonly done: 'left' | 'unlocked' | 'changed' }
  /** The files that were copied out of a container. */
  | { readonly kind: 'answer'; readonly command: number; readonly entries: readonly CopiedEntry[] }
  /** The ID of a container that was created. */
  | { readonly kind: 'answer'; readonly command: number; readonly created: string }
  /** What the registry knows of an image; an empty list of platforms means all. */
  | {
      readonly kind: 'answer';
      readonly command: number;
      readonly image: { readonly digest: string; readonly platforms: readonly Platform[] };
    }
  /** A stream of logs has ended; `warning` says why lines are missing, or is empty. */
  | { readonly kind: 'answer'; readonly command: number; readonly logs: { readonly warning: string } }
  | { readonly kind: 'answer'; readonly command: number; readonly error: CallError };

/** Lines for the command that opened a stream of logs. */
interface LinesNote {
  readonly kind: 'lines';
  readonly command: number;
  readonly logs: readonly TaskLog[];
}

export interface SwarmTypes {
  config: NodeConfig | RegistryConfig | ClientConfig | LoadBalancerConfig;
  state:
    | NodeMemory
    | RegistryMemory
    | { readonly role: 'client'; requests: Requests | undefined }
    | LoadBalancerMemory;
  body:
    | ManagerBody
    | PeerMessage
    | NodeAgentTimer
    | RegistryTimer
    | NodeTimer
    | SwarmCommand
    | GossipMessage
    | TrafficMessage
    | RequestsTimer
    | LoadBalancerTimer
    | CallMessage<ManagerCall>
    | ReplyMessage<ManagerReply>
    | LookUpMessage
    | LookedUpMessage
    | PullMessage
    | PullStartedMessage
    | PullReplyMessage;
  record:
    | ManagerRecord
    | AgentRecord
    | { readonly kind: 'node.identity'; readonly identity: Identity }
    | { readonly kind: 'node.lock'; readonly key: string }
    | ImageRecord
    | LocalNetworkRecord
    | VolumeRecord;
  kept: KeptNode | undefined;
  note: ManagerNote | NodeAnswer | LinesNote | RequestsNote | AgentNote | ImageNote | PruneNote;
}

/** The whole simulated state. `now` is its time in microseconds, and `digest` its hash; the rest is internal. */
export type SwarmWorld = World<SwarmTypes>;
