// The read-eval loop of an interactive shell.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { continuationPrompt } from '../base/screen.ts';
import { reportEndedJobs } from './builtins/jobs.ts';
import { Exit, LimitExceeded, LoopControl, Return, ShellError } from './errors.ts';
import { Killed, until } from './processes.ts';
import type { Shell } from './shell.ts';
import { Input } from './streams.ts';
import { openHeredoc, parseBash, ShellSyntaxError } from './syntax.ts';

/** The user's response to a prompt. */
export type Answer =
  | { readonly kind: 'line'; readonly text: string }
  /** Ctrl-C: the input is discarded. */
  | { readonly kind: 'dropped' }
  /** Ctrl-D, or the end of a file. */
  | { readonly kind: 'end' };

export const maskedPassword = '********';

/** Terminal input. The host polls `prompt` and calls `answer`. */
export class Keyboard extends Input {
  override readonly isTerminal = true;
  /** The current prompt; undefined while nothing is reading. */
  prompt: string | undefined;
  /** Whether a password is being read. The host does not show it, and passes it through `masked`. */
  isSecret = false;
  #answer: Answer | undefined;

  /**
   * Replaces a password. Simulated registries accept any, and users may type their real one, which must not
   * end up in a plan or a saved session.
   */
  masked(text: string): string {
    return this.isSecret && text.trim() !== '' ? maskedPassword : text;
  }

  *secretLine(): Fiber<string> {
    this.isSecret = true;
    try {
      return yield* this.line();
    } finally {
      this.isSecret = false;
    }
  }

  answer(answer: Answer): void {
    this.prompt = undefined;
    this.#answer = answer;
  }

  *ask(prompt: string): Fiber<Answer> {
    this.prompt = prompt;
    this.#answer = undefined;
    try {
      yield until(() => this.#answer !== undefined);
    } finally {
      this.prompt = undefined;
    }
    return this.#answer ?? { kind: 'end' };
  }

  /** Reads a line for a program, without a prompt. */
  protected *readChunk(): Fiber<string> {
    const answer = yield* this.ask('');
    if (answer.kind === 'dropped') throw new Killed('INT');
    return answer.kind === 'line' ? `${answer.text}\n` : '';
  }
}

/** Runs commands until `exit` or the end of the input, and returns the shell's exit status. */
export function* interact(
  shell: Shell,
  keyboard: Keyboard,
  promptOf: (shell: Shell) => string,
): Fiber<number> {
  for (;;) {
    yield* reportEndedJobs(shell);
    const text = yield* readCommand(keyboard, promptOf(shell));
    if (text === undefined) return shell.status;
    try {
      if (text !== '') shell.status = yield* shell.system.evaluate(shell, parseBash(text));
    } catch (error) {
      if (error instanceof Exit) {
        if (error.status !== 0) shell.reportFailure({ status: error.status });
        return error.status;
      }
      shell.status = yield* statusAfter(shell, error);
    }
  }
}

/** Handles an error that aborts the line but not the shell, and returns the line's status. */
function* statusAfter(shell: Shell, error: unknown): Fiber<number> {
  shell.loops = 0;
  shell.conditionDepth = 0;
  shell.handledDepth = 0;
  if (error instanceof Killed && error.signal === 'INT') return error.status;
  if (error instanceof LoopControl || error instanceof Return) return 0;
  if (!(error instanceof ShellError || error instanceof LimitExceeded || error instanceof ShellSyntaxError))
    throw error;
  yield* shell.printError(error.message);
  const status = error instanceof ShellSyntaxError ? 2 : 1;
  shell.reportFailure({ status, message: error.message });
  return status;
}

/** Reads a complete command, which may span lines; undefined at the end of the input. */
function* readCommand(keyboard: Keyboard, prompt: string): Fiber<string | undefined> {
  const buffer = new LineBuffer();
  for (let asked = prompt; ; asked = continuationPrompt) {
    const answer = yield* keyboard.ask(asked);
    if (answer.kind === 'dropped') return '';
    // Return an incomplete command too, so that the parser reports what is missing.
    if (answer.kind === 'end') return buffer.text === '' ? undefined : buffer.text;
    const command = buffer.add(answer.text);
    if (command !== undefined) return command;
  }
}

/** Collects lines until they form a complete command. */
export class LineBuffer {
  /** The lines of the incomplete command. */
  text = '';
  #delimiter: string | undefined;

  /** @returns the command that this line completes */
  add(line: string): string | undefined {
    this.text += this.text === '' ? line : `\n${line}`;
    // A long here-document is not parsed again for each of its lines.
    if (this.#delimiter !== undefined && !line.includes(this.#delimiter)) return undefined;
    const { text } = this;
    this.#delimiter = openHeredoc(text);
    if (isUnfinished(text)) return undefined;
    this.text = '';
    return text;
  }
}

/** Whether the text ends inside a quote, a here-document or a command. */
export function isUnfinished(text: string): boolean {
  if (/(?:^|[^\\])(?:\\\\)*\\$/.test(text)) return true;
  if (/(?:^|[^|])(?:\||\|\||&&)\s*$/.test(text)) return true;
  if (openHeredoc(text) !== undefined) return true;
  try {
    parseBash(text);
    return false;
  } catch (error) {
    return error instanceof ShellSyntaxError && error.atEnd;
  }
}
