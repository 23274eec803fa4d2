// A host's disk: named files of records, plus the writes that are not synced yet. If only the process dies,
// its writes survive, because the operating system holds them. If the machine crashes, only synced writes
// survive. Records are immutable once written.

import { assert } from './assert.ts';

type DiskWrite<R> =
  | { readonly kind: 'append'; readonly file: string; readonly record: R }
  /**
   * Replaces the whole file atomically: a new file is renamed over the old one. Without records, the file is
   * removed.
   */
  | { readonly kind: 'replace'; readonly file: string; readonly records: readonly R[] };

/** A file as a program finds it at boot. */
export interface DiskFile<R> {
  readonly records: readonly R[];
  /** Whether a crash left a partially written record after the last complete one. */
  readonly torn: boolean;
}

/** Files with their records. */
export type DiskContent<R> = readonly (readonly [file: string, records: readonly R[]])[];

/** Plain data. */
export interface Disk<R> {
  /** What survives a crash. */
  readonly synced: Map<string, { records: R[]; torn: boolean }>;
  /** Writes that are not synced yet, the oldest first. */
  unsynced: DiskWrite<R>[];
  /** For each sync in progress, how many of `unsynced` it covers. Syncs complete in order. */
  syncs: number[];
  /** World time at which the last sync in progress completes. */
  busyUntil: number;
  /** How long a sync takes, microseconds. */
  syncLatency: number;
}

export function createDisk<R>(syncLatency: number): Disk<R> {
  return { synced: new Map(), unsynced: [], syncs: [], busyUntil: 0, syncLatency };
}

function write<R>(files: Map<string, { records: R[]; torn: boolean }>, op: DiskWrite<R>): void {
  if (op.kind === 'replace') {
    if (op.records.length === 0) files.delete(op.file);
    else files.set(op.file, { records: [...op.records], torn: false });
    return;
  }
  const file = files.get(op.file);
  if (file === undefined) files.set(op.file, { records: [op.record], torn: false });
  else {
    file.records.push(op.record);
    file.torn = false;
  }
}

/** Starts a sync, which covers everything written so far. */
export function beginSync<R>(disk: Disk<R>): void {
  disk.syncs.push(disk.unsynced.length);
}

/** Completes the oldest sync in progress. The writes that it covers now survive a crash. */
export function endSync<R>(disk: Disk<R>): void {
  const covered = disk.syncs.shift();
  assert(covered !== undefined, 'a sync ends only after it began');
  for (const op of disk.unsynced.splice(0, covered)) write(disk.synced, op);
  for (let i = 0; i < disk.syncs.length; i++) {
    const later = disk.syncs[i];
    if (later !== undefined) disk.syncs[i] = later - covered;
  }
}

/**
 * Applies a machine crash: unsynced writes are lost. With a torn write, the first `survived` writes are kept,
 * plus a damaged part of the next one.
 */
export function crashDisk<R>(disk: Disk<R>, survived: number | 'none'): void {
  if (survived !== 'none') {
    for (const op of disk.unsynced.slice(0, survived)) write(disk.synced, op);
    const damaged = disk.unsynced[survived];
    // A file is replaced by writing a temporary file and renaming it, so a torn replacement leaves the old
    // file. Only an append leaves a damaged record.
    if (damaged?.kind === 'append') {
      const file = disk.synced.get(damaged.file);
      if (file === undefined) disk.synced.set(damaged.file, { records: [], torn: true });
      else file.torn = true;
    }
  }
  disk.unsynced = [];
  disk.syncs = [];
  disk.busyUntil = 0;
}

/** Applies a process stop: the operating system writes out everything that the process had written. */
export function flushDisk<R>(disk: Disk<R>): void {
  for (const op of disk.unsynced) write(disk.synced, op);
  disk.unsynced = [];
  disk.syncs = [];
}

/** All files as another process on the machine would read them, with the unsynced writes. Sorted by name. */
export function diskContent<R>({ synced, unsynced }: Disk<R>): DiskContent<R> {
  const files = new Map([...synced].map(([name, file]) => [name, { ...file, records: [...file.records] }]));
  for (const op of unsynced) write(files, op);
  return [...files].sort(([a], [b]) => (a < b ? -1 : 1)).map(([name, { records }]) => [name, records]);
}

/** Replaces files durably. A file without records is removed. */
export function replaceFiles<R>(disk: Disk<R>, files: DiskContent<R>): void {
  for (const [file, records] of files) write(disk.synced, { kind: 'replace', file, records });
}

/** The names of the files a booting program finds, sorted. */
export function fileNames<R>(disk: Disk<R>): string[] {
  return [...disk.synced.keys()].sort((a, b) => (a < b ? -1 : 1));
}

/** A copy of a file's synced content, which later writes do not change. */
export function readFile<R>(disk: Disk<R>, name: string): DiskFile<R> {
  const file = disk.synced.get(name);
  return file === undefined ? { records: [], torn: false } : { records: [...file.records], torn: file.torn };
}
