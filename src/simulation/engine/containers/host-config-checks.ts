// The daemon's checks of a container's host settings, on Linux with cgroup v2 and systemd (moby: runconfig,
// daemon/container.go and daemon/daemon_unix.go).

import { memoryLimitError, minMemoryBytes, privilegesError } from '../../agent/validate-config.ts';
import { quote } from '../../model/encoding/quote.ts';
import type { ContainerUpdateRequest } from '../api/host-config.ts';
import type * as api from '../api.ts';
import { configOf, type Engine } from '../node.ts';
import { numberOf } from '../wire/exact.ts';

type Checks = readonly (readonly [isViolated: boolean, message: string])[];

function firstViolated(checks: Checks): string | undefined {
  return checks.find(([isViolated]) => isViolated)?.[1];
}

/** Why the daemon does not create a container with these settings; undefined if it does. */
export function hostConfigError(engine: Engine, host: api.HostConfig): string | undefined {
  const { Isolation, CpuShares, IpcMode, CgroupParent, CgroupnsMode } = host;
  const qos = (what: string): string =>
    `invalid option: QoS maximum ${what} configuration is not supported on linux`;
  const checks: Checks = [
    [!/^(?:default)?$/i.test(Isolation), `invalid isolation (${Isolation}): linux only supports 'default'`],
    [host.IOMaximumBandwidth !== 0, qos('bandwidth')],
    [host.IOMaximumIOps !== 0, qos('IOPs')],
    [
      host.CpuRealtimePeriod !== 0 || host.CpuRealtimeRuntime !== 0,
      'kernel does not support CPU real-time scheduler',
    ],
    [CpuShares < 0, `invalid CPU shares (${CpuShares}): value must be a positive integer`],
    [
      Object.hasOwn(host.Annotations ?? {}, ''),
      'invalid Annotations: the empty string is not permitted as an annotation key',
    ],
    [
      host.Memory === 0 && host.MemorySwap > 0,
      'You should always set the Memory limit when using Memoryswap limit, see usage',
    ],
    [!['', 'none', 'private', 'shareable', 'host'].includes(IpcMode), `invalid IPC mode: ${IpcMode}`],
    [host.ShmSize < 0, 'SHM size can not be less than 0'],
    [
      CgroupParent !== '' && !/.\.slice$/.test(CgroupParent),
      'cgroup-parent for systemd cgroup should be a valid slice named as "xxx.slice"',
    ],
    [!['', 'private', 'host'].includes(CgroupnsMode), `invalid cgroup namespace mode: ${CgroupnsMode}`],
  ];
  return (
    firstViolated(checks) ??
    privilegesError(host.CapAdd ?? [], host.CapDrop ?? [], numberOf(host.OomScoreAdj)) ??
    limitsError(engine, host) ??
    machineError(engine, host) ??
    host.SecurityOpt?.map(securityOptionError).find((error) => error !== undefined)
  );
}

