// Lines and bytes of text.

import { unsupported } from './failure.ts';

/** The most lines, fields or elements that a tool holds in one list. */
const maxItems = 4_000_000;

/** @throws ToolFailure */
export function checkItems(count: number, what: string): void {
  if (count > maxItems) throw unsupported(`holding more than ${maxItems} ${what}`);
}

import { arrayOfBytes, bytesOfText, textOfBytes, textOfCodes } from '../model/encoding/bytes.ts';

/** Lines without their separators. */
export function splitLines(text: string, separator = '\n'): string[] {
  const lines = text.split(separator, maxItems + 1);
  checkItems(lines.length, 'lines');
  if (lines.at(-1) === '') lines.pop();
  return lines;
}

/** Lines with their newlines. */
export function wholeLines(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+/g) ?? [];
}

export function joinLines(lines: readonly string[], separator = '\n'): string {
  return lines.map((line) => line + separator).join('');
}

/** What `printenv` prints: the values of the names that are set, or without names all variables. */
export function environmentLines(env: ReadonlyMap<string, string>, names: readonly string[]): string[] {
  return names.length === 0
    ? Array.from(env, (entry) => entry.join('='))
    : names.flatMap((name) => env.get(name) ?? []);
}

const nonAscii = /[\x80-\uffff]/;

/** A string with one character for each byte of the text. */
export function toBytes(text: string): string {
  if (!nonAscii.test(text)) return text;
  return textOfCodes(bytesOfText(text));
}

/** The inverse of `toBytes`. */
export function fromBytes(bytes: string): string {
  if (!nonAscii.test(bytes)) return bytes;
  return textOfBytes(arrayOfBytes(bytes));
}

export function compare<T extends string | number | bigint>(a: T, b: T): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** A cursor for hand-written parsers. */
export class Scanner {
  readonly text: string;
  at = 0;

  constructor(text: string) {
    this.text = text;
  }

  get isAtEnd(): boolean {
    return this.at >= this.text.length;
  }

  /** What a sticky pattern matches at the cursor. */
  peek(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    return pattern.exec(this.text)?.[0];
  }

  /** Like `peek`, and moves past the match. */
  take(pattern: RegExp): string | undefined {
    const found = this.peek(pattern);
    this.at += found?.length ?? 0;
    return found;
  }

  /** Takes one character; empty at the end. */
  next(): string {
    return this.take(/./suy) ?? '';
  }
}
