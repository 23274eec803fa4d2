// A leader's progress for each member is consistent (I-13; R-R74 to R-R78): `next` is above `match` and at
// most one past the end of the log. Appends are in flight only in the replicate state, up to `maxInflight`.

import { lastIndex } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';

export const progressBounds: Invariant = {
  id: 'raft/progress-bounds',
  name: '0 <= match < next <= last + 1, and appends are in flight only in the replicate state, 256 at most',
  watch(assert) {
    return {
      leaderEvent({ raft }, host) {
        const last = lastIndex(raft.log);
        assert(
          raft.transferTarget === 0 || raft.configuration.voters.includes(raft.transferTarget),
          () => `${host} transfers its leadership to ${raft.transferTarget}, which is not a voter`,
        );
        for (const { id, state, match, next, inflight } of raft.progress) {
          assert(
            match >= 0 && match < next && next <= last + 1,
            () => `${host}, whose log ends at ${last}, has match ${match} and next ${next} for member ${id}`,
          );
          assert(
            (inflight[0] ?? next) > match,
            () => `${host} counts entry ${inflight[0]} as in flight, but member ${id} has it`,
          );
          assert(
            inflight.length <= (state === 'replicate' ? raft.config.maxInflight : 0),
            () => `${host} has ${inflight.length} appends in flight to member ${id} in state ${state}`,
          );
        }
      },
    };
  },
};
