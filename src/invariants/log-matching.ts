// Log matching (paper figure 3; I-6, I-7): logs that agree on the term at an index agree on everything up to it. By induction this follows
// if index and term determine an entry and the term of the entry before it. So it is enough to check each entry once per log, when it
// enters the log.

import type { EntryData } from '../manager/peer.ts';
import type { Entry } from '../raft/index.ts';
import { isSameEntry } from './history.ts';
import type { Invariant } from './invariant.ts';

interface Known {
  readonly entry: Entry<EntryData>;
  readonly termBefore: number;
}

export const logMatching: Invariant = {
  name: 'entries with the same index and term are the same, and so is everything before them',
  watch(hold) {
    /** By index, one for each term. */
    const known = new Map<number, readonly Known[]>();
    return {
      only: { manager: ['last'] },
      manager({ host, manager, now, before }) {
        const { entries, baseIndex, baseTerm } = manager.raft.log;
        // Entries above the commit index may have been replaced since the last event.
        const from = Math.max(before?.committed ?? 0, baseIndex) + 1;
        let termBefore = from === baseIndex + 1 ? baseTerm : (entries[from - baseIndex - 2]?.term ?? 0);
        for (let index = from; index <= now.lastIndex; index++) {
          const entry = entries[index - baseIndex - 1];
          if (entry === undefined) return;
          const { term } = entry;
          hold(entry.index === index, () => `${host} has entry ${entry.index} at ${index}`);
          hold(
            term >= termBefore && term <= now.term,
            () =>
              `${host}, in term ${now.term}, has an entry of term ${term} after one of term ${termBefore}`,
          );
          const rivals = known.get(index) ?? [];
          const other = rivals.find((rival) => rival.entry.term === term);
          if (other === undefined) known.set(index, [...rivals, { entry, termBefore }]);
          else {
            hold(
              isSameEntry(other.entry, entry),
              () => `${host} has another entry at ${index} of term ${term} than there was elsewhere`,
            );
            hold(
              other.termBefore === termBefore,
              () =>
                `before entry ${index} of term ${term} ${host} has one of term ${termBefore}, elsewhere ${other.termBefore}`,
            );
          }
          termBefore = term;
        }
      },
    };
  },
};
