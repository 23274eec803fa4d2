// Adds what a shell's programs do not simulate to the list of the session, wherever their standard error goes.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { Screen } from '../base/screen.ts';
import type { Program } from '../bash/shell.ts';
import type { Place } from '../bash/status-causes.ts';
import { Output } from '../bash/streams.ts';

/** @param onError receives everything that the program writes to standard error, with the line that called it */
export function tappingErrors(
  program: Program,
  onError: (text: string, place: Place | undefined) => void,
): Program {
  return (call) => {
    const { place } = call.shell;
    return program({ ...call, errors: new Tap(call.errors, (text) => onError(text, place)) });
  };
}

export function placeText({ file, line }: Place): string {
  return `${file}: line ${line}`;
}

class Tap extends Output {
  override readonly screen: Screen | undefined;
  readonly #output: Output;
  readonly #onText: (text: string) => void;

  constructor(output: Output, onText: (text: string) => void) {
    super();
    this.screen = output.screen;
    this.#output = output;
    this.#onText = onText;
  }

  print(text: string): void {
    this.#onText(text);
    this.#output.print(text);
  }

  override write(text: string): Fiber<void> {
    this.#onText(text);
    return this.#output.write(text);
  }
}
