// The specs that users write for services, nodes, networks and the rest. They have the fields of the Docker
// API in camelCase. Durations are integer microseconds, memory is bytes, CPU is nano-CPUs (1 CPU = 1e9). The
// defaults are in defaults.ts, the checks in validate.ts.

import type { Availability, NodeRole } from './state.ts';

/** Label keys are case-sensitive. An array of pairs sorted by key, so that the order is always the same. */
export type Labels = ReadonlyArray<readonly [key: string, value: string]>;

/**
 * Values that a spec's number fields cannot hold exactly: integers above 2^53, and durations with
 * nanoseconds. The field holds the nearest value, which the simulation uses, and this list holds all digits,
 * keyed by the field's path in the API. Absent from a spec that has no such values.
 */
export type ExactValues = ReadonlyArray<readonly [path: string, digits: string]>;

/** A name and its labels: the head of every spec. */
export interface Annotations {
  readonly name: string;
  readonly labels: Labels;
}

export interface Resources {
  readonly nanoCpus: number;
  readonly memoryBytes: number;
  readonly generic: readonly GenericResource[];
}

/** An amount (`gpu=4`) or one member of a named set (`fpga=x`). Tasks may ask only for amounts (R-G4). */
export type GenericResource =
  | { readonly kind: string; readonly value: number }
  | { readonly kind: string; readonly named: string };

export interface Platform {
  /** Empty matches anything. */
  readonly architecture: string;
  readonly os: string;
}

export interface Placement {
  /** Expressions such as `node.labels.zone == a`. */
  readonly constraints: readonly string[];
  /** Spread descriptors such as `node.labels.rack`, outermost first. */
  readonly spread: readonly string[];
  /** 0 = no limit. */
  readonly maxReplicas: number;
  readonly platforms: readonly Platform[];
  /** The request had no placement, which SwarmKit tells from an empty one. */
  readonly unsent?: true;
}

export type RestartCondition = 'none' | 'on-failure' | 'any';

export interface RestartPolicy {
  readonly condition: RestartCondition;
  /** Absent: 5 s (R-O115). */
  readonly delay?: number;
  /** 0 = unlimited. */
  readonly maxAttempts: number;
  /** 0 or absent = unbounded. */
  readonly window?: number;
}

export interface HealthCheck {
  /** `['NONE']` turns the check off, `['CMD', ...]` and `['CMD-SHELL', ...]` turn it on. */
  readonly test: readonly string[];
  readonly interval: number;
  readonly timeout: number;
  readonly retries: number;
  readonly startPeriod: number;
  readonly startInterval: number;
}

/** How a container sees a directory of the machine. This is stored and shown, but has no effect here. */
interface BindOptions {
  /** `rprivate private rshared shared rslave slave`. */
  readonly propagation: string;
  readonly nonRecursive?: boolean;
  readonly createMountpoint?: boolean;
  readonly readOnlyNonRecursive?: boolean;
  readonly readOnlyForceRecursive?: boolean;
}

/** Settings of a volume besides its driver. They are stored and shown, but have no effect here. */
interface VolumeOptions {
  readonly noCopy?: boolean;
  readonly labels?: Labels;
  readonly subpath?: string;
  /** Whether the request has a driver, even an empty one. */
  readonly driver?: boolean;
}

interface TmpfsOptions {
  /** 0 = no limit. */
  readonly sizeBytes: number;
  /** Permissions; 0 = the engine's default. */
  readonly mode: number;
  readonly options?: readonly (readonly string[])[];
}

export interface Mount {
  readonly type: 'bind' | 'volume' | 'tmpfs' | 'npipe' | 'cluster';
  readonly source: string;
  readonly target: string;
  readonly readOnly: boolean;
  /** The name of the volume driver. Empty and `local` need no plugin. */
  readonly driver: string;
  readonly options: Labels;
  readonly bind?: BindOptions;
  readonly volume?: VolumeOptions;
  readonly tmpfs?: TmpfsOptions;
}

