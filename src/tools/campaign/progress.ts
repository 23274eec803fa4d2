// The progress line of a campaign.

import { formatTime } from '../../lab/base/time.ts';
import type { SeedOutcome } from './outcome.ts';

export class Tally {
  readonly #reached = new Set<string>();
  readonly #coveragePoints: number | undefined;
  #seeds = 0;
  #failed = 0;
  #time = 0;

  /** @param coveragePoints how many rare situations the runs can record in their `marks` */
  constructor(coveragePoints?: number) {
    this.#coveragePoints = coveragePoints;
  }

  add(outcome: SeedOutcome): void {
    this.#seeds += 1;
    this.#failed += outcome.passed ? 0 : 1;
    this.#time += outcome.time;
    for (const point of outcome.marks) this.#reached.add(point);
  }

  /** @param wall wall-clock time so far, milliseconds */
  text(wall: number): string {
    return [
      `${this.#seeds} ${this.#seeds === 1 ? 'seed' : 'seeds'}`,
      ...(this.#failed > 0 ? [`${this.#failed} failed`] : []),
      `${((this.#seeds * 1_000) / wall).toFixed(1)} a second`,
      `${formatTime(this.#time).replace(/\..*/, '')} virtual`,
      ...(this.#coveragePoints ? [`${this.#reached.size} of ${this.#coveragePoints} coverage points`] : []),
    ].join(', ');
  }
}
