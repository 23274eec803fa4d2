// The `HostConfig` of a container: the requested one, or as the daemon derives it from a task (moby:
// daemon/cluster/executor/container/container.go, hostConfig), with its defaults (daemon/daemon_unix.go,
// adaptContainerSettings).

import type { PortBinding } from '../../agent/config.ts';
import type { Container } from '../../agent/container.ts';
import { decodeBase64 } from '../../model/encoding/base64.ts';
import { integerOf } from '../../model/encoding/integer.ts';
import type { Task } from '../../model/objects.ts';
import { hostConfig } from '../api/host-config.ts';
import type * as api from '../api.ts';
import { predefinedNetworks } from '../networks/local-networks.ts';
import type { Engine } from '../node.ts';
import { toMap } from '../wire/common.ts';
import { toMount } from '../wire/container-spec.ts';
import { toTaskSpec } from '../wire/service-spec.ts';
import type { LocalContainer } from './local-containers.ts';
import { networkName } from './networks.ts';
import { requestedNetworkMode, requestOf } from './request.ts';

const shmSize = 64 * 1024 * 1024;
/** moby: oci/defaults.go. The per-CPU paths are omitted: only some machines have them. */
const maskedPaths = [
  '/proc/asound',
  '/proc/acpi',
  '/proc/interrupts',
  '/proc/kcore',
  '/proc/keys',
  '/proc/latency_stats',
  '/proc/timer_list',
  '/proc/timer_stats',
  '/proc/sched_debug',
  '/proc/scsi',
  '/sys/firmware',
  '/sys/devices/virtual/powercap',
];
const readonlyPaths = ['/proc/bus', '/proc/fs', '/proc/irq', '/proc/sys', '/proc/sysrq-trigger'];

export function hostConfigOf(engine: Engine, local: LocalContainer): api.HostConfig {
  const { task, container } = local;
  const asked = task === undefined ? requestedHostConfig(container) : taskHostConfig(task, container);
  return {
    ...asked,
    LogConfig: { Type: logDriverOf(local), Config: toMap(container.config.logDriver?.options) },
    NetworkMode: networkModeOf(engine, local),
    RestartPolicy: {
      Name: container.config.restart.name,
      MaximumRetryCount: container.config.restart.maxRetries,
    },
    ConsoleSize: asked.ConsoleSize ?? [0, 0],
    CgroupnsMode: asked.CgroupnsMode || 'private',
    IpcMode: asked.IpcMode || 'private',
    ShmSize: asked.ShmSize || shmSize,
    Runtime: asked.Runtime || 'runc',
    // The kernel counts memory and swap together.
    MemorySwap: asked.MemorySwap || integerOf(BigInt.asIntN(64, BigInt(asked.Memory) * 2n)),
    // cgroup v2 does not support this setting, so the daemon clears it when the container starts.
    OomKillDisable: container.phase === 'created' ? false : null,
    MaskedPaths: asked.MaskedPaths ?? (asked.Privileged ? null : maskedPaths),
    ReadonlyPaths: asked.ReadonlyPaths ?? (asked.Privileged ? null : readonlyPaths),
  };
}

function requestedHostConfig(container: Container): api.HostConfig {
  const asked = requestOf(container).HostConfig ?? hostConfig.zero();
  const { PidsLimit, SecurityOpt, Privileged, IpcMode } = asked;
  const disablesLabels =
    (Privileged || IpcMode === 'host') && !SecurityOpt?.some((option) => option.startsWith('label='));
  return {
    ...asked,
    PidsLimit: (PidsLimit ?? 0) > 0 ? PidsLimit : null,
    SecurityOpt: disablesLabels ? [...(SecurityOpt ?? []), 'label=disable'] : SecurityOpt,
    // The daemon discards these, with a warning.
    MemorySwappiness: null,
    KernelMemory: 0,
    CpuPercent: 0,
  };
}

