// Converts container specs between the model and the API.

import type { ContainerSpec, FileReference, HealthCheck, Mount, Settings } from '../../model/spec.ts';
import { propagations } from '../../model/volume-options.ts';
import { containerSpec } from '../api/container-spec.ts';
import type * as api from '../api.ts';
import { invalid } from '../failure.ts';
import { fromMap, fromOptionalMap, toMap } from './common.ts';
import {
  fromNanoseconds,
  fromOptionalNanoseconds,
  numberOf,
  toInt32,
  toNanoseconds,
  toOptionalNanoseconds,
} from './exact.ts';
import { fromSettings, toSettings } from './settings.ts';

export function toContainerSpec(spec: ContainerSpec): api.ContainerSpec {
  const { healthCheck } = spec;
  const settings = spec.settings === undefined ? {} : fromSettings(containerSpec, spec.settings);
  return {
    ...settings,
    Image: spec.image,
    Labels: toMap(spec.labels),
    Command: spec.command,
    Args: spec.args,
    Hostname: spec.hostname,
    Env: spec.env,
    Dir: spec.dir,
    User: spec.user,
    StopSignal: spec.stopSignal,
    TTY: spec.tty,
    Mounts: spec.mounts.map(toMount),
    StopGracePeriod: toOptionalNanoseconds(spec.stopGracePeriod),
    Healthcheck: healthCheck && toHealthConfig(healthCheck),
    Secrets: spec.secrets.map(toSecretReference),
    Configs: spec.configs.map(toConfigReference),
    Isolation: settings.Isolation ?? 'default',
  };
}

export function toHealthConfig(healthCheck: HealthCheck): api.HealthConfig {
  return {
    Test: healthCheck.test,
    Interval: toNanoseconds(healthCheck.interval),
    Timeout: toNanoseconds(healthCheck.timeout),
    StartPeriod: toNanoseconds(healthCheck.startPeriod),
    StartInterval: toNanoseconds(healthCheck.startInterval),
    Retries: healthCheck.retries,
  };
}

export function toMount({
  type,
  source,
  target,
  readOnly,
  driver,
  options,
  bind,
  volume,
  tmpfs,
}: Mount): api.Mount {
  const hasDriver = volume?.driver === true || driver !== '' || options.length > 0;
  return {
    Type: type,
    Source: source,
    Target: target,
    ReadOnly: readOnly,
    BindOptions: bind && {
      Propagation: bind.propagation,
      NonRecursive: bind.nonRecursive,
      CreateMountpoint: bind.createMountpoint,
      ReadOnlyNonRecursive: bind.readOnlyNonRecursive,
      ReadOnlyForceRecursive: bind.readOnlyForceRecursive,
    },
    VolumeOptions:
      volume === undefined && !hasDriver
        ? undefined
        : {
            NoCopy: volume?.noCopy,
            Labels: toMap(volume?.labels),
            Subpath: volume?.subpath,
            DriverConfig: hasDriver ? { Name: driver, Options: toMap(options) } : undefined,
          },
    TmpfsOptions: tmpfs && {
      SizeBytes: tmpfs.sizeBytes,
      Mode: tmpfs.mode,
      Options: tmpfs.options,
    },
  };
}

function toFile({ target, uid, gid, mode }: FileReference): api.FileTarget {
  return { Name: target, UID: uid, GID: gid, Mode: mode };
}

function toSecretReference(reference: FileReference): api.SecretReference {
  return { File: toFile(reference), SecretID: reference.id, SecretName: reference.name };
}

function toConfigReference(reference: FileReference): api.ConfigReference {
  return {
    File: reference.runtime ? undefined : toFile(reference),
    Runtime: reference.runtime ? {} : undefined,
    ConfigID: reference.id,
    ConfigName: reference.name,
  };
}

/** @throws RequestFailure 400 for an invalid value */
export function fromContainerSpec(spec: api.ContainerSpec): ContainerSpec {
  const { Healthcheck: health } = spec;
  const grace = fromOptionalNanoseconds(spec.StopGracePeriod);
  const settings = settingsOf(spec);
  return {
    image: spec.Image ?? '',
    labels: fromMap(spec.Labels),
    command: spec.Command ?? [],
    args: spec.Args ?? [],
    hostname: spec.Hostname ?? '',
    env: spec.Env ?? [],
    dir: spec.Dir ?? '',
    user: spec.User ?? '',
    mounts: (spec.Mounts ?? []).map(fromServiceMount),
    ...(health && {
      healthCheck: {
        test: health.Test ?? [],
        interval: fromNanoseconds(health.Interval ?? 0),
        timeout: fromNanoseconds(health.Timeout ?? 0),
        retries: toInt32(health.Retries ?? 0),
        startPeriod: fromNanoseconds(health.StartPeriod ?? 0),
        startInterval: fromNanoseconds(health.StartInterval ?? 0),
      },
    }),
    stopSignal: spec.StopSignal ?? '',
    ...(grace !== undefined && { stopGracePeriod: grace }),
    secrets: (spec.Secrets ?? []).map(fromSecretReference),
    configs: (spec.Configs ?? []).map(fromConfigReference),
    registryAuth: '',
    ...(spec.TTY && { tty: true }),
    ...(settings && { settings }),
  };
}

