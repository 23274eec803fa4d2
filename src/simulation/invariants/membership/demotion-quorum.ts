// A demotion must not cost the quorum (I-38; R-R131). With n members, the leader must reach floor((n - 1) /
// 2) + 1 of the remaining members, itself included, when it accepts the demotion.

import type { Invariant } from '../harness/invariant.ts';

export const demotionQuorum: Invariant = {
  id: 'membership/demotion-quorum',
  name: 'a demotion is accepted only if the leader reaches a majority of the remaining members',
  watch(assert) {
    return {
      only: { leader: ['last'] },
      manager({ host, manager, now, before }) {
        if (before === undefined) return;
        const { raft, members, peers, store } = manager;
        for (let index = before.lastIndex + 1; index <= now.lastIndex; index++) {
          const entry = raft.log.entries[index - raft.log.baseIndex - 1];
          if (entry?.kind !== 'normal' || entry.data?.kind !== 'transaction') continue;
          for (const action of entry.data.actions) {
            if (action.kind !== 'node' || action.action !== 'update') continue;
            const previousRole = store.tables.node.get(action.id)?.spec.role;
            if (previousRole !== 'manager' || action.after.spec.role !== 'worker') continue;
            const others = [...members.values()].filter(({ nodeId }) => nodeId !== action.id);
            const reached = others.filter(
              ({ raftId }) => raftId === raft.id || peers.get(raftId)?.active === true,
            );
            assert(
              reached.length >= Math.floor((members.size - 1) / 2) + 1,
              () =>
                `${host} demotes node ${action.id}, but reaches only ${reached.length} of ${others.length} others`,
            );
          }
        }
      },
    };
  },
};
