// Tracks the files of volumes and host folders: whether they still exist, and where they were copied to. It only reads
// the disks, and the notes (simulation reports) that containers emit about their files.
//
// Most programs are not simulated, so their volumes have no files. Such a volume still represents their data: it counts
// as emptied after `rm -r /data/*`, and as copied once `cp`, `tar` or `docker cp` has read it and written to another.

import { type FilesNote, folderMark } from '../../../simulation/agent/mounts.ts';
import {
  backingAt,
  entriesAt,
  entriesUnder,
  join,
  rootOf,
} from '../../../simulation/cluster/daemon/volume-files.ts';
import type { NodeMemory, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { millisecond } from '../../../simulation/model/duration.ts';
import { isIn, isInitialFile } from '../../../simulation/model/images/known-images.ts';
import { backingOf, cleanPath } from '../../../simulation/model/volume-options.ts';
import { diskContent } from '../../../simulation/sim/disk.ts';
import type { DataMount } from './mounts.ts';
import type { DataAccess } from './observer.ts';

export type DataFate =
  | 'kept'
  /** The data is in no volume, and its container still runs or is frozen. */
  | 'in its container'
  | 'ends with its container'
  | 'volume removed'
  | 'disk erased'
  | 'emptied'
  | 'lost in a crash';

export function isGone(fate: DataFate): boolean {
  return fate !== 'kept' && fate !== 'in its container' && fate !== 'ends with its container';
}

/** A path prefixed with its disk or file server, so that it is unique in the world. */
type Location = string;

/** What a task has found on the disk when it started. */
export interface FoundData {
  /** Identifies the copy of the data. Equal for tasks that see the same files. A recreated volume is a new copy. */
  readonly copy: string;
  /** The volume or host folder. Empty for the container's own files. */
  readonly root: Location;
  /** The path of the data in `root`. */
  readonly folder: string;
  /** The names of the files in `root`, except `initialFiles`. */
  readonly files: readonly string[];
  /** The files that a database creates at its first start. */
  readonly initialFiles: readonly string[];
}

interface Erasure {
  readonly fate: 'emptied' | 'lost in a crash';
  readonly service: string;
  readonly at: number;
  /** The number of events that the world had handled at the time of the erasure. */
  readonly event: number;
  readonly files: readonly Location[];
}

/** Plain data. All times are microseconds of virtual time. */
export interface DiskHistory {
  /** By machine, how often its disk was erased. */
  readonly wipes: Map<string, number>;
  /** The last write to each file. `service` is empty if the writer was not a task. */
  readonly writes: Map<Location, { readonly at: number; readonly service: string }>;
  /** The files that were written to a slow disk. */
  readonly slowWrites: Map<Location, { readonly machine: string; readonly path: string }>;
  /** When a folder without files was first read as a whole. */
  readonly reads: Map<Location, number>;
  /** When a folder was last written as a whole. */
  readonly fills: Map<Location, number>;
  /** The folders whose data is gone, and has not been restored. */
  readonly erasures: Map<Location, Erasure>;
}

/** Longer than a healthy disk takes to sync. A crash counts as a data loss only for writes that are slower. */
const syncTime = 100 * millisecond;

export class Disks {
  readonly #world: SwarmWorld;
  readonly history: DiskHistory;
  /** The first access of each folder with data. */
  readonly #folders = new Map<Location, DataAccess>();
  /** The same accesses, by each location whose removal destroys their data. */
  readonly #destroyed = new Map<Location, Set<DataAccess>>();
  /** Increases whenever data is erased or restored. */
  version = 0;

  constructor(world: SwarmWorld, history?: DiskHistory) {
    this.#world = world;
    this.history = {
      wipes: new Map(history?.wipes),
      writes: new Map(history?.writes),
      slowWrites: new Map(history?.slowWrites),
      reads: new Map(history?.reads),
      fills: new Map(history?.fills),
      erasures: new Map(history?.erasures),
    };
  }

  /** Looks at the data of a container that has just started. */
  find(data: DataMount, taskId: string, machine: string): FoundData {
    const { mount, path, source } = data;
    const copy = this.#copyOf(data, taskId, machine);
    if (mount?.type !== 'volume' && mount?.type !== 'bind')
      return { copy, root: '', folder: '', files: [], initialFiles: [] };
    const entries = source === '' ? [] : [...(this.#entriesOf(machine, source) ?? [])];
    const initialFiles = entries.flatMap((file) => (isInitialFile(...file) ? file[0] : []));
    for (const file of initialFiles) this.#noteIfSlow(machine, source, file);
    return {
      copy,
      root: this.#locate(machine, mount.source, ''),
      folder: cleanPath(`/${mount.volume?.subpath ?? ''}/${path.slice(mount.target.length)}`).slice(1),
      files: entries.flatMap((file) => (isInitialFile(...file) ? [] : file[0])),
      initialFiles,
    };
  }

  /** Starts to track the data of an access, to detect when it is erased. */
  follow(access: DataAccess): void {
    const { root, initialFiles, needsOwnFiles } = access;
    if (root === '') return;
    const folder = folderOf(access);
    const first = this.#folders.get(folder) ?? access;
    this.#folders.set(folder, first);
    const ownFiles = needsOwnFiles ? initialFiles.map((file) => join(root, file)) : [];
    for (const location of [folder, ...ownFiles.filter((file) => isIn(file, folder))].flatMap(withParents))
      this.#destroyed.set(location, (this.#destroyed.get(location) ?? new Set<DataAccess>()).add(first));
  }

  /** Whether the files of an access still exist. A machine that is off keeps its volumes. */
  fateOf(access: DataAccess): DataFate {
    const { source, machine, copy, isShared, task } = access;
    if (source !== '' && !isShared) {
      if (!copy.startsWith(this.#diskOf(machine))) return 'disk erased';
      const isKnown = memoryOf(this.#world, machine) !== undefined;
      if (isKnown && copy !== this.#copyOf(access, task.id, machine)) return 'volume removed';
    }
    const erasure = this.erasureOf(access);
    if (erasure !== undefined || source !== '') return erasure ?? 'kept';
    const container = memoryOf(this.#world, machine)?.daemon.containers.get(task.id);
    return container?.phase === 'running' ? 'in its container' : 'ends with its container';
  }

  /** How the files of an access were lost from a volume or folder that is still there. */
  erasureOf(access: DataAccess): Erasure['fate'] | undefined {
    const erasure = this.history.erasures.get(folderOf(access));
    return erasure !== undefined && erasure.event > access.event ? erasure.fate : undefined;
  }

  /** Whether the user has copied the data of `home` to the place in which another task has started. */
  isCopy(found: DataAccess, home: DataAccess): boolean {
    if (found.source === '') return false;
    const { writes } = this.history;
    const copied = [...found.files, ...found.initialFiles].filter((file) => {
      const write = writes.get(join(found.root, file));
      if (write !== undefined) return write.at >= home.at && write.service !== home.service;
      // In a loaded session the writers of files are unknown, so count any file that `home` did not have.
      return found.files.includes(file) && !home.files.includes(file);
    });
    if (copied.length === 0) return found.files.length === 0 && this.#isFilledFrom(home.root, found.root);
    const originals = this.fateOf(home) === 'kept' ? this.#entriesOf(home.machine, home.source) : undefined;
    return copied.some((file) => originals?.has(file) ?? true);
  }

  /** @param service the service of the task that made the change, if the observer knows it */
  noteFiles(machine: string, { action, source, key, taskId }: FilesNote, service = ''): void {
    const { reads, fills, erasures } = this.history;
    const location = this.#locate(machine, source, key);
    const { now } = this.#world;
    switch (action) {
      case 'write':
        this.#noteWrite(machine, source, key, service);
        return;
      case 'remove':
        this.#noteRemoval(machine, source, key, taskId);
        return;
      case 'remove files': {
        // Ignore removals by a task, because a program may delete the files of jobs that it has finished.
        const files = taskId === '' ? this.#filesIn(machine, source, key) : [];
        if (files.length > 0 && files.every((file) => !file.includes('/', key.length + 1)))
          this.#noteRemoval(machine, source, key, taskId);
        return;
      }
      case 'read folder':
        if (!reads.has(location) && this.#filesIn(machine, source, key).length === 0)
          reads.set(location, now);
        return;
      case 'write folder': {
        fills.set(location, now);
        const erasure = erasures.get(location);
        if (erasure !== undefined && (reads.get(location) ?? now + 1) <= erasure.at) this.#restore(location);
      }
    }
  }

  /** Records that `lab volume` or a machine's shell has written or deleted one file. */
  noteCommand(machine: string, source: string, key: string, isDeletion: boolean): void {
    if (!isDeletion) {
      this.#noteWrite(machine, source, key, '');
      return;
    }
    const location = this.#locate(machine, source, key);
    const write = this.history.writes.get(location);
    this.#noteRemoval(machine, source, key, '');
    // The shell reports each file, so the last deletion empties the folder. Skip folder marks and brief test files.
    if (isMark(key) || (write?.service === '' && this.#world.now - write.at < syncTime)) return;
    for (const first of this.#foldersWith(location))
      if (this.#filesOf(first, machine).length === 0) this.#erase(first, 'emptied', [location]);
  }

  noteWipe(machine: string): void {
    const { wipes } = this.history;
    wipes.set(machine, (wipes.get(machine) ?? 0) + 1);
  }

  noteCrash(host: string): void {
    const { slowWrites } = this.history;
    const written = [...slowWrites].filter(([, { machine }]) => machine === host);
    if (written.length === 0) return;
    const records = diskContent(this.#world.hostOf(host).disk).flatMap(([, all]) => all);
    const survivors = new Map(
      records.flatMap((each) => (each.kind === 'volume' ? [[each.name, new Map(each.entries)]] : [])),
    );
    for (const [location, { path }] of written) {
      slowWrites.delete(location);
      if (entriesUnder(survivors, path).size > 0) continue;
      for (const first of this.#foldersWith(location))
        if (!first.isShared) this.#erase(first, 'lost in a crash', [location]);
    }
  }

  #noteWrite(machine: string, source: string, key: string, service: string): void {
    const { writes, erasures } = this.history;
    const location = this.#locate(machine, source, key);
    writes.set(location, { at: this.#world.now, service });
    this.#noteIfSlow(machine, source, key);
    // Rewriting an erased file restores the data, unless the writer is the service that lost it.
    for (const folder of erasures.size === 0 ? [] : withParents(location)) {
      const erasure = erasures.get(folder);
      if (erasure?.files.includes(location) && erasure.service !== service) this.#restore(folder);
    }
  }

  #noteIfSlow(machine: string, source: string, key: string): void {
    const memory = memoryOf(this.#world, machine);
    const { syncLatency, busyUntil } = this.#world.hostOf(machine).disk;
    if (memory === undefined || Math.max(syncLatency, busyUntil - this.#world.now) <= syncTime) return;
    const path = join(rootOf(source, backingAt(memory, source)), key);
    this.history.slowWrites.set(this.#locate(machine, source, key), { machine, path });
  }

  /** Counts data as lost only if its whole folder or a database's initial file is removed, not any other file. */
  #noteRemoval(machine: string, source: string, key: string, taskId: string): void {
    const { writes, slowWrites, fills } = this.history;
    const location = this.#locate(machine, source, key);
    for (const first of this.#destroyed.get(location) ?? [])
      if (first.task.id !== taskId)
        this.#erase(first, 'emptied', [location, ...this.#filesOf(first, machine)]);
    writes.delete(location);
    fills.delete(location);
    for (const file of slowWrites.keys()) if (isIn(file, location)) slowWrites.delete(file);
  }

  #erase(first: DataAccess, fate: Erasure['fate'], lost: readonly Location[]): void {
    const { erasures } = this.history;
    const { now: at, handled: event } = this.#world;
    const files = [...new Set([...(erasures.get(folderOf(first))?.files ?? []), ...lost])];
    erasures.set(folderOf(first), { fate, service: first.service, at, event, files });
    this.version += 1;
  }

  #restore(folder: Location): void {
    this.history.erasures.delete(folder);
    this.version += 1;
  }

  #isFilledFrom(from: Location, to: Location): boolean {
    const [readAt, filledAt] = [this.history.reads.get(from), this.history.fills.get(to)];
    return readAt !== undefined && filledAt !== undefined && readAt <= filledAt;
  }

  #foldersWith(file: Location): readonly DataAccess[] {
    return withParents(file).flatMap((folder) => this.#folders.get(folder) ?? []);
  }

  /** @param machine a running machine. For data on a file server, it need not be the machine of the access. */
  #filesOf({ mount, root, folder }: DataAccess, machine: string): readonly Location[] {
    return this.#filesIn(machine, mount?.source ?? '', folder).map((file) => join(root, file));
  }

  #filesIn(machine: string, source: string, folder: string): readonly string[] {
    const keys = [...(this.#entriesOf(machine, source)?.keys() ?? [])];
    return keys.filter((key) => (folder === '' || isIn(key, folder)) && !isMark(key));
  }

  /** Undefined while the machine is down. */
  #entriesOf(machine: string, source: string): ReadonlyMap<string, string> | undefined {
    const memory = memoryOf(this.#world, machine);
    return memory && entriesAt(this.#world, memory, source);
  }

  #locate(machine: string, source: string, key: string): Location {
    const info = memoryOf(this.#world, machine)?.volumeInfo.get(source);
    const backing = info === undefined ? ({ kind: 'disk' } as const) : backingOf(info);
    const path = join(rootOf(source, backing), key);
    if (backing.kind === 'share') return path;
    return `${this.#diskOf(machine)}${path.startsWith('/') ? '' : `${info?.createdAt} `}${path}`;
  }

  #copyOf({ path, source, mount, isShared }: DataMount, taskId: string, machine: string): string {
    if (source === '' || mount === undefined) return `${taskId} ${path}`;
    const backing = backingOf(mount);
    if (backing.kind === 'share') return backing.url;
    const name = backing.kind === 'bind' ? backing.path : source;
    const createdAt = memoryOf(this.#world, machine)?.volumeInfo.get(name)?.createdAt;
    return isShared ? name : `${this.#diskOf(machine)}${name} ${createdAt}`;
  }

  #diskOf(machine: string): string {
    return `${machine} ${this.history.wipes.get(machine) ?? 0} `;
  }
}

export function memoryOf(world: SwarmWorld, machine: string): NodeMemory | undefined {
  const state = world.hasHost(machine) ? world.stateOf(machine) : undefined;
  return state?.role === 'node' ? state : undefined;
}

function folderOf({ root, folder }: FoundData): Location {
  return join(root, folder);
}

function withParents(location: Location): readonly Location[] {
  const steps = location.split('/');
  return steps.map((_, i) => steps.slice(0, i + 1).join('/'));
}

function isMark(key: string): boolean {
  return key.endsWith(folderMark);
}
