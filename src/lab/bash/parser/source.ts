// Holds the text of a script. Converts positions to line numbers, and the errors of the `unbash` parser to bash's.

import type { ParseError } from 'unbash';
import { ShellSyntaxError } from '../errors.ts';

const token = /^[ \t]*(;;&?|;&|&&|\|\||<<<?|>>|[;&|()<>]|[^\s;&|()<>]+)/;
const closers: Readonly<Record<string, string>> = { '(': ')', '{': '}', '[': ']' };

export class Source {
  readonly text: string;
  #line: number;
  #countedTo = 0;

  /** @param firstLine the number of the text's first line, or 0 if its lines are not numbered */
  constructor(text: string, firstLine: number) {
    this.text = text;
    this.#line = firstLine;
  }

  /** The line number of a position. Counting starts at the previous position, so calls in text order are fast. */
  lineAt(position: number): number {
    if (this.#line === 0) return 0;
    const breaks = this.text.substring(this.#countedTo, position).split('\n').length - 1;
    this.#line += position > this.#countedTo ? breaks : -breaks;
    this.#countedTo = position;
    return this.#line;
  }

  /** Whether only a separator and a comment follow on the line. */
  isLineEnd(position: number): boolean {
    return /^[ \t;&]*(?:[#\n]|$)/.test(this.text.slice(position));
  }

  errorOf({ message, pos }: ParseError): ShellSyntaxError {
    const rest = this.text.slice(pos);
    const line = this.lineAt(pos);
    if (message.startsWith('maximum')) return new ShellSyntaxError(`syntax error: ${message}`, line, false);
    if (message.startsWith('unterminated')) {
      const [opener = '('] = /["'`({[]/.exec(rest) ?? [];
      return new ShellSyntaxError(
        `unexpected EOF while looking for matching \`${closers[opener] ?? opener}'`,
        line,
        true,
      );
    }
    if (message.includes('redirect')) return this.unexpected(pos);
    // Where `then` or `do` is missing, the parser points behind the word that it has found instead.
    const misplaced = this.text.slice(0, pos).search(/\b(?:fi|else|elif|done|esac)$/);
    if (/^expected '(?:then|do)'/.test(message) && misplaced >= 0) return this.unexpected(misplaced);
    // For an empty group, the parser points at its opening bracket.
    const start = message.startsWith('expected command in') ? pos + 1 : pos;
    const next = start + (/^(?:\s+|#.*)*/.exec(this.text.slice(start))?.[0].length ?? 0);
    if (next < this.text.length) return this.unexpected(next);
    const lastLine = this.lineAt(next) + (this.text.endsWith('\n') ? 0 : 1);
    return new ShellSyntaxError('syntax error: unexpected end of file', lastLine, true);
  }

  unexpected(position: number): ShellSyntaxError {
    const [, found = 'newline'] = token.exec(this.text.slice(position)) ?? [];
    return new ShellSyntaxError(
      `syntax error near unexpected token \`${found}'`,
      this.lineAt(position),
      false,
    );
  }
}
