// Reads a stream line by line.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import type { Matcher } from '../../../simulation/text/matcher/matcher.ts';
import type { Input } from '../streams.ts';

/** Reads lines as they arrive. Like a buffered C stream, it takes all that is available from its input. */
export class LineReader {
  /** What ended the last line: empty if the input ended without a separator. */
  terminator = '';
  readonly #input: Input;
  #buffer = '';
  #at = 0;
  #hasEnded = false;

  constructor(input: Input) {
    this.#input = input;
  }

  /** The next line without its separator; undefined at the end. An expression must not match the empty string. */
  *next(separator: string | Matcher = '\n'): Fiber<string | undefined> {
    let found = this.#find(separator);
    while (found === undefined && (yield* this.#fill())) found = this.#find(separator);
    if (this.#at === this.#buffer.length) return undefined;
    const [end, terminator] = found ?? [this.#buffer.length, ''];
    const line = this.#buffer.slice(this.#at, end);
    this.terminator = terminator;
    this.#at = end + terminator.length;
    return line;
  }

  /** Waits until it is known whether another line follows. */
  *hasMore(): Fiber<boolean> {
    return this.#at < this.#buffer.length || (yield* this.#fill());
  }

  #find(separator: string | Matcher): readonly [index: number, text: string] | undefined {
    if (typeof separator === 'string') {
      const index = this.#buffer.indexOf(separator, this.#at);
      return index < 0 ? undefined : [index, separator];
    }
    const match = separator.find(this.#buffer, this.#at);
    // A match at the end of the buffer may continue in the next chunk.
    if (match === undefined || (match.index + match[0].length === this.#buffer.length && !this.#hasEnded))
      return undefined;
    return [match.index, match[0]];
  }

  /** @returns false if the end was already known */
  *#fill(): Fiber<boolean> {
    if (this.#hasEnded) return false;
    const chunk = yield* this.#input.readAvailable();
    this.#hasEnded = chunk === '';
    this.#buffer = this.#buffer.slice(this.#at) + chunk;
    this.#at = 0;
    return this.#buffer !== '';
  }
}

/** Calls `onLine` for each line as it arrives. */
export function* forEachLine(
  input: Input,
  onLine: (line: string, terminator: string) => Fiber<void>,
  separator = '\n',
): Fiber<void> {
  const reader = new LineReader(input);
  for (let line = yield* reader.next(separator); line !== undefined; line = yield* reader.next(separator)) {
    yield* onLine(line, reader.terminator);
  }
}

/** Calls `onChunk` with each part of the input as it arrives. */
export function* forEachChunk(input: Input, onChunk: (text: string) => Fiber<void>): Fiber<void> {
  for (let text = yield* input.readAvailable(); text !== ''; text = yield* input.readAvailable())
    yield* onChunk(text);
}
