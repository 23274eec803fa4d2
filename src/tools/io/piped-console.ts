// The shell's console when stdin is a file or a pipe.

import process from 'node:process';
import { createInterface } from 'node:readline';
import type { Answer } from '../../lab/bash/interact.ts';
import type { Console } from '../../lab/shell/console.ts';
import { bytesOfText } from '../../simulation/model/encoding/bytes.ts';

export class PipedConsole implements Console {
  readonly screen = undefined;
  readonly history = [];
  readonly #lines = createInterface({ input: process.stdin });
  readonly #answers = this.#lines[Symbol.asyncIterator]();

  ask = async (): Promise<Answer> => {
    const { done, value } = await this.#answers.next();
    return done === true ? { kind: 'end' } : { kind: 'line', text: value };
  };

  out = (text: string): void => {
    if (text !== '') process.stdout.write(bytesOfText(text));
  };

  err = (text: string): void => {
    if (text !== '') process.stderr.write(bytesOfText(text));
  };

  /** Ctrl-C ends the shell, as it ends a script. */
  onInterrupt = (): void => {};

  close = (): void => this.#lines.close();
}
