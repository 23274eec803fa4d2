// A leader counts only what is saved (paper §5.3; I-12): if it believes that a member's log matches up to an index, that member's disk has
// the log up to there.

import type { ManagerState } from '../manager/state.ts';
import { type Configuration, type Progress, termAt, UNKNOWN_TERM } from '../raft/index.ts';
import { ByRaftId } from './by-raft-id.ts';
import type { Invariant } from './invariant.ts';

export const matchesAreDurable: Invariant = {
  name: 'a member has saved what its leader believes it to have',
  watch(hold, { saved, running }) {
    /** By leader, the match indexes that were checked last, in the order of its members. */
    const seen = new ByRaftId<{
      readonly term: number;
      readonly configuration: Configuration;
      readonly matches: number[];
    }>();

    function check(raft: ManagerState['raft'], { id, match }: Progress, host: string): void {
      const disk = saved(id);
      // A member that is in a later term may have followed another leader since.
      if (disk === undefined || disk.term > raft.term) return;
      hold(
        disk.lastIndex >= match,
        () => `${host} believes member ${id} to have entry ${match}, it has saved up to ${disk.lastIndex}`,
      );
      const member = running(id)?.raft;
      if (member?.term !== raft.term) return;
      const [own, other] = [termAt(raft.log, match), termAt(member.log, match)];
      hold(
        own === UNKNOWN_TERM || other === UNKNOWN_TERM || own === other,
        () => `${host} believes entry ${match} of member ${id} to be of term ${own}, it is of term ${other}`,
      );
    }

    return {
      leads({ raft }, host) {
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
