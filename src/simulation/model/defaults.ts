// The values that a swarm uses where a user gives none, and functions that complete partial specs with them
// (R-O128, R-R6, R-R155). A block that may be absent stays absent, because SwarmKit treats absent and empty
// blocks differently. The constants are frozen from the start, because the store freezes what it keeps, and
// one run must not affect the next.

import { hour, second } from './duration.ts';
import { noLabels } from './labels.ts';
import type {
  ClusterSpec,
  ContainerSpec,
  EndpointSpec,
  FileSpec,
  NetworkSpec,
  NodeSpec,
  Placement,
  Resources,
  TaskSpec,
  UpdateConfig,
  VolumeSpec,
} from './spec.ts';

/** The time between the end of a task and the start of its replacement, if the spec does not say (R-O115). */
export const defaultRestartDelay = 5 * second;
/** How long an updated task is watched for failure, if the spec does not say. */
export const defaultUpdateMonitor = 5 * second;
/** The time between the stop signal and the kill, if the spec does not say. */
export const defaultStopGracePeriod = 10 * second;
export const defaultTaskHistoryLimit = 5;
export const defaultAddressPool: readonly string[] = Object.freeze(['10.0.0.0/8']);
export const defaultSubnetSize = 24;
export const defaultDataPathPort = 4789;
/** The port on which managers listen. */
export const defaultListenPort = 2377;

const emptyList: readonly never[] = Object.freeze([]);

export const emptyResources: Resources = Object.freeze({ nanoCpus: 0, memoryBytes: 0, generic: emptyList });
export const emptyPlacement: Placement = Object.freeze({
  constraints: emptyList,
  spread: emptyList,
  maxReplicas: 0,
  platforms: emptyList,
});
/** The values of an absent update or rollback block. */
export const defaultUpdateConfig: UpdateConfig = Object.freeze<UpdateConfig>({
  parallelism: 1,
  delay: 0,
  failureAction: 'pause',
  monitor: defaultUpdateMonitor,
  maxFailureRatio: 0,
  order: 'stop-first',
});
/** The values of an absent endpoint block. */
export const defaultEndpointSpec: EndpointSpec = Object.freeze<EndpointSpec>({
  mode: 'vip',
  ports: emptyList,
});

export function containerSpec(partial: Partial<ContainerSpec> & { readonly image: string }): ContainerSpec {
  return {
    labels: noLabels,
    command: [],
    args: [],
    hostname: '',
    env: [],
    dir: '',
    user: '',
    mounts: [],
    stopSignal: '',
    secrets: [],
    configs: [],
    registryAuth: '',
    ...partial,
  };
}

export function taskSpec(partial: Partial<TaskSpec> & { readonly container: ContainerSpec }): TaskSpec {
  return {
    reservations: emptyResources,
    limits: emptyResources,
    placement: emptyPlacement,
    networks: [],
    forceUpdate: 0,
    ...partial,
  };
}

/** The spec of a worker that accepts tasks. A node's spec has a name only if a user gives one. */
export function nodeSpec(partial: Partial<NodeSpec> = {}): NodeSpec {
  return { name: '', labels: noLabels, role: 'worker', availability: 'active', ...partial };
}

/** An overlay network with an automatic subnet. */
export function networkSpec(partial: Partial<NetworkSpec> & { readonly name: string }): NetworkSpec {
  return {
    labels: noLabels,
    driver: 'overlay',
    ingress: false,
    attachable: false,
    internal: false,
    subnets: [],
    ...partial,
  };
}

/** A config or secret. */
export function fileSpec(partial: Partial<FileSpec> & { readonly name: string }): FileSpec {
  return { labels: noLabels, data: '', ...partial };
}

export function volumeSpec(partial: Partial<VolumeSpec> & { readonly name: string }): VolumeSpec {
  return {
    labels: noLabels,
    group: '',
    driver: '',
    driverOptions: noLabels,
    scope: 'single',
    sharing: 'none',
    access: 'mount',
    availability: 'active',
    requisite: emptyList,
    preferred: emptyList,
    requiredBytes: 0,
    limitBytes: 0,
    secrets: emptyList,
    ...partial,
  };
}

/** The spec of the one cluster object, always named `default`. */
export const defaultClusterSpec: ClusterSpec = Object.freeze<ClusterSpec>({
  name: 'default',
  labels: noLabels,
  taskHistoryLimit: defaultTaskHistoryLimit,
  snapshotInterval: 10_000,
  keepOldSnapshots: 0,
  logEntriesForSlowFollowers: 500,
  heartbeatTick: 1,
  electionTick: 10,
  dispatcherHeartbeat: 5 * second,
  certificateExpiry: 2_160 * hour,
  autoLock: false,
});
