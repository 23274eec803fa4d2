// The compacted, applied, committed and last indexes of a log are in this order, and the first three never
// decrease (I-4, I-5). After a restart the commit index may be lower than before, because it is written
// without a sync (R-R13), but it is never below the snapshot.

import type { Invariant } from '../harness/invariant.ts';

export const indexOrder: Invariant = {
  id: 'raft/index-order',
  name: 'compacted <= applied <= committed <= last index, and only a restart lowers the commit index',
  watch(assert) {
    return {
      manager({ host, manager, now, before }) {
        const { baseIndex, applied, committed, lastIndex } = now;
        const { receivedSnapshot } = manager.raft.log;
        assert(
          receivedSnapshot !== null || baseIndex <= applied,
          () => `${host} compacted up to ${baseIndex} and applied ${applied}`,
        );
        assert(applied <= committed, () => `${host} applied ${applied} with commit index ${committed}`);
        assert(
          committed <= lastIndex,
          () => `${host} committed ${committed}, but its log ends at ${lastIndex}`,
        );
        if (before === undefined) return;
        assert(now.term >= before.term, () => `the term of ${host} went from ${before.term} to ${now.term}`);
        assert(
          now.term > before.term || before.vote === 0 || now.vote === before.vote,
          () => `the vote of ${host} in term ${now.term} went from ${before.vote} to ${now.vote}`,
        );
        assert(baseIndex >= before.baseIndex, () => `the base index of ${host} went back to ${baseIndex}`);
        assert(applied >= before.applied, () => `the applied index of ${host} went back to ${applied}`);
        assert(committed >= before.committed, () => `the commit index of ${host} went back to ${committed}`);
      },
    };
  },
};
