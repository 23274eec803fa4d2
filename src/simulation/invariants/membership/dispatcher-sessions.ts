// Dispatcher session rules: an agent is served only in its current session (R-R164), first receives all its
// tasks (R-R175), and may register at most three times in 8 s (R-R162). Reopening a session is not a
// registration and does not restart the grace period (R-R160).

import type { KnownNode } from '../../manager/dispatcher/nodes.ts';
import { second } from '../../model/duration.ts';
import type { Invariant } from '../harness/invariant.ts';
import { tasksOccupying } from '../scheduling/assigned-tasks.ts';

const maxRegistrations = 3;
const registrationPeriod = 8 * second;

export const dispatcherSessions: Invariant = {
  id: 'membership/dispatcher-sessions',
  name: 'an agent is served only in its current session, receives all its tasks, and is rate-limited when registering',
  watch: (assert) => ({
    leadership(leader) {
      const { host, state } = leader;
      const { dispatcher } = leader.components;
      /** Per node: the times of its recent registrations, and the session that the last one replaces. */
      const accepted = new WeakMap<
        KnownNode,
        { readonly times: readonly number[]; readonly replaces: string | undefined }
      >();

      function checkOpened(known: KnownNode, nodeId: string, isReopened: boolean): void {
        const last = accepted.get(known);
        if (isReopened) {
          const mayRegister = !leader.fullyObserved || last?.replaces === known.session?.id;
          assert(
            known.timer !== undefined || mayRegister,
            () => `${host} treats the reopened session of node ${nodeId} as a new one`,
          );
          return;
        }
        const times = [
          ...(last?.times ?? []).filter((at) => leader.now - at <= registrationPeriod),
          leader.now,
        ];
        accepted.set(known, { times, replaces: known.session?.id });
        assert(
          !leader.isSteadySince(leader.now - registrationPeriod) || times.length <= maxRegistrations,
          () => `${host} lets node ${nodeId} register ${times.length} times in a row`,
        );
      }

      return {
        served(call, replies) {
          const reply = replies[0];
          if (!('sessionId' in call) || reply?.method === 'dispatcher.error') return;
          const { nodeId } = call;
          const known = dispatcher.nodes.get(nodeId);
          const isCurrent = known?.session?.id === call.sessionId;
          if (call.method === 'dispatcher.session') {
            if (known !== undefined && leader.manager.raft.role === 'leader')
              checkOpened(known, nodeId, isCurrent);
            return;
          }
          assert(
            isCurrent || reply?.method !== call.method,
            () => `${host} serves node ${nodeId} in session ${call.sessionId}, which has ended`,
          );
          if (reply?.method !== 'dispatcher.assignments') return;
          const assigned = new Set(reply.assignments.tasks.map(({ id }) => id));
          const missing = tasksOccupying(state, nodeId).find(({ id }) => !assigned.has(id));
          assert(
            missing === undefined,
            () => `${host} omits task ${missing?.id} from the assignments of node ${nodeId}`,
          );
        },
      };
    },
  }),
};
