// The agent's interface to its host, and the types of its timers, events, notes and disk records.

import type { ControlQuery, ResourceCall } from '../model/calls.ts';
import type { ImageBehaviour } from '../model/images/image-behaviour.ts';
import type { ImageOrigin } from '../model/images/image-config.ts';
import type { ServiceProgram } from '../model/images/service-program.ts';
import type {
  DispatcherCall,
  DispatcherReply,
  LogLine,
  ManagerPeer,
  PullMessage,
  PullReplyMessage,
  PullStartedMessage,
} from '../model/messages.ts';
import type { GossipMessage, Hop, TrafficMessage } from '../model/networking/traffic.ts';
import type { Node, NodeDescription, Task } from '../model/objects.ts';
import type { VolumeSettings } from '../model/volume-options.ts';
import type { Race } from '../sim/races.ts';
import type { CommandNote } from './commands/state.ts';
import type { Layer } from './container.ts';
import type { ContainerRecord } from './container-record.ts';
import type { LocalImage } from './local-images.ts';
import type { FilesNote, MountFiles } from './mounts.ts';
import type { LocalNetwork } from './network/local-network.ts';
import type { PathNote } from './network/path-note.ts';
import type { AgentState, RemoteLeader } from './state.ts';

export type AgentTimer =
  /** The backoff after a failed session has expired. */
  | { readonly kind: 'agent.connect' }
  /** A call, or the wait for the first message of a stream, has timed out. */
  | { readonly kind: 'agent.limit'; readonly call: number }
  /** Time for the next heartbeat. */
  | { readonly kind: 'agent.heartbeat' }
  /** Time to check whether the node's description has changed. */
  | { readonly kind: 'agent.description' }
  /** Time to retry a task. */
  | { readonly kind: 'agent.retry'; readonly taskId: string }
  /** A CSI operation on a cluster volume has finished. */
  | { readonly kind: 'agent.volume'; readonly volumeId: string }
  /** A pull has timed out. */
  | { readonly kind: 'agent.pull-limit'; readonly pull: number }
  /** A timer of a container. `taskId` is the container's key, here and in the data plane's state. */
  | { readonly kind: 'agent.container'; readonly taskId: string; readonly what: ContainerMoment }
  /** A timer of the node's data plane. */
  | ({ readonly kind: 'agent.network' } & NetworkTimer);

export type NetworkTimer =
  /** Time for the next gossip round. */
  | { readonly what: 'news' }
  /** Time to probe the next peer. */
  | { readonly what: 'probe' }
  /** A direct probe has timed out, so indirect probes are due. */
  | { readonly what: 'silence' }
  /** A suspicion has timed out. */
  | { readonly what: 'given-up'; readonly host: string }
  /** No peer has replied to this node's join sync. */
  | { readonly what: 'join' }
  /** A container has finished processing a request. */
  | { readonly what: 'served'; readonly key: string }
  /** A program that has started calls its dependencies. */
  | { readonly what: 'start'; readonly taskId: string }
  /** A program calls its dependencies for a request. */
  | { readonly what: 'asks'; readonly key: string }
  /** The timer of a proxy. */
  | { readonly what: 'poll'; readonly taskId: string }
  /** A proxy checks the health of the backend with this address. */
  | { readonly what: 'check'; readonly taskId: string; readonly to: string }
  /** A call to a dependency has had no response yet. */
  | { readonly what: 'query'; readonly id: number };

export type ContainerMoment =
  /** The program starts, or fails to start. */
  | 'started'
  /** The program exits by itself. */
  | 'ended'
  /** The kernel kills the program, because it has reached its limit or the machine is full. */
  | 'memory-limit'
  | 'machine-memory'
  /** A server tries again to lock its data. */
  | 'lock'
  /** The program has found a dependency unavailable. */
  | 'lacks'
  /** The stop signal is due. */
  | 'signal'
  /** The program exits, or is killed, because its task stopped it. */
  | 'stopped'
  /** The program exits after a user's termination signal. */
  | 'quit'
  /** The grace period of a manual stop has expired. */
  | 'killed'
  /** The managers have not attached the container to its networks in time. */
  | 'attach'
  /** The daemon starts the container again. */
  | 'restart'
  /** The program writes its next lines. */
  | 'output'
  /** Its commands continue. */
  | 'commands'
  /** A health check begins. */
  | 'probe'
  /** A health check has timed out. */
  | 'probe-timeout';

/** What an agent reports to watchers. */
export type AgentNote =
  | CommandNote
  | FilesNote
  | PathNote
  /** A client's request has passed one more hop. */
  | { readonly kind: 'request.hop'; readonly stream: number; readonly id: number; readonly hop: Hop }
  /** Gossip has declared a peer failed, so it gets no more requests. */
  | { readonly kind: 'network.gave-up'; readonly node: string }
  /** The pull of a task's image has failed, which the engine only logs. */
  | { readonly kind: 'image.not-pulled'; readonly image: string; readonly reason: string };

/** Everything that an agent handles. */
export type AgentEvent =
  | AgentTimer
  | { readonly kind: 'agent.reply'; readonly reply: DispatcherReply }
  | PullStartedMessage
  | PullReplyMessage;

