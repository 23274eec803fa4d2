// Services: Go's type swarm.Service, and the specs of their tasks.

import { annotations, driver, objectMetaFields, platform, resources, version } from './common.ts';
import { containerSpec } from './container-spec.ts';
import {
  duration,
  embedded,
  float32,
  instant,
  int64,
  labels,
  optional,
  pointer,
  slice,
  struct,
  type TypeOf,
  text,
  textType,
  uint32,
  uint64,
} from './schema.ts';

const resourceRequirements = struct('swarm.ResourceRequirements', {
  Limits: optional(
    pointer(
      struct('swarm.Limit', {
        NanoCPUs: optional(int64),
        MemoryBytes: optional(int64),
        Pids: optional(int64),
      }),
    ),
  ),
  Reservations: optional(pointer(resources)),
  SwapBytes: optional(pointer(int64)),
  MemorySwappiness: optional(pointer(int64)),
});
export type ResourceRequirements = TypeOf<typeof resourceRequirements>;

const restartPolicy = struct('swarm.RestartPolicy', {
  Condition: optional(textType('swarm.RestartPolicyCondition')),
  Delay: optional(pointer(duration)),
  MaxAttempts: optional(pointer(uint64)),
  Window: optional(pointer(duration)),
});
export type RestartPolicy = TypeOf<typeof restartPolicy>;

const placement = struct('swarm.Placement', {
  Constraints: optional(slice(text)),
  Preferences: optional(
    slice(
      struct('swarm.PlacementPreference', {
        Spread: pointer(struct('swarm.SpreadOver', { SpreadDescriptor: text })),
      }),
    ),
  ),
  MaxReplicas: optional(uint64),
  Platforms: optional(slice(platform)),
});
export type Placement = TypeOf<typeof placement>;

const networkAttachmentConfig = struct('swarm.NetworkAttachmentConfig', {
  Target: optional(text),
  Aliases: optional(slice(text)),
  DriverOpts: optional(labels),
});
export type NetworkAttachmentConfig = TypeOf<typeof networkAttachmentConfig>;

export const taskSpec = struct('swarm.TaskSpec', {
  ContainerSpec: optional(pointer(containerSpec)),
  PluginSpec: optional(pointer(struct('runtime.PluginSpec', {}))),
  NetworkAttachmentSpec: optional(pointer(struct('swarm.NetworkAttachmentSpec', { ContainerID: text }))),
  Resources: optional(pointer(resourceRequirements)),
  RestartPolicy: optional(pointer(restartPolicy)),
  Placement: optional(pointer(placement)),
  Networks: optional(slice(networkAttachmentConfig)),
  LogDriver: optional(pointer(driver)),
  ForceUpdate: uint64,
  Runtime: optional(textType('swarm.RuntimeType')),
});
export type TaskSpec = TypeOf<typeof taskSpec>;

/** Exactly one field is set. */
const serviceMode = struct('swarm.ServiceMode', {
  Replicated: optional(pointer(struct('swarm.ReplicatedService', { Replicas: optional(pointer(uint64)) }))),
  Global: optional(pointer(struct('swarm.GlobalService', {}))),
  ReplicatedJob: optional(
    pointer(
      struct('swarm.ReplicatedJob', {
        MaxConcurrent: optional(pointer(uint64)),
        TotalCompletions: optional(pointer(uint64)),
      }),
    ),
  ),
  GlobalJob: optional(pointer(struct('swarm.GlobalJob', {}))),
});
export type ServiceMode = TypeOf<typeof serviceMode>;

export const updateConfig = struct('swarm.UpdateConfig', {
  Parallelism: uint64,
  Delay: optional(duration),
  FailureAction: optional(text),
  Monitor: optional(duration),
  MaxFailureRatio: float32,
  Order: text,
});
export type UpdateConfig = TypeOf<typeof updateConfig>;

export const portConfig = struct('swarm.PortConfig', {
  Name: optional(text),
  Protocol: optional(textType('swarm.PortConfigProtocol')),
  TargetPort: optional(uint32),
  PublishedPort: optional(uint32),
  PublishMode: optional(textType('swarm.PortConfigPublishMode')),
});
export type PortConfig = TypeOf<typeof portConfig>;

const endpointSpec = struct('swarm.EndpointSpec', {
  Mode: optional(textType('swarm.ResolutionMode')),
  Ports: optional(slice(portConfig)),
});
export type EndpointSpec = TypeOf<typeof endpointSpec>;

export const serviceSpec = struct('swarm.ServiceSpec', {
  Annotations: embedded(annotations),
  TaskTemplate: taskSpec,
  Mode: serviceMode,
  UpdateConfig: optional(pointer(updateConfig)),
  RollbackConfig: optional(pointer(updateConfig)),
  /** The deprecated location of `TaskTemplate.Networks`; never in a response. */
  Networks: optional(slice(networkAttachmentConfig)),
  EndpointSpec: optional(pointer(endpointSpec)),
});
export type ServiceSpec = TypeOf<typeof serviceSpec>;

const endpoint = struct('swarm.Endpoint', {
  Spec: endpointSpec,
  Ports: optional(slice(portConfig)),
  VirtualIPs: optional(
    slice(struct('swarm.EndpointVirtualIP', { NetworkID: optional(text), Addr: optional(text) })),
  ),
});
export type Endpoint = TypeOf<typeof endpoint>;

const updateStatus = struct('swarm.UpdateStatus', {
  State: optional(textType('swarm.UpdateState')),
  StartedAt: optional(pointer(instant)),
  CompletedAt: optional(pointer(instant)),
  Message: optional(text),
});
export type UpdateStatus = TypeOf<typeof updateStatus>;

const serviceStatus = struct('swarm.ServiceStatus', {
  RunningTasks: uint64,
  DesiredTasks: uint64,
  CompletedTasks: uint64,
});
export type ServiceStatus = TypeOf<typeof serviceStatus>;

export const service = struct('swarm.Service', {
  ...objectMetaFields,
  Spec: serviceSpec,
  PreviousSpec: optional(pointer(serviceSpec)),
  Endpoint: endpoint,
  UpdateStatus: optional(pointer(updateStatus)),
  /** Only in lists requested with `status=true`. */
  ServiceStatus: optional(pointer(serviceStatus)),
  JobStatus: optional(
    pointer(struct('swarm.JobStatus', { JobIteration: version, LastExecution: optional(instant) })),
  ),
});
export type Service = TypeOf<typeof service>;

/** The response to creating a service. */
export interface ServiceCreateResponse {
  readonly ID: string;
  readonly Warnings: readonly string[] | null;
}

export interface ServiceUpdateResponse {
  readonly Warnings: readonly string[] | null;
}
