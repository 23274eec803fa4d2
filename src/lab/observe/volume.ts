// Lets a script read and write a named volume or a host directory, as a container's program would.

import { entriesAt } from '../../simulation/cluster/daemon/volume-files.ts';
import type { NodeMemory } from '../../simulation/cluster/types.ts';
import { withFact } from '../base/error-fact.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { formatTime } from '../base/time.ts';
import { text } from '../base/validate.ts';
import type { SwarmSource } from './views.ts';

export class Volume {
  readonly #source: SwarmSource;
  readonly #host: string;
  readonly #name: string;

  constructor(source: SwarmSource, host: string, name: string) {
    this.#source = source;
    this.#host = host;
    this.#name = name;
  }

  /** Writes a value, creating the volume if needed. A crash within a few milliseconds loses the write. */
  write(key: string, value: string): void {
    text('the key to write', key);
    text('the value to write', value);
    this.#memory();
    this.#source.swarm.postCommand(this.#host, { kind: 'node.write', volume: this.#name, key, value });
  }

  /** The last value written under a key; undefined if there is none. */
  read(key: string): string | undefined {
    text('the key to read', key);
    return this.#entries().get(key);
  }

  /** Whether the volume exists. */
  get exists(): boolean {
    return this.#memory().volumes.has(this.#name) || this.#entries().size > 0;
  }

  #entries(): ReadonlyMap<string, string> {
    return entriesAt(this.#source.swarm.world, this.#memory(), this.#name);
  }

  #memory(): NodeMemory {
    const memory = this.#source.swarm.memoryOf(this.#host);
    if (memory !== undefined) return memory;
    const time = formatTime(this.#source.swarm.world.now);
    throw withFact(
      new ScenarioFailure(`at ${time}: ${this.#host} is down, so its volumes cannot be accessed`),
      { kind: 'machine down', name: this.#host },
    );
  }
}
