import type { WallClock } from '../../../src/apps/serve/pacer.ts';

/** A wall clock with timers that advances only when the test moves it. */
export class FakeWall implements WallClock {
  #time = 0;
  #due: { readonly at: number; readonly act: () => void }[] = [];
  /** Milliseconds that each read of the clock takes, to simulate a slow host. */
  slowness = 0;

  now = (): number => {
    this.#time += this.slowness;
    return this.#time;
  };

  schedule = (act: () => void, delay: number): (() => void) => {
    const entry = { at: this.#time + delay, act };
    this.#due.push(entry);
    return () => {
      this.#due = this.#due.filter((each) => each !== entry);
    };
  };

  /** Whether a timer is pending. */
  get isAwaited(): boolean {
    return this.#due.length > 0;
  }

  pass(milliseconds: number): void {
    const end = this.#time + milliseconds;
    for (;;) {
      const [next] = this.#due.filter(({ at }) => at <= end).sort((a, b) => a.at - b.at);
      if (next === undefined) break;
      this.#due = this.#due.filter((each) => each !== next);
      this.#time = Math.max(this.#time, next.at);
      next.act();
    }
    this.#time = Math.max(this.#time, end);
  }
}
