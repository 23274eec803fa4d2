// The dispatcher, orchestrators, scheduler and other reactors run only on an announced leader (I-34; R-R22,
// R-R24). Each term has at most one, and it is announced only after it has applied all inherited entries and
// its own first entry. A deposed leader may not know yet that it is deposed, but it belongs to an earlier
// term.

import type { Invariant } from '../harness/invariant.ts';

export const leaderAnnouncement: Invariant = {
  id: 'raft/leader-announcement',
  name: 'the leader components of a term run on one leader, and only after it has applied the inherited entries',
  watch(assert) {
    /** By term, the Raft ID of the leader that was announced. */
    const announced = new Map<number, number>();
    return {
      manager({ host, manager, now }) {
        const { leadership, raft } = manager;
        if (leadership === undefined) return;
        const { term } = leadership;
        assert(
          now.role === 'leader' ? term === now.term : term <= now.term,
          () => `${host}, ${now.role} of term ${now.term}, runs the reactors of term ${term}`,
        );
        const other = announced.get(term);
        assert(
          other === undefined || other === raft.id,
          () => `members ${other} and ${raft.id} both run the reactors of term ${term}`,
        );
        if (other !== undefined || now.role !== 'leader') return;
        announced.set(term, raft.id);
        const inherited = raft.log.entries.find(
          (entry) =>
            entry.index > now.applied &&
            (entry.term < term || (entry.kind === 'normal' && entry.data === null)),
        );
        assert(
          inherited === undefined,
          () => `${host} is announced in term ${term}, but has not applied entry ${inherited?.index}`,
        );
      },
    };
  },
};
