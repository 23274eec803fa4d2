// Converts service and task specs between the model and the API. A client's spec round-trips unchanged, apart
// from the defaults that the daemon fills in.

import { defaultUpdateConfig, emptyPlacement, emptyResources } from '../../model/defaults.ts';
import { second } from '../../model/duration.ts';
import type { Integer } from '../../model/encoding/integer.ts';
import { sizeLimits } from '../../model/limits.ts';
import type {
  EndpointSpec,
  NetworkAttachmentSpec,
  Placement,
  PortConfig,
  RestartPolicy,
  ServiceMode,
  ServiceSpec,
  TaskSpec,
  UpdateConfig,
} from '../../model/spec.ts';
import { taskSpec, updateConfig } from '../api/service.ts';
import type * as api from '../api.ts';
import { invalid, NotSimulatedRequest } from '../failure.ts';
import {
  fromDriver,
  fromGenericResources,
  fromMap,
  fromOptionalMap,
  toDriver,
  toGenericResources,
  toMap,
} from './common.ts';
import { fromContainerSpec, toContainerSpec } from './container-spec.ts';
import {
  exactOf,
  fromNanoseconds,
  fromOptionalNanoseconds,
  numberOf,
  toNanoseconds,
  toOptionalNanoseconds,
  withExact,
} from './exact.ts';

export function toServiceSpec(spec: ServiceSpec): api.ServiceSpec {
  return {
    Name: spec.name,
    Labels: toMap(spec.labels),
    TaskTemplate: toTaskSpec(spec.task),
    Mode: toMode(spec.mode),
    UpdateConfig: spec.update && toUpdateConfig(spec.update),
    RollbackConfig: spec.rollback && toUpdateConfig(spec.rollback),
    Networks: spec.task.unsent?.includes('networks') ? toNetworks(spec.task) : undefined,
    EndpointSpec: spec.endpoint && toEndpointSpec(spec.endpoint),
  };
}

export function toTaskSpec(spec: TaskSpec): api.TaskSpec {
  const task: api.TaskSpec = {
    ContainerSpec: toContainerSpec(spec.container),
    Resources: toResources(spec),
    RestartPolicy: spec.restart && toRestartPolicy(spec.restart),
    Placement: spec.placement.unsent ? undefined : toPlacement(spec.placement),
    Networks: spec.unsent?.includes('networks') ? undefined : toNetworks(spec),
    LogDriver: spec.logDriver && toDriver(spec.logDriver),
    ForceUpdate: spec.forceUpdate,
    Runtime: 'container',
  };
  return withExact(task, spec.exact);
}

function toNetworks({ networks }: TaskSpec): readonly api.NetworkAttachmentConfig[] {
  return networks.map(({ target, aliases, driverOptions }) => ({
    Target: target,
    Aliases: aliases,
    DriverOpts: toMap(driverOptions),
  }));
}

function toResources({
  container,
  limits,
  reservations,
  swapBytes,
  swappiness,
  unsent,
}: TaskSpec): api.ResourceRequirements | undefined {
  if (unsent?.includes('resources')) return undefined;
  return {
    Limits: unsent?.includes('limits')
      ? undefined
      : {
          NanoCPUs: limits.nanoCpus,
          MemoryBytes: limits.memoryBytes,
          Pids: container.pidsLimit,
        },
    Reservations: unsent?.includes('reservations')
      ? undefined
      : {
          NanoCPUs: reservations.nanoCpus,
          MemoryBytes: reservations.memoryBytes,
          GenericResources: toGenericResources(reservations.generic),
        },
    SwapBytes: swapBytes,
    MemorySwappiness: swappiness,
  };
}

function toRestartPolicy({ condition, delay, maxAttempts, window }: RestartPolicy): api.RestartPolicy {
  return {
    Condition: condition,
    Delay: toOptionalNanoseconds(delay),
    MaxAttempts: maxAttempts,
    Window: toOptionalNanoseconds(window),
  };
}

function toPlacement({ constraints, spread, maxReplicas, platforms }: Placement): api.Placement {
  return {
    Constraints: constraints,
    Preferences: spread.map((descriptor) => ({ Spread: { SpreadDescriptor: descriptor } })),
    MaxReplicas: maxReplicas,
    Platforms: platforms.map(({ architecture, os }) => ({
      Architecture: architecture,
      OS: os,
    })),
  };
}

function toMode(mode: ServiceMode): api.ServiceMode {
  switch (mode.kind) {
    case 'replicated':
      return { Replicated: { Replicas: mode.replicas } };
    case 'global':
      return { Global: {} };
    case 'replicated-job':
      return {
        ReplicatedJob: { MaxConcurrent: mode.maxConcurrent, TotalCompletions: mode.totalCompletions },
      };
    case 'global-job':
      return { GlobalJob: {} };
  }
}

function toUpdateConfig(config: UpdateConfig): api.UpdateConfig {
  const converted: api.UpdateConfig = {
    Parallelism: config.parallelism,
    Delay: toNanoseconds(config.delay),
    FailureAction: config.failureAction,
    Monitor: toNanoseconds(config.monitor ?? 0),
    MaxFailureRatio: config.maxFailureRatio,
    Order: config.order,
  };
  return withExact(converted, config.exact);
}

