// A manager's durable state on its disk (R-R12 to R-R15): its identity, and a log that begins with the newest
// snapshot, followed by entries and hard states. One file holds the whole log, so that a snapshot and its
// following entries change together (R-R14). This file only writes; round.ts decides when to sync.

import type { Member } from '../model/calls.ts';
import type { Entry, HardState, Ready, Snapshot } from '../raft/index.ts';
import { assert } from '../sim/assert.ts';
import type { ManagerContext } from './context.ts';
import type { EntryData, ManagerRecord, SnapshotData } from './peer.ts';

const identityFile = 'raft/identity';
const logFile = 'raft/log';
export const managerFiles: readonly string[] = [identityFile, logFile];

/** What a manager reads from its disk when it starts. */
export interface StoredManager {
  readonly member: Member;
  readonly snapshot: Snapshot<SnapshotData> | null;
  readonly hardState: HardState | null;
  readonly entries: readonly Entry<EntryData>[];
}

/** Writes the identity of a new member and the beginning of its log (R-R122). */
export function writeIdentity(context: ManagerContext, member: Member, log: readonly ManagerRecord[]): void {
  context.replace(identityFile, [{ kind: 'raft.identity', member }]);
  context.replace(logFile, log);
}

/** Writes the entries first and the hard state second (R-R13). A received snapshot replaces the whole log. */
export function writeRound(context: ManagerContext, round: Ready<EntryData, SnapshotData>): void {
  if (round.snapshot === null && round.hardState === null && round.entries.length === 0) return;
  const records: ManagerRecord[] = [];
  if (round.entries.length > 0) records.push({ kind: 'raft.entries', entries: round.entries });
  if (round.hardState !== null) records.push({ kind: 'raft.hard-state', hardState: round.hardState });
  if (round.snapshot !== null) {
    context.replace(logFile, [{ kind: 'raft.snapshot', snapshot: round.snapshot }, ...records]);
  } else {
    for (const record of records) context.append(logFile, record);
  }
}

/**
 * Writes a snapshot of the manager itself, in place of the entries it covers; `rest` are the saved entries
 * after it (R-R20).
 */
export function writeSnapshot(
  context: ManagerContext,
  snapshot: Snapshot<SnapshotData>,
  rest: readonly Entry<EntryData>[],
  hardState: HardState,
): void {
  context.replace(logFile, [
    { kind: 'raft.snapshot', snapshot },
    { kind: 'raft.entries', entries: rest },
    { kind: 'raft.hard-state', hardState },
  ]);
}

/**
 * Reads the disk at a start (R-R15): a later entry replaces an earlier one with its index and everything
 * after that; the last hard state counts. A torn tail is not among the records. Undefined when no manager has
 * ever written to this disk.
 */
export function readStorage(read: (file: string) => readonly ManagerRecord[]): StoredManager | undefined {
  const identity = read(identityFile)[0];
  if (identity?.kind !== 'raft.identity') return undefined;
  let snapshot: Snapshot<SnapshotData> | null = null;
  let hardState: HardState | null = null;
  const entries: Entry<EntryData>[] = [];
  for (const record of read(logFile)) {
    if (record.kind === 'raft.snapshot') snapshot = record.snapshot;
    else if (record.kind === 'raft.hard-state') hardState = record.hardState;
    else if (record.kind === 'raft.entries') {
      for (const entry of record.entries) {
        const position = entry.index - (snapshot?.index ?? 0) - 1;
        assert(
          position >= 0 && position <= entries.length,
          `the stored log is not contiguous at index ${entry.index}`,
        );
        entries.length = position;
        entries.push(entry);
      }
    }
  }
  return { member: identity.member, snapshot, hardState, entries };
}
