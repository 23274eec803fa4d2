// A leader counts only durable entries (paper §5.3; I-12): a member's disk has the log up to the match index
// that the leader records for it.

import type { ManagerState } from '../../manager/state.ts';
import { type Configuration, type Progress, termAt, UNKNOWN_TERM } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';
import { RaftIdMap } from '../harness/raft-id-map.ts';

export const matchIndexDurability: Invariant = {
  id: 'raft/match-index-durability',
  name: 'a member has saved its log up to the match index that its leader records for it',
  watch(assert, { saved, running }) {
    /** By leader, the match indexes that were checked last, in the order of its members. */
    const seen = new RaftIdMap<{
      readonly term: number;
      readonly configuration: Configuration;
      readonly matches: number[];
    }>();

    function check(raft: ManagerState['raft'], { id, match }: Progress, host: string): void {
      const disk = saved(id);
      // A member in a later term may have followed another leader since.
      if (disk === undefined || disk.term > raft.term) return;
      assert(
        disk.lastIndex >= match,
        () =>
          `${host} has match index ${match} for member ${id}, which has saved only up to ${disk.lastIndex}`,
      );
      const member = running(id)?.raft;
      if (member?.term !== raft.term) return;
      const [own, other] = [termAt(raft.log, match), termAt(member.log, match)];
      assert(
        own === UNKNOWN_TERM || other === UNKNOWN_TERM || own === other,
        () =>
          `${host} has match index ${match} for member ${id}, but that entry has term ${own} on the leader and ${other} on the member`,
      );
    }

    return {
      leaderEvent({ raft }, host) {
        const { term, configuration, progress } = raft;
        let last = seen.get(raft.id);
        if (last?.term !== term || last.configuration !== configuration) {
          last = { term, configuration, matches: progress.map(() => 0) };
          seen.set(raft.id, last);
        }
        for (let i = 0; i < progress.length; i++) {
          const member = progress[i];
          if (member === undefined || member.match === last.matches[i]) continue;
          last.matches[i] = member.match;
          check(raft, member, host);
        }
      },
    };
  },
};
