// docker stats, docker container stats

import type { ContainerStats } from '../../engine/api/stats.ts';
import type { ContainerSummary } from '../../engine/api.ts';
import { allFibers, type Fiber } from '../../engine/fiber.ts';
import { millisecond } from '../../model/duration.ts';
import { formatFixed } from '../../model/encoding/decimal.ts';
import { type ApiClient, fetchJson, fetchList } from '../client.ts';
import type { Command, Invocation } from '../command-line/command.ts';
import { listFormatFlag } from '../command-line/common-flags.ts';
import { bool } from '../command-line/flag.ts';
import { CommandFailure } from '../failure.ts';
import { objectPath } from '../object-path.ts';
import { binarySize, decimalSize, shortId } from '../output/format.ts';
import { type Listing, printRows } from '../output/listing.ts';

export const containerStats: Command = {
  name: 'stats',
  usage: '[OPTIONS] [CONTAINER...]',
  short: 'Display a live stream of container(s) resource usage statistics',
  aliasesHelp: 'docker container stats, docker stats',
  flags: [
    { name: 'all', shorthand: 'a', kind: bool, usage: 'Show all containers (default shows just running)' },
    listFormatFlag,
    { name: 'no-stream', kind: bool, usage: 'Disable streaming stats and only pull the first result' },
    { name: 'no-trunc', kind: bool, usage: 'Do not truncate output' },
  ],
  run,
};

const refreshInterval = 500 * millisecond;

interface Sample {
  /** The container as the user named it. */
  readonly key: string;
  readonly stats?: ContainerStats;
  /** Why there are no stats. */
  readonly error?: string;
}

function* run({ args, flags, client, host }: Invocation): Fiber<number> {
  const format = {
    text: flags.text('format') || host.config.formats.get('statsFormat') || 'table',
    quiet: false,
  };
  const listing = statsListing(flags.on('no-trunc'));
  for (let isFirst = true; ; isFirst = false) {
    const keys = args.length > 0 ? [...new Set(args)] : yield* listedIds(client, flags.on('all'));
    const samples = yield* allFibers(keys.map((key) => sampleOf(client, key)));
    const errors = samples.flatMap(({ error }) => error ?? []);
    if (isFirst && args.length > 0 && errors.length > 0) throw new CommandFailure(errors.join('\n'));
    yield* host.sleep(refreshInterval, host.interrupted);
    const table = printRows(listing, format, samples);
    if (flags.on('no-stream')) {
      host.out(table);
      return 0;
    }
    host.out(`\u001b[H${table.replaceAll('\n', ' \u001b[K\n')}\u001b[J`);
  }
}

function* listedIds(client: ApiClient, all: boolean): Fiber<readonly string[]> {
  const containers = yield* fetchList<ContainerSummary>(client, '/containers/json', {
    all: all ? '1' : undefined,
  });
  return containers.map(({ Id }) => shortId(Id));
}

function* sampleOf(client: ApiClient, key: string): Fiber<Sample> {
  try {
    const path = `${objectPath('container', key)}/stats`;
    return { key, stats: yield* fetchJson<ContainerStats>(client, path, { stream: '0' }) };
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error;
    return { key, error: error.message };
  }
}

function statsListing(noTrunc: boolean): Listing<Sample> {
  const figure =
    (show: (stats: ContainerStats) => string, missing = '--') =>
    ({ stats }: Sample) =>
      stats === undefined ? missing : show(stats);
  return {
    type: '*container.statsContext',
    fields: [
      ['Container', 'CONTAINER', ({ key }) => key],
      ['Name', 'NAME', figure(({ name = '' }) => name.slice(1))],
      ['ID', 'CONTAINER ID', figure(({ id = '' }) => (noTrunc ? id : shortId(id)), '')],
      ['CPUPerc', 'CPU %', figure(cpuPercent)],
      [
        'MemUsage',
        'MEM USAGE / LIMIT',
        figure((stats) => memoryOf(stats).map(binarySize).join(' / '), '-- / --'),
      ],
      ['MemPerc', 'MEM %', figure((stats) => percentage(...memoryOf(stats)))],
      ['NetIO', 'NET I/O', figure(networkTraffic)],
      ['BlockIO', 'BLOCK I/O', figure(() => '0B / 0B')],
      ['PIDs', 'PIDS', figure(({ pids_stats }) => String(pids_stats.current ?? 0))],
    ],
    table:
      '{{.ID}}\t{{.Name}}\t{{.CPUPerc}}\t{{.MemUsage}}\t{{.MemPerc}}\t{{.NetIO}}\t{{.BlockIO}}\t{{.PIDs}}',
    quiet: '{{.ID}}',
  };
}

/** 100% is one CPU. */
function cpuPercent({ cpu_stats: now, precpu_stats: before }: ContainerStats): string {
  const used = Number(now.cpu_usage.total_usage) - Number(before.cpu_usage.total_usage);
  const passed = Number(now.system_cpu_usage ?? 0) - Number(before.system_cpu_usage ?? 0);
  return percentage(used * Number(now.online_cpus ?? 0), passed);
}

function memoryOf({ memory_stats: { usage = 0, limit = 0 } }: ContainerStats): readonly [number, number] {
  return [Number(usage), Number(limit)];
}

function percentage(part: number, whole: number): string {
  return `${formatFixed(part > 0 && whole > 0 ? (part / whole) * 100 : 0, 2)}%`;
}

function networkTraffic({ networks }: ContainerStats): string {
  const total = (field: 'rx_bytes' | 'tx_bytes'): string =>
    decimalSize(Object.values(networks ?? {}).reduce((sum, each) => sum + Number(each[field]), 0));
  return `${total('rx_bytes')} / ${total('tx_bytes')}`;
}