/** Why the daemon rejects these limits, for a new container or in an update. */
export function limitsError(engine: Engine, limits: ContainerUpdateRequest): string | undefined {
  const { Memory, MemorySwap, MemoryReservation, NanoCpus, CpuPeriod, CpuQuota, BlkioWeight } = limits;
  const { nanoCpus } = configOf(engine).description.resources;
  const cpus = Math.floor(nanoCpus / 1e9);
  const checks: Checks = [
    [
      Memory > 0 && MemorySwap > 0 && MemorySwap < Memory,
      'Minimum memoryswap limit should be larger than memory limit, see usage',
    ],
    [
      MemoryReservation > 0 && MemoryReservation < minMemoryBytes,
      'Minimum memory reservation allowed is 6MB',
    ],
    [
      Memory > 0 && Memory < MemoryReservation,
      'Minimum memory limit can not be less than memory reservation limit, see usage',
    ],
    [NanoCpus > 0 && CpuPeriod > 0, 'Conflicting options: Nano CPUs and CPU Period cannot both be set'],
    [NanoCpus > 0 && CpuQuota > 0, 'Conflicting options: Nano CPUs and CPU Quota cannot both be set'],
    [
      NanoCpus < 0 || NanoCpus > nanoCpus,
      `range of CPUs is from 0.01 to ${cpus}.00, as there are only ${cpus} CPUs available`,
    ],
    [
      CpuPeriod !== 0 && (CpuPeriod < 1_000 || CpuPeriod > 1_000_000),
      'CPU cfs period can not be less than 1ms (i.e. 1000) or larger than 1s (i.e. 1000000)',
    ],
    [CpuQuota > 0 && CpuQuota < 1_000, 'CPU cfs quota can not be less than 1ms (i.e. 1000)'],
    [
      BlkioWeight > 0 && (BlkioWeight < 10 || BlkioWeight > 1_000),
      'Range of blkio weight is from 10 to 1000',
    ],
    [
      limits.IOMaximumBandwidth !== 0 || limits.IOMaximumIOps !== 0,
      'Invalid QoS settings: linux does not support Maximum IO Bandwidth or Maximum IO IOps',
    ],
  ];
  return (
    memoryLimitError(numberOf(Memory)) ??
    firstViolated(checks) ??
    cpusetError(limits.CpusetCpus, cpus, 'cpus', 'CPUs') ??
    cpusetError(limits.CpusetMems, 1, 'mems', 'memory nodes')
  );
}

/** @param count how many the machine has */
function cpusetError(list: string, count: number, field: string, what: string): string | undefined {
  if (list === '') return undefined;
  if (!/^\d+(?:-\d+)?(?:,\d+(?:-\d+)?)*$/.test(list))
    return `Invalid value ${list} for cpuset ${field}: invalid format: ${list}`;
  return list.split(/[,-]/).some((number) => Number(number) >= count)
    ? `Requested ${what} are not available - requested ${list}, available: ${count === 1 ? '0' : `0-${count - 1}`}`
    : undefined;
}

/** Why this machine cannot run the container; undefined if it can. */
function machineError(engine: Engine, { Runtime = '', LogConfig }: api.HostConfig): string | undefined {
  const { plugins } = configOf(engine).description;
  if (!['', 'runc', 'io.containerd.runc.v2'].includes(Runtime))
    return `unknown or invalid runtime name: ${Runtime}`;
  const { Type: driver } = LogConfig;
  if (['', 'none'].includes(driver) || plugins.some(({ type, name }) => type === 'Log' && name === driver))
    return undefined;
  return `error looking up logging plugin ${driver}: plugin ${quote(driver)} not found`;
}

const validSecurityOption =
  /^(?:disable$|(?:label|apparmor|seccomp)[=:]|(?:no-new-privileges|writable-cgroups)(?:[=:](?:[01tf]|true|false))?$)/i;

function securityOptionError(option: string): string | undefined {
  if (validSecurityOption.test(option)) return undefined;
  return `invalid --security-opt ${/[=:]/.test(option) ? 2 : 1}: ${quote(option)}`;
}

/** The daemon's warnings about limits that it discards. Inspecting the container does not show them. */
export function discardedLimitWarnings(limits: ContainerUpdateRequest): readonly string[] {
  const unsupported = (what: string, discarded: string): string =>
    `Your kernel does not support ${what} capabilities or the cgroup is not mounted. ${discarded} discarded.`;
  const checks: Checks = [
    [(limits.MemorySwappiness ?? -1) !== -1, unsupported('memory swappiness', 'Memory swappiness')],
    [(limits.KernelMemory ?? 0) > 0, unsupported('kernel memory limit', 'Limitation')],
    [
      limits.OomKillDisable === true,
      'Your kernel does not support OomKillDisable. OomKillDisable discarded.',
    ],
    [limits.CpuPercent > 0, 'linux does not support CPU percent. Percent discarded.'],
  ];
  return checks.flatMap(([applies, warning]) => (applies ? [warning] : []));
}