export interface FileReference {
  readonly id: string;
  readonly name: string;
  readonly target: string;
  readonly uid: string;
  readonly gid: string;
  readonly mode: number;
  /** The config is not mounted as a file. The runtime itself uses it, for example as a credential spec. */
  readonly runtime?: true;
}

/**
 * Settings in the form of the API, such as a container's privileges, DNS, sysctls and ulimits. Most are only
 * stored and shown. A change of them replaces a service's tasks.
 */
export type Settings = Readonly<Record<string, unknown>>;

export interface ContainerSpec {
  readonly image: string;
  readonly labels: Labels;
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly hostname: string;
  readonly env: readonly string[];
  readonly dir: string;
  readonly user: string;
  readonly mounts: readonly Mount[];
  readonly healthCheck?: HealthCheck;
  readonly stopSignal: string;
  /** Absent: the container's own stop timeout, 10 s. */
  readonly stopGracePeriod?: number;
  readonly secrets: readonly FileReference[];
  readonly configs: readonly FileReference[];
  /**
   * Registry credentials sent with `--with-registry-auth`. They belong to the pull options, which have a rule
   * of their own for replacing tasks (R-O16).
   */
  readonly registryAuth: string;
  readonly tty?: boolean;
  /** Stored and shown, but without effect here. */
  readonly pidsLimit?: number;
  /** Absent when a client sent none. */
  readonly settings?: Settings;
}

export interface NetworkAttachmentSpec {
  readonly target: string;
  readonly aliases: readonly string[];
  readonly driverOptions?: Labels;
}

/** A driver for logs, secrets, templates or address management. */
export interface Driver {
  readonly name: string;
  readonly options: Labels;
}
export type LogDriver = Driver;

export interface TaskSpec {
  readonly container: ContainerSpec;
  /**
   * Set for a network attachment: the ID of the standalone container whose address the task holds. Such a task
   * runs nothing, and its `container` is empty.
   */
  readonly attachment?: string;
  readonly reservations: Resources;
  readonly limits: Resources;
  /** This and the next are only stored: machines have no swap space. -1: unlimited. */
  readonly swapBytes?: number;
  readonly swappiness?: number;
  /** Absent: condition any, delay 5 s, no max (R-O115). */
  readonly restart?: RestartPolicy;
  readonly placement: Placement;
  readonly networks: readonly NetworkAttachmentSpec[];
  readonly logDriver?: LogDriver;
  /** The counter behind `docker service update --force`. */
  readonly forceUpdate: number;
  /**
   * Blocks that the request did not have. SwarmKit treats absent and empty blocks differently, and so do
   * clients that read the service again. `networks`: they came from the deprecated `Networks` of the service.
   */
  readonly unsent?: readonly ('resources' | 'limits' | 'reservations' | 'networks')[];
  readonly exact?: ExactValues;
}

export interface PortConfig {
  readonly name: string;
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  readonly targetPort: number;
  /** 0 = the allocator (ingress) or the node (host) chooses a port. */
  readonly publishedPort: number;
  readonly publishMode: 'ingress' | 'host';
}

export interface EndpointSpec {
  readonly mode: 'vip' | 'dnsrr';
  readonly ports: readonly PortConfig[];
}

export type FailureAction = 'pause' | 'continue' | 'rollback';

export interface UpdateConfig {
  /** 0 = all at once (R-O74). */
  readonly parallelism: number;
  readonly delay: number;
  readonly failureAction: FailureAction;
  /** Absent: 5 s. */
  readonly monitor?: number;
  /** From 0 to 1, compared as a 32-bit float: the share of failures must be greater than this (R-O88). */
  readonly maxFailureRatio: number;
  readonly order: 'stop-first' | 'start-first';
  readonly exact?: ExactValues;
}

