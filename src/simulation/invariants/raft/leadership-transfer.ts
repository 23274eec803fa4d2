// A leader appends nothing during a leadership transfer, because the target could not catch up otherwise. So
// a transfer must end quickly (thesis 3.10; I-21, R-R92, R-R93). A demoted leader attempts a transfer before
// it removes itself (R-R133).

import type { ManagerState } from '../../manager/state.ts';
import { NONE } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';
import { RaftIdMap } from '../harness/raft-id-map.ts';

export const leadershipTransfer: Invariant = {
  id: 'raft/leadership-transfer',
  name: 'a leader appends nothing during a leadership transfer, and abandons the transfer within an election timeout',
  watch(assert) {
    /** By Raft ID, how many ticks the transfer to the current target has taken. */
    const transfers = new RaftIdMap<{ readonly target: number; readonly term: number; ticks: number }>();
    /** By host, the last term in which it attempted a transfer or was not watched. */
    const mayHaveTried = new Map<string, number>();
    return {
      only: { manager: ['transferTarget'], leader: ['term', 'last'] },
      manager({ host, manager, now, before }) {
        if (before === undefined || now.transferTarget !== NONE) mayHaveTried.set(host, now.term);
        if (now.role === 'leader' && now.lastIndex !== before?.lastIndex && removesItself(manager)) {
          assert(
            mayHaveTried.get(host) === now.term,
            () => `${host} removes itself without attempting a leadership transfer`,
          );
        }
        if (before === undefined || before.transferTarget === NONE) return;
        if (now.term !== before.term || now.transferTarget !== before.transferTarget) return;
        assert(
          now.lastIndex === before.lastIndex,
          () =>
            `${host} appended entry ${now.lastIndex} while transferring leadership to ${now.transferTarget}`,
        );
      },
      leaderTick({ raft }, host) {
        const { id, term, transferTarget: target, config } = raft;
        if (target === NONE) {
          transfers.delete(id);
          return;
        }
        let transfer = transfers.get(id);
        if (transfer?.target !== target || transfer.term !== term) {
          transfer = { target, term, ticks: 0 };
          transfers.set(id, transfer);
        }
        transfer.ticks += 1;
        const { ticks } = transfer;
        assert(
          ticks <= config.electionTimeout,
          () => `${host} has been transferring leadership to ${target} for ${ticks} ticks`,
        );
      },
    };
  },
};

/** Whether the last entry of a demoted leader is its own removal. */
function removesItself({ raft, store, self }: ManagerState): boolean {
  const entry = raft.log.entries.at(-1);
  if (entry?.kind !== 'configuration' || !store.tables.node.has(self.nodeId)) return false;
  return entry.change?.operations.some(({ type, id }) => type === 'remove' && id === raft.id) ?? false;
}
