// What machines without power or without a daemon have on their disks: swarm membership, Raft state and volumes.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { NodeMemory, SwarmWorld } from '../../../simulation/cluster/types.ts';

export interface StoppedMachine {
  /** When it lost power; undefined if only its daemon has stopped. */
  readonly since: number | undefined;
  /** Differs once the machine has run again, or its disk was changed. */
  readonly stamp: string;
  /** Its state just after a restart; undefined if it was not read. */
  readonly memory: NodeMemory | undefined;
}

/** Reading disks copies the world. With more machines than this, only the disks of managers are worth it. */
const maxMachines = 300;

/** A cache, because a disk seldom changes while its machine is off. */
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
    const lastTimes = (...kinds: readonly DiskFault[]) =>
      stopped.length === 0 ? new Map<string, number>() : lastFaults(world, kinds);
    const [crashes, writes] = [lastTimes('crash'), lastTimes('wipe', 'write-files')];
    const members = new Set(
      swarm.allManagers().flatMap(([, each]) => [...each.members.values()].map(({ host }) => host)),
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
        const since = world.hasExited(name) ? undefined : crashes.get(name);
        const stamp = [world.bootsOf(name), since, writes.get(name)].join();
        const known = this.#machines.get(name);
        if (known?.stamp === stamp) return [name, known];
        const isWorthIt = machines.length <= maxMachines || role === 'manager' || members.has(name);
        return [name, { since, stamp, memory: isWorthIt ? read(name) : undefined }];
      }),
    );
    return this.#machines;
  }
}

type DiskFault = 'crash' | 'wipe' | 'write-files';

/** By machine, the time of its last fault of these kinds. */
function lastFaults({ journal, now }: SwarmWorld, kinds: readonly DiskFault[]): ReadonlyMap<string, number> {
  const times = new Map<string, number>();
  for (const { at, input } of journal) {
    if (at > now || input.kind !== 'fault') continue;
    const { fault } = input;
    if ('host' in fault && kinds.some((kind) => kind === fault.kind))
      times.set(fault.host, Math.max(at, times.get(fault.host) ?? 0));
  }
  return times;
}
