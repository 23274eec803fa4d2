// Limits the memory that shells use for their variables and for the arguments of their running functions. Adding up the
// sizes is slow, so it is repeated only after enough new text has been produced.

import { LimitExceeded } from './errors.ts';
import { sizeOfText, type Variables } from './variables.ts';

const mebibyte = 2 ** 20;
const maxSize = 128 * mebibyte;
const countEvery = 4 * mebibyte;

interface VariableOwner {
  readonly variables: Variables;
}

export class ShellMemory {
  /**
   * How much text each running shell has produced. A shell's variables count for at most this much, because a subshell
   * shares the inherited values with its parent.
   */
  readonly #produced = new Map<VariableOwner, number>();
  #argumentSize = 0;
  #uncounted = 0;
  #isTurnDue = false;

  enter(shell: VariableOwner): void {
    this.#produced.set(shell, 0);
  }

  leave(shell: VariableOwner): void {
    this.#produced.delete(shell);
  }

  /**
   * Records that a shell has produced a text, which it may store.
   * @throws LimitExceeded
   */
  produce(shell: VariableOwner, text: string): void {
    const before = this.#produced.get(shell);
    if (before !== undefined) this.#produced.set(shell, before + sizeOfText(text));
    this.#uncounted += sizeOfText(text);
    if (this.#uncounted < countEvery) return;
    this.#uncounted = 0;
    this.#isTurnDue = true;
    let size = this.#argumentSize;
    for (const [{ variables }, produced] of this.#produced) size += Math.min(variables.size, produced);
    checkSize(size);
  }

  /** Whether so much text was produced since the last call that the shell should let others run. */
  takeTurn(): boolean {
    const isDue = this.#isTurnDue;
    this.#isTurnDue = false;
    return isDue;
  }

  /** Counts the arguments of a function towards the limit, until the returned callback is called. */
  hold(words: readonly string[]): () => void {
    const size = words.reduce((sum, word) => sum + sizeOfText(word), 0);
    this.#argumentSize += size;
    return () => {
      this.#argumentSize -= size;
    };
  }
}

/** @throws LimitExceeded */
export function checkSize(size: number): void {
  if (size > maxSize)
    throw new LimitExceeded(`stopped: variables and arguments grow beyond ${maxSize / mebibyte} MiB`);
}
