// A sample of a container's resource usage. Fields that only Windows or cgroup v1 fill are left out, unless Go encodes
// them anyway.

import { instant, map, optional, slice, struct, type TypeOf, text, uint32, uint64 } from './schema.ts';

const cpuStats = struct('container.CPUStats', {
  cpu_usage: struct('container.CPUUsage', {
    total_usage: uint64,
    usage_in_kernelmode: uint64,
    usage_in_usermode: uint64,
  }),
  system_cpu_usage: optional(uint64),
  online_cpus: optional(uint32),
  throttling_data: struct('container.ThrottlingData', {
    periods: uint64,
    throttled_periods: uint64,
    throttled_time: uint64,
  }),
});

const blockEntries = slice(
  struct('container.BlkioStatEntry', { major: uint64, minor: uint64, op: text, value: uint64 }),
);

export const networkStats = struct('container.NetworkStats', {
  rx_bytes: uint64,
  rx_packets: uint64,
  rx_errors: uint64,
  rx_dropped: uint64,
  tx_bytes: uint64,
  tx_packets: uint64,
  tx_errors: uint64,
  tx_dropped: uint64,
});

export const containerStats = struct('container.StatsResponse', {
  name: optional(text),
  id: optional(text),
  os_type: optional(text),
  read: instant,
  preread: instant,
  pids_stats: struct('container.PidsStats', { current: optional(uint64), limit: optional(uint64) }),
  blkio_stats: struct('container.BlkioStats', {
    io_service_bytes_recursive: blockEntries,
    io_serviced_recursive: blockEntries,
    io_queue_recursive: blockEntries,
    io_service_time_recursive: blockEntries,
    io_wait_time_recursive: blockEntries,
    io_merged_recursive: blockEntries,
    io_time_recursive: blockEntries,
    sectors_recursive: blockEntries,
  }),
  num_procs: uint32,
  storage_stats: struct('container.StorageStats', {}),
  cpu_stats: cpuStats,
  precpu_stats: cpuStats,
  memory_stats: struct('container.MemoryStats', {
    usage: optional(uint64),
    stats: optional(map(uint64)),
    limit: optional(uint64),
  }),
  networks: optional(map(networkStats)),
});

export type ContainerStats = TypeOf<typeof containerStats>;
