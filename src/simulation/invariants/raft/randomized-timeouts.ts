// The election timeout is randomized again for each term. Otherwise two managers that split a vote would keep
// doing so forever (paper §5.2; R-R3).

import type { Invariant } from '../harness/invariant.ts';

/** There are ten possible timeouts, so this many repeats in a row happen by chance once in 10^12. */
const maxRepeats = 12;

export const randomizedTimeouts: Invariant = {
  id: 'raft/randomized-timeouts',
  name: 'the election timeout is randomized again for each term',
  watch(assert) {
    /** By host. */
    const timeouts = new Map<string, number>();
    let repeats = 0;
    return {
      only: { manager: ['term'] },
      manager({ host, manager, before }) {
        const timeout = manager.raft.randomizedElectionTimeout;
        if (before !== undefined) repeats = timeout === timeouts.get(host) ? repeats + 1 : 0;
        timeouts.set(host, timeout);
        assert(
          repeats < maxRepeats,
          () =>
            `the election timeout stayed the same for ${repeats} term changes in a row, most recently on ${host}`,
        );
      },
    };
  },
};
