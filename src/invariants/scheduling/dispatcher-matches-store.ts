// The assignments that the dispatcher has sent or queued for a node match a complete assignment set built
// from the store now (R-R175 to R-R177). A task that it loses track of runs forever; a secret that it loses
// track of stays on the node.

import { createAssignmentSet } from '../../manager/dispatcher/assignments.ts';
import type { Invariant } from '../harness/invariant.ts';
import { formatList, haveSameKeys, type Keyed } from '../harness/key-sets.ts';

export const dispatcherMatchesStore: Invariant = {
  name: 'the dispatcher tells each node what the records have for it',
  watch: (assert) => ({
    leadership({ host, state, components: { dispatcher } }) {
      function compare(id: string, assigned: Keyed, recorded: Keyed): void {
        assert(
          haveSameKeys(assigned, recorded),
          () =>
            `${host} assigns ${formatList(assigned.keys())} to node ${id}, but the store has ${formatList(recorded.keys())}`,
        );
      }
      return {
        settled({ nodes }) {
          for (const id of nodes) {
            const assigned = dispatcher.nodes.get(id)?.session?.stream?.set;
            if (assigned === undefined) continue;
            const recorded = createAssignmentSet(state, id);
            compare(id, assigned.known, recorded.known);
            compare(id, assigned.secrets.users, recorded.secrets.users);
            compare(id, assigned.configs.users, recorded.configs.users);
            compare(id, assigned.volumes, recorded.volumes);
          }
        },
      };
    },
  }),
};
