// State machine safety for the store (I-27): managers that have applied the same index have identical stores.

import { hashStore } from '../../store/store.ts';
import type { Invariant } from '../harness/invariant.ts';

export const storeEquality: Invariant = {
  name: 'managers with the same applied index have the same store',
  watch(assert, { history }) {
    return {
      only: { manager: ['applied'] },
      manager({ host, manager, now }) {
        const agreed = history.stateHash(now.applied);
        if (agreed === undefined) return;
        const hash = hashStore(manager.store);
        assert(
          agreed === hash,
          () => `the store of ${host} differs from the committed history at applied index ${now.applied}`,
        );
      },
    };
  },
};
