// Single-server changes (thesis 4.1; I-16, I-17): a membership change waits until the previous one is
// committed, and adds or removes one voter. So any majority before a change overlaps any majority after it.

import type { Invariant } from '../harness/invariant.ts';

export const singleServerChanges: Invariant = {
  id: 'membership/single-server-changes',
  name: 'voters are added and removed one at a time, with at most one change uncommitted',
  watch(assert, { history }) {
    let voters: readonly number[] | undefined;
    return {
      only: { manager: ['last'] },
      committed({ index, entry }) {
        const next = history.votersAt(index) ?? [];
        if (voters !== undefined && entry?.kind === 'configuration') {
          const old = voters;
          const changed = [
            ...old.filter((raftId) => !next.includes(raftId)),
            ...next.filter((raftId) => !old.includes(raftId)),
          ];
          assert(changed.length <= 1, () => `entry ${index} changes the members [${changed}] at once`);
          assert(next.length > 0, () => `entry ${index} removes the last member`);
        }
        voters = next;
      },
      manager({ host, manager, now }) {
        const { entries, baseIndex } = manager.raft.log;
        let changes = 0;
        for (let index = Math.max(history.last, baseIndex) + 1; index <= now.lastIndex; index++) {
          if (entries[index - baseIndex - 1]?.kind === 'configuration') changes += 1;
        }
        assert(changes <= 1, () => `the log of ${host} has ${changes} uncommitted membership changes`);
      },
    };
  },
};
