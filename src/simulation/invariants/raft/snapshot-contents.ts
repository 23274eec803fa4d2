// A snapshot is the state at its index (paper §7; I-22): when it is sent, it has the term of the entry there
// and the members at that time. `storeMatchesLog` checks its records.
// The log keeps some entries before the snapshot (R-R20).

import type { Invariant } from '../harness/invariant.ts';

export const snapshotContents: Invariant = {
  id: 'raft/snapshot-contents',
  name: 'a snapshot contains the state and the members at its index',
  watch(assert, { history }) {
    /** The snapshots already checked, because most are sent to several members. */
    const seen = new WeakSet<object>();
    return {
      only: { message: ['snapshot'], manager: ['applied', 'baseIndex'] },
      manager({ host, manager: { raft, store }, now, before }) {
        const { newestSnapshot, receivedSnapshot } = raft.log;
        if (newestSnapshot === null) return;
        const { index, data } = newestSnapshot;
        assert(
          data.store.version === index,
          () => `the snapshot of ${host} at index ${index} holds the state at ${data.store.version}`,
        );
        if (before === undefined || now.baseIndex === before.baseIndex || receivedSnapshot !== null) return;
        for (const { spec } of store.tables.cluster.values()) {
          assert(
            index - now.baseIndex >= spec.logEntriesForSlowFollowers,
            () => `${host} keeps only ${index - now.baseIndex} entries for slow followers`,
          );
        }
      },
      message(message) {
        if (message.kind !== 'snapshot') return;
        const { index, term, data } = message.snapshot;
        if (seen.has(data)) return;
        seen.add(data);
        const subject = `a snapshot of member ${message.from} at index ${index}`;
        const entry = history.entry(index);
        assert(
          entry === undefined || entry.term === term,
          () => `${subject} has term ${term}, not ${entry?.term}`,
        );
        assert(data.store.version === index, () => `${subject} holds the state at ${data.store.version}`);
        const voters = history.votersAt(index);
        const members = data.members.map(({ raftId }) => raftId).sort((a, b) => a - b);
        assert(
          voters === undefined || `${members}` === `${voters}`,
          () => `${subject} lists the members [${members}] instead of [${voters}]`,
        );
      },
    };
  },
};
