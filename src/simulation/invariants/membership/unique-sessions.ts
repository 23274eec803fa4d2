// A node has one session with a dispatcher, and a session ID that was replaced is never valid again (I-45;
// R-R161, R-R164).

import type { NodeSession } from '../../manager/dispatcher/nodes.ts';
import type { Invariant } from '../harness/invariant.ts';

export const uniqueSessions: Invariant = {
  id: 'membership/unique-sessions',
  name: 'a session belongs to one node and one dispatcher, and its ID is never reused',
  watch(assert) {
    /** The session objects already checked. A reopened session is a new object. */
    const seen = new WeakSet<NodeSession>();
    /** By session ID, the node and the dispatcher that issued it. */
    const issued = new Map<string, string>();
    /** By node and dispatcher, the newest session. */
    const newest = new Map<string, string>();
    return {
      sessions({ leadership, raft }, host) {
        const nodes = leadership?.reactors?.dispatcher.nodes;
        nodes?.forEach(({ session }, nodeId) => {
          if (session === undefined || seen.has(session)) return;
          seen.add(session);
          const owner = `node ${nodeId} by member ${raft.id} in term ${leadership?.term}`;
          if (newest.get(owner) === session.id) return;
          const other = issued.get(session.id);
          assert(
            other === undefined,
            () => `${host} has session ${session.id} of node ${nodeId}, which was already issued to ${other}`,
          );
          issued.set(session.id, owner);
          newest.set(owner, session.id);
        });
      },
    };
  },
};
