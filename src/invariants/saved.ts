// What is safe on the disks of the managers: the promises that a manager would still have after a crash now (I-15). This is learned from
// the managers' rounds: the term, vote and entries of a round are durable when the round is done, and not before.

import type { EntryData, SnapshotData } from '../manager/peer.ts';
import type { ManagerState } from '../manager/state.ts';
import { type Ready, termAt } from '../raft/index.ts';

export interface Saved {
  readonly term: number;
  readonly vote: number;
  /** The log is saved at least up to this index. */
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** One manager's disk. */
export class Disk {
  #saved: Saved = { term: 0, vote: 0, lastIndex: 0, lastTerm: 0 };
  #round: Ready<EntryData, SnapshotData> | undefined;

  get saved(): Saved {
    return this.#saved;
  }

  /** The manager has restarted. A round that was under way is lost. */
  boot(): void {
    this.#round = undefined;
  }

  /** Whether a round has begun or ended that waits for the disk. */
  isBehind({ round }: ManagerState): boolean {
    return round !== this.#round;
  }

  /** After an event of the manager. */
  follow({ raft, round }: ManagerState): void {
    if (round !== this.#round) {
      // The round that was seen last is done. Any rounds that began and ended since then only raised the commit index, because others would
      // have waited for the disk.
      if (this.#round !== undefined) this.#saved = savedBy(this.#round, this.#saved);
      this.#round = round;
    }
    if (round === undefined || round.hardState === null) {
      const { term, vote } = raft.handedOut;
      if (term !== this.#saved.term || vote !== this.#saved.vote)
        this.#saved = { ...this.#saved, term, vote };
    }
    if (round !== undefined && round.snapshot !== null) return;
    const lastIndex = (round?.entries[0]?.index ?? raft.log.saving + 1) - 1;
    const lastTerm = termAt(raft.log, lastIndex);
    if (lastIndex !== this.#saved.lastIndex || lastTerm !== this.#saved.lastTerm) {
      this.#saved = { ...this.#saved, lastIndex, lastTerm };
    }
  }
}

/** What is on the disk once this round is done. */
function savedBy({ hardState, snapshot, entries }: Ready<EntryData, SnapshotData>, before: Saved): Saved {
  const { term, vote } = hardState ?? before;
  const last = entries.at(-1) ?? snapshot;
  return { term, vote, lastIndex: last?.index ?? before.lastIndex, lastTerm: last?.term ?? before.lastTerm };
}