export function toEndpointSpec({ mode, ports }: EndpointSpec): api.EndpointSpec {
  return { Mode: mode, Ports: ports.map(toPort) };
}

export function toPort({
  name,
  protocol,
  targetPort,
  publishedPort,
  publishMode,
}: PortConfig): api.PortConfig {
  return {
    Name: name,
    Protocol: protocol,
    TargetPort: targetPort,
    PublishedPort: publishedPort,
    PublishMode: publishMode,
  };
}

/** Fills absent fields with their defaults (`insertDefaults`: D-E29, R-O128). */
export function withDefaults(spec: api.ServiceSpec): api.ServiceSpec {
  const { TaskTemplate: task } = spec;
  const container = task.ContainerSpec ?? {};
  const restart = task.RestartPolicy ?? { Condition: 'any', MaxAttempts: 0 };
  return {
    ...spec,
    TaskTemplate: {
      ...task,
      ContainerSpec: {
        ...container,
        StopGracePeriod: container.StopGracePeriod ?? toNanoseconds(10 * second),
        DNSConfig: container.DNSConfig ?? {},
      },
      Resources: task.Resources ?? {},
      RestartPolicy: { ...restart, Delay: restart.Delay ?? toNanoseconds(5 * second) },
      Placement: task.Placement ?? {},
    },
    UpdateConfig: withMonitor(spec.UpdateConfig),
    RollbackConfig: withMonitor(spec.RollbackConfig),
  };
}

function withMonitor(config: api.UpdateConfig | undefined): api.UpdateConfig {
  if (config === undefined) return toUpdateConfig(defaultUpdateConfig);
  return { ...config, Monitor: config.Monitor || toNanoseconds(5 * second) };
}

/**
 * Converts a client's spec. Its networks must already be resolved to IDs.
 * @param name used if the spec has no name
 * @throws RequestFailure 400, in the order of the daemon's checks
 */
export function fromServiceSpec(spec: api.ServiceSpec, name: string): ServiceSpec {
  const task = fromTaskSpec(spec.TaskTemplate, spec.Networks ?? []);
  const update = spec.UpdateConfig && fromUpdateConfig(spec.UpdateConfig);
  const rollback = spec.RollbackConfig && fromUpdateConfig(spec.RollbackConfig);
  const endpoint = spec.EndpointSpec && fromEndpointSpec(spec.EndpointSpec);
  return {
    name: spec.Name || name,
    labels: fromMap(spec.Labels),
    task,
    mode: fromMode(spec.Mode),
    ...(update && { update }),
    ...(rollback && { rollback }),
    ...(endpoint && { endpoint }),
  };
}

/** @param serviceNetworks used if the task has none */
function fromTaskSpec(spec: api.TaskSpec, serviceNetworks: readonly api.NetworkAttachmentConfig[]): TaskSpec {
  const { Runtime = '', ContainerSpec, Resources, RestartPolicy, LogDriver } = spec;
  if (Runtime === 'plugin') throw new NotSimulatedRequest('plugin services are not simulated');
  if (Runtime !== '' && Runtime !== 'container') throw invalid('unsupported runtime');
  if (ContainerSpec === undefined) throw invalid('mismatched Runtime and *Spec fields');
  const container = fromContainerSpec(ContainerSpec);
  const restart = RestartPolicy && fromRestartPolicy(RestartPolicy);
  const { Limits: limits, Reservations: reservations, SwapBytes, MemorySwappiness } = Resources ?? {};
  if (SwapBytes !== undefined && !limits?.MemoryBytes)
    throw invalid('memory swap provided, but no memory-limit was set');
  const networks = spec.Networks?.length ? spec.Networks : serviceNetworks;
  const unsent = (
    [
      ['resources', Resources],
      ['limits', limits],
      ['reservations', reservations],
      ['networks', networks.length > 0 && !spec.Networks?.length ? undefined : networks],
    ] as const
  ).flatMap(([block, sent]) => (sent === undefined ? [block] : []));
  return {
    container: { ...container, ...(limits?.Pids && { pidsLimit: numberOf(limits.Pids) }) },
    limits: fromResources(limits),
    reservations: fromResources(reservations),
    ...(SwapBytes !== undefined && { swapBytes: numberOf(SwapBytes) }),
    ...(MemorySwappiness !== undefined && { swappiness: numberOf(MemorySwappiness) }),
    ...(restart && { restart }),
    placement:
      spec.Placement === undefined ? { ...emptyPlacement, unsent: true } : fromPlacement(spec.Placement),
    networks: networks.map(fromNetwork),
    ...(LogDriver && { logDriver: fromDriver(LogDriver) }),
    forceUpdate: numberOf(spec.ForceUpdate),
    ...(unsent.length > 0 && { unsent }),
    ...exactOf(taskSpec, spec),
  };
}

