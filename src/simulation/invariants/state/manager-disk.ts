// What a manager regards as saved is on its disk (R-R12 to R-R15): whenever no round waits for a sync, the
// synced log file has its term, its vote and its entries, and a restart would find its commit index and its
// newest snapshot. The file is read here without the manager's own code.

import type { SwarmTypes } from '../../cluster/types.ts';
import type { EntryData } from '../../manager/peer.ts';
import type { ManagerState } from '../../manager/state.ts';
import { equalData } from '../../model/equal.ts';
import { type Entry, type HardState, lastIndex } from '../../raft/index.ts';
import type { Disk } from '../../sim/disk.ts';
import type { Invariant } from '../harness/invariant.ts';

type DiskRecord = SwarmTypes['record'];

const logFile = 'raft/log';

/** The content of a log file, read incrementally. */
class LogFile {
  readonly records: readonly DiskRecord[];
  hardState: HardState = { term: 0, vote: 0, commit: 0 };
  snapshotIndex = 0;
  lastIndex = 0;
  /** The entries that were read since this map was last cleared, by index. */
  readonly entries = new Map<number, Entry<EntryData>>();
  #read = 0;

  constructor(records: readonly DiskRecord[]) {
    this.records = records;
  }

  readOn(): void {
    for (; this.#read < this.records.length; this.#read++) {
      const record = this.records[this.#read];
      if (record?.kind === 'raft.hard-state') this.hardState = record.hardState;
      else if (record?.kind === 'raft.snapshot') {
        this.snapshotIndex = record.snapshot.index;
        this.lastIndex = record.snapshot.index;
      } else if (record?.kind === 'raft.entries') {
        for (const entry of record.entries) this.entries.set(entry.index, entry);
        this.lastIndex = record.entries.at(-1)?.index ?? this.lastIndex;
      }
    }
  }
}

export const managerDisk: Invariant = {
  id: 'state/manager-disk',
  name: "a manager's synced log file has its term, vote and entries whenever no round waits for the disk",
  watch(assert, { world }) {
    const files = new WeakMap<ManagerState, LogFile>();
    /** The managers whose Raft state has changed since their last check. */
    const changed = new Set<ManagerState>();
    return {
      only: { manager: ['term', 'vote', 'committed', 'last'] },
      manager({ manager }) {
        changed.add(manager);
      },
      tick(manager, host) {
        if (manager.round !== undefined || !changed.delete(manager) || manager.raft.term === 0) return;
        const disk = world.diskStateOf(host);
        const records = disk.synced.get(logFile)?.records ?? [];
        const known = files.get(manager);
        const file = known?.records === records ? known : new LogFile(records);
        files.set(manager, file);
        file.readOn();
        const wrong = findUnsynced(manager, file) ?? findUnwritten(manager, file, disk);
        assert(wrong === undefined, () => `the disk of ${host} has ${wrong}`);
        file.entries.clear();
        const [identity] = disk.synced.get('raft/identity')?.records ?? [];
        assert(
          identity?.kind === 'raft.identity' && identity.member.raftId === manager.raft.id,
          () => `the disk of ${host} lacks its Raft ID`,
        );
      },
    };
  },
};

function findUnsynced({ raft: { term, vote, log } }: ManagerState, file: LogFile): string | undefined {
  const { hardState } = file;
  if (hardState.term !== term || hardState.vote !== vote)
    return `term ${hardState.term} and vote ${hardState.vote}, not ${term} and ${vote}`;
  if (file.lastIndex !== lastIndex(log)) return `entries up to ${file.lastIndex}, not ${lastIndex(log)}`;
  for (const [index, entry] of file.entries) {
    const expected = log.entries[index - log.baseIndex - 1];
    if (expected !== undefined && !equalData(expected, entry)) return `a different entry ${index}`;
  }
  return undefined;
}

/** The commit index and the manager's own snapshots are written without a sync (R-R13). */
function findUnwritten(
  { raft: { log } }: ManagerState,
  file: LogFile,
  disk: Disk<DiskRecord>,
): string | undefined {
  let { snapshotIndex } = file;
  let { commit } = file.hardState;
  for (const write of disk.unsynced) {
    if (write.file !== logFile) continue;
    for (const record of write.kind === 'append' ? [write.record] : write.records) {
      if (record.kind === 'raft.hard-state') commit = record.hardState.commit;
      else if (record.kind === 'raft.snapshot') snapshotIndex = record.snapshot.index;
    }
  }
  if (commit !== log.committed) return `commit index ${commit}, not ${log.committed}`;
  const expected = log.newestSnapshot?.index ?? 0;
  return snapshotIndex === expected ? undefined : `a snapshot at ${snapshotIndex}, not ${expected}`;
}
