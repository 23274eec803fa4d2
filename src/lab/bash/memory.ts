// The limit of what shells hold: their variables, and the arguments of their running functions. Counting all
// of it takes time, so it is counted again only after enough new text has been produced.

import { LimitExceeded } from './errors.ts';
import { sizeOfText, type Variables } from './variables.ts';

const mebibyte = 2 ** 20;
const maxSize = 128 * mebibyte;
const countEvery = 4 * mebibyte;

interface Holder {
  readonly variables: Variables;
}

export class ShellMemory {
  /** How much text each running shell has produced. A subshell shares the rest of its variables with its parent. */
  readonly #produced = new Map<Holder, number>();
  #words = 0;
  #uncounted = 0;
  #isTurnDue = false;

  enter(shell: Holder): void {
    this.#produced.set(shell, 0);
  }

  leave(shell: Holder): void {
    this.#produced.delete(shell);
  }

  /**
   * Notes a text that a shell may keep.
   * @throws LimitExceeded
   */
  produce(shell: Holder, text: string): void {
    const before = this.#produced.get(shell);
    if (before !== undefined) this.#produced.set(shell, before + sizeOfText(text));
    this.#uncounted += sizeOfText(text);
    if (this.#uncounted < countEvery) return;
    this.#uncounted = 0;
    this.#isTurnDue = true;
    let size = this.#words;
    for (const [{ variables }, produced] of this.#produced) size += Math.min(variables.size, produced);
    checkSize(size);
  }

  /** Whether so much text was produced since the last call that the shell should let others run. */
  takeTurn(): boolean {
    const isDue = this.#isTurnDue;
    this.#isTurnDue = false;
    return isDue;
  }

  /** Counts words until the returned function is called. */
  hold(words: readonly string[]): () => void {
    const size = words.reduce((sum, word) => sum + sizeOfText(word), 0);
    this.#words += size;
    return () => {
      this.#words -= size;
    };
  }
}

/** @throws LimitExceeded */
export function checkSize(size: number): void {
  if (size > maxSize)
    throw new LimitExceeded(`stopped: variables and arguments grow beyond ${maxSize / mebibyte} MiB`);
}
