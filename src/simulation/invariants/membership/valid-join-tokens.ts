// A node joins with a token that is valid at that moment, and never rejoins after it was removed (I-48;
// R-R119, R-R140, R-R141). The first manager of a cluster creates its own record.

import type { KnownNode } from '../../manager/dispatcher/nodes.ts';
import type { Invariant } from '../harness/invariant.ts';

/** The last session of a removed node only waits for its grace period to end. */
function hasLiveSession(known: KnownNode | undefined): boolean {
  return known?.session !== undefined && !(known.removed && known.timer !== undefined);
}

export const validJoinTokens: Invariant = {
  id: 'membership/valid-join-tokens',
  name: 'a node joins with a valid token, and never after it was removed',
  watch(assert, { history }) {
    const tokens = new Set<string>();
    return {
      only: { called: ['swarm.join'] },
      committed({ index, events, fullyObserved }) {
        for (const event of events) {
          if (!fullyObserved || event.kind !== 'node' || event.action !== 'create') continue;
          const [cluster] = history.state.list('cluster');
          const { id, role } = event.after;
          assert(!cluster?.blacklist.includes(id), () => `entry ${index} re-adds the removed node ${id}`);
          const isFirst = [...history.members.values()].some(({ nodeId }) => nodeId === id);
          assert(
            isFirst || tokens.has(cluster?.joinTokens[role] ?? ''),
            () => `entry ${index} makes node ${id} a ${role}, but no join request had the token`,
          );
        }
      },
      leadership: ({ host, state, components: { dispatcher } }) => ({
        settled({ nodes }) {
          for (const id of nodes) {
            assert(
              !hasLiveSession(dispatcher.nodes.get(id)) || state.get('node', id) !== undefined,
              () => `${host} keeps a session with node ${id}, which was removed`,
            );
          }
        },
      }),
      sessions({ leadership, store }, host) {
        leadership?.reactors?.dispatcher.nodes.forEach((known, id) => {
          assert(
            !hasLiveSession(known) || store.tables.node.has(id),
            () => `${host} gives a session to node ${id}, which was removed`,
          );
        });
      },
      called(call) {
        if (call.method === 'swarm.join') tokens.add(call.token);
      },
    };
  },
};