/**
 * The agent's durable state, one record per key: the assigned tasks with their last status (`task/<id>`),
 * their containers' logs (`log/<task ID>`) and files (`layer/<task ID>`), and the last known managers
 * (`managers`, first written on joining a swarm). Secrets and configs are not persisted (R-R190). Standalone
 * containers have their keys under `container/`.
 */
export type AgentRecord =
  | ContainerRecord
  | { readonly kind: 'task'; readonly task: Task }
  | { readonly kind: 'log'; readonly lines: readonly LogLine[] }
  | { readonly kind: 'layer'; readonly layer: Layer }
  /** The exit code of a task's container that the daemon did not remove before it exited (`exit/<task ID>`). */
  | { readonly kind: 'exit'; readonly taskId: string; readonly exitCode: number }
  | { readonly kind: 'managers'; readonly managers: readonly ManagerPeer[] };

export interface AgentContext {
  readonly host: string;
  /** Empty outside a swarm. */
  readonly nodeId: string;
  /** The node's IP address. */
  readonly addr: string;
  /** This host's clock, integer microseconds. */
  now(): number;
  /** Delivers `timer` after `delay` microseconds of this host's clock. A crash deletes it. */
  later(delay: number, timer: AgentTimer): number;
  /** Cancels a timer. Cancelling one that has fired is harmless. */
  cancel(timerId: number): void;
  /** A random integer from the named stream, uniform in [0, bound). */
  random(stream: string, bound: number): number;
  /** Like `random`, but for a probe request. It advances no stream, so it cannot change the run. */
  randomNow(name: string, bound: number): number;
  /** Whether the run takes the harmful side of a race. Call it only where both sides are possible. */
  race(race: Race, subject: string): boolean;
  /** The node's current description: hardware, engine and labels. */
  description(): NodeDescription;
  /** Whether this host runs a manager. If so, its agent opens its sessions with that one (R-R187). */
  runsManager(): boolean;
  /** The port on which that manager listens. */
  managerPort(): number;
  /** Whether that manager has just restarted, and the daemon does not count as part of the swarm yet (R-R241). */
  isManagerStarting(): boolean;
  /** Undefined unless this node runs a manager that follows another one. */
  remoteLeader(): RemoteLeader | undefined;
  /** Whether the calls that this node's manager has forwarded to that leader wait in a stalled connection. */
  holdsCallsTo(leader: RemoteLeader): boolean;
  /** Whether only the containers of a killed daemon are left. Its embedded DNS server has died with it. */
  isDaemonKilled(): boolean;
  /** Sends a call to the manager on a host. It may be lost silently. */
  call(manager: string, call: DispatcherCall): void;
  /** Sends a call for a container to the manager on a host. It may be lost silently. */
  callResourceApi(manager: string, call: ResourceCall | ControlQuery): void;
  /** The sum of the versions of the services that this host's manager has; 0 without a manager. */
  serviceVersions(): number;
  /** Sends a data plane message to a host. It may be lost silently. */
  send(host: string, message: GossipMessage | TrafficMessage): void;
  /** The machine that has an address; undefined if there is none. */
  hostAt(address: string): string | undefined;
  /** All hosts, also those that are not in this swarm. */
  hosts(): readonly string[];
  /** This host's position among all hosts, from 0. It never changes. */
  hostIndex(): number;
  /** Reports a note to watchers. Has no other effect. */
  note(note: AgentNote): void;
  /** Sends a pull request to the registry. It may be lost silently. */
  pull(message: PullMessage): void;
  /** The local image that a reference or an ID resolves to. */
  findImage(reference: string): LocalImage | undefined;
  /** Whether the machine has the image with this digest, under any name. */
  hasImage(digest: string): boolean;
  /** Whether all writes to volumes and to the agent's records have reached the disk. */
  isSynced(): boolean;
  /** Stores the image that was pulled for `reference`. */
  storeImage(reference: string, digest: string, origin?: ImageOrigin): void;
  /** The script of an image on this host. */
  behaviour(image: string): ImageBehaviour;
  program(service: string): ServiceProgram | undefined;
  /** Whether an image has been given a profile for all machines. */
  hasProfile(image: string): boolean;
  /** Creates the named volume on this machine if it does not exist. */
  ensureVolume(name: string, settings: VolumeSettings): void;
  removeVolume(name: string): void;
  /** The settings of a named volume; undefined if the machine does not have it. */
  findVolume(name: string): VolumeSettings | undefined;
  /** The files of a named volume, or of a directory by its absolute path. See `mountFiles`. */
  openFiles(source: string, subpath?: string): MountFiles;
  /** The local networks that users have created on this machine. */
  localNetworks(): readonly LocalNetwork[];
  /** Whether the machine's own file system has this path. */
  hasPath(path: string): boolean;
  /** Whether a network device of this name was left behind on the machine. */
  hasDevice(name: string): boolean;
  /** The agent of another machine, if this one could gossip with it now. Only `mesh-ports.ts` reads it. */
  peekAgent(host: string): AgentState | undefined;
  /** Writes a value under its key to the disk. */
  save(key: string, record: AgentRecord): void;
  /** Removes a key from the disk. */
  erase(key: string): void;
  /** Called with the swarm's record of this node, whose role may have changed (R-R163). */
  onNodeUpdate(node: Node): void;
}
