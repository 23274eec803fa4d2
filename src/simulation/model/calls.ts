// Request and reply types of the control API and the join calls, which users and joining nodes send to
// managers. All are plain data.

import type { CallError, DispatcherCall, DispatcherReply, LogRequest, TaskLog } from './messages.ts';
import type { Kind, Records } from './objects.ts';
import type { ClusterSpec, FileSpec, NetworkSpec, NodeSpec, ServiceSpec, VolumeSpec } from './spec.ts';
import type { Availability, NodeRole } from './state.ts';

/** Every call carries an `id` chosen by the caller, which the reply repeats. */
interface WithCallId {
  readonly id: number;
}

/**
 * A node's call for a standalone container. `target` is a network's ID or name, and `address` one that the
 * user asked for.
 */
export type ResourceCall = WithCallId & { readonly nodeId: string } & (
    | {
        readonly method: 'network.attach';
        readonly containerId: string;
        readonly target: string;
        readonly address?: string;
      }
    | { readonly method: 'network.detach'; readonly taskId: string }
  );

/**
 * A change of the cluster state (control API). `version` is the version of the object that the caller has
 * seen (R-R199).
 */
export type ControlChange = WithCallId &
  (
    | { readonly method: 'service.create'; readonly spec: ServiceSpec }
    | {
        readonly method: 'service.update';
        readonly serviceId: string;
        readonly version: number;
        readonly spec: ServiceSpec;
        /**
         * `previous`: the service swaps its spec with the previous one, and `spec` is only checked (R-O101).
         */
        readonly rollback?: 'previous';
      }
    | { readonly method: 'service.remove'; readonly serviceId: string }
    | {
        readonly method: 'node.update';
        readonly nodeId: string;
        readonly version: number;
        readonly spec: NodeSpec;
      }
    | { readonly method: 'node.remove'; readonly nodeId: string; readonly force: boolean }
    | { readonly method: 'network.create'; readonly spec: NetworkSpec }
    | { readonly method: 'network.remove'; readonly networkId: string }
    | ResourceCall
    | { readonly method: 'config.create'; readonly spec: FileSpec }
    /** Only the labels may differ from the stored spec. */
    | {
        readonly method: 'config.update';
        readonly configId: string;
        readonly version: number;
        readonly spec: FileSpec;
      }
    | { readonly method: 'config.remove'; readonly configId: string }
    | { readonly method: 'secret.create'; readonly spec: FileSpec }
    | {
        readonly method: 'secret.update';
        readonly secretId: string;
        readonly version: number;
        readonly spec: FileSpec;
      }
    | { readonly method: 'secret.remove'; readonly secretId: string }
    | { readonly method: 'volume.create'; readonly spec: VolumeSpec }
    | {
        readonly method: 'volume.update';
        readonly volumeId: string;
        readonly version: number;
        readonly spec: VolumeSpec;
      }
    | { readonly method: 'volume.remove'; readonly volumeId: string; readonly force: boolean }
    | {
        readonly method: 'cluster.update';
        readonly version: number;
        readonly spec: ClusterSpec;
        /** Which secrets are replaced by new ones. */
        readonly rotate: readonly ('worker-token' | 'manager-token' | 'unlock-key')[];
      }
    /** A node asks for its certificate: the token decides its role (R-R116, R-R119). */
    | {
        readonly method: 'swarm.join';
        readonly token: string;
        readonly hostname: string;
        readonly addr: string;
        readonly availability: Availability;
      }
    /** A node asks for a new certificate, which carries the role that the node has now (R-R118). */
    | { readonly method: 'swarm.renew'; readonly nodeId: string }
  );

