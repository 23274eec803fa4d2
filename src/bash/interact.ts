// A shell that somebody types at: it asks for a line, does it, and asks again.

import { unfinishedPrompt } from '../base/screen.ts';
import type { Fiber } from '../engine/fiber.ts';
import { showEnded } from './builtins/jobs.ts';
import { Endless, Exit, Leave, Mistake, Return } from './errors.ts';
import { Killed, until } from './processes.ts';
import type { Shell } from './shell.ts';
import { Input } from './streams.ts';
import { openHeredoc, read, SyntaxProblem } from './syntax.ts';

/** What somebody answered to a prompt. */
export type Answer =
  | { readonly kind: 'line'; readonly text: string }
  /** Ctrl-C: what was typed is dropped. */
  | { readonly kind: 'dropped' }
  /** Ctrl-D, or the end of a file. */
  | { readonly kind: 'end' };

/** The keyboard. Whoever drives the shells looks for a question and answers it; no time passes meanwhile. */
export class Keyboard extends Input {
  override readonly isTerminal = true;
  /** What is asked now. */
  prompt: string | undefined;
  #answer: Answer | undefined;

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

  /** What a program reads that somebody types at. */
  protected *more(): Fiber<string> {
    const answer = yield* this.ask('');
    if (answer.kind === 'dropped') throw new Killed('INT');
    return answer.kind === 'line' ? `${answer.text}\n` : '';
  }
}

/** As bash says that Ctrl-C ended a command. */
const interrupted = 130;

/** Does line after line until `exit` or the end of the input. @param promptOf what is shown before each @returns the status it ends with */
export function* interact(
  shell: Shell,
  keyboard: Keyboard,
  promptOf: (shell: Shell) => string,
): Fiber<number> {
  for (;;) {
    yield* showEnded(shell);
    const text = yield* whole(keyboard, promptOf(shell));
    if (text === undefined) return shell.status;
    try {
      if (text !== '') shell.status = yield* shell.system.evaluate(shell, read(text));
    } catch (error) {
      if (error instanceof Exit) {
        if (error.status !== 0) shell.reportFailure({ status: error.status });
        return error.status;
      }
      shell.status = yield* statusAfter(shell, error);
    }
  }
}

/** What ends a line, and not the shell. */
function* statusAfter(shell: Shell, error: unknown): Fiber<number> {
  shell.loops = 0;
  shell.tested = 0;
  shell.handled = 0;
  if (error instanceof Killed && error.signal === 'INT') return interrupted;
  if (error instanceof Leave || error instanceof Return) return 0;
  if (!(error instanceof Mistake || error instanceof Endless || error instanceof SyntaxProblem)) throw error;
  yield* shell.complain(error.message);
  const status = error instanceof SyntaxProblem ? 2 : 1;
  shell.reportFailure({ status, message: error.message });
  return status;
}

/** A line, or several that belong together; undefined when there is no more. */
function* whole(keyboard: Keyboard, prompt: string): Fiber<string | undefined> {
  const buffer = new LineBuffer();
  for (let asked = prompt; ; asked = unfinishedPrompt) {
    const answer = yield* keyboard.ask(asked);
    if (answer.kind === 'dropped') return '';
    // What is missing at the end of a file, bash says.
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

/** A quote, a here-document or a command has begun and not ended. */
export function isUnfinished(text: string): boolean {
  if (/(?:^|[^\\])(?:\\\\)*\\$/.test(text)) return true;
  if (/(?:^|[^|])(?:\||\|\||&&)\s*$/.test(text)) return true;
  if (openHeredoc(text) !== undefined) return true;
  try {
    read(text);
    return false;
  } catch (error) {
    return error instanceof SyntaxProblem && error.atEnd;
  }
}
