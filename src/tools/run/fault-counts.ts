// Counts the faults that reach the world of a run.

import { type HitKind, hitKinds, watchHits } from '../../lab/observe/hits.ts';
import { type RequestFault, requestFaultKinds } from '../../lab/session/faults/request-place.ts';
import type { Session } from '../../lab/session/session.ts';

type CountedKind = HitKind | RequestFault['kind'];

export interface FaultCounts {
  readonly total: number;
  /** Kinds that were not injected are absent. */
  readonly byKind: Readonly<Partial<Record<CountedKind, number>>>;
  /** How many of the faults hit the machine that was the Raft leader at that moment. */
  readonly leader: number;
  /** How many of those were the workload's own, in runs that also have injected faults. Absent if none. */
  readonly leaderByWorkload?: number;
}

export const noFaults: FaultCounts = { total: 0, byKind: {}, leader: 0 };

export function addFaultCounts(one: FaultCounts, other: FaultCounts): FaultCounts {
  const byKind: Partial<Record<CountedKind, number>> = {};
  for (const kind of [...hitKinds, ...requestFaultKinds]) {
    const count = (one.byKind[kind] ?? 0) + (other.byKind[kind] ?? 0);
    if (count > 0) byKind[kind] = count;
  }
  const leaderByWorkload = (one.leaderByWorkload ?? 0) + (other.leaderByWorkload ?? 0);
  return {
    total: one.total + other.total,
    byKind,
    leader: one.leader + other.leader,
    ...(leaderByWorkload > 0 && { leaderByWorkload }),
  };
}

export function withRequestFaults(counts: FaultCounts, faults: readonly RequestFault[]): FaultCounts {
  return faults.reduce(
    (all, { kind }) => addFaultCounts(all, { total: 1, byKind: { [kind]: 1 }, leader: 0 }),
    counts,
  );
}

/** Such as `7 (4 crash, 3 cut), 2 on the leader`, or `none`. */
export function faultCountsText({ total, byKind, leader }: FaultCounts): string {
  if (total === 0) return 'none';
  const kinds = Object.entries(byKind).map(([kind, count]) => `${count} ${kind}`);
  return `${total} (${kinds.join(', ')}), ${leader} on the leader`;
}

export class FaultCounter {
  counts = noFaults;

  /** Counts in this world too, such as one that was loaded. */
  watch({ swarm, faults }: Session): void {
    watchHits(swarm, ({ kind, hosts }) => {
      const leader = swarm.leader() ?? '';
      const hitsLeader = kind !== 'container' && hosts.includes(leader);
      // Some injected faults, such as a drain, take effect after the injector has acted.
      const isInjected =
        faults.isActing || faults.schedule.faults.some(({ targets }) => targets.includes(leader));
      this.counts = addFaultCounts(this.counts, {
        total: 1,
        byKind: { [kind]: 1 },
        leader: Number(hitsLeader),
        leaderByWorkload: Number(hitsLeader && faults.hasSource && !isInjected),
      });
    });
  }
}