/** @throws RequestFailure 400 */
function settingsOf(spec: api.ContainerSpec): Settings | undefined {
  const { Groups, Privileges, Init, OpenStdin, ReadOnly, Hosts, DNSConfig, Isolation } = spec;
  const { Sysctls, CapabilityAdd, CapabilityDrop, Ulimits, OomScoreAdj } = spec;
  if (Privileges?.CredentialSpec) checkCredentialSpec(Privileges.CredentialSpec);
  const kept: api.ContainerSpec = {
    ...{ Groups, Privileges, Init, OpenStdin, ReadOnly, Hosts, DNSConfig },
    Isolation: Isolation === 'process' || Isolation === 'hyperv' ? Isolation : undefined,
    ...{ Sysctls, CapabilityAdd, CapabilityDrop },
    Ulimits: Ulimits?.map(
      (ulimit) => ulimit && { ...ulimit, Hard: numberOf(ulimit.Hard), Soft: numberOf(ulimit.Soft) },
    ),
    OomScoreAdj: numberOf(OomScoreAdj ?? 0),
  };
  const settings = toSettings(containerSpec, kept);
  return Object.keys(settings).length === 0 ? undefined : settings;
}

function checkCredentialSpec({ Config, File, Registry }: api.CredentialSpec): void {
  const given = Object.entries({ config: Config, file: File, registry: Registry }).flatMap(
    ([kind, source]) => (source === '' ? [] : [`"${kind}"`]),
  );
  if (given.length === 0) {
    throw invalid(
      'invalid CredentialSpec: must either provide "file", "registry", or "config" for credential spec',
    );
  }
  if (given.length > 1) {
    const all = `${given.slice(0, -1).join(', ')}${given.length > 2 ? ',' : ''} and ${given.at(-1)}`;
    throw invalid(`invalid CredentialSpec: cannot specify both ${all} credential specs`);
  }
}

const mountTypes: readonly Mount['type'][] = ['bind', 'volume', 'tmpfs', 'npipe', 'cluster'];

/** Of the bind options, the daemon passes only these two to SwarmKit (daemon/cluster/convert/container.go). */
function fromServiceMount(mount: api.Mount): Mount {
  const { Propagation, NonRecursive } = mount.BindOptions ?? {};
  return fromMount({ ...mount, BindOptions: { Propagation, NonRecursive } });
}

export function fromMount(mount: api.Mount): Mount {
  const { Type = '', VolumeOptions: volume, TmpfsOptions: tmpfs } = mount;
  const type = Type === '' ? 'bind' : mountTypes.find((each) => each === Type.toLowerCase());
  if (type === undefined) throw invalid(`invalid MountType: ${JSON.stringify(Type)}`);
  const bind = fromBindOptions(mount.BindOptions);
  return {
    type,
    source: mount.Source ?? '',
    target: mount.Target ?? '',
    readOnly: mount.ReadOnly ?? false,
    driver: volume?.DriverConfig?.Name ?? '',
    options: fromMap(volume?.DriverConfig?.Options),
    ...(bind && { bind }),
    ...(volume && {
      volume: {
        ...(volume.NoCopy && { noCopy: true }),
        ...(fromOptionalMap(volume.Labels) && { labels: fromMap(volume.Labels) }),
        ...(volume.Subpath && { subpath: volume.Subpath }),
        ...(volume.DriverConfig && { driver: true }),
      },
    }),
    ...(tmpfs && {
      tmpfs: {
        sizeBytes: numberOf(tmpfs.SizeBytes ?? 0),
        mode: tmpfs.Mode ?? 0,
        ...(tmpfs.Options && { options: tmpfs.Options }),
      },
    }),
  };
}

/** Empty bind options are treated as absent. */
function fromBindOptions(bind: api.BindOptions | undefined): Mount['bind'] {
  if (bind === undefined) return undefined;
  const { Propagation = '', NonRecursive, CreateMountpoint } = bind;
  const propagation = Propagation.toLowerCase();
  if (propagation !== '' && !propagations.includes(propagation)) {
    throw invalid(`invalid MountPropagation: ${JSON.stringify(Propagation)}`);
  }
  const flags = {
    ...(NonRecursive && { nonRecursive: true }),
    ...(CreateMountpoint && { createMountpoint: true }),
    ...(bind.ReadOnlyNonRecursive && { readOnlyNonRecursive: true }),
    ...(bind.ReadOnlyForceRecursive && { readOnlyForceRecursive: true }),
  };
  if (propagation === '' && Object.keys(flags).length === 0) return undefined;
  return { propagation: propagation === '' ? 'rprivate' : propagation, ...flags };
}

function fromFile(file: api.FileTarget | null | undefined): Omit<FileReference, 'id' | 'name'> {
  return {
    target: file?.Name ?? '',
    uid: file?.UID ?? '',
    gid: file?.GID ?? '',
    mode: file?.Mode ?? 0,
  };
}

function fromSecretReference({ File, SecretID, SecretName }: api.SecretReference): FileReference {
  return { id: SecretID, name: SecretName, ...fromFile(File) };
}

function fromConfigReference({ File, Runtime, ConfigID, ConfigName }: api.ConfigReference): FileReference {
  if (File === undefined && Runtime === undefined) {
    throw invalid('invalid Config: either File or Runtime should be set');
  }
  if (File !== undefined && Runtime !== undefined) {
    throw invalid('invalid Config: cannot specify both File and Runtime');
  }
  return { id: ConfigID, name: ConfigName, ...fromFile(File), ...(Runtime && { runtime: true }) };
}
