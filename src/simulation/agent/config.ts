// What a container is created from. A task's spec and the body of `POST /containers/create` both become a
// `ContainerConfig`, and the daemon treats the two alike from then on.

import { defaultStopGracePeriod } from '../model/defaults.ts';
import { second } from '../model/duration.ts';
import { resourceVariables } from '../model/generic-resources.ts';
import type { NetworkAttachment, NodeDescription, Task } from '../model/objects.ts';
import type { HealthCheck, Labels, LogDriver, Mount, PortConfig, Settings } from '../model/spec.ts';
import { fullTaskName } from '../model/task-name.ts';
import { expandContainerSpec } from '../model/template/expand.ts';
import type { LocalNetwork } from './network/local-network.ts';

/** A port of the machine that leads to a port of a container. */
export interface PortBinding extends Pick<PortConfig, 'protocol' | 'targetPort' | 'publishedPort'> {
  /** Absent: all addresses of the machine. */
  readonly hostIp?: string;
  /** The end of a range that begins at `publishedPort`, from which the daemon picks one port. */
  readonly lastPort?: number;
}

/**
 * A container's connection to a network. A standalone container has its address only while it is up. Until it is
 * first attached to a swarm network, `networkId` and `name` are both what the user typed.
 */
export interface ContainerNetwork extends NetworkAttachment {
  /** Absent for a task's container. */
  readonly scope?: 'local' | 'swarm';
  /** What this node has made of a swarm network with a node-local driver. */
  readonly instance?: LocalNetwork;
  /** For a user-defined local or node-local network. `reserved` begins with the gateway. */
  readonly subnet?: { readonly cidr: string; readonly range?: string; readonly reserved: readonly string[] };
  /** The IPv4 address that the user asked for. */
  readonly fixedAddress?: string;
  /** The endpoint settings of a standalone container, in the form of the API. Only engines read them. */
  readonly request?: Settings;
  /** The ID of the call that asked for an attachment, and the attachment task that the managers created. */
  readonly call?: number;
  readonly attachmentId?: string;
  /** Why the container could not be connected. */
  readonly error?: string;
}

/** Whether the machine itself gives out the addresses on the network, and no other node knows its containers. */
export function isOnMachine({ scope, instance }: ContainerNetwork): boolean {
  return scope === 'local' || instance !== undefined;
}

export interface ContainerRestartPolicy {
  readonly name: 'no' | 'always' | 'unless-stopped' | 'on-failure';
  /** For `on-failure`; 0 = unlimited. */
  readonly maxRetries: number;
}

/** Plain data. Empty strings and lists stand for the image's or the daemon's default. */
export interface ContainerConfig {
  /** Without the leading slash. Empty in a create command: the daemon chooses one. */
  readonly name: string;
  readonly image: string;
  /** `['']` clears the image's entrypoint. */
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  readonly env: readonly string[];
  readonly workingDir: string;
  readonly user: string;
  readonly hostname: string;
  /** Lines for `/etc/hosts`: an address and its names. */
  readonly extraHosts?: readonly string[];
  readonly domainName?: string;
  /** What replaces the machine's values in `/etc/resolv.conf`. */
  readonly dns?: Readonly<Record<'servers' | 'search' | 'options', readonly string[]>>;
  /** The names or IDs of additional groups. */
  readonly groups?: readonly string[];
  readonly tty: boolean;
  readonly openStdin: boolean;
  /** Standard input is closed when the first attached client disconnects. */
  readonly stdinOnce: boolean;
  /** Whether the root file system is read-only. */
  readonly readOnly: boolean;
  /** Whether an init process is PID 1, and not the command. */
  readonly init: boolean;
  readonly mounts: readonly Mount[];
  /** For a task, without the `com.docker.swarm.*` labels. */
  readonly labels: Labels;
  readonly healthCheck: HealthCheck | undefined;
  readonly stopSignal: string;
  /** Microseconds from the stop signal to SIGKILL, in whole seconds (R-O7). Negative: never kill. */
  readonly stopTimeout: number;
  /** A task without networks is on the default bridge. */
  readonly networks: readonly ContainerNetwork[];
  /** A `publishedPort` of 0 asks for any free port. */
  readonly ports: readonly PortBinding[];
  readonly logDriver: LogDriver | undefined;
  readonly restart: ContainerRestartPolicy;
  readonly autoRemove: boolean;
  /** The create request of a standalone container, in the form of the API. Only engines read it. */
  readonly request?: Settings;
}

/**
 * The config of a task's container (moby: daemon/cluster/executor/container/container.go).
 * @throws ParseFailure for an unknown placeholder
 */
export function configOfTask(task: Task, node: NodeDescription): ContainerConfig {
  const spec = expandContainerSpec(task.spec.container, task, node);
  const { Hosts, Groups, DNSConfig } = spec.settings ?? {};
  const dns: Settings = Object(DNSConfig);
  return {
    name: fullTaskName(task),
    image: spec.image,
    entrypoint: spec.command,
    cmd: spec.args,
    env: [...spec.env, ...resourceVariables(task.assignedGenericResources)],
    workingDir: spec.dir,
    user: spec.user,
    hostname: spec.hostname,
    ...(Hosts !== undefined && { extraHosts: stringsOf(Hosts) }),
    ...(Groups !== undefined && { groups: stringsOf(Groups) }),
    ...(Object.keys(dns).length > 0 && {
      dns: {
        servers: stringsOf(dns.Nameservers),
        search: stringsOf(dns.Search),
        options: stringsOf(dns.Options),
      },
    }),
    tty: spec.tty === true,
    openStdin: spec.settings?.OpenStdin === true,
    stdinOnce: false,
    readOnly: spec.settings?.ReadOnly === true,
    init: spec.settings?.Init === true,
    mounts: spec.mounts,
    labels: spec.labels,
    healthCheck: spec.healthCheck,
    stopSignal: spec.stopSignal,
    stopTimeout: Math.floor((spec.stopGracePeriod ?? defaultStopGracePeriod) / second) * second,
    networks: task.networks,
    ports: task.endpoint?.ports.filter(({ publishMode }) => publishMode === 'host') ?? [],
    logDriver: task.logDriver,
    restart: { name: 'no', maxRetries: 0 },
    autoRemove: false,
  };
}

/** A list in `Settings`; empty if it is absent. */
export function stringsOf(setting: unknown): readonly string[] {
  return Array.isArray(setting) ? setting.map(String) : [];
}
