// Tasks and their network attachments: Go's type swarm.Task.

import { annotations, driver, genericResource, objectMetaFields, version } from './common.ts';
import {
  bool,
  embedded,
  instant,
  int,
  optional,
  pointer,
  slice,
  struct,
  type TypeOf,
  text,
  textType,
} from './schema.ts';
import { portConfig, taskSpec } from './service.ts';

const ipamConfig = struct('swarm.IPAMConfig', {
  Subnet: optional(text),
  Range: optional(text),
  Gateway: optional(text),
});

const ipamOptions = struct('swarm.IPAMOptions', { Driver: driver, Configs: optional(slice(ipamConfig)) });

/** A network as embedded in a task; the `/networks` routes use a different type. */
const network = struct('swarm.Network', {
  ...objectMetaFields,
  Spec: struct('swarm.NetworkSpec', {
    Annotations: embedded(annotations),
    DriverConfiguration: optional(pointer(driver)),
    IPv6Enabled: optional(bool),
    Internal: optional(bool),
    Attachable: optional(bool),
    Ingress: optional(bool),
    IPAMOptions: optional(pointer(ipamOptions)),
    ConfigFrom: optional(pointer(struct('network.ConfigReference', { Network: text }))),
    Scope: optional(text),
  }),
  DriverState: driver,
  IPAMOptions: optional(pointer(ipamOptions)),
});
export type SwarmNetwork = TypeOf<typeof network>;

const taskStatus = struct('swarm.TaskStatus', {
  Timestamp: instant,
  State: optional(textType('swarm.TaskState')),
  Message: optional(text),
  Err: optional(text),
  ContainerStatus: optional(
    pointer(struct('swarm.ContainerStatus', { ContainerID: text, PID: int, ExitCode: int })),
  ),
  PortStatus: struct('swarm.PortStatus', { Ports: optional(slice(portConfig)) }),
});
export type TaskStatus = TypeOf<typeof taskStatus>;

const networkAttachment = struct('swarm.NetworkAttachment', {
  Network: network,
  Addresses: optional(slice(text)),
});
export type NetworkAttachment = TypeOf<typeof networkAttachment>;

const volumeAttachment = struct('swarm.VolumeAttachment', {
  ID: optional(text),
  Source: optional(text),
  Target: optional(text),
});

export const task = struct('swarm.Task', {
  ...objectMetaFields,
  Annotations: embedded(annotations),
  Spec: taskSpec,
  ServiceID: optional(text),
  Slot: optional(int),
  NodeID: optional(text),
  Status: taskStatus,
  DesiredState: optional(textType('swarm.TaskState')),
  NetworksAttachments: optional(slice(networkAttachment)),
  GenericResources: optional(slice(genericResource)),
  JobIteration: optional(pointer(version)),
  Volumes: slice(volumeAttachment),
});
export type Task = TypeOf<typeof task>;
