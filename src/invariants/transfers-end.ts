// While a leader hands over leadership it appends nothing to the log, because the target could not catch up otherwise. So a transfer must
// end soon (thesis 3.10; I-21, R-R92, R-R93). A demoted leader tries it before it removes itself (R-R133).

import type { ManagerState } from '../manager/state.ts';
import { NONE } from '../raft/index.ts';
import { ByRaftId } from './by-raft-id.ts';
import type { Invariant } from './invariant.ts';

export const transfersEnd: Invariant = {
  name: 'a leader that hands over appends nothing, and stops trying in time',
  watch(hold) {
    /** By Raft ID, the number of ticks for which it has been handing over to its present target. */
    const trying = new ByRaftId<{ readonly target: number; readonly term: number; ticks: number }>();
    /** By host, the last term in which it has tried, or was not watched. */
    const mayHaveTried = new Map<string, number>();
    return {
      only: { manager: ['transferTarget'], leader: ['term', 'last'] },
      manager({ host, manager, now, before }) {
        if (before === undefined || now.transferTarget !== NONE) mayHaveTried.set(host, now.term);
        if (now.role === 'leader' && now.lastIndex !== before?.lastIndex && removesItself(manager)) {
          hold(
            mayHaveTried.get(host) === now.term,
            () => `${host} removes itself, and has not tried to hand over`,
          );
        }
        if (before === undefined || before.transferTarget === NONE) return;
        if (now.term !== before.term || now.transferTarget !== before.transferTarget) return;
        hold(
          now.lastIndex === before.lastIndex,
          () => `${host} hands over to ${now.transferTarget} and appended entry ${now.lastIndex}`,
        );
      },
      leaderTick({ raft }, host) {
        const { id, term, transferTarget: target, config } = raft;
        if (target === NONE) {
          trying.delete(id);
          return;
        }
        let transfer = trying.get(id);
        if (transfer?.target !== target || transfer.term !== term) {
          transfer = { target, term, ticks: 0 };
          trying.set(id, transfer);
        }
        transfer.ticks += 1;
        const { ticks } = transfer;
        hold(
          ticks <= config.electionTimeout,
          () => `${host} has been handing over to ${target} for ${ticks} ticks`,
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
