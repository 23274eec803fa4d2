// The messages that nodes exchange over the simulated network. Managers and agents communicate only through
// them. All are plain data.

import { second } from './duration.ts';
import type { ImageOrigin } from './images/image-config.ts';
import type { Dialled } from './networking/manager-port.ts';
import type { Network, Node, NodeDescription, Task, TaskStatus } from './objects.ts';
import type { FileSpec, Labels, Platform, VolumeSpec } from './spec.ts';

/**
 * A call in transit to the leader. Any manager accepts it, and forwards it if it is not the leader (R-R29,
 * R-R188). `route` lists the hosts that the call has passed, starting with the caller, so that the reply
 * takes the same path back.
 */
export interface CallMessage<C> extends Dialled {
  readonly kind: 'call';
  readonly route: readonly string[];
  /** Whether a manager has forwarded it. A call may be forwarded only once (R-R31). */
  readonly forwarded: boolean;
  /** Marks a call of a manager's own agent that a real one would send to its join address (R-R187). */
  readonly isFirstSession?: true;
  readonly call: C;
}

/** A call as it leaves the caller's host. */
export function callFrom<C>(host: string, call: C): CallMessage<C> {
  return { kind: 'call', route: [host], forwarded: false, call };
}

/**
 * A reply in transit, or a message that the leader pushes on a session's streams. `route` lists the hosts
 * that it still has to pass, the next one first.
 */
export interface ReplyMessage<R> {
  readonly kind: 'reply';
  readonly route: readonly string[];
  readonly reply: R;
}

/** An error as a gRPC status code and the text that Docker shows. */
export interface CallError {
  readonly code:
    | 'Unknown'
    | 'InvalidArgument'
    | 'DeadlineExceeded'
    | 'NotFound'
    | 'AlreadyExists'
    | 'PermissionDenied'
    | 'Unauthenticated'
    | 'FailedPrecondition'
    | 'Aborted'
    | 'Unimplemented'
    | 'Unavailable'
    | 'ResourceExhausted'
    | 'Canceled';
  readonly message: string;
}

/** The fields common to all calls of an agent. */
interface AgentCall {
  /** Chosen by the agent; the reply repeats it. */
  readonly id: number;
  readonly nodeId: string;
  /** Empty on a first registration. */
  readonly sessionId: string;
}

/** A call from an agent to the dispatcher (R-R155 to R-R184). */
export type DispatcherCall = AgentCall & AgentRequest;

export type AgentRequest =
  | {
      readonly method: 'dispatcher.session';
      readonly description: NodeDescription;
      readonly addr: string;
      /** How much longer the agent waits for the session, in microseconds. Default: `agentCallTimeout`. */
      readonly timeLeft?: number;
    }
  | { readonly method: 'dispatcher.heartbeat' }
  | { readonly method: 'dispatcher.assignments' }
  | {
      readonly method: 'dispatcher.report';
      readonly updates: readonly TaskReport[];
      /** Cluster volumes that the node no longer uses; absent if there are none. */
      readonly unpublished?: readonly string[];
    }
  /** Log lines of the node's containers, for a subscription. There is no reply. */
  | {
      readonly method: 'dispatcher.publish';
      readonly subscription: number;
      /** Numbered 1, 2, 3 ...: a stream has no gaps. */
      readonly part: number;
      readonly logs: readonly TaskLog[];
      /** Whether the node has sent everything. Always false for a request that follows new lines. */
      readonly last: boolean;
    };

// Logs (`docker service logs`). A client on a node opens a stream with the command `node.logs`
// (cluster/types.ts) and closes it with `node.close-logs`. From outside the world, use `Swarm.openLogs`,
// `takeLines`, `answerTo` and `closeLogs`:
//
//     const stream = swarm.openLogs('manager1', {
//       of: { kind: 'service', id }, streams: ['stdout', 'stderr'], follow: true, since: 0,
//     });
//     swarm.takeLines(stream)  // the lines since the last call; [] if there are none
//     swarm.answerTo(stream)   // undefined while open; then `{ logs: { warning } }` or `{ error }`
//     swarm.closeLogs('manager1', stream)
//
// The node's manager forwards a `logs` call to the leader's log broker, which pushes a subscription to the
// relevant agents on their sessions (`dispatcher.subscription`, `dispatcher.unsubscribe`). Agents publish
// (`dispatcher.publish`), and the broker relays each message to the caller (`control.lines`). Without
// `follow`, the stream ends once all agents have sent their lines. With `follow`, it includes new tasks, and
// ends when the caller closes it or the leader is lost.

export type LogStream = 'stdout' | 'stderr';

/** Which lines of which containers are requested. */
export interface LogRequest {
  readonly of: { readonly kind: 'service' | 'task'; readonly id: string };
  readonly streams: readonly LogStream[];
  /** Whether the stream continues with lines that are written from now on. */
  readonly follow: boolean;
  /** The number of last lines of every container; absent: all lines. */
  readonly tail?: number;
  /** Only lines from this time on, microseconds by the clock of the machine that wrote them. */
  readonly since: number;
}

/** A line that a container has written. */
export interface LogLine {
  /** The time by the clock of the machine that wrote it. */
  readonly at: number;
  readonly stream: LogStream;
  readonly text: string;
  /** The program exited without ending the line. */
  readonly isUnfinished?: true;
}

