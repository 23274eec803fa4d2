// A process's standard input, read by a docker command that runs in the world.

import type { InputStream } from '../../simulation/docker/process.ts';
import type { Fiber, Wait } from '../../simulation/engine/fiber.ts';
import { Keyboard } from '../bash/interact.ts';
import { Killed } from '../bash/processes.ts';
import type { Input } from '../bash/streams.ts';

export class ForwardedInput implements InputStream {
  readonly isTerminal: boolean;
  readonly #input: Input;
  readonly #onInterrupt: () => void;
  #wait: Wait | undefined;

  /** @param onInterrupt called for Ctrl-C at the keyboard while a line is being read */
  constructor(input: Input, onInterrupt: () => void) {
    this.isTerminal = input.isTerminal;
    this.#input = input;
    this.#onInterrupt = onInterrupt;
  }

  /** Whether a blocked read can continue. Pipes and keyboards become readable without any event in the world. */
  get isReady(): boolean {
    return this.#wait?.until() === true;
  }

  *read(): Fiber<string | undefined> {
    try {
      return yield* this.#forward(this.#input.readAvailable());
    } catch (error) {
      if (!(error instanceof Killed && error.signal === 'INT')) throw error;
      this.#onInterrupt();
      return undefined;
    }
  }

  /** The answer to a question. Ctrl-C kills the command. */
  line(isSecret = false): Fiber<string> {
    const input = this.#input;
    return this.#forward(isSecret && input instanceof Keyboard ? input.secretLine() : input.line());
  }

  *#forward(reading: Fiber<string>): Fiber<string> {
    try {
      for (;;) {
        const step = reading.next();
        if (step.done === true) return step.value;
        this.#wait = step.value;
        yield step.value;
      }
    } finally {
      this.#wait = undefined;
      // If the command ends first, this withdraws the prompt.
      reading.return('');
    }
  }
}
