// What a run looks like on a terminal. Part of the rim: writes to the standard streams.
// Colour only on a terminal, and never against NO_COLOR.

import process from 'node:process';
import { colourCodes, type Paint } from '../base/screen.ts';
import { formatTime } from '../base/time.ts';
import type { Outcome } from '../lab/scenario.ts';

export function painter(stream: NodeJS.WriteStream): Paint {
  const { NO_COLOR } = process.env;
  const colours = stream.isTTY === true && (NO_COLOR === undefined || NO_COLOR === '');
  return (colour, text) =>
    colours && colour !== undefined ? `\u001b[${colourCodes[colour]}m${text}\u001b[0m` : text;
}

/** How a run ended, in one line, and why, if it failed. `wall` is the time it took, milliseconds. */
export function outcomeText(name: string, outcome: Outcome, wall: number, paint: Paint): string {
  const verdict = outcome.passed ? paint('green', 'passed') : paint('red', 'FAILED');
  const facts = [
    `seed ${outcome.seed}`,
    `${formatTime(outcome.time)} virtual`,
    `${(wall / 1000).toFixed(2)} s wall`,
    `${outcome.events} events`,
    // A run that never began has none.
    ...(outcome.digest === '' ? [] : [`digest ${outcome.digest}`]),
  ];
  const promises = `${outcome.promises} ${outcome.promises === 1 ? 'check' : 'checks'} held`;
  return `${name}: ${verdict}, ${promises} (${facts.join(', ')})`;
}

/** A bar of seeds that have run, on a terminal alone. */
export class Progress {
  readonly #stream = process.stderr;
  readonly #total: number;

  constructor(total: number) {
    this.#total = total;
  }

  show(done: number, failed: number): void {
    this.tell(done / this.#total, `${done}/${this.#total}${failed > 0 ? `, ${failed} failed` : ''}`);
  }

  /** @param share how much of all is done, from 0 to 1 @param text stands beside the bar, as far as there is room */
  tell(share: number, text: string): void {
    if (this.#stream.isTTY !== true) return;
    const width = 20;
    const full = Math.round(width * Math.min(share, 1));
    const bar = '\u2588'.repeat(full) + '\u2591'.repeat(width - full);
    this.#stream.write(`\r${`${bar} ${text}`.slice(0, this.#stream.columns - 1)}\u001b[K`);
  }

  end(): void {
    if (this.#stream.isTTY === true) this.#stream.write('\r\u001b[2K');
  }
}

export function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

export function complain(text: string): void {
  process.stderr.write(`${text}\n`);
}
