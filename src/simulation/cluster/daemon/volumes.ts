// Storage that outlives containers: named volumes, and host directories for bind mounts. Both belong to the
// engine, so a node that leaves its swarm keeps them. Each holds strings by key.

import type { MountFiles } from '../../agent/mounts.ts';
import { backingOf, cleanPath, type VolumeSettings } from '../../model/volume-options.ts';
import type { Context } from '../../sim/context.ts';
import type { NodeMemory, SwarmTypes } from '../types.ts';
import { backingAt, entriesUnder, holderOf, join, rootOf } from './volume-files.ts';

/** The record of one volume or directory on the disk. */
export interface VolumeRecord {
  readonly kind: 'volume';
  /** A directory is named by its absolute path. */
  readonly name: string;
  readonly entries: ReadonlyArray<readonly [key: string, value: string]>;
  /** Absent for a directory. */
  readonly info?: VolumeInfo;
}

/** The options that a named volume was created with. */
export interface VolumeInfo extends VolumeSettings {
  /** The creation time by the machine's clock, in microseconds. */
  readonly createdAt: number;
}

const prefix = 'volume/';

/** Paths that exist on every Linux machine with Docker, and so do their parents. */
const standardPaths = [
  '/bin /boot /dev/disk /dev/fuse /dev/kmsg /dev/mapper /dev/net/tun /dev/null /dev/shm /dev/urandom /home /lib/modules /media /mnt /opt',
  '/etc/ca-certificates /etc/docker /etc/fstab /etc/group /etc/hostname /etc/hosts /etc/localtime /etc/machine-id /etc/os-release',
  '/etc/passwd /etc/resolv.conf /etc/shadow /etc/ssh /etc/ssl/certs /etc/systemd/system /etc/timezone',
  '/proc/1/mounts /proc/1/ns /proc/cpuinfo /proc/loadavg /proc/meminfo /proc/mounts /proc/net /proc/stat /proc/sys /proc/uptime',
  '/root /run/containerd/containerd.sock /run/docker.sock /run/docker/netns /run/docker/plugins /run/lock /run/systemd /run/udev /run/utmp',
  '/sbin /srv /sys/block /sys/class/net /sys/devices /sys/fs/cgroup /sys/kernel/debug /tmp',
  '/usr/bin/docker /usr/lib /usr/local/bin /usr/sbin /usr/share/ca-certificates /usr/share/zoneinfo /usr/src',
  '/var/cache /var/lib/containerd /var/lib/docker/containers /var/lib/docker/image /var/lib/docker/overlay2 /var/lib/docker/plugins',
  '/var/lib/docker/swarm /var/lib/docker/tmp /var/lib/docker/volumes /var/log/journal /var/spool /var/tmp',
].flatMap((paths) => paths.split(' '));

/** The records of all files whose names begin with `start`. */
export function recordsUnder(context: Context<SwarmTypes>, start: string): readonly SwarmTypes['record'][] {
  const files = context.files().filter((file) => file.startsWith(start));
  return files.flatMap((file) => context.read(file).records);
}

/** All volumes and directories that the disk holds. */
export function readVolumes(context: Context<SwarmTypes>): Map<string, Map<string, string>> {
  const volumes = new Map<string, Map<string, string>>();
  for (const record of recordsUnder(context, prefix)) {
    if (record.kind === 'volume') volumes.set(record.name, new Map(record.entries));
  }
  return volumes;
}

/** Driver, options and labels of the named volumes, from the disk. */
export function readVolumeInfo(context: Context<SwarmTypes>): Map<string, VolumeInfo> {
  const infoByName = new Map<string, VolumeInfo>();
  for (const record of recordsUnder(context, prefix)) {
    if (record.kind === 'volume' && record.info !== undefined) infoByName.set(record.name, record.info);
  }
  return infoByName;
}

/** Creates a volume or directory. An existing one keeps its settings. */
export function ensureVolume(
  context: Context<SwarmTypes>,
  memory: NodeMemory,
  name: string,
  { driver, options, labels }: VolumeSettings,
): void {
  if (memory.volumes.has(name)) return;
  memory.volumeInfo.set(name, { createdAt: context.now(), driver, options, labels });
  saveVolume(context, memory, name, new Map());
}

