// Lets a script read and write a named volume or a host directory, as a container's program would.

import { entriesAt } from '../../simulation/cluster/daemon/volume-files.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { NodeMemory } from '../../simulation/cluster/types.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { formatTime } from '../base/time.ts';

export class Volume {
  readonly #swarm: Swarm;
  readonly #host: string;
  readonly #name: string;

  constructor(swarm: Swarm, host: string, name: string) {
    this.#swarm = swarm;
    this.#host = host;
    this.#name = name;
  }

  /** Writes a value, creating the volume if needed. A crash within a few milliseconds loses the write. */
  write(key: string, value: string): void {
    this.#memory();
    this.#swarm.postCommand(this.#host, { kind: 'node.write', volume: this.#name, key, value });
  }

  /** The last value written under a key; undefined if there is none. */
  read(key: string): string | undefined {
    return this.#entries().get(key);
  }

  /** Whether the volume exists. */
  get exists(): boolean {
    return this.#memory().volumes.has(this.#name) || this.#entries().size > 0;
  }

  #entries(): ReadonlyMap<string, string> {
    return entriesAt(this.#swarm.world, this.#memory(), this.#name);
  }

  #memory(): NodeMemory {
    const memory = this.#swarm.memoryOf(this.#host);
    if (memory !== undefined) return memory;
    const time = formatTime(this.#swarm.world.now);
    throw new ScenarioFailure(`at ${time}: ${this.#host} is down, so its volumes cannot be accessed`);
  }
}
