// Nothing is committed without a quorum (I-49; R-R143): while no manager can reach a majority of the members,
// the history does not grow. Entries that a majority had already acknowledged may still be committed.

import { recordOf } from '../../faults/records.ts';
import type { ManagerState } from '../../manager/state.ts';
import { second } from '../../model/duration.ts';
import type { Invariant, InvariantContext } from '../harness/invariant.ts';

/** Time allowed for entries that were in flight or being saved when the quorum was lost. */
const gracePeriod = 5 * second;

export const noCommitWithoutQuorum: Invariant = {
  id: 'raft/no-commit-without-quorum',
  name: 'nothing is committed while no majority of the managers is connected',
  watch(assert, { history, running, world }) {
    /** The longest time that a message or a write may take, on any link or disk so far. */
    let slowest = 0;
    let lostAt: number | undefined;
    const updateConnectivity = (): void => {
      // A removed manager may not know that it was removed, and may still count with the old members.
      const connected = [...history.members.keys(), ...history.removed].some((raftId) => {
        const manager = running(raftId);
        return manager !== undefined && reachesMajority(manager, world);
      });
      lostAt = connected ? undefined : (lostAt ?? world.now);
    };
    return {
      fault(fault) {
        slowest = Math.max(slowest, recordOf(fault).setting?.delay?.(fault) ?? 0);
        updateConnectivity();
        // A resumed machine handles the messages that arrived while it was paused, even from machines that
        // have since gone down.
        if (fault.kind === 'resume' && lostAt !== undefined) lostAt = world.now;
      },
      committed({ index, entry, at }) {
        if (lostAt === undefined || entry === undefined) return;
        // A membership change may have changed which managers form a majority.
        const since = lostAt;
        updateConnectivity();
        assert(
          lostAt === undefined || at - since <= gracePeriod + 2 * slowest,
          () => `entry ${index} is committed, but no majority has been connected since ${since} us`,
        );
      },
    };
  },
};

/** Whether the manager can reach a majority of the members that it knows. */
function reachesMajority({ self, members }: ManagerState, world: InvariantContext['world']): boolean {
  const isRunning = (host: string): boolean => world.isUp(host) && !world.isPaused(host);
  const reached = [...members.values()].filter(
    ({ host }) =>
      isRunning(host) &&
      (host === self.host || (!world.isCut(self.host, host) && !world.isCut(host, self.host))),
  );
  return isRunning(self.host) && 2 * reached.length > members.size;
}
