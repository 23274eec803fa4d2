// A removed Raft ID never comes back: no entry makes it a member again, and no message from it has an effect (I-35; R-R11, R-R42).

import { ByRaftId } from './by-raft-id.ts';
import type { Invariant } from './invariant.ts';

export const removedMembersStayOut: Invariant = {
  name: 'who was removed is never a member again, and is not listened to',
  watch(hold, { history }) {
    /** By Raft ID, the members that each manager had removed before the event. */
    const removed = new ByRaftId<ReadonlySet<number>>();
    return {
      committed({ index, entry }) {
        if (entry?.kind !== 'configuration') return;
        for (const { type, id } of entry.change?.operations ?? []) {
          if (type === 'remove') continue;
          hold(!history.removed.has(id), () => `entry ${index} brings back member ${id}, which was removed`);
        }
      },
      manager({ host, manager, before, message }) {
        const { id } = manager.raft;
        const known = before === undefined ? undefined : removed.get(id);
        hold(
          message === undefined || known === undefined || known.size === 0 || !known.has(message.from),
          () =>
            `${host} took in a message of kind ${message?.kind} of member ${message?.from}, which it has removed`,
        );
        if (known?.size !== manager.removed.size) removed.set(id, new Set(manager.removed));
      },
    };
  },
};
