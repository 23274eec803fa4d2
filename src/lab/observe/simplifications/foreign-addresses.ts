// Finds the nodes that advertise an address that no machine has ever had (docs/reference/caveats.md).

import { advertisedIp } from '../../../simulation/cluster/membership/address.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Simplification } from '../../../simulation/model/not-simulated.ts';

interface Member {
  readonly name: string;
  readonly own: string;
  readonly advertised: string;
}

/** Checked at every join. A swarm may have thousands of hosts, so it reads only the hosts that may have changed. */
export class ForeignAddresses {
  readonly #swarm: Swarm;
  /** The hosts whose address was foreign at the last join, or that have had a command or a fault since. */
  readonly #candidates: Set<string>;

  constructor(swarm: Swarm) {
    this.#swarm = swarm;
    this.#candidates = new Set(swarm.machines.map(({ name }) => name));
  }

  /** Call it for each command to a host and each fault on one. Nothing else changes an address. */
  touch(host: string): void {
    this.#candidates.add(host);
  }

  /** An address matters once another node uses it. */
  atJoin(): readonly Simplification[] {
    for (const host of this.#candidates) {
      const member = this.#member(host);
      if (member?.advertised === member?.own) this.#candidates.delete(host);
    }
    if (this.#candidates.size === 0) return [];
    const members = this.#swarm.machines.flatMap(({ name }) => this.#member(name) ?? []);
    return members
      .filter(({ advertised }) => members.length > 1 && !this.#swarm.world.addresses.isKnown(advertised))
      .map(({ name, own, advertised }) => ({
        id: 'foreign-address',
        subject: name,
        what: `${name} is reached at ${advertised} as if through NAT, although its address is ${own}`,
        remedy: 'advertise its own address, unless your network forwards the other',
      }));
  }

  #member(name: string): Member | undefined {
    const config = this.#swarm.world.configOf(name);
    const memory = this.#swarm.memoryOf(name);
    const node = memory?.identity ?? memory?.joining;
    return config.role === 'node' && node
      ? { name, own: config.addr, advertised: advertisedIp(config, node) }
      : undefined;
  }
}