/** Log lines of one container, with the metadata that docker prints next to them. */
export interface TaskLog {
  readonly taskId: string;
  readonly serviceId: string;
  readonly nodeId: string;
  /** What `--details` shows: the labels and variables that the options of the log driver name. */
  readonly details: Labels;
  readonly lines: readonly LogLine[];
}

export interface TaskReport {
  readonly taskId: string;
  readonly status: TaskStatus;
}

/** An agent's timeout for the reply to a call, and for the first message of a stream (R-R167, R-R186). */
export const agentCallTimeout = 5 * second;

/** A manager that an agent can connect to. */
export interface ManagerPeer {
  readonly host: string;
  readonly nodeId: string;
  readonly weight: number;
  /** `ip:port`. Default: the first address of its machine, with the default port. */
  readonly addr?: string;
  /** Set if it advertises a loopback address, at which other machines reach only themselves. */
  readonly loopback?: true;
}

/** A secret or config as it is sent to a node. */
export interface AssignedFile {
  readonly id: string;
  readonly spec: FileSpec;
}

/** A cluster volume that is published on a node. */
export interface AssignedVolume {
  readonly id: string;
  readonly spec: VolumeSpec;
}

/**
 * The assignments of a node: the complete set, or the changes since the message before (R-R175). The numbers
 * chain the messages.
 */
export interface Assignments {
  readonly type: 'complete' | 'incremental';
  /** The number of the message before this one; 0 for the first. */
  readonly appliesTo: number;
  readonly resultsIn: number;
  readonly tasks: readonly Task[];
  readonly removedTasks: readonly string[];
  readonly secrets: readonly AssignedFile[];
  readonly removedSecrets: readonly string[];
  readonly configs: readonly AssignedFile[];
  readonly removedConfigs: readonly string[];
  /** Absent if there are none. */
  readonly volumes?: readonly AssignedVolume[];
  readonly removedVolumes?: readonly string[];
}

/**
 * The dispatcher's replies, and what it pushes on the streams of a session: further `dispatcher.session`
 * messages when the node object or the managers change (R-R163), further `dispatcher.assignments` messages,
 * and log subscriptions. On a real connection a stream arrives in order and complete, or the connection
 * breaks. Here single messages may be lost, so the messages of a session are numbered from 1 in `sequence`,
 * and each heartbeat reply repeats the last number. An agent that has missed a message treats the session as
 * broken.
 */
export type DispatcherReply =
  | {
      readonly method: 'dispatcher.session';
      readonly id: number;
      readonly sequence: number;
      readonly sessionId: string;
      readonly managers: readonly ManagerPeer[];
      readonly node: Node;
      /** The networks on which the node has an address. */
      readonly networks: readonly Network[];
      /** The swarm's UDP port for VXLAN; absent if it is the default. */
      readonly dataPathPort?: number;
    }
  | {
      readonly method: 'dispatcher.heartbeat';
      readonly id: number;
      readonly sequence: number;
      /** The time until the agent should send the next heartbeat, microseconds. */
      readonly period: number;
    }
  | {
      readonly method: 'dispatcher.assignments';
      readonly id: number;
      readonly sequence: number;
      readonly assignments: Assignments;
    }
  | { readonly method: 'dispatcher.report'; readonly id: number }
  /** Subscribes to the logs of an agent's containers. `id` is the ID of the call that opened the session. */
  | {
      readonly method: 'dispatcher.subscription';
      readonly id: number;
      readonly sequence: number;
      readonly subscription: number;
      readonly request: LogRequest;
    }
  /** The lines are no longer needed. */
  | {
      readonly method: 'dispatcher.unsubscribe';
      readonly id: number;
      readonly sequence: number;
      readonly subscription: number;
    }
  | { readonly method: 'dispatcher.error'; readonly id: number; readonly error: CallError };

/** From an agent to a registry host: asks for the manifest and the layers of one image. */
export interface PullMessage {
  readonly kind: 'registry.pull';
  readonly id: number;
  readonly image: string;
  readonly auth: string;
  /** The platform of the pulling node. The image may not exist for it. */
  readonly platform: Platform;
}

/** The registry has found the image and is sending its layers. A `PullReplyMessage` follows. */
export interface PullStartedMessage {
  readonly kind: 'registry.pulling';
  readonly id: number;
  readonly image: string;
  readonly digest: string;
  /** How long the transfer will take, microseconds. */
  readonly time: number;
}

/**
 * From a node's engine to a registry host: asks for the digest of an image and the platforms that it is built
 * for.
 */
export interface LookUpMessage {
  readonly kind: 'registry.look-up';
  readonly id: number;
  readonly image: string;
  readonly auth: string;
}

export interface LookedUpMessage {
  readonly kind: 'registry.looked-up';
  readonly id: number;
  /** The registry's error text; absent if the image exists. */
  readonly error?: string;
  /** `sha256:...`; empty with an error. */
  readonly digest: string;
  /** Empty: all platforms. */
  readonly platforms: readonly Platform[];
}

export interface PullReplyMessage {
  readonly kind: 'registry.pulled';
  readonly id: number;
  readonly image: string;
  /** The registry's error text; absent if the pull succeeded. */
  readonly error?: string;
  /** `sha256:...`; empty with an error. */
  readonly digest: string;
  /** Present if the image was pushed to the registry. */
  readonly origin?: ImageOrigin;
}
