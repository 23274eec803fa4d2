// What machines without power have on their disks: swarm membership, Raft state and volumes.

import type { Swarm } from '../cluster/swarm.ts';
import type { NodeMemory, SwarmWorld } from '../cluster/types.ts';

export interface StoppedMachine {
  /** When it lost power. */
  readonly since: number | undefined;
  /** Its state just after a restart; undefined if it was not read. */
  readonly memory: NodeMemory | undefined;
}

/** Reading disks copies the world. With more machines than this, only the disks of managers are worth it. */
const maxMachines = 300;

/** A cache, because a disk does not change while its machine is off. */
export class StoppedMachines {
  #machines: ReadonlyMap<string, StoppedMachine> = new Map();
  #world: SwarmWorld | undefined;
  #faults = 0;

  /** By machine name. */
  of(swarm: Swarm): ReadonlyMap<string, StoppedMachine> {
    const { world, machines } = swarm;
    if (world === this.#world && world.struck === this.#faults) return this.#machines;
    this.#world = world;
    this.#faults = world.struck;
    const stopped = machines.filter(({ name }) => !world.isUp(name));
    const crashes = stopped.length === 0 ? new Map<string, number>() : lastCrashes(world);
    const members = new Set(
      swarm.managers().flatMap(([, each]) => [...each.members.values()].map(({ host }) => host)),
    );
    let copy: SwarmWorld | undefined;
    const read = (host: string): NodeMemory | undefined => {
      copy ??= world.fork();
      copy.inject({ kind: 'fault', fault: { kind: 'restart', host } });
      copy.runUntil(copy.now);
      const state = copy.stateOf(host);
      return state?.role === 'node' ? state : undefined;
    };
    this.#machines = new Map(
      stopped.map(({ name, role }) => {
        const since = crashes.get(name);
        const known = this.#machines.get(name);
        if (known !== undefined && known.since === since) return [name, known];
        const isWorthIt = machines.length <= maxMachines || role === 'manager' || members.has(name);
        return [name, { since, memory: isWorthIt ? read(name) : undefined }];
      }),
    );
    return this.#machines;
  }
}

function lastCrashes({ journal, now }: SwarmWorld): ReadonlyMap<string, number> {
  const crashes = new Map<string, number>();
  for (const { at, input } of journal) {
    if (at > now || input.kind !== 'fault' || input.fault.kind !== 'crash') continue;
    crashes.set(input.fault.host, Math.max(at, crashes.get(input.fault.host) ?? 0));
  }
  return crashes;
}
