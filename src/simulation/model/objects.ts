// The records of the replicated store, on which the managers agree. They are plain data, and frozen once they
// are stored. Times are integer microseconds since the start of the run, by the clock of the manager that
// wrote them.

import type {
  ClusterSpec,
  EndpointSpec,
  FileSpec,
  GenericResource,
  Labels,
  LogDriver,
  NetworkSpec,
  NodeSpec,
  Platform,
  PortConfig,
  Resources,
  ServiceSpec,
  TaskSpec,
  VolumeSpec,
} from './spec.ts';
import type { NodeRole, NodeState, TaskState, UpdateState } from './state.ts';

/** The version and times of a stored object. The store sets them (R-R198). */
export interface Meta {
  /** The commit index at the start of the transaction that wrote the object. */
  readonly version: number;
  readonly createdAt: number;
  readonly updatedAt: number;
}

interface StoreObject {
  /** 25 characters, base 36. */
  readonly id: string;
  readonly meta: Meta;
}

/** How a node describes itself when it registers. */
export interface NodeDescription {
  readonly hostname: string;
  readonly platform: Platform;
  readonly resources: Resources;
  readonly engineVersion: string;
  readonly engineLabels: Labels;
  /** Pairs of type and name: `Network`/`overlay`, `Log`/`json-file` ... */
  readonly plugins: ReadonlyArray<{ readonly type: string; readonly name: string }>;
  /** The node's CSI plugins, each with the node's topology segments as the plugin reports them. */
  readonly csi?: ReadonlyArray<{ readonly plugin: string; readonly topology: Labels }>;
}

export interface NodeStatus {
  readonly state: NodeState;
  readonly message: string;
  /** The IP address from which the node connected to the dispatcher. */
  readonly addr: string;
}

interface ManagerStatus {
  readonly raftId: number;
  /** `ip:2377`. */
  readonly addr: string;
}

export interface Node extends StoreObject {
  readonly spec: NodeSpec;
  /** The actual role; the spec holds the desired one. Constraints on `node.role` use this one (R-R193). */
  readonly role: NodeRole;
  readonly description?: NodeDescription;
  readonly status: NodeStatus;
  /** Present if the node is a Raft member. */
  readonly manager?: ManagerStatus;
  /** One load-balancer address per overlay network in use on the node. */
  readonly attachments: readonly NetworkAttachment[];
  /** The digest of the root CA that has issued its certificate. Absent: the cluster's `rootCaDigest`. */
  readonly issuer?: string;
  /** Set while a root rotation waits for the node to renew its certificate (R-R247). */
  readonly mustRenew?: true;
}

export interface UpdateStatus {
  readonly state: UpdateState;
  readonly message: string;
  readonly startedAt?: number;
  readonly completedAt?: number;
}

export interface Endpoint {
  readonly spec: EndpointSpec;
  /** The ports of the spec, with the published ports filled in. */
  readonly ports: readonly PortConfig[];
  readonly virtualIps: ReadonlyArray<{ readonly networkId: string; readonly addr: string }>;
}

interface JobStatus {
  readonly iteration: number;
  readonly lastExecution: number;
}

export interface Service extends StoreObject {
  readonly spec: ServiceSpec;
  /** The version that the client sent with the update that brought this spec; 0 after creation. */
  readonly specVersion: number;
  readonly previousSpec?: ServiceSpec;
  readonly previousSpecVersion?: number;
  readonly updateStatus?: UpdateStatus;
  readonly jobStatus?: JobStatus;
  /** Absent until the allocator has handled the service. */
  readonly endpoint?: Endpoint;
}

export interface TaskStatus {
  readonly state: TaskState;
  readonly timestamp: number;
  readonly message: string;
  readonly err: string;
  /** When a manager stored the last report of the agent, and which manager it was (R-R183). */
  readonly appliedAt?: number;
  readonly appliedBy?: string;
  readonly container?: { readonly id: string; readonly pid: number; readonly exitCode: number };
  /** Host-mode ports as the node has bound them. */
  readonly ports?: readonly PortConfig[];
}

export interface NetworkAttachment {
  readonly networkId: string;
  /** The network's name. Set only on tasks, and a loaded session may lack it. */
  readonly name?: string;
  /** The MTU option of the network's driver, in bytes. Set only on tasks. */
  readonly mtu?: number;
  /** The network, if it is a user's and has a node-local driver. Set only on tasks: their node creates it. */
  readonly nodeLocal?: Network;
  /** CIDR, e.g. `10.0.1.5/24`. */
  readonly addresses: readonly string[];
  readonly aliases: readonly string[];
}

