// The flags of `docker run` and `docker create` that are not simulated. Help lists them, and using one fails.

import { ParseFailure } from '../../model/failure.ts';
import { bool, type Flag, int, list, map, string, text, uint } from '../command-line/flag.ts';
import type { Flags } from '../command-line/flags.ts';
import { type DockerHost, omit } from '../process.ts';
import { bytes } from '../service/flag-types.ts';

export const unsupportedFlags: readonly Flag[] = [
  {
    name: 'annotation',
    kind: map,
    usage: 'Add an annotation to the container (passed through to the OCI runtime)',
    defaultValue: 'map[]',
    version: '1.43',
  },
  {
    name: 'blkio-weight',
    kind: text('uint16'),
    usage: 'Block IO (relative weight), between 10 and 1000, or 0 to disable (default 0)',
  },
  {
    name: 'blkio-weight-device',
    kind: list,
    usage: 'Block IO weight (relative device weight)',
    defaultValue: '[]',
  },
  { name: 'cgroup-parent', kind: string, usage: 'Optional parent cgroup for the container' },
  {
    name: 'cgroupns',
    kind: string,
    usage:
      "Cgroup namespace to use (host|private)\n'host':    Run the container in the Docker host's cgroup namespace\n'private': Run the container in its own private cgroup namespace\n'':        Use the cgroup namespace as configured by the\n           default-cgroupns-mode option on the daemon (default)",
    version: '1.41',
  },
  { name: 'cidfile', kind: string, usage: 'Write the container ID to the file' },
  { name: 'cpu-count', kind: int, usage: 'CPU count (Windows only)', osType: 'windows' },
  { name: 'cpu-percent', kind: int, usage: 'CPU percent (Windows only)', osType: 'windows' },
  { name: 'cpu-period', kind: int, usage: 'Limit CPU CFS (Completely Fair Scheduler) period' },
  { name: 'cpu-quota', kind: int, usage: 'Limit CPU CFS (Completely Fair Scheduler) quota' },
  { name: 'cpu-rt-period', kind: int, usage: 'Limit CPU real-time period in microseconds', version: '1.25' },
  {
    name: 'cpu-rt-runtime',
    kind: int,
    usage: 'Limit CPU real-time runtime in microseconds',
    version: '1.25',
  },
  { name: 'cpuset-cpus', kind: string, usage: 'CPUs in which to allow execution (0-3, 0,1)' },
  { name: 'cpuset-mems', kind: string, usage: 'MEMs in which to allow execution (0-3, 0,1)' },
  { name: 'device', kind: list, usage: 'Add a host device to the container' },
  { name: 'device-cgroup-rule', kind: list, usage: 'Add a rule to the cgroup allowed devices list' },
  {
    name: 'device-read-bps',
    kind: list,
    usage: 'Limit read rate (bytes per second) from a device',
    defaultValue: '[]',
  },
  {
    name: 'device-read-iops',
    kind: list,
    usage: 'Limit read rate (IO per second) from a device',
    defaultValue: '[]',
  },
  {
    name: 'device-write-bps',
    kind: list,
    usage: 'Limit write rate (bytes per second) to a device',
    defaultValue: '[]',
  },
  {
    name: 'device-write-iops',
    kind: list,
    usage: 'Limit write rate (IO per second) to a device',
    defaultValue: '[]',
  },
  {
    name: 'gpus',
    kind: text('gpu-request'),
    usage: "GPU devices to add to the container ('all' to pass all GPUs)",
    version: '1.40',
  },
  {
    name: 'io-maxbandwidth',
    kind: bytes,
    usage: 'Maximum IO bandwidth limit for the system drive (Windows only)',
    osType: 'windows',
  },
  {
    name: 'io-maxiops',
    kind: uint,
    usage: 'Maximum IOps limit for the system drive (Windows only)',
    osType: 'windows',
  },
  { name: 'ip6', kind: string, usage: 'IPv6 address (e.g., 2001:db8::33)' },
  { name: 'ipc', kind: string, usage: 'IPC mode to use' },
  { name: 'isolation', kind: string, usage: 'Container isolation technology' },
  { name: 'kernel-memory', kind: bytes, usage: 'Kernel memory limit' },
  { name: 'link', kind: list, usage: 'Add link to another container' },
  { name: 'link-local-ip', kind: list, usage: 'Container IPv4/IPv6 link-local addresses' },

  {
    name: 'memory-swappiness',
    kind: int,
    usage: 'Tune container memory swappiness (0 to 100)',
    defaultValue: '-1',
  },
  { name: 'oom-kill-disable', kind: bool, usage: 'Disable OOM Killer' },
  { name: 'pid', kind: string, usage: 'PID namespace to use' },
  { name: 'runtime', kind: string, usage: 'Runtime to use for this container' },
  { name: 'security-opt', kind: list, usage: 'Security Options' },
  { name: 'storage-opt', kind: list, usage: 'Storage driver options for the container' },
  { name: 'use-api-socket', kind: bool, usage: 'Bind mount Docker API socket and required auth' },
  { name: 'userns', kind: string, usage: 'User namespace to use' },
  { name: 'uts', kind: string, usage: 'UTS namespace to use' },
];

/** @throws ParseFailure naming the first such flag that was given */
export function rejectUnsupportedFlags(flags: Flags, host: DockerHost): void {
  const given = flags.given.find((name) => unsupportedFlags.some((flag) => flag.name === name));
  if (given !== undefined)
    throw new ParseFailure(omit(host, `--${given} is not simulated`, 'run the command without it'));
}
