// A candidate must know who may elect it (I-25; R-R52, R-R54): it is in its own configuration and has applied every committed change of it.

import type { Invariant } from './invariant.ts';

export const candidatesAreMembers: Invariant = {
  name: 'who stands for election is a member, and has applied all changes of the members',
  watch(hold) {
    return {
      only: { manager: ['term', 'role'] },
      manager({ host, manager, now }) {
        if (now.role !== 'candidate' && now.role !== 'pre-candidate') return;
        const { id, log } = manager.raft;
        const { voters, outgoing } = now.configuration;
        hold(
          voters.includes(id) || outgoing.includes(id),
          () => `${host} stands for term ${now.term} and is no member`,
        );
        for (let index = now.applied + 1; index <= now.committed; index++) {
          hold(
            log.entries[index - log.baseIndex - 1]?.kind !== 'configuration',
            () => `${host} stands for term ${now.term} and has not applied the change of members at ${index}`,
          );
        }
      },
    };
  },
};
