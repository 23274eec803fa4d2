// Everything that one terminal has printed, with times, so that the past can be shown without later output.

/** Characters that are kept. Twice as many are collected before the oldest are dropped. */
const maxLength = 200_000;

export class Transcript {
  #text = '';
  /** The number of characters dropped from the start. Offsets include them. */
  #dropped = 0;
  /** The offset at which the output of each moment ends. */
  #ends: { readonly at: number; readonly offset: number }[] = [];

  /** @param at virtual time, microseconds */
  append(at: number, text: string): void {
    this.#text += text;
    if (this.#ends.at(-1)?.at === at) this.#ends.pop();
    this.#ends.push({ at, offset: this.#dropped + this.#text.length });
    if (this.#text.length <= 2 * maxLength) return;
    this.#dropped += this.#text.length - maxLength;
    this.#text = this.#text.slice(-maxLength);
    this.#ends = this.#ends.filter(({ offset }) => offset > this.#dropped);
  }

  /** Time starts again in a new world: all output so far counts as printed before it. */
  restartClock(): void {
    this.#ends = [{ at: 0, offset: this.#dropped + this.#text.length }];
  }

  offsetAt(time: number): number {
    return this.#ends.findLast(({ at }) => at <= time)?.offset ?? 0;
  }

  slice(from: number, to: number): string {
    return this.#text.slice(Math.max(0, from - this.#dropped), Math.max(0, to - this.#dropped));
  }
}
