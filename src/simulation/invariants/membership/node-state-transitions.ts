// A node changes its state only as the table of R-R170 allows (I-39).

import type { NodeState } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';

const legal: ReadonlyMap<NodeState, readonly NodeState[]> = new Map([
  ['unknown', ['unknown', 'ready', 'down']],
  ['ready', ['ready', 'unknown', 'down']],
  // A new leader does not touch a node that is down.
  ['down', ['down', 'ready']],
  ['disconnected', ['disconnected', 'ready', 'unknown']],
]);

export const nodeStateTransitions: Invariant = {
  id: 'membership/node-state-transitions',
  name: 'a node changes its state only along the legal transitions',
  watch(assert) {
    return {
      committed({ index, events }) {
        for (const event of events) {
          if (event.kind !== 'node' || event.action !== 'update') continue;
          const from = event.before.status.state;
          const to = event.after.status.state;
          assert(
            legal.get(from)?.includes(to) === true,
            () => `entry ${index} moves node ${event.id} from ${from} to ${to}`,
          );
        }
      },
    };
  },
};
