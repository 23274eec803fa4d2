// A cluster created with `--force-new-cluster` has the transactions that its manager knew to be committed,
// and no others (R-R150).

import type { Invariant } from '../harness/invariant.ts';

export const forceNewCluster: Invariant = {
  id: 'raft/force-new-cluster',
  name: 'a cluster created with --force-new-cluster contains no uncommitted write',
  watch: (assert) => ({
    forcedNewCluster({ committed }, { raft, self }) {
      const kept = raft.log.entries.find(({ index, kind }) => index > committed && kind === 'normal');
      assert(
        kept === undefined,
        () => `${self.host} kept entry ${kept?.index}, but had committed only up to ${committed}`,
      );
    },
  }),
};
