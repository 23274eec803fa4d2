// Counts the faults that reach the world of a run.

import { type RequestFault, requestFaultKinds } from '../../lab/session/faults/request-place.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { type HitKind, hitKinds, watchHits } from '../../simulation/faults/hits.ts';

type CountedKind = HitKind | RequestFault['kind'];

export interface FaultCounts {
  readonly total: number;
  /** Kinds that were not injected are absent. */
  readonly byKind: Readonly<Partial<Record<CountedKind, number>>>;
  /** How many of the faults hit the machine that was the Raft leader at that moment. */
  readonly leader: number;
}

export const noFaults: FaultCounts = { total: 0, byKind: {}, leader: 0 };

export function addFaultCounts(one: FaultCounts, other: FaultCounts): FaultCounts {
  const byKind: Partial<Record<CountedKind, number>> = {};
  for (const kind of [...hitKinds, ...requestFaultKinds]) {
    const count = (one.byKind[kind] ?? 0) + (other.byKind[kind] ?? 0);
    if (count > 0) byKind[kind] = count;
  }
  return { total: one.total + other.total, byKind, leader: one.leader + other.leader };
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
  watch(swarm: Swarm): void {
    watchHits(swarm, ({ kind, hosts }) => {
      const hitsLeader = kind !== 'container' && hosts.includes(swarm.leader() ?? '');
      this.counts = addFaultCounts(this.counts, {
        total: 1,
        byKind: { [kind]: 1 },
        leader: Number(hitsLeader),
      });
    });
  }
}
