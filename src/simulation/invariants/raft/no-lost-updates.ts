// No update is lost (I-31; R-R199, R-R200): a writer has read the newest version of the record, and no other
// write came in between. A record's version is the index up to which its writer had read (R-R198).

import type { Invariant } from '../harness/invariant.ts';

export const noLostUpdates: Invariant = {
  id: 'raft/no-lost-updates',
  name: 'a writer has read the newest version of the record',
  watch(assert) {
    /** By ID, the index of the entry that wrote the record last. */
    const written = new Map<string, number>();
    return {
      committed({ index, entry, events }) {
        for (const event of events) {
          const { action, kind, id } = event;
          if (action === 'update') {
            const last = written.get(id) ?? 0;
            const { version } = event.after.meta;
            assert(
              entry === undefined || last === index || last <= version,
              () =>
                `entry ${index} writes ${kind} ${id} as read at ${version}, but entry ${last} has written it since`,
            );
          }
          if (action === 'remove') written.delete(id);
          else written.set(id, index);
        }
      },
    };
  },
};
