// Tracks each manager's durable state: what it would still have after a crash now (I-15). It is derived from
// the manager's rounds: the term, vote and entries of a round are durable when the round is done, and not
// before.

import type { EntryData, SnapshotData } from '../../manager/peer.ts';
import type { ManagerState } from '../../manager/state.ts';
import { type Ready, termAt } from '../../raft/index.ts';

export interface DurableState {
  readonly term: number;
  readonly vote: number;
  /** The log is saved at least up to this index. */
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** One manager's disk. */
export class DiskTracker {
  #saved: DurableState = { term: 0, vote: 0, lastIndex: 0, lastTerm: 0 };
  #round: Ready<EntryData, SnapshotData> | undefined;

  get saved(): DurableState {
    return this.#saved;
  }

  /** Called when the manager restarts. A round in progress is lost. */
  boot(): void {
    this.#round = undefined;
  }

  /** Whether a round that waits for the disk has started or finished since the last `update`. */
  isStale({ round }: ManagerState): boolean {
    return round !== this.#round;
  }

  /** Called after an event of the manager. */
  update({ raft, round }: ManagerState): void {
    if (round !== this.#round) {
      // The last round seen is done. Any rounds that started and finished since then only raised the commit
      // index, because any other round would have waited for the disk.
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
function savedBy(
  { hardState, snapshot, entries }: Ready<EntryData, SnapshotData>,
  before: DurableState,
): DurableState {
  const { term, vote } = hardState ?? before;
  const last = entries.at(-1) ?? snapshot;
  return { term, vote, lastIndex: last?.index ?? before.lastIndex, lastTerm: last?.term ?? before.lastTerm };
}
