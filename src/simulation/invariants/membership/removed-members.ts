// A removed Raft ID never comes back: no entry makes it a member again, and no message from it has an effect
// (I-35; R-R11, R-R42).

import type { Invariant } from '../harness/invariant.ts';
import { RaftIdMap } from '../harness/raft-id-map.ts';

export const removedMembers: Invariant = {
  id: 'membership/removed-members',
  name: 'a removed member never becomes a member again, and its messages have no effect',
  watch(assert, { history }) {
    /** By Raft ID, the members that each manager had removed before the event. */
    const removed = new RaftIdMap<ReadonlySet<number>>();
    return {
      committed({ index, entry }) {
        if (entry?.kind !== 'configuration') return;
        for (const { type, id } of entry.change?.operations ?? []) {
          if (type === 'remove') continue;
          assert(!history.removed.has(id), () => `entry ${index} re-adds member ${id}, which was removed`);
        }
      },
      manager({ host, manager, before, message }) {
        const { id } = manager.raft;
        const known = before === undefined ? undefined : removed.get(id);
        assert(
          message === undefined || known === undefined || known.size === 0 || !known.has(message.from),
          () =>
            `${host} processed a message of kind ${message?.kind} from member ${message?.from}, which it has removed`,
        );
        if (known?.size !== manager.removed.size) removed.set(id, new Set(manager.removed));
      },
    };
  },
};
