// The election timeout is randomized again for each term. Otherwise two managers that split a vote would keep
// doing so forever (paper §5.2; R-R3).

import type { Invariant } from '../harness/invariant.ts';

/** Repeats are a violation if they happen by chance only once in this many runs: 12 in a row with ten timeouts. */
const maxOdds = 1e12;

export const randomizedTimeouts: Invariant = {
  id: 'raft/randomized-timeouts',
  name: 'the election timeout is randomized again for each term',
  watch(assert) {
    /** By host. */
    const timeouts = new Map<string, number>();
    let repeats = 0;
    let odds = 1;
    return {
      only: { manager: ['term'] },
      manager({ host, manager, before }) {
        const timeout = manager.raft.randomizedElectionTimeout;
        if (before !== undefined) {
          repeats = timeout === timeouts.get(host) ? repeats + 1 : 0;
          odds = repeats === 0 ? 1 : odds * manager.raft.config.electionTimeout;
        }
        timeouts.set(host, timeout);
        assert(
          odds < maxOdds,
          () =>
            `the election timeout stayed the same for ${repeats} term changes in a row, most recently on ${host}`,
        );
      },
    };
  },
};
