// Engine information: Go's types system.Info and types.Version.

import { genericResource } from './common.ts';
import {
  any,
  bool,
  int,
  int64,
  labels,
  map,
  named,
  optional,
  pointer,
  slice,
  struct,
  type TypeOf,
  text,
  textType,
} from './schema.ts';
import { clusterInfo } from './swarm.ts';

const swarmInfo = struct('swarm.Info', {
  NodeID: text,
  NodeAddr: text,
  LocalNodeState: textType('swarm.LocalNodeState'),
  ControlAvailable: bool,
  Error: text,
  RemoteManagers: slice(struct('swarm.Peer', { NodeID: text, Addr: text })),
  Nodes: optional(int),
  Managers: optional(int),
  Cluster: optional(pointer(clusterInfo)),
  Warnings: optional(slice(text)),
});

export type SwarmInfo = TypeOf<typeof swarmInfo>;

const plugins = struct('system.PluginsInfo', {
  Volume: slice(text),
  Network: slice(text),
  Authorization: slice(text),
  Log: slice(text),
});

const indexInfo = struct('registry.IndexInfo', {
  Mirrors: slice(text),
  Name: text,
  Official: bool,
  Secure: bool,
});

const registryConfig = struct('registry.ServiceConfig', {
  IndexConfigs: map(pointer(indexInfo)),
  InsecureRegistryCIDRs: slice(text),
  Mirrors: slice(text),
});

const commit = struct('system.Commit', { ID: text });

const runtime = struct('system.RuntimeWithStatus', {
  path: optional(text, 'Path'),
  runtimeArgs: optional(slice(text), 'Args'),
});

export const info = struct('system.Info', {
  ID: text,
  Containers: int,
  ContainersRunning: int,
  ContainersPaused: int,
  ContainersStopped: int,
  Images: int,
  Driver: text,
  DriverStatus: slice(slice(text)),
  SystemStatus: optional(slice(slice(text))),
  Plugins: plugins,
  MemoryLimit: bool,
  SwapLimit: bool,
  KernelMemory: optional(bool),
  KernelMemoryTCP: optional(bool),
  CpuCfsPeriod: named('CPUCfsPeriod', bool),
  CpuCfsQuota: named('CPUCfsQuota', bool),
  CPUShares: bool,
  CPUSet: bool,
  PidsLimit: bool,
  IPv4Forwarding: bool,
  Debug: bool,
  NFd: int,
  OomKillDisable: bool,
  NGoroutines: int,
  SystemTime: text,
  LoggingDriver: text,
  CgroupDriver: text,
  CgroupVersion: optional(text),
  NEventsListener: int,
  KernelVersion: text,
  OperatingSystem: text,
  OSVersion: text,
  OSType: text,
  Architecture: text,
  IndexServerAddress: text,
  RegistryConfig: pointer(registryConfig),
  NCPU: int,
  MemTotal: int64,
  GenericResources: slice(genericResource),
  DockerRootDir: text,
  HttpProxy: named('HTTPProxy', text),
  HttpsProxy: named('HTTPSProxy', text),
  NoProxy: text,
  Name: text,
  Labels: slice(text),
  ExperimentalBuild: bool,
  ServerVersion: text,
  Runtimes: map(runtime),
  DefaultRuntime: text,
  Swarm: swarmInfo,
  LiveRestoreEnabled: bool,
  Isolation: text,
  InitBinary: text,
  ContainerdCommit: commit,
  RuncCommit: commit,
  InitCommit: commit,
  SecurityOptions: slice(text),
  ProductLicense: optional(text),
  DefaultAddressPools: optional(slice(any)),
  CDISpecDirs: slice(text),
  Warnings: slice(text),
});
export type Info = TypeOf<typeof info>;

const componentVersion = struct('types.ComponentVersion', {
  Name: text,
  Version: text,
  Details: optional(labels),
});
export type VersionComponent = TypeOf<typeof componentVersion>;

export const versionResponse = struct('types.Version', {
  Platform: struct('struct { Name string }', { Name: text }),
  Components: optional(slice(componentVersion)),
  Version: text,
  ApiVersion: named('APIVersion', text),
  MinAPIVersion: optional(text),
  GitCommit: text,
  GoVersion: text,
  Os: text,
  Arch: text,
  KernelVersion: optional(text),
  Experimental: optional(bool),
  BuildTime: optional(text),
});
export type VersionResponse = TypeOf<typeof versionResponse>;