function fromResources(resources: api.ResourceRequirements['Reservations']): TaskSpec['reservations'] {
  if (resources === undefined) return emptyResources;
  return {
    nanoCpus: numberOf(resources.NanoCPUs ?? 0),
    memoryBytes: numberOf(resources.MemoryBytes ?? 0),
    generic: fromGenericResources(resources.GenericResources),
  };
}

function fromNetwork({
  Target = '',
  Aliases = [],
  DriverOpts,
}: api.NetworkAttachmentConfig): NetworkAttachmentSpec {
  const driverOptions = fromOptionalMap(DriverOpts);
  return { target: Target, aliases: Aliases, ...(driverOptions && { driverOptions }) };
}

function fromRestartPolicy({ Condition = '', Delay, MaxAttempts, Window }: api.RestartPolicy): RestartPolicy {
  const delay = fromOptionalNanoseconds(Delay);
  const window = fromOptionalNanoseconds(Window);
  return {
    condition: restartCondition(Condition),
    ...(delay !== undefined && { delay }),
    maxAttempts: numberOf(MaxAttempts ?? 0),
    ...(window !== undefined && { window }),
  };
}

function restartCondition(text: string): RestartPolicy['condition'] {
  if (text === '') return 'any';
  if (text === 'none' || text === 'on-failure' || text === 'any') return text;
  throw invalid(`invalid RestartCondition: ${JSON.stringify(text)}`);
}

function fromPlacement({ Constraints, Preferences, MaxReplicas, Platforms }: api.Placement): Placement {
  return {
    constraints: Constraints ?? [],
    spread: (Preferences ?? []).flatMap(({ Spread }) => (Spread === null ? [] : [Spread.SpreadDescriptor])),
    maxReplicas: numberOf(MaxReplicas ?? 0),
    platforms: (Platforms ?? []).map(({ Architecture = '', OS = '' }) => ({
      architecture: Architecture,
      os: OS,
    })),
  };
}

function fromUpdateConfig(config: api.UpdateConfig): UpdateConfig {
  const { Monitor, FailureAction = '', Order } = config;
  const failureAction = FailureAction === '' ? 'pause' : FailureAction;
  if (failureAction !== 'pause' && failureAction !== 'continue' && failureAction !== 'rollback') {
    throw invalid(`unrecognized update failure action ${failureAction}`);
  }
  const order = Order === '' ? 'stop-first' : Order;
  if (order !== 'stop-first' && order !== 'start-first') throw invalid(`unrecognized update order ${order}`);
  return {
    parallelism: numberOf(config.Parallelism),
    delay: fromNanoseconds(config.Delay ?? 0),
    failureAction,
    ...(Monitor !== undefined && Monitor !== 0 && { monitor: fromNanoseconds(Monitor) }),
    maxFailureRatio: config.MaxFailureRatio,
    order,
    ...exactOf(updateConfig, config),
  };
}

function fromEndpointSpec({ Mode = '', Ports }: api.EndpointSpec): EndpointSpec {
  const mode = Mode === '' ? 'vip' : Mode;
  if (mode !== 'vip' && mode !== 'dnsrr') throw invalid(`invalid resolution mode: ${JSON.stringify(mode)}`);
  return { mode, ports: (Ports ?? []).map(fromPort) };
}

/** An unknown protocol or publish mode falls back to the default, as in the daemon. */
function fromPort({ Name, Protocol, TargetPort, PublishedPort, PublishMode }: api.PortConfig): PortConfig {
  const protocol = Protocol?.toLowerCase();
  return {
    name: Name ?? '',
    protocol: protocol === 'udp' || protocol === 'sctp' ? protocol : 'tcp',
    targetPort: TargetPort ?? 0,
    publishedPort: PublishedPort ?? 0,
    publishMode: PublishMode?.toLowerCase() === 'host' ? 'host' : 'ingress',
  };
}

function fromMode(mode: api.ServiceMode): ServiceMode {
  const { Replicated, Global, ReplicatedJob, GlobalJob } = mode;
  const given = [Replicated, Global, ReplicatedJob, GlobalJob].filter((each) => each !== undefined);
  if (given.length > 1) throw invalid('must specify only one service mode');
  if (Global !== undefined) return { kind: 'global' };
  if (GlobalJob !== undefined) return { kind: 'global-job' };
  if (ReplicatedJob !== undefined) {
    const maxConcurrent = countOfTasks(ReplicatedJob.MaxConcurrent ?? 1);
    const totalCompletions = countOfTasks(ReplicatedJob.TotalCompletions ?? maxConcurrent);
    return { kind: 'replicated-job', maxConcurrent, totalCompletions };
  }
  return { kind: 'replicated', replicas: countOfTasks(Replicated?.Replicas ?? 1) };
}

function countOfTasks(count: Integer): number {
  const { tasksPerService } = sizeLimits;
  if (count > tasksPerService) {
    throw new NotSimulatedRequest(
      `swarmlab simulates at most ${tasksPerService} tasks per service, not ${count}`,
      'use fewer replicas',
      400,
    );
  }
  return Number(count);
}
