// Container details and list entries: Go's types container.InspectResponse and container.Summary.

import type { StringMap } from './common.ts';
import { healthConfig } from './container-spec.ts';
import { hostConfig, portMap } from './host-config.ts';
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
  slice,
  struct,
  type TypeOf,
  text,
  textOrList,
  textType,
} from './schema.ts';

const healthcheckResult = struct('container.HealthcheckResult', {
  Start: text,
  End: text,
  ExitCode: int,
  Output: text,
});

const health = struct('container.Health', {
  Status: text,
  FailingStreak: int,
  Log: slice(pointer(healthcheckResult)),
});

export const containerState = struct('container.State', {
  Status: text,
  Running: bool,
  Paused: bool,
  Restarting: bool,
  OOMKilled: bool,
  Dead: bool,
  Pid: int,
  ExitCode: int,
  Error: text,
  StartedAt: text,
  FinishedAt: text,
  Health: optional(pointer(health)),
});

const base = struct('container.ContainerJSONBase', {
  Id: named('ID', text),
  Created: text,
  Path: text,
  Args: slice(text),
  State: pointer(containerState),
  Image: text,
  ResolvConfPath: text,
  HostnamePath: text,
  HostsPath: text,
  LogPath: text,
  Name: text,
  RestartCount: int,
  Driver: text,
  Platform: text,
  MountLabel: text,
  ProcessLabel: text,
  AppArmorProfile: text,
  ExecIDs: slice(text),
  HostConfig: pointer(hostConfig),
  GraphDriver: struct('storage.DriverData', { Data: labels, Name: text }),
  SizeRw: optional(pointer(int64)),
  SizeRootFs: optional(pointer(int64)),
});

const mountPoint = struct('container.MountPoint', {
  Type: optional(textType('mount.Type')),
  Name: optional(text),
  Source: text,
  Destination: text,
  Driver: optional(text),
  Mode: text,
  RW: bool,
  Propagation: textType('mount.Propagation'),
});

export const containerConfig = struct('container.Config', {
  Hostname: text,
  Domainname: text,
  User: text,
  AttachStdin: bool,
  AttachStdout: bool,
  AttachStderr: bool,
  ExposedPorts: optional(map(any)),
  Tty: bool,
  OpenStdin: bool,
  StdinOnce: bool,
  Env: slice(text),
  Cmd: textOrList,
  Healthcheck: optional(pointer(healthConfig)),
  ArgsEscaped: optional(bool),
  Image: text,
  Volumes: map(any),
  WorkingDir: text,
  Entrypoint: textOrList,
  NetworkDisabled: optional(bool),
  MacAddress: optional(text),
  OnBuild: slice(text),
  Labels: labels,
  StopSignal: optional(text),
  StopTimeout: optional(pointer(int)),
  Shell: optional(textOrList),
});

export const endpointSettings = struct('network.EndpointSettings', {
  IPAMConfig: pointer(
    struct('network.EndpointIPAMConfig', {
      IPv4Address: optional(text),
      IPv6Address: optional(text),
      LinkLocalIPs: optional(slice(text)),
    }),
  ),
  Links: slice(text),
  Aliases: slice(text),
  MacAddress: text,
  DriverOpts: labels,
  GwPriority: int,
  NetworkID: text,
  EndpointID: text,
  Gateway: text,
  IPAddress: text,
  IPPrefixLen: int,
  IPv6Gateway: text,
  GlobalIPv6Address: text,
  GlobalIPv6PrefixLen: int,
  DNSNames: slice(text),
});

export const networkSettings = struct('container.NetworkSettings', {
  NetworkSettingsBase: embedded(
    struct('container.NetworkSettingsBase', {
      Bridge: text,
      SandboxID: text,
      SandboxKey: text,
      Ports: portMap,
      HairpinMode: bool,
      LinkLocalIPv6Address: text,
      LinkLocalIPv6PrefixLen: int,
      SecondaryIPAddresses: slice(any),
      SecondaryIPv6Addresses: slice(any),
    }),
  ),
  DefaultNetworkSettings: embedded(
    struct('container.DefaultNetworkSettings', {
      EndpointID: text,
      Gateway: text,
      GlobalIPv6Address: text,
      GlobalIPv6PrefixLen: int,
      IPAddress: text,
      IPPrefixLen: int,
      IPv6Gateway: text,
      MacAddress: text,
    }),
  ),
  Networks: map(pointer(endpointSettings)),
});

export const container = struct('container.InspectResponse', {
  ContainerJSONBase: embedded(base),
  Mounts: slice(mountPoint),
  Config: pointer(containerConfig),
  NetworkSettings: pointer(networkSettings),
  ImageManifestDescriptor: optional(pointer(any)),
});

export type ContainerDetails = TypeOf<typeof container>;

export type ContainerMount = TypeOf<typeof mountPoint>;

export interface ContainerPort {
  readonly IP?: string | undefined;
  readonly PrivatePort: number;
  readonly PublicPort?: number | undefined;
  readonly Type: string;
}

export type ContainerEndpoint = TypeOf<typeof endpointSettings>;

export interface ContainerSummary {
  readonly Id: string;
  readonly Names: readonly string[];
  readonly Image: string;
  readonly ImageID: string;
  readonly Command: string;
  /** Seconds since 1970. */
  readonly Created: number;
  readonly Ports: readonly ContainerPort[];
  readonly Labels: StringMap;
  readonly State: string;
  readonly Status: string;
  readonly HostConfig: { readonly NetworkMode: string };
  /** From API 1.52. */
  readonly Health?: { readonly Status: string; readonly FailingStreak: number };
  readonly NetworkSettings: { readonly Networks: Readonly<Record<string, ContainerEndpoint>> };
  readonly Mounts: readonly ContainerMount[];
}

/** The response of `top`. */
export interface ProcessList {
  readonly Processes: readonly (readonly string[])[];
  readonly Titles: readonly string[];
}

/** The header of the archive routes that holds a `PathStat`, as JSON in Base64. */
export const pathStatHeader = 'x-docker-container-path-stat';
/** Go's `os.ModeDir`. */
export const folderModeBit = 2 ** 31;

export interface PathStat {
  readonly name: string;
  readonly size: number;
  readonly mode: number;
  readonly mtime: string;
  readonly linkTarget: string;
}
