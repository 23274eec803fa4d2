// State machine safety for the log (paper figure 3; I-9): an index is never committed with two different
// entries.

import { isSameEntry } from '../harness/history.ts';
import type { Invariant } from '../harness/invariant.ts';

export const commitAgreement: Invariant = {
  id: 'raft/commit-agreement',
  name: 'an index is committed with the same entry everywhere',
  watch(assert, { history }) {
    return {
      only: { manager: ['committed'] },
      manager({ host, manager, now, before }) {
        const { entries, baseIndex } = manager.raft.log;
        const from = Math.max(before?.committed ?? 0, baseIndex) + 1;
        for (let index = from; index <= now.committed; index++) {
          const entry = entries[index - baseIndex - 1];
          const agreed = history.entry(index);
          if (entry === undefined || agreed === undefined) continue;
          assert(
            isSameEntry(agreed.entry, entry),
            () =>
              `${host} committed entry ${index} of term ${entry.term}; it was committed with term ${agreed.term} before`,
          );
        }
      },
    };
  },
};