export type ServiceMode =
  | { readonly kind: 'replicated'; readonly replicas: number }
  | { readonly kind: 'global' }
  | { readonly kind: 'replicated-job'; readonly maxConcurrent: number; readonly totalCompletions: number }
  | { readonly kind: 'global-job' };

export interface ServiceSpec extends Annotations {
  readonly task: TaskSpec;
  readonly mode: ServiceMode;
  /** Absent: the default update settings. */
  readonly update?: UpdateConfig;
  readonly rollback?: UpdateConfig;
  readonly endpoint?: EndpointSpec;
}

export interface NodeSpec extends Annotations {
  readonly role: NodeRole;
  readonly availability: Availability;
  /**
   * Absent: accepted. The Engine API has no such field, so each update stores SwarmKit's zero value. Only the
   * `membership` filter shows it.
   */
  readonly membership?: 'pending';
}

export interface NetworkSpec extends Annotations {
  readonly driver: string;
  readonly ingress: boolean;
  readonly attachable: boolean;
  readonly internal: boolean;
  readonly subnets: readonly {
    readonly subnet: string;
    readonly gateway: string;
    /** The part of the subnet from which addresses are chosen. */
    readonly range?: string;
  }[];
  /** Options of the driver. */
  readonly options?: Labels;
  readonly ipv6?: boolean;
  readonly ipam?: Driver;
  /** The name of the local network from which each node takes the settings. */
  readonly configFrom?: string;
}

export interface FileSpec extends Annotations {
  /** Base64; empty for a secret that a driver provides. */
  readonly data: string;
  readonly driver?: Driver;
  readonly templating?: Driver;
}

/** A cluster volume. A CSI plugin creates it and makes it available on nodes. */
export interface VolumeSpec extends Annotations {
  readonly group: string;
  readonly driver: string;
  readonly driverOptions: Labels;
  readonly scope: 'single' | 'multi';
  readonly sharing: 'none' | 'readonly' | 'onewriter' | 'all';
  readonly access: 'mount' | 'block';
  readonly availability: Availability;
  /**
   * Topologies, at least one of which must be able to access the volume. A topology is a set of segments,
   * such as zone and rack.
   */
  readonly requisite: readonly Labels[];
  /** Topologies from which it should be accessible if possible. */
  readonly preferred: readonly Labels[];
  /** Bytes; 0 = not given. */
  readonly requiredBytes: number;
  readonly limitBytes: number;
  /** Secrets for the plugin, keyed by the names that the plugin uses. */
  readonly secrets: ReadonlyArray<{ readonly key: string; readonly secret: string }>;
  /** What only a real plugin would read, and which blocks the request had. */
  readonly settings?: Settings;
  readonly exact?: ExactValues;
}

export interface ClusterSpec extends Annotations {
  /** Negative = keep all history (R-O26). */
  readonly taskHistoryLimit: number;
  readonly snapshotInterval: number;
  readonly keepOldSnapshots: number;
  readonly logEntriesForSlowFollowers: number;
  /** For information only (R-R7). */
  readonly heartbeatTick: number;
  readonly electionTick: number;
  /** 0 = the default. */
  readonly dispatcherHeartbeat: number;
  /** 0 = the default. */
  readonly certificateExpiry: number;
  readonly autoLock: boolean;
  /** `docker swarm ca --rotate` increases it, and a new root certificate replaces the old one. */
  readonly forceRotate?: number;
  /** A root certificate that a user provides. */
  readonly signingCa?: { readonly certificate: string; readonly key: string };
  readonly externalCas?: readonly ExternalCa[];
  /** For tasks whose service names no driver (R-O10). Docker's API does not set it. */
  readonly taskLogDriver?: Driver;
  readonly exact?: ExactValues;
}

/** This is stored and shown. Nothing here signs certificates. */
interface ExternalCa {
  readonly url: string;
  readonly options: Labels;
  readonly certificate: string;
}
