// Counts the faults that reach the world of a run. A fault that changes nothing, such as the crash of a
// machine that is off, does not count, and neither does a repair.

import { registryHost } from '../cluster/shape.ts';
import type { Swarm } from '../cluster/swarm.ts';
import type { SwarmTypes } from '../cluster/types.ts';
import { countKeys, isFault, isReverse, recordOf } from '../faults/records.ts';
import type { Intervention, SimEvent } from '../sim/event.ts';
import type { Fault } from '../sim/fault.ts';
import type { Watcher } from '../sim/world.ts';

/** Those of the world's own faults, and of the faults that enter it as commands or configuration. */
const countedKinds = [...countKeys, 'drain', 'container', 'registry'] as const;

/**
 * `crash` includes the generators' `restart`, which is a crash that is repaired at once. `link` is a slow or
 * lossy link, `port` a closed port, `disk` a slow or wiped disk, `container` a container that is killed,
 * stopped or hung, and `registry` an outage of the registry.
 */
export type CountedKind = (typeof countedKinds)[number];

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
  for (const kind of countedKinds) {
    const count = (one.byKind[kind] ?? 0) + (other.byKind[kind] ?? 0);
    if (count > 0) byKind[kind] = count;
  }
  return { total: one.total + other.total, byKind, leader: one.leader + other.leader };
}

/** Such as `7 (4 crash, 3 cut), 2 on the leader`, or `none`. */
export function faultCountsText({ total, byKind, leader }: FaultCounts): string {
  if (total === 0) return 'none';
  const kinds = Object.entries(byKind).map(([kind, count]) => `${count} ${kind}`);
  return `${total} (${kinds.join(', ')}), ${leader} on the leader`;
}

const containerFaults: ReadonlySet<string> = new Set(['node.kill', 'node.signal', 'node.stop', 'node.hang']);

export class FaultCounter implements Watcher<SwarmTypes> {
  #counts = noFaults;
  #swarm: Swarm;
  #previous: Fault | undefined;

  constructor(swarm: Swarm) {
    this.#swarm = swarm;
    swarm.watch(this);
  }

  get counts(): FaultCounts {
    return this.#counts;
  }

  /** Continues counting in another world, such as one that was loaded. */
  enter(swarm: Swarm): void {
    this.#swarm = swarm;
    swarm.watch(this);
  }

  event(event: SimEvent<SwarmTypes>): void {
    if (event.kind === 'fault') this.#inspect(event.body);
    else if (event.kind === 'command' && containerFaults.has(event.body.kind)) this.#count('container', []);
  }

  note(_host: string, note: SwarmTypes['note']): void {
    if (note.kind !== 'store.changed') return;
    for (const event of note.events) {
      if (event.kind !== 'node' || event.action !== 'update') continue;
      const { before, after } = event;
      if (after.spec.availability === 'drain' && before.spec.availability !== 'drain')
        this.#count('drain', [after.description?.hostname ?? '']);
    }
  }

  /** Called before the fault takes effect. */
  #inspect(fault: Intervention<SwarmTypes>): void {
    const previous = this.#previous;
    this.#previous = undefined;
    if (fault.kind === 'configure' && fault.config.role === 'registry') {
      if (fault.config.state.down && !this.#swarm.isRegistryDown) this.#count('registry', [registryHost]);
    }
    if (!isFault(fault) || isReverse(fault, previous)) return;
    const { count } = recordOf(fault);
    const targets = count?.hits(fault, this.#swarm.world);
    if (count === undefined || targets === undefined) return;
    this.#previous = fault;
    this.#count(count.as, targets);
  }

  #count(kind: CountedKind, targets: readonly string[]): void {
    const leader = this.#swarm.leader();
    const hitsLeader = leader !== undefined && targets.includes(leader);
    this.#counts = addFaultCounts(this.#counts, {
      total: 1,
      byKind: { [kind]: 1 },
      leader: hitsLeader ? 1 : 0,
    });
  }
}
