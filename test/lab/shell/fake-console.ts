// A scripted console with a fake clock: it supplies lines, records the output, and presses Ctrl-C after a set
// time.

import type { Answer } from '../../../src/lab/bash/interact.ts';
import type { Console } from '../../../src/lab/shell/console.ts';
import type { WallClock } from '../../../src/lab/shell/shell-loop.ts';

export class FakeConsole implements Console, WallClock {
  readonly screen = undefined;
  readonly history = ['newer', 'older'];
  /** All output, as a user would see it. */
  seen = '';
  readonly #answers: Answer[];
  #interrupt: () => void = () => {};
  /** The number of pauses in a command before Ctrl-C is pressed. */
  readonly #patience: number;
  #pauses = 0;
  #time = 0;

  /**
   * @param lines the input; `^C` discards an incomplete command
   * @param patience the number of pauses before Ctrl-C is pressed
   */
  constructor(lines: readonly string[], patience = Number.POSITIVE_INFINITY) {
    this.#answers = lines.map((text) => (text === '^C' ? { kind: 'dropped' } : { kind: 'line', text }));
    this.#patience = patience;
  }

  async ask(prompt: string): Promise<Answer> {
    const answer = this.#answers.shift() ?? { kind: 'end' };
    this.seen += `${prompt}${answer.kind === 'line' ? answer.text : `<${answer.kind}>`}\n`;
    this.#pauses = 0;
    return answer;
  }

  out = (text: string): void => {
    this.seen += text;
  };

  err = (text: string): void => {
    this.seen += text;
  };

  onInterrupt(listener: () => void): void {
    this.#interrupt = listener;
  }

  close(): void {}

  now = (): number => this.#time;

  pause = async (): Promise<void> => {
    this.#time += 5;
    this.#pauses += 1;
    if (this.#pauses === this.#patience) this.#interrupt();
  };
}
