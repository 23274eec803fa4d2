// The logs of a swarm's managers side by side: which indexes are worth showing, and which entries conflict.

import type { EntryData } from '../../../simulation/manager/peer.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import { type Entry, lastIndex, termAt } from '../../../simulation/raft/index.ts';
import { lastTerm } from '../../../simulation/raft/log.ts';
import { entryAt } from '../events/change-feed.ts';
import { committedThrough } from '../raft/commitment.ts';
import type { EntryMeaning, LogCopy, LogEntryViewModel } from './view-model.ts';

export type DescribeEntry = (entry: Entry<EntryData>) => EntryMeaning;

type Log = ManagerState['raft']['log'];

/** The number of newest indexes that are shown. */
const newest = 40;
/** The indexes that are shown around the first one at which a log differs, relative to it. */
const aroundDifference = [-1, 0, 1, 2];

export class LogTable {
  readonly columns: readonly LogEntryViewModel[];
  /** The most up-to-date log (§5.4.1). A leader's is, from its first entry on. */
  readonly #prevailing: Log | undefined;
  readonly #describe: DescribeEntry;
  readonly #managers: readonly ManagerState[];

  constructor(managers: readonly ManagerState[], describe: DescribeEntry) {
    const logs = managers
      .map(({ raft }) => raft.log)
      .sort((a, b) => lastTerm(b) - lastTerm(a) || lastIndex(b) - lastIndex(a));
    [this.#prevailing] = logs;
    this.#describe = describe;
    this.#managers = managers;
    const end = Math.max(...logs.map(lastIndex));
    const indexes = new Set(Array.from({ length: newest }, (_, i) => end - i));
    for (const log of logs) {
      const first = this.#firstDifference(log);
      for (const offset of aroundDifference) indexes.add(first + offset);
    }
    this.columns = [...indexes]
      .sort((a, b) => a - b)
      .flatMap((index) => {
        const entry = logs.map((log) => entryAt(log, index)).find((each) => each !== undefined);
        return entry === undefined ? [] : [{ index, ...describe(entry) }];
      });
  }

  copiesOf(manager: ManagerState): readonly LogCopy[] {
    const { log } = manager.raft;
    const committed = committedThrough(manager, this.#managers);
    return this.columns.map(({ index }): LogCopy => {
      const entry = entryAt(log, index);
      if (entry === undefined) return { state: index <= log.baseIndex ? 'compacted' : 'absent' };
      const { term } = entry;
      if (this.#conflicts(entry)) return { state: 'conflict', term, ...this.#describe(entry) };
      if (index <= log.committed) return { state: 'committed', term };
      return { state: index <= committed ? 'unconfirmed' : 'uncommitted', term };
    });
  }

  /** The first index that a log lacks, or at which it conflicts. */
  #firstDifference(log: Log): number {
    const uncommitted = log.entries.slice(log.committed - log.baseIndex);
    return uncommitted.find((entry) => this.#conflicts(entry))?.index ?? lastIndex(log) + 1;
  }

  /** An entry beyond the end of the prevailing log conflicts too: it is of an earlier term than that end. */
  #conflicts({ index, term }: Entry<EntryData>): boolean {
    const log = this.#prevailing;
    return log !== undefined && index >= log.baseIndex && termAt(log, index) !== term;
  }
}
