// The host settings of a container: Go's type container.HostConfig.

import { mount, ulimit } from './container-spec.ts';
import {
  any,
  bool,
  embedded,
  int,
  int64,
  labels,
  map,
  named,
  optional,
  pointer,
  type Schema,
  slice,
  struct,
  type TypeOf,
  text,
  textOrList,
  textType,
  uint64,
} from './schema.ts';

const portBinding = struct('nat.PortBinding', { HostIp: named('HostIP', text), HostPort: text });
const bindingsByPort = map(slice(portBinding));
/** By port and protocol: `80/tcp`. */
export const portMap: typeof bindingsByPort = { ...bindingsByPort, type: 'nat.PortMap' };
export type PortMap = TypeOf<typeof portMap>;

/** The height and width of a terminal. */
export const consoleSize: Schema<readonly (number | bigint)[], true> = { ...slice(uint64), type: '[2]uint' };

const weightDevices = slice(pointer(struct('blkiodev.WeightDevice', { Path: text, Weight: int })));
const throttleDevices = slice(pointer(struct('blkiodev.ThrottleDevice', { Path: text, Rate: uint64 })));

const resources = struct('container.Resources', {
  CpuShares: named('CPUShares', int64),
  Memory: int64,
  NanoCpus: named('NanoCPUs', int64),
  CgroupParent: text,
  BlkioWeight: int,
  BlkioWeightDevice: weightDevices,
  BlkioDeviceReadBps: throttleDevices,
  BlkioDeviceWriteBps: throttleDevices,
  BlkioDeviceReadIOps: throttleDevices,
  BlkioDeviceWriteIOps: throttleDevices,
  CpuPeriod: named('CPUPeriod', int64),
  CpuQuota: named('CPUQuota', int64),
  CpuRealtimePeriod: named('CPURealtimePeriod', int64),
  CpuRealtimeRuntime: named('CPURealtimeRuntime', int64),
  CpusetCpus: text,
  CpusetMems: text,
  Devices: slice(any),
  DeviceCgroupRules: slice(text),
  DeviceRequests: slice(any),
  KernelMemory: optional(int64),
  KernelMemoryTCP: optional(int64),
  MemoryReservation: int64,
  MemorySwap: int64,
  MemorySwappiness: pointer(int64),
  OomKillDisable: pointer(bool),
  PidsLimit: pointer(int64),
  Ulimits: slice(pointer(ulimit)),
  CpuCount: named('CPUCount', int64),
  CpuPercent: named('CPUPercent', int64),
  IOMaximumIOps: uint64,
  IOMaximumBandwidth: uint64,
});

const restartPolicy = struct('container.RestartPolicy', {
  Name: textType('container.RestartPolicyMode'),
  MaximumRetryCount: int,
});

export const containerUpdateRequest = struct('container.UpdateConfig', {
  Resources: embedded(resources),
  RestartPolicy: restartPolicy,
});
export type ContainerUpdateRequest = TypeOf<typeof containerUpdateRequest>;

export const hostConfig = struct('container.HostConfig', {
  Binds: slice(text),
  ContainerIDFile: text,
  LogConfig: struct('container.LogConfig', { Type: text, Config: labels }),
  NetworkMode: textType('container.NetworkMode'),
  PortBindings: portMap,
  RestartPolicy: restartPolicy,
  AutoRemove: bool,
  VolumeDriver: text,
  VolumesFrom: slice(text),
  ConsoleSize: consoleSize,
  Annotations: optional(labels),
  CapAdd: textOrList,
  CapDrop: textOrList,
  CgroupnsMode: textType('container.CgroupnsMode'),
  Dns: named('DNS', slice(text)),
  DnsOptions: named('DNSOptions', slice(text)),
  DnsSearch: named('DNSSearch', slice(text)),
  ExtraHosts: slice(text),
  GroupAdd: slice(text),
  IpcMode: textType('container.IpcMode'),
  Cgroup: textType('container.CgroupSpec'),
  Links: slice(text),
  OomScoreAdj: int,
  PidMode: textType('container.PidMode'),
  Privileged: bool,
  PublishAllPorts: bool,
  ReadonlyRootfs: bool,
  SecurityOpt: slice(text),
  StorageOpt: optional(labels),
  Tmpfs: optional(labels),
  UTSMode: textType('container.UTSMode'),
  UsernsMode: textType('container.UsernsMode'),
  ShmSize: int64,
  Sysctls: optional(labels),
  Runtime: optional(text),
  Isolation: textType('container.Isolation'),
  Resources: embedded(resources),
  Mounts: optional(slice(mount)),
  MaskedPaths: slice(text),
  ReadonlyPaths: slice(text),
  Init: optional(pointer(bool)),
});
export type HostConfig = TypeOf<typeof hostConfig>;