/** A cluster volume that the scheduler has chosen for a mount. */
export interface VolumeAttachment {
  readonly volumeId: string;
  readonly source: string;
  readonly target: string;
}

export interface Task extends StoreObject {
  /** Copied from the service when the task was created (R-O10). */
  readonly annotations: { readonly name: string; readonly labels: Labels };
  readonly serviceAnnotations: { readonly name: string; readonly labels: Labels };
  /** Empty for a task that belongs to no service. */
  readonly serviceId: string;
  /** 0 for global services; replicated slots start at 1. */
  readonly slot: number;
  /** Empty until the task is assigned. Tasks of global services have it from the start. */
  readonly nodeId: string;
  readonly spec: TaskSpec;
  /** The service's spec version when the task was created; absent if the task belongs to no service. */
  readonly specVersion?: number;
  readonly desiredState: TaskState;
  readonly status: TaskStatus;
  /** At creation, the endpoint spec of the service. The allocator adds ports and virtual IPs. */
  readonly endpoint?: Endpoint;
  readonly networks: readonly NetworkAttachment[];
  readonly assignedGenericResources: readonly GenericResource[];
  /** The cluster volumes for its mounts; absent if there are none. */
  readonly volumes?: readonly VolumeAttachment[];
  readonly jobIteration?: number;
  readonly logDriver?: LogDriver;
  /** Set if its service had no `EndpointSpec`, which differs from a default one (R-O18). */
  readonly lacksEndpointSpec?: true;
}

export interface AllocatedSubnet {
  readonly subnet: string;
  readonly gateway: string;
  readonly vxlanId: number;
}

export interface Network extends StoreObject {
  readonly spec: NetworkSpec;
  /** The first subnet, with any others. Absent until the allocator has handled the network. */
  readonly ipam?: AllocatedSubnet & { readonly others?: readonly AllocatedSubnet[] };
}

export interface Config extends StoreObject {
  readonly spec: FileSpec;
}

export interface Secret extends StoreObject {
  readonly spec: FileSpec;
}

/**
 * The states of a volume on a node. The plugin makes the volume reachable for the node (`published`), and the
 * node prepares it for containers. When no task on the node needs it any more, first the node releases it
 * (`pending-node-unpublish`), then the plugin (`pending-unpublish`).
 */
export type PublishState = 'pending-publish' | 'published' | 'pending-node-unpublish' | 'pending-unpublish';

export interface Volume extends StoreObject {
  readonly spec: VolumeSpec;
  /** The plugin's own ID. Only volumes that have one can be scheduled (R-S41). */
  readonly pluginVolumeId: string;
  /** The topologies from which it is accessible; absent: everywhere. */
  readonly accessible?: readonly Labels[];
  /** The nodes on which it is published, or to be published or released. */
  readonly publish: ReadonlyArray<{ readonly nodeId: string; readonly state: PublishState }>;
  /** The volume is deleted here as soon as the plugin has deleted it. */
  readonly pendingDelete?: true;
}

export interface Cluster extends StoreObject {
  readonly spec: ClusterSpec;
  readonly rootCaDigest: string;
  /** Set during a root rotation. The nodes trust the old root until it ends (R-R247). */
  readonly rootRotation?: {
    /** The digest of the new root CA. */
    readonly digest: string;
    /** The old root certificate, if a user has supplied it. The spec has the new one by now. */
    readonly oldCertificate?: string;
  };
  readonly joinTokens: { readonly worker: string; readonly manager: string };
  /** Empty if autolock is off. */
  readonly unlockKey: string;
  /** The IDs of removed nodes, whose certificates are never accepted again (R-R140). */
  readonly blacklist: readonly string[];
  readonly defaultAddressPool: readonly string[];
  readonly subnetSize: number;
  readonly dataPathPort: number;
}

/** The tables of the store, each with the type of its records. */
export interface Records {
  cluster: Cluster;
  config: Config;
  network: Network;
  node: Node;
  secret: Secret;
  service: Service;
  task: Task;
  volume: Volume;
}
export type Kind = keyof Records;

/** Tables in alphabetical order: the order in which a snapshot is restored (R-R205). */
export const kinds: readonly Kind[] = [
  'cluster',
  'config',
  'network',
  'node',
  'secret',
  'service',
  'task',
  'volume',
];
