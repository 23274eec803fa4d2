// A candidate must know who the voters are (I-25; R-R52, R-R54): it is in its own configuration and has
// applied every committed membership change.

import type { Invariant } from '../harness/invariant.ts';

export const candidateMembership: Invariant = {
  id: 'raft/candidate-membership',
  name: 'a candidate is a member and has applied all membership changes',
  watch(assert) {
    return {
      only: { manager: ['term', 'role'] },
      manager({ host, manager, now }) {
        if (now.role !== 'candidate' && now.role !== 'pre-candidate') return;
        const { id, log } = manager.raft;
        const { voters, outgoing } = now.configuration;
        assert(
          voters.includes(id) || outgoing.includes(id),
          () => `${host} campaigns for term ${now.term}, but is not a member`,
        );
        for (let index = now.applied + 1; index <= now.committed; index++) {
          assert(
            log.entries[index - log.baseIndex - 1]?.kind !== 'configuration',
            () =>
              `${host} campaigns for term ${now.term}, but has not applied the membership change at ${index}`,
          );
        }
      },
    };
  },
};
