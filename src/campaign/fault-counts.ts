// Counts the faults that reach the world of a run. A fault that changes nothing, such as the crash of a
// machine that is off, does not count, and neither does a repair.

import { registryHost } from '../cluster/shape.ts';
import type { Swarm } from '../cluster/swarm.ts';
import type { SwarmTypes } from '../cluster/types.ts';
import type { Intervention, SimEvent } from '../sim/event.ts';
import type { Fault, LinkSettings } from '../sim/fault.ts';
import { defaultSyncLatency } from '../sim/host.ts';
import { localNetwork } from '../sim/network.ts';
import type { Watcher } from '../sim/world.ts';

const countedKinds = [
  'crash',
  'cut',
  'pause',
  'clock',
  'drain',
  'link',
  'port',
  'disk',
  'container',
  'registry',
] as const;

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

type LinkFault = Extract<Fault, { readonly kind: 'link' }>;

const containerFaults: ReadonlySet<string> = new Set(['node.kill', 'node.signal', 'node.stop', 'node.hang']);

export class FaultCounter implements Watcher<SwarmTypes> {
  #counts = noFaults;
  #swarm: Swarm;
  /**
   * The link fault of the previous event. `lab link` sets one direction and then the other, which is one
   * fault.
   */
  #lastLink: LinkFault | undefined;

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
    const { world } = this.#swarm;
    const lastLink = this.#lastLink;
    this.#lastLink = undefined;
    const cutsLink = (from: readonly string[], to: readonly string[]): boolean =>
      from.some((one) => to.some((other) => one !== other && !world.isCut(one, other)));
    switch (fault.kind) {
      case 'crash':
      case 'stop':
        if (world.isUp(fault.host)) this.#count('crash', [fault.host]);
        return;
      case 'pause':
        if (world.isUp(fault.host) && !world.isPaused(fault.host)) this.#count('pause', [fault.host]);
        return;
      case 'clock':
        if (fault.ratePpm !== 1_000_000 || fault.offset !== 0) this.#count('clock', [fault.host]);
        return;
      case 'wipe':
        this.#count('disk', [fault.host]);
        return;
      case 'slow-disk':
        if (fault.syncLatency > defaultSyncLatency) this.#count('disk', [fault.host]);
        return;
      case 'close':
        if (!world.isClosed(fault.host, fault.port)) this.#count('port', [fault.host]);
        return;
      case 'cut':
        if (cutsLink(fault.from, fault.to)) this.#count('cut', smallerSides([fault.from, fault.to]));
        return;
      case 'partition': {
        const { groups } = fault;
        if (groups.some((group) => groups.some((other) => group !== other && cutsLink(group, other))))
          this.#count('cut', smallerSides(groups));
        return;
      }
      case 'link':
        if (!isDegraded(fault.settings) || (lastLink !== undefined && isReverse(fault, lastLink))) return;
        this.#lastLink = fault;
        this.#count('link', smallerSides([fault.from, fault.to]));
        return;
      case 'configure':
        if (fault.config.role === 'registry' && fault.config.state.down && !this.#swarm.isRegistryDown)
          this.#count('registry', [registryHost]);
        return;
      default:
        return;
    }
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

/**
 * The targets of a network fault: all machines outside the largest group, or all machines if no group is the
 * largest.
 */
function smallerSides(groups: readonly (readonly string[])[]): readonly string[] {
  return groups
    .filter((group) => groups.some((other) => other !== group && other.length >= group.length))
    .flat();
}

function isReverse(one: LinkFault, other: LinkFault): boolean {
  return one.from.join() === other.to.join() && one.to.join() === other.from.join();
}

/** The largest IP packet, in bytes. */
const maxPacket = 65_535;

function isDegraded(settings: Partial<LinkSettings>): boolean {
  const { latency = 0, jitter = 0, loss, duplicate, reorder, mtu = maxPacket } = settings;
  const healthy = localNetwork();
  return (
    latency > healthy.latency ||
    jitter > healthy.jitter ||
    mtu < maxPacket ||
    [loss, duplicate, reorder].some((ratio) => ratio !== undefined && ratio.num > 0)
  );
}
