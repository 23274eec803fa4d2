// The control API validates writes: it updates only the version that the caller read (R-R199) and removes
// only objects that are not in use (R-R140). A rotation replaces the token (R-R117). A caller whose write is
// in flight when the leadership ends gets a reply (R-R26).

import type { ManagerState } from '../../manager/state.ts';
import type { ControlChange } from '../../model/calls.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Invariant } from '../harness/invariant.ts';

export const controlApiValidation: Invariant = {
  name: 'the control API refuses what is out of date or in use, and answers every write',
  watch: (assert) => ({
    leadership: ({ host, manager }) => ({
      proposed({ reactor, job, actions }) {
        if (reactor !== 'control' || job.kind !== 'change') return;
        for (const action of actions) {
          const violation = findViolation(job.call, action, manager);
          assert(
            violation === undefined,
            () => `${host} accepts ${job.call.method} for ${action.id}: ${violation}`,
          );
        }
      },
      ended(replies, write) {
        if (write?.reactor !== 'control' || write.job.kind !== 'change') return;
        const { id, method } = write.job.call;
        assert(
          replies.some((reply) => reply.id === id),
          () => `${host} lost leadership without replying to ${method}`,
        );
      },
    }),
  }),
};

function findViolation(
  call: ControlChange,
  action: StoreEvent,
  { members }: ManagerState,
): string | undefined {
  if (action.action === 'create') return undefined;
  const { version } = action.before.meta;
  if ('version' in call && call.version !== version) return `it has version ${version}, not ${call.version}`;
  if (action.action === 'remove') {
    const isManager = action.kind === 'node' && action.before.spec.role === 'manager';
    return isManager && [...members.values()].some(({ nodeId }) => nodeId === action.id)
      ? 'it is a member'
      : undefined;
  }
  if (call.method === 'volume.remove' && action.kind === 'volume' && action.before.publish.length > 0)
    return 'it is in use';
  if (call.method !== 'cluster.update' || action.kind !== 'cluster') return undefined;
  const unchanged = (['worker', 'manager'] as const).find(
    (role) =>
      call.rotate.includes(`${role}-token`) &&
      action.after.joinTokens[role] === action.before.joinTokens[role],
  );
  return unchanged && `the ${unchanged} token is unchanged`;
}