/** A read of the committed state. The manager that answers does not consult a quorum (R-R27, R-R31). */
export type ControlQuery = WithCallId &
  (
    | { readonly method: 'get'; readonly kind: Kind; readonly recordId: string }
    /** `also`: additional tables, read in the same snapshot. */
    | { readonly method: 'list'; readonly kind: Kind; readonly also?: readonly Kind[] }
    /**
     * A joining node asks for the root certificate, whose digest it compares with its token's (R-R116).
     * `presented` is added by the manager that was dialled: the validity of its own certificate.
     */
    | {
        readonly method: 'swarm.root';
        readonly presented?: { readonly from: number; readonly until: number };
      }
  );

/** A new manager asks to join the Raft group (R-R120, R-R121). */
export interface RaftJoinCall extends WithCallId {
  readonly method: 'raft.join';
  readonly nodeId: string;
  readonly host: string;
  readonly addr: string;
}

/** `docker service logs`. The reply is a series of `control.lines` messages and a final result. */
export interface LogsCall extends WithCallId {
  readonly method: 'logs';
  readonly request: LogRequest;
}

/** Closes the stream that the `logs` call with this ID opened. There is no reply. */
export interface CloseLogsCall extends WithCallId {
  readonly method: 'logs.close';
}

export type ControlCall = ControlChange | ControlQuery | RaftJoinCall;
/** Any call that a manager accepts. */
export type ManagerCall = ControlCall | LogsCall | CloseLogsCall | DispatcherCall;

/** A member of the Raft group. */
export interface Member {
  readonly raftId: number;
  readonly nodeId: string;
  /** The machine on which it joined. */
  readonly host: string;
  /** `ip:2377`. Its messages go to this address. */
  readonly addr: string;
}

/**
 * What `docker node ls` adds to a node's record: the node's role among the managers, as the answering leader
 * sees it (R-R40).
 */
export interface ManagerView {
  readonly leader: boolean;
  readonly reachable: boolean;
  readonly addr: string;
}

/** The requested tables by kind, each in ascending order of the IDs. */
export type RecordTables = { readonly [K in Kind]?: readonly Records[K][] };

export type ControlResult =
  /** The ID of the record that was created, changed or removed. */
  | { readonly kind: 'done'; readonly recordId: string }
  | {
      readonly kind: 'records';
      readonly tables: RecordTables;
      /** For a list of nodes: the managers among them, by node ID. */
      readonly managers: ReadonlyArray<readonly [nodeId: string, view: ManagerView]>;
    }
  | {
      readonly kind: 'certificate';
      readonly nodeId: string;
      readonly role: NodeRole;
      /** The hosts of the managers, through which the node can reach the swarm. */
      readonly managers: readonly string[];
      /** How long it is valid, in microseconds; absent if that is the default. */
      readonly expiry?: number;
      /** By the leader's clock. A loaded session may lack it. */
      readonly issuedAt?: number;
    }
  | {
      readonly kind: 'root';
      /** The digest of the root certificate, in the form that join tokens have. */
      readonly caDigest: string;
      /** When the swarm was created. */
      readonly createdAt?: number;
      /** The validity of the certificate that the answering manager presents. */
      readonly presented?: { readonly from: number; readonly until: number };
    }
  /** The end of a stream of logs. */
  | {
      readonly kind: 'logs';
      /** The number of `control.lines` messages that the stream had. */
      readonly messages: number;
      /** The reason why lines may be missing; empty if none can be. */
      readonly warning: string;
    }
  | { readonly kind: 'member'; readonly raftId: number; readonly members: readonly Member[] };

/**
 * Lines on an open log stream, numbered from 1. The first message may have no lines: it confirms that the
 * stream is open.
 */
export interface LinesReply extends WithCallId {
  readonly method: 'control.lines';
  readonly sequence: number;
  readonly logs: readonly TaskLog[];
}

export type ControlReply =
  | { readonly method: 'control.done'; readonly id: number; readonly result: ControlResult }
  | { readonly method: 'control.failed'; readonly id: number; readonly error: CallError };

/** Any reply to a `ManagerCall`. */
export type ManagerReply = ControlReply | LinesReply | DispatcherReply;

/** R-R212. */
export const noLeader =
  "The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.";
