// Each term has an election timeout of its own, or two managers that have split a vote would do so for ever (paper §5.2; R-R3).

import type { Invariant } from './invariant.ts';

/** There are ten timeouts to draw from. Chance repeats them so often in a row once in 10^12 times. */
const mostRepeats = 12;

export const timeoutsAreDrawnAnew: Invariant = {
  name: 'election timeouts are drawn anew for each term',
  watch(hold) {
    /** By host. */
    const timeouts = new Map<string, number>();
    let repeats = 0;
    return {
      only: { manager: ['term'] },
      manager({ host, manager, before }) {
        const timeout = manager.raft.randomizedElectionTimeout;
        if (before !== undefined) repeats = timeout === timeouts.get(host) ? repeats + 1 : 0;
        timeouts.set(host, timeout);
        hold(
          repeats < mostRepeats,
          () => `${repeats} times in a row a manager has kept its timeout, the last was ${host}`,
        );
      },
    };
  },
};
