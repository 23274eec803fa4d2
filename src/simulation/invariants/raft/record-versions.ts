// A record's version is the commit index at the start of the transaction that wrote it (R-R198). It increases
// with every change, and is below the index of the entry that carries the change (I-30).

import type { Invariant } from '../harness/invariant.ts';

export const recordVersions: Invariant = {
  id: 'raft/record-versions',
  name: "a record's version increases with every change, and is below the index of the entry that makes the change",
  watch(assert) {
    return {
      committed({ index, events }) {
        for (const event of events) {
          if (event.action === 'remove') continue;
          const { kind, id, after } = event;
          const { version } = after.meta;
          assert(version < index, () => `entry ${index} gives ${kind} ${id} version ${version}`);
          if (event.action === 'update' && event.before !== after) {
            const old = event.before.meta.version;
            // One transaction may write a record several times, always with the same version.
            assert(
              version > old || (version === old && events.find((first) => first.id === id) !== event),
              () => `entry ${index} takes ${kind} ${id} from version ${old} to ${version}`,
            );
          }
        }
      },
    };
  },
};
