// State machine safety, the part about the store (I-27): managers that have applied the same index have the same store, to the last byte.

import { hashStore } from '../store/store.ts';
import type { Invariant } from './invariant.ts';

export const equalStates: Invariant = {
  name: 'managers with the same applied index have the same store',
  watch(hold, { history }) {
    return {
      only: { manager: ['applied'] },
      manager({ host, manager, now }) {
        const agreed = history.stateHash(now.applied);
        if (agreed === undefined) return;
        const hash = hashStore(manager.store);
        hold(agreed === hash, () => `at applied index ${now.applied} ${host} has a store of its own`);
      },
    };
  },
};