export function ensureDirectory(context: Context<SwarmTypes>, memory: NodeMemory, path: string): void {
  if (!hasPath(memory, path)) saveVolume(context, memory, path, new Map());
}

/** `docker volume rm`. The caller has checked that no container uses the volume. */
export function removeVolume(context: Context<SwarmTypes>, memory: NodeMemory, name: string): void {
  memory.volumes.delete(name);
  memory.volumeInfo.delete(name);
  context.replace(prefix + name, []);
  syncSoon(context, memory);
}

/**
 * Opens a volume or directory. A local write survives a crash once the disk has synced, a few milliseconds
 * later. A write to a share is durable and visible to all machines at once.
 * @param subpath the directory in it that keys are relative to
 */
export function openFiles(
  context: Context<SwarmTypes>,
  memory: NodeMemory,
  name: string,
  subpath = '',
): MountFiles {
  const backing = backingAt(memory, name);
  const isShared = backing.kind === 'share';
  const directories = isShared ? context.shared : memory.volumes;
  const root = rootOf(name, backing);
  const within = cleanPath(`/${subpath}`).slice(1);
  const entries = (): ReadonlyMap<string, string> => entriesUnder(directories, join(root, within));
  const change = (key: string, value: string | undefined): void => {
    const [directory, heldKey] = holderOf(directories, root, join(within, key));
    const held = directories.get(directory) ?? new Map<string, string>();
    if (value !== undefined) held.set(heldKey, value);
    else if (!held.delete(heldKey)) return;
    if (isShared) directories.set(directory, held);
    else saveVolume(context, memory, directory, held);
  };
  return {
    list: () => [...entries().keys()].sort((a, b) => (a < b ? -1 : 1)),
    read: (key) => entries().get(key),
    write: change,
    delete: (key) => change(key, undefined),
  };
}

/** `lab volume`, or a change made in the machine's shell: writes one file, or deletes it. */
export function writeVolume(
  context: Context<SwarmTypes>,
  memory: NodeMemory,
  name: string,
  key: string,
  value: string | undefined,
): void {
  const files = openFiles(context, memory, name);
  if (value === undefined) files.delete(key);
  else files.write(key, value);
}

/** Whether this file or directory exists, or one below it. A container may have made it in a directory above. */
export function hasPath({ volumes }: Pick<NodeMemory, 'volumes'>, path: string): boolean {
  const plain = resolveSymlink(path.replace(/\/+$/, ''));
  const existing = [...standardPaths, ...[...volumes.keys()].map(resolveSymlink)];
  if (existing.some((each) => each.startsWith('/') && (each === plain || each.startsWith(`${plain}/`))))
    return true;
  return plain.startsWith('/') && entriesUnder(volumes, plain).size > 0;
}

/** `/var/run` is a link to `/run`. */
function resolveSymlink(path: string): string {
  return path.replace(/^\/var\/run(?=\/|$)/, '/run');
}

/** Stores the entries of a volume or directory. The entries of a tmpfs volume never reach the disk. */
function saveVolume(
  context: Context<SwarmTypes>,
  memory: NodeMemory,
  name: string,
  entries: Map<string, string>,
): void {
  memory.volumes.set(name, entries);
  const info = memory.volumeInfo.get(name);
  const durable = info !== undefined && backingOf(info).kind === 'tmpfs' ? [] : [...entries];
  context.replace(prefix + name, [
    { kind: 'volume', name, entries: durable, ...(info !== undefined && { info }) },
  ]);
  syncSoon(context, memory);
}

/** Syncs the disk; writes that come close together share one sync. */
export function syncSoon(context: Context<SwarmTypes>, memory: NodeMemory): void {
  if (memory.saving === 'no') {
    memory.saving = 'once';
    context.sync({ kind: 'node.saved' });
  } else memory.saving = 'again';
}
