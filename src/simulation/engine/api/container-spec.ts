// The container spec of a service: Go's type swarm.ContainerSpec.

import {
  bool,
  bytes,
  duration,
  fileMode,
  int,
  int64,
  labels,
  optional,
  pointer,
  slice,
  struct,
  type TypeOf,
  text,
  textType,
} from './schema.ts';

const bindOptions = struct('mount.BindOptions', {
  Propagation: optional(textType('mount.Propagation')),
  NonRecursive: optional(bool),
  CreateMountpoint: optional(bool),
  ReadOnlyNonRecursive: optional(bool),
  ReadOnlyForceRecursive: optional(bool),
});
export type BindOptions = TypeOf<typeof bindOptions>;

const volumeOptions = struct('mount.VolumeOptions', {
  NoCopy: optional(bool),
  Labels: optional(labels),
  Subpath: optional(text),
  DriverConfig: optional(
    pointer(struct('mount.Driver', { Name: optional(text), Options: optional(labels) })),
  ),
});

const tmpfsOptions = struct('mount.TmpfsOptions', {
  SizeBytes: optional(int64),
  Mode: optional(fileMode),
  Options: optional(slice(slice(text))),
});
export type TmpfsOptions = TypeOf<typeof tmpfsOptions>;

export const mount = struct('mount.Mount', {
  /** `bind volume tmpfs npipe cluster image`. */
  Type: optional(textType('mount.Type')),
  Source: optional(text),
  Target: optional(text),
  ReadOnly: optional(bool),
  Consistency: optional(textType('mount.Consistency')),
  BindOptions: optional(pointer(bindOptions)),
  VolumeOptions: optional(pointer(volumeOptions)),
  ImageOptions: optional(pointer(struct('mount.ImageOptions', { Subpath: optional(text) }))),
  TmpfsOptions: optional(pointer(tmpfsOptions)),
  ClusterOptions: optional(pointer(struct('mount.ClusterOptions', {}))),
});
export type Mount = TypeOf<typeof mount>;

const credentialSpec = struct('swarm.CredentialSpec', { Config: text, File: text, Registry: text });
export type CredentialSpec = TypeOf<typeof credentialSpec>;

const seLinuxContext = struct('swarm.SELinuxContext', {
  Disable: bool,
  User: text,
  Role: text,
  Type: text,
  Level: text,
});

const privileges = struct('swarm.Privileges', {
  CredentialSpec: pointer(credentialSpec),
  SELinuxContext: pointer(seLinuxContext),
  Seccomp: optional(
    pointer(
      struct('swarm.SeccompOpts', {
        Mode: optional(textType('swarm.SeccompMode')),
        Profile: optional(bytes),
      }),
    ),
  ),
  AppArmor: optional(
    pointer(struct('swarm.AppArmorOpts', { Mode: optional(textType('swarm.AppArmorMode')) })),
  ),
  NoNewPrivileges: bool,
});
export type Privileges = TypeOf<typeof privileges>;

export const healthConfig = struct('v1.HealthcheckConfig', {
  Test: optional(slice(text)),
  Interval: optional(duration),
  Timeout: optional(duration),
  StartPeriod: optional(duration),
  StartInterval: optional(duration),
  Retries: optional(int),
});
export type HealthConfig = TypeOf<typeof healthConfig>;

const dnsConfig = struct('swarm.DNSConfig', {
  Nameservers: optional(slice(text)),
  Search: optional(slice(text)),
  Options: optional(slice(text)),
});

export const ulimit = struct('units.Ulimit', { Name: text, Hard: int64, Soft: int64 });
export type Ulimit = TypeOf<typeof ulimit>;

/** The file that a config or secret is mounted as. */
const target = { Name: text, UID: text, GID: text, Mode: fileMode };

const secretReference = struct('swarm.SecretReference', {
  File: pointer(struct('swarm.SecretReferenceFileTarget', target)),
  SecretID: text,
  SecretName: text,
});
export type SecretReference = TypeOf<typeof secretReference>;
export type FileTarget = NonNullable<SecretReference['File']>;

const configReference = struct('swarm.ConfigReference', {
  File: optional(pointer(struct('swarm.ConfigReferenceFileTarget', target))),
  /** The config is not mounted but used by the runtime, as a credential spec. */
  Runtime: optional(pointer(struct('swarm.ConfigReferenceRuntimeTarget', {}))),
  ConfigID: text,
  ConfigName: text,
});
export type ConfigReference = TypeOf<typeof configReference>;

export const containerSpec = struct('swarm.ContainerSpec', {
  Image: optional(text),
  Labels: optional(labels),
  Command: optional(slice(text)),
  Args: optional(slice(text)),
  Hostname: optional(text),
  Env: optional(slice(text)),
  Dir: optional(text),
  User: optional(text),
  Groups: optional(slice(text)),
  Privileges: optional(pointer(privileges)),
  Init: optional(pointer(bool)),
  StopSignal: optional(text),
  TTY: optional(bool),
  OpenStdin: optional(bool),
  ReadOnly: optional(bool),
  Mounts: optional(slice(mount)),
  StopGracePeriod: optional(pointer(duration)),
  Healthcheck: optional(pointer(healthConfig)),
  /** Lines of a hosts file: `ip name`. */
  Hosts: optional(slice(text)),
  DNSConfig: optional(pointer(dnsConfig)),
  Secrets: optional(slice(pointer(secretReference))),
  Configs: optional(slice(pointer(configReference))),
  Isolation: optional(textType('container.Isolation')),
  Sysctls: optional(labels),
  CapabilityAdd: optional(slice(text)),
  CapabilityDrop: optional(slice(text)),
  Ulimits: optional(slice(pointer(ulimit))),
  OomScoreAdj: optional(int64),
});
export type ContainerSpec = TypeOf<typeof containerSpec>;
