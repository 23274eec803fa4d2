// Seeded random choices.

import { type Stream, stableStream } from '../../../../src/simulation/sim/random.ts';

export class Dice {
  readonly #stream: Stream;

  constructor(seed: string) {
    // A recorded script is named after its seed.
    this.#stream = stableStream(seed, 'script');
  }

  /** Both bounds are included. */
  between(low: number, high: number): number {
    return low + this.#stream.draw(high - low + 1);
  }

  chance(percent: number): boolean {
    return this.#stream.draw(100) < percent;
  }

  /** @throws Error if there are no choices */
  pick<T>(choices: Iterable<T>): T {
    const list = [...choices];
    const choice = list[this.#stream.draw(list.length)];
    if (choice === undefined) throw new Error('a choice is undefined');
    return choice;
  }

  /** Weights are whole numbers. */
  weighted<T>(table: readonly (readonly [weight: number, choice: T])[]): T {
    return this.pick(table.flatMap(([weight, choice]) => Array.from({ length: weight }, () => choice)));
  }

  several<T>(low: number, high: number, make: () => T): T[] {
    return Array.from({ length: this.between(low, high) }, make);
  }
}
