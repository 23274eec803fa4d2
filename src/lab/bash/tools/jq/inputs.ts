// The input values of jq, parsed as the text arrives.

import type { Fiber } from '../../../../simulation/engine/fiber.ts';
import { ToolFailure } from '../../../../simulation/text/failure.ts';
import { splitLines } from '../../../../simulation/text/text.ts';
import type { Input } from '../../streams.ts';
import type { ToolCall } from '../tool.ts';
import { JqError, type Json, JsonReader, UnfinishedJson } from './json.ts';

export class Inputs {
  /** The file of the value that was taken last; null for standard input. */
  file: string | null = null;
  readonly #call: ToolCall;
  readonly #sources: Iterator<readonly [Input, string]>;
  #source: readonly [Input, string] | undefined;
  /** Text that is not a complete value yet. */
  #pending = '';
  readonly #parsed: (readonly [value: Json, file: string | null])[] = [];
  #taken = 0;
  /** A syntax error, which is reported after the values before it. */
  #failure: ToolFailure | undefined;

  constructor(call: ToolCall, files: readonly string[]) {
    this.#call = call;
    this.#sources = call.inputs(files);
  }

  /** The next of the values that have been parsed. */
  take(): Json | undefined {
    const next = this.#parsed[this.#taken];
    if (next === undefined && this.#failure !== undefined) throw this.#failure;
    if (next === undefined) return undefined;
    this.#taken += 1;
    this.file = next[1];
    return next[0];
  }

  /** The next value; undefined at the end of the input. */
  *next(): Fiber<Json | undefined> {
    while (this.#taken === this.#parsed.length && (yield* this.#read()));
    return this.take();
  }

  /** Reads to the end. With `--slurp`, the whole input becomes one value. */
  *readAll(): Fiber<void> {
    while (yield* this.#read());
    const { options } = this.#call;
    if (!options.has('s') || this.#failure !== undefined) return;
    const values = this.#parsed.splice(0).map(([value]) => value);
    this.#parsed.push([options.has('R') ? values.join('') : values, null]);
  }

  /** @returns false at the end of the last input */
  *#read(): Fiber<boolean> {
    if (this.#failure !== undefined) return false;
    if (this.#source === undefined) {
      const next = this.#sources.next();
      if (next.done === true) return false;
      this.#source = next.value;
    }
    const [input, file] = this.#source;
    const chunk = yield* input.readAvailable();
    if (chunk === '') this.#source = undefined;
    this.#pending += chunk;
    for (const value of this.#parse(chunk === '')) this.#parsed.push([value, file === '-' ? null : file]);
    return true;
  }

  /** Takes the complete values out of the pending text. */
  *#parse(isAtEnd: boolean): Generator<Json> {
    const { options } = this.#call;
    const text = this.#pending;
    if (options.has('R')) {
      const end = isAtEnd ? text.length : text.lastIndexOf('\n') + 1;
      this.#pending = text.slice(end);
      return yield* options.has('s') ? [text.slice(0, end)] : splitLines(text.slice(0, end));
    }
    const reader = new JsonReader(text);
    let end = 0;
    try {
      // A number or literal at the end of the text may continue in the next chunk.
      while (reader.hasMore() && (isAtEnd || reader.peek(/[\w.+-]+$/y) === undefined)) {
        yield reader.value();
        end = reader.at;
      }
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      if (isAtEnd || !(error instanceof UnfinishedJson))
        this.#failure = new ToolFailure(`parse error: ${error.message}`, 4);
    }
    this.#pending = text.slice(end);
  }
}