function taskHostConfig(task: Task, container: Container): api.HostConfig {
  const { ContainerSpec: spec = {}, Resources } = toTaskSpec(task.spec);
  const { NanoCPUs = 0, MemoryBytes = 0, Pids = 0 } = Resources?.Limits ?? {};
  const swap = Resources?.SwapBytes;
  const { DNSConfig: dns } = spec;
  return {
    ...hostConfig.zero(),
    PortBindings: Object.fromEntries(
      container.config.ports.map((port) => [
        portKey(port),
        [{ HostIp: '', HostPort: port.publishedPort === 0 ? '' : String(port.publishedPort) }],
      ]),
    ),
    CapAdd: nonEmptyOrNull(spec.CapabilityAdd),
    CapDrop: nonEmptyOrNull(spec.CapabilityDrop),
    Dns: nonEmptyOrNull(dns?.Nameservers),
    DnsOptions: nonEmptyOrNull(dns?.Options),
    DnsSearch: nonEmptyOrNull(dns?.Search),
    ExtraHosts: nonEmptyOrNull((spec.Hosts ?? []).flatMap(extraHost)),
    GroupAdd: nonEmptyOrNull(spec.Groups),
    OomScoreAdj: spec.OomScoreAdj ?? 0,
    ReadonlyRootfs: spec.ReadOnly ?? false,
    SecurityOpt: nonEmptyOrNull(securityOptions(spec.Privileges)),
    Sysctls: spec.Sysctls,
    Isolation: spec.Isolation ?? '',
    Memory: MemoryBytes,
    ...(swap !== undefined &&
      swap >= -1 && { MemorySwap: swap === -1 ? swap : integerOf(BigInt(MemoryBytes) + BigInt(swap)) }),
    NanoCpus: NanoCPUs,
    PidsLimit: Pids > 0 ? Pids : null,
    Ulimits: spec.Ulimits ?? [],
    // A cluster volume reaches the container as a bind mount.
    Mounts: container.config.mounts.map((mount) =>
      toMount(mount.type === 'cluster' ? { ...mount, type: 'bind' } : mount),
    ),
    Init: spec.Init,
  };
}

/** SwarmKit turns empty lists into nil. */
function nonEmptyOrNull(list: readonly string[] | undefined): readonly string[] | null {
  return list === undefined || list.length === 0 ? null : list;
}

export function logDriverOf({ container }: LocalContainer): string {
  return container.config.logDriver?.name || 'json-file';
}

/** For a task: its first network if that is a predefined one, otherwise `bridge`. Overlay networks do not count. */
export function networkModeOf(engine: Engine, { task, container }: LocalContainer): string {
  if (task === undefined) return requestedNetworkMode(requestOf(container));
  const [first] = task.networks;
  const name = first === undefined ? '' : networkName(engine, first.networkId);
  return predefinedNetworks.includes(name) ? name : 'bridge';
}

/** `80/tcp` */
export function portKey({ targetPort, protocol }: PortBinding): string {
  return `${targetPort}/${protocol}`;
}

/** Converts SwarmKit's hosts-file line to the daemon's `name:ip`. Aliases are dropped. */
function extraHost(line: string): readonly string[] {
  const [ip, name] = line.split(/\s+/).filter((word) => word !== '');
  return ip === undefined || name === undefined ? [] : [`${name}:${ip}`];
}

function securityOptions(privileges: api.Privileges | undefined): readonly string[] {
  if (privileges === undefined) return [];
  const {
    CredentialSpec: credentials,
    SELinuxContext: selinux,
    Seccomp,
    AppArmor,
    NoNewPrivileges,
  } = privileges;
  const option = (prefix: string, value: string | undefined): readonly string[] =>
    value === undefined || value === '' ? [] : [`${prefix}${value}`];
  return [
    ...option('credentialspec=file://', credentials?.File),
    ...option('credentialspec=registry://', credentials?.Registry),
    ...option('credentialspec=config://', credentials?.Config),
    ...(selinux?.Disable ? ['label=disable'] : []),
    ...option('label=user:', selinux?.User),
    ...option('label=role:', selinux?.Role),
    ...option('label=level:', selinux?.Level),
    ...option('label=type:', selinux?.Type),
    ...(Seccomp?.Mode === 'unconfined' ? ['seccomp=unconfined'] : []),
    ...(Seccomp?.Mode === 'custom' ? [`seccomp=${decodeBase64(Seccomp.Profile ?? '')}`] : []),
    ...(AppArmor?.Mode === 'disabled' ? ['apparmor=unconfined'] : []),
    ...(NoNewPrivileges ? ['no-new-privileges=true'] : []),
  ];
}
