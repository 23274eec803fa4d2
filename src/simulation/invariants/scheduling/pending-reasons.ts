// A task stays pending only if no node can run it. Its error message counts nodes by the first filter that
// rejects each, starting from the last node that passed (R-S23, R-S24).

import type { Invariant } from '../harness/invariant.ts';
import { tasksOccupying } from './assigned-tasks.ts';
import { firstGroup } from './first-task-group.ts';
import { findBlocker, placementBlockers } from './placement-blockers.ts';

export const pendingReasons: Invariant = {
  id: 'scheduling/pending-reasons',
  name: 'a task stays pending only if no node can run it, and its error message gives the correct reasons',
  watch: (assert) => ({
    leadership: (leader) => ({
      proposed(write) {
        const group = firstGroup(leader, write);
        const reported = group?.unplaced[0]?.status.err;
        if (group === undefined || reported === undefined) return;
        const { state } = leader;
        const { task, placed } = group;
        if (task.spec.placement.spread.length > 0 && placed.length > 0) return;
        const found = state.list('node').map((node) => {
          const gained = placed.filter(({ nodeId }) => nodeId === node.id).map((decision) => decision.task);
          return {
            id: node.id,
            blocker: findBlocker(task, node, [...tasksOccupying(state, node.id), ...gained]),
          };
        });
        const free = found.find(({ blocker }) => blocker === undefined);
        assert(
          free === undefined,
          () => `a task of service ${task.serviceId} is pending, but node ${free?.id} can run it`,
        );
        // With more than one task placed, the last node that passed depends on the order of placement.
        if (placed.length > 1) return;
        // Nodes that were tested before the chosen node are not counted. The order is random, so only a range of counts
        // can be checked (R-S45).
        const certain = found.filter(({ id }) => placed.every(({ nodeId }) => nodeId === id));
        for (const blocker of placementBlockers) {
          const least = certain.filter((node) => node.blocker === blocker).length;
          const count = found.filter((node) => node.blocker === blocker).length;
          const part = reported.split('; ').find((each) => each.includes(blocker));
          // The message for the replica limit has no number.
          const reportedCount = part === undefined ? 0 : Number(/\d+/.exec(part) ?? Math.max(1, least));
          const isCorrect = least <= reportedCount && reportedCount <= count;
          assert(
            isCorrect,
            () =>
              `a task of service ${task.serviceId} reports "${reported}", but "${blocker}" applies to ${count} nodes`,
          );
        }
      },
    }),
  }),
};
