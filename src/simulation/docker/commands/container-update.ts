// docker update, docker container update

import { type ContainerUpdateRequest, containerUpdateRequest } from '../../engine/api/host-config.ts';
import { send } from '../client.ts';
import { atLeast, type Command } from '../command-line/command.ts';
import { type Flag, int, string, uint16 } from '../command-line/flag.ts';
import type { Flags } from '../command-line/flags.ts';
import { parseRestartPolicy } from '../container/create-request.ts';
import { parseSwap, swapBytes } from '../container/flags.ts';
import { CommandFailure } from '../failure.ts';
import { forEach } from '../for-each.ts';
import { objectPath } from '../object-path.ts';
import { bytes, decimal } from '../service/flag-types.ts';
import { parseCpus } from '../service/numbers.ts';

const updateFlags: readonly Flag[] = [
  {
    name: 'blkio-weight',
    kind: uint16,
    usage: 'Block IO (relative weight), between 10 and 1000, or 0 to disable (default 0)',
  },
  { name: 'cpu-period', kind: int, usage: 'Limit CPU CFS (Completely Fair Scheduler) period' },
  { name: 'cpu-quota', kind: int, usage: 'Limit CPU CFS (Completely Fair Scheduler) quota' },
  {
    name: 'cpu-rt-period',
    kind: int,
    usage: 'Limit the CPU real-time period in microseconds',
    version: '1.25',
  },
  {
    name: 'cpu-rt-runtime',
    kind: int,
    usage: 'Limit the CPU real-time runtime in microseconds',
    version: '1.25',
  },
  { name: 'cpu-shares', shorthand: 'c', kind: int, usage: 'CPU shares (relative weight)' },
  { name: 'cpus', kind: decimal, usage: 'Number of CPUs', version: '1.29' },
  { name: 'cpuset-cpus', kind: string, usage: 'CPUs in which to allow execution (0-3, 0,1)' },
  { name: 'cpuset-mems', kind: string, usage: 'MEMs in which to allow execution (0-3, 0,1)' },
  { name: 'kernel-memory', kind: bytes, usage: 'Kernel memory limit (deprecated)', hidden: true },
  { name: 'memory', shorthand: 'm', kind: bytes, usage: 'Memory limit' },
  { name: 'memory-reservation', kind: bytes, usage: 'Memory soft limit' },
  {
    name: 'memory-swap',
    kind: swapBytes,
    usage: 'Swap limit equal to memory plus swap: -1 to enable unlimited swap',
  },
  {
    name: 'pids-limit',
    kind: int,
    usage: 'Tune container pids limit (set -1 for unlimited)',
    version: '1.40',
  },
  { name: 'restart', kind: string, usage: 'Restart policy to apply when a container exits' },
];

export const containerUpdate: Command = {
  name: 'update',
  usage: '[OPTIONS] CONTAINER [CONTAINER...]',
  short: 'Update configuration of one or more containers',
  aliasesHelp: 'docker container update, docker update',
  arity: atLeast(1),
  flags: updateFlags,
  run: ({ args, flags, client, host }) => {
    if (!updateFlags.some(({ name }) => flags.changed(name)))
      throw new CommandFailure('you must provide one or more flags when using this command');
    const body = configOf(flags);
    return forEach(args, host, (container) =>
      send(client, { method: 'POST', path: `${objectPath('container', container)}/update`, body }),
    );
  },
};

function configOf(flags: Flags): ContainerUpdateRequest {
  const size = (name: string): number => (flags.changed(name) ? parseSwap(flags.text(name)) : 0);
  return {
    ...containerUpdateRequest.zero(),
    BlkioWeight: flags.integer('blkio-weight'),
    CpuPeriod: flags.integer('cpu-period'),
    CpuQuota: flags.integer('cpu-quota'),
    CpuRealtimePeriod: flags.integer('cpu-rt-period'),
    CpuRealtimeRuntime: flags.integer('cpu-rt-runtime'),
    CpuShares: flags.integer('cpu-shares'),
    NanoCpus: flags.changed('cpus') ? parseCpus(flags.text('cpus')) : 0,
    CpusetCpus: flags.text('cpuset-cpus'),
    CpusetMems: flags.text('cpuset-mems'),
    Memory: size('memory'),
    MemoryReservation: size('memory-reservation'),
    MemorySwap: size('memory-swap'),
    PidsLimit: flags.integer('pids-limit') || null,
    RestartPolicy: parseRestartPolicy(flags.text('restart')),
  };
}
