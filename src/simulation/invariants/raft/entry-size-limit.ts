// No entry exceeds the size limit of a Raft message (I-33; R-R8).

import { maxTransactionSize } from '../../store/store.ts';
import type { Invariant } from '../harness/invariant.ts';

export const entrySizeLimit: Invariant = {
  id: 'raft/entry-size-limit',
  name: 'no entry is larger than 1.5 MiB',
  watch(assert) {
    return {
      committed({ index, entry }) {
        if (entry?.kind !== 'normal' || entry.data?.kind !== 'transaction') return;
        const { bytes } = entry.data;
        assert(bytes <= maxTransactionSize, () => `entry ${index} has ${bytes} bytes`);
      },
    };
  },
};
