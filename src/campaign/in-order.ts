// Passes the outcomes of seeds on in the order in which the seeds were handed out, however many processes run them.

import type { SeedOutcome } from './outcome.ts';

export class InOrder {
  readonly #onOutcome: (outcome: SeedOutcome) => void;
  /** The seeds that have been handed out and not passed on, each with its outcome once that is known. */
  readonly #open = new Map<string, SeedOutcome | undefined>();

  constructor(onOutcome: (outcome: SeedOutcome) => void) {
    this.#onOutcome = onOutcome;
  }

  *handOut(seeds: Iterable<string>): Generator<string> {
    for (const seed of seeds) {
      this.#open.set(seed, undefined);
      yield seed;
    }
  }

  add(outcome: SeedOutcome): void {
    if (this.#open.has(outcome.seed)) this.#open.set(outcome.seed, outcome);
    for (const [seed, next] of this.#open) {
      if (next === undefined) return;
      this.#open.delete(seed);
      this.#onOutcome(next);
    }
  }

  /** Passes on the outcomes that wait for a seed which will never have one. */
  flush(): void {
    for (const outcome of this.#open.values()) if (outcome !== undefined) this.#onOutcome(outcome);
    this.#open.clear();
  }
}
