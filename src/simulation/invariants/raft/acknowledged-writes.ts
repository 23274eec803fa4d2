// A write that was acknowledged as successful is committed by the time the reply arrives (I-29, R-R201).

import type { Invariant } from '../harness/invariant.ts';

export const acknowledgedWrites: Invariant = {
  id: 'raft/acknowledged-writes',
  name: 'a write that was acknowledged as successful is committed',
  watch(assert) {
    /** The IDs of all records that ever existed, except tasks: no call creates a task. */
    const known = new Set<string>();
    return {
      committed({ events }) {
        for (const { action, kind, id } of events) if (action === 'create' && kind !== 'task') known.add(id);
      },
      controlReply(reply, host) {
        if (reply.method !== 'control.done') return;
        const { result } = reply;
        const id = result.kind === 'done' ? result.recordId : undefined;
        assert(
          id === undefined || known.has(id),
          () => `${host} received a success reply for ${id}, but no committed entry creates it`,
        );
      },
    };
  },
};
