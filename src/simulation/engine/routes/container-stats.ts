// `GET /containers/ID/stats`: a container's resource usage under cgroup v2 (moby: daemon/stats.go, stats_unix.go).

import { responseSize, smallPacket } from '../../agent/network/serve.ts';
import { cpuCapacity, readCpuMeter } from '../../agent/usage.ts';
import { second } from '../../model/duration.ts';
import { integerOf } from '../../model/encoding/integer.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { defaultMtu } from '../../model/networking/traffic.ts';
import { readClock } from '../../sim/clock.ts';
import { type ContainerStats, containerStats, networkStats } from '../api/stats.ts';
import { hostConfigOf } from '../containers/host-config.ts';
import { findContainer, isGone, type LocalContainer } from '../containers/local-containers.ts';
import { encodeAs } from '../encoding/json.ts';
import { boolParameter } from '../encoding/query.ts';
import { formatInstant, zeroInstant } from '../encoding/time.ts';
import { invalid } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import type { Stream } from '../http.ts';
import { configOf, type Engine, instantOf, requireWritable, volatileStateOf, waitFor } from '../node.ts';
import { empty, type Reply, type RouteCall, typedJson } from '../route.ts';
import { engineRelease } from '../version.ts';
import { processesOf } from './container-top.ts';

const sampleInterval = second;
/** The memory usage of a container whose image's behaviour profile gives none. */
const defaultMemoryBytes = 4 * 1024 * 1024;

/** The entries of `memory.stat` that the engine passes on. All memory is anonymous and active. */
const memoryEntries = [
  ...[
    'active_anon',
    'active_file',
    'anon',
    'anon_thp',
    'file',
    'file_dirty',
    'file_mapped',
    'file_writeback',
  ],
  ...[
    'inactive_anon',
    'inactive_file',
    'kernel_stack',
    'pgactivate',
    'pgdeactivate',
    'pgfault',
    'pglazyfree',
  ],
  ...['pglazyfreed', 'pgmajfault', 'pgrefill', 'pgscan', 'pgsteal', 'shmem', 'slab', 'slab_reclaimable'],
  ...['slab_unreclaimable', 'sock', 'thp_collapse_alloc', 'thp_fault_alloc', 'unevictable'],
  ...['workingset_activate', 'workingset_nodereclaim', 'workingset_refault'],
];

export function* stats(engine: Engine, { query, version, params: [key = ''] }: RouteCall): Fiber<Reply> {
  const local = findContainer(engine, key);
  const isStream = query.get('stream') === undefined || boolParameter(query, 'stream');
  const isOneShot = !isOlder(version, '1.41') && boolParameter(query, 'one-shot');
  if (isStream && isOneShot) throw invalid('cannot have stream=true and one-shot=true');
  const first = sample(engine, local);
  if (!isStream && (isOneShot || first.read === zeroInstant)) return typedJson(containerStats, first);
  requireWritable(engine);
  if (isStream)
    return { status: 200, type: 'text/plain; charset=utf-8', body: streamOf(engine, local, first) };
  // The first sample only provides the figures that the second is compared with.
  const next = yield* nextSample(engine, local, first, engine.swarm.world.now + sampleInterval);
  return next === undefined ? empty() : typedJson(containerStats, next);
}

/** Streams a sample each second until the container is removed. A slow reader gets one sample for the whole gap. */
function streamOf(engine: Engine, local: LocalContainer, first: ContainerStats): Stream {
  let last: ContainerStats | undefined;
  let dueAt = 0;
  return {
    *next() {
      last = last === undefined ? first : yield* nextSample(engine, local, last, dueAt);
      dueAt = engine.swarm.world.now + sampleInterval;
      return last && new TextEncoder().encode(`${encodeAs(containerStats, last)}\n`);
    },
    isPassive: () => true,
    close: () => {},
  };
}

/** Waits until `dueAt` and takes a sample; undefined if the container is removed first. */
function* nextSample(
  engine: Engine,
  local: LocalContainer,
  last: ContainerStats,
  dueAt: number,
): Fiber<ContainerStats | undefined> {
  const { world } = engine.swarm;
  yield* waitFor(engine, () => isGone(engine, local.container), dueAt);
  yield* waitFor(engine, () => !world.isPaused(engine.host));
  if (isGone(engine, local.container)) return undefined;
  return { ...sample(engine, local), preread: last.read, precpu_stats: last.cpu_stats };
}

function sample(engine: Engine, local: LocalContainer): ContainerStats {
  const { container } = local;
  const { config, behaviour, served = 0 } = container;
  const zero = containerStats.zero();
  const named = {
    ...zero,
    name: `/${config.name}`,
    id: container.id,
    os_type: isOlder(engineRelease(engine).api.newest, '1.52') ? undefined : 'linux',
    read: zeroInstant,
    preread: zeroInstant,
  };
  if (container.phase !== 'running') return named;
  const { world } = engine.swarm;
  const now = readClock(world.hostOf(engine.host).clock, world.now);
  const { description } = configOf(engine);
  const { nanoCpus, memoryBytes } = description.resources;
  const cpus = Math.max(1, Math.floor(nanoCpus / 1e9));
  const capacity = cpuCapacity(volatileStateOf(engine).daemon, container, description);
  const shown = (counter: string, value: number): bigint =>
    BigInt(engine.view.calendar.rescale?.(counter, value) ?? value);
  const meter = readCpuMeter(container, capacity, now);
  const used = integerOf(shown(`${container.id} since ${container.startedAt}`, meter.used));
  const { Memory, PidsLimit, NetworkMode } = hostConfigOf(engine, local);
  const limit = Math.min(Number(Memory) || memoryBytes, memoryBytes);
  const usage = Math.min(behaviour.usage?.memoryBytes ?? defaultMemoryBytes, limit);
  const responseBytes = responseSize(container);
  const eth0 = {
    ...networkStats.zero(),
    rx_bytes: served * smallPacket,
    rx_packets: served,
    tx_bytes: served * responseBytes,
    tx_packets: served * Math.ceil(responseBytes / defaultMtu),
  };
  return {
    ...named,
    read: formatInstant(instantOf(engine, world.now)),
    pids_stats: { current: processesOf(container).length, limit: PidsLimit ?? 2n ** 64n - 1n },
    cpu_stats: {
      ...zero.cpu_stats,
      cpu_usage: { total_usage: used, usage_in_kernelmode: 0, usage_in_usermode: used },
      system_cpu_usage: integerOf(shown(engine.host, Math.max(now, 1)) * BigInt(cpus * 1_000)),
      online_cpus: cpus,
    },
    memory_stats: {
      usage,
      stats: Object.fromEntries(
        memoryEntries.map((name) => [name, name === 'anon' || name === 'active_anon' ? usage : 0]),
      ),
      limit,
    },
    networks: NetworkMode === 'host' || NetworkMode === 'none' ? undefined : { eth0 },
  };
}
