// Log matching (paper figure 3; I-6, I-7): logs that agree on the term at an index agree on everything up to
// it. This follows by induction if index and term determine an entry and the term of the entry before it. So
// it is enough to check each entry once per log, when it is appended.

import type { EntryData } from '../../manager/peer.ts';
import type { Entry } from '../../raft/index.ts';
import { isSameEntry } from '../harness/history.ts';
import type { Invariant } from '../harness/invariant.ts';

interface SeenEntry {
  readonly entry: Entry<EntryData>;
  readonly termBefore: number;
}

export const logMatching: Invariant = {
  id: 'raft/log-matching',
  name: 'a log has no gaps or decreasing terms, and logs that agree on an entry agree on all before it',
  watch(assert) {
    /** By index, the entries seen there, one per term. */
    const seen = new Map<number, readonly SeenEntry[]>();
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
          assert(entry.index === index, () => `${host} has entry ${entry.index} at ${index}`);
          assert(
            term >= termBefore && term <= now.term,
            () =>
              `${host}, in term ${now.term}, has an entry of term ${term} after one of term ${termBefore}`,
          );
          const atIndex = seen.get(index) ?? [];
          const other = atIndex.find((each) => each.entry.term === term);
          if (other === undefined) seen.set(index, [...atIndex, { entry, termBefore }]);
          else {
            assert(
              isSameEntry(other.entry, entry),
              () => `the entry of ${host} at index ${index} and term ${term} differs from one seen earlier`,
            );
            assert(
              other.termBefore === termBefore,
              () =>
                `on ${host}, entry ${index} of term ${term} follows term ${termBefore}, but elsewhere it follows term ${other.termBefore}`,
            );
          }
          termBefore = term;
        }
      },
    };
  },
};
