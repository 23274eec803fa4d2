// The race `leaked-dispatcher` (R-R246). SwarmKit starts a new leader's dispatcher in a goroutine. If the manager is
// deposed within milliseconds, the stop can come before the start, and the dispatcher then runs on a follower. It
// arms the grace period of every node, and nothing can cancel those timers.
//
// That has no effect until the same manager leads again, so the side of the race is only decided then. For example,
// manager3 leads for 2 ms at 73 s, and wins again at 89 s. All nodes register, and yet the old timers mark each one
// down between 100 and 106 s.

import { millisecond } from '../../model/duration.ts';
import { races } from '../../model/races.ts';
import type { DispatcherContext } from './context.ts';
import { graceUnknown, randomHeartbeatPeriod } from './nodes.ts';
import { listDown } from './sessions.ts';
import type { DispatcherState } from './state.ts';

/** The longest leadership that can leak its dispatcher. In recordings, none of 0.1 s or more leaked it. */
export const maxLeakingLeadership = 50 * millisecond;

/**
 * Decides the race, and if the dispatcher has leaked, restores its remaining timers. A leaked dispatcher is running
 * already, so it neither marks the nodes as unknown nor starts new grace periods for them.
 * @returns whether the dispatcher has leaked
 */
export function resumeLeaked(context: DispatcherContext, state: DispatcherState): boolean {
  const { brieflyLedAt, store, nodeId } = context;
  if (brieflyLedAt === undefined) return false;
  const host = store.get('node', nodeId)?.description?.hostname ?? nodeId;
  if (!context.race(races['leaked-dispatcher'], host)) return false;
  state.leaked = new Map();
  const age = Math.max(0, context.now() - brieflyLedAt);
  for (const { id, status } of store.list('node')) {
    if (status.state === 'down') listDown(context, state, id);
    else {
      // A timer that expired while the manager was a follower could not write, so it is skipped.
      const left = graceUnknown * randomHeartbeatPeriod(context, state.period, id) - age;
      if (left > 0) state.leaked.set(id, context.later(left, { kind: 'expire', nodeId: id, isLeaked: true }));
    }
  }
  return true;
}
