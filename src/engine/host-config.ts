// The `HostConfig` of a task's container, as the daemon derives it from the task (moby:
// daemon/cluster/executor/container/container.go, hostConfig) and fills in defaults (daemon/daemon_unix.go,
// adaptContainerSettings).

import { decodeBase64 } from '../model/base64.ts';
import { integerOf } from '../model/integer.ts';
import type { PortConfig } from '../model/spec.ts';
import { hostConfig } from './api/host-config.ts';
import type * as api from './api.ts';
import { networkName } from './container-networks.ts';
import type { LocalContainer } from './local-containers.ts';
import { predefinedNetworks } from './local-networks.ts';
import type { Engine } from './node.ts';
import { toMap } from './wire/common.ts';
import { toMount } from './wire/container-spec.ts';
import { toTaskSpec } from './wire/service-spec.ts';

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

export function hostConfigOf(engine: Engine, { task, container }: LocalContainer): api.HostConfig {
  const { ContainerSpec: spec = {}, Resources } = toTaskSpec(task.spec);
  const { NanoCPUs = 0, MemoryBytes = 0, Pids = 0 } = Resources?.Limits ?? {};
  const { DNSConfig: dns } = spec;
  return {
    ...hostConfig.zero(),
    LogConfig: { Type: logDriverOf({ task }), Config: toMap(task.logDriver?.options) },
    NetworkMode: networkModeOf(engine, task),
    PortBindings: Object.fromEntries(
      hostPortsOf(task).map((port) => [
        portKey(port),
        [{ HostIp: '', HostPort: port.publishedPort === 0 ? '' : String(port.publishedPort) }],
      ]),
    ),
    RestartPolicy: { Name: 'no', MaximumRetryCount: 0 },
    ConsoleSize: [0, 0],
    CapAdd: nonEmptyOrNull(spec.CapabilityAdd),
    CapDrop: nonEmptyOrNull(spec.CapabilityDrop),
    CgroupnsMode: 'private',
    Dns: nonEmptyOrNull(dns?.Nameservers),
    DnsOptions: nonEmptyOrNull(dns?.Options),
    DnsSearch: nonEmptyOrNull(dns?.Search),
    ExtraHosts: nonEmptyOrNull((spec.Hosts ?? []).flatMap(extraHost)),
    GroupAdd: nonEmptyOrNull(spec.Groups),
    IpcMode: 'private',
    OomScoreAdj: spec.OomScoreAdj ?? 0,
    ReadonlyRootfs: spec.ReadOnly ?? false,
    SecurityOpt: nonEmptyOrNull(securityOptions(spec.Privileges)),
    ShmSize: shmSize,
    Sysctls: spec.Sysctls,
    Runtime: 'runc',
    Isolation: spec.Isolation ?? '',
    Memory: MemoryBytes,
    // The kernel counts memory and swap together.
    MemorySwap: integerOf(BigInt.asIntN(64, BigInt(MemoryBytes) * 2n)),
    NanoCpus: NanoCPUs,
    // cgroup v2 does not support this setting, so the daemon clears it when the container starts.
    OomKillDisable: container.phase === 'created' ? false : null,
    PidsLimit: Pids > 0 ? Pids : null,
    Ulimits: spec.Ulimits ?? [],
    // A cluster volume reaches the container as a bind mount.
    Mounts: container.mounts.map((mount) =>
      toMount(mount.type === 'cluster' ? { ...mount, type: 'bind' } : mount),
    ),
    MaskedPaths: maskedPaths,
    ReadonlyPaths: readonlyPaths,
    Init: spec.Init,
  };
}

/** SwarmKit turns empty lists into nil. */
function nonEmptyOrNull(list: readonly string[] | undefined): readonly string[] | null {
  return list === undefined || list.length === 0 ? null : list;
}

export function logDriverOf({ task }: Pick<LocalContainer, 'task'>): string {
  return task.logDriver?.name || 'json-file';
}

/** The task's first network if it is a predefined one, otherwise `bridge`. Overlay networks do not count. */
export function networkModeOf(engine: Engine, { networks: [first] }: LocalContainer['task']): string {
  const name = first === undefined ? '' : networkName(engine, first.networkId);
  return predefinedNetworks.includes(name) ? name : 'bridge';
}

export function hostPortsOf({ endpoint }: LocalContainer['task']): readonly PortConfig[] {
  return (endpoint?.ports ?? []).filter(({ publishMode }) => publishMode === 'host');
}

/** `80/tcp` */
export function portKey({ targetPort, protocol }: PortConfig): string {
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
