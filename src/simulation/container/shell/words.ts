// Reads the words of a script: quotes, variables, command substitutions and arithmetic.

import type { Scanner } from '../../text/text.ts';
import { NotSimulated } from '../not-simulated.ts';
import { type Part, ShellError, type Word } from './syntax.ts';

/**
 * Parses a command substitution and returns its index.
 * @param text what stood in backquotes; undefined for `$(`, whose command follows at the cursor
 */
export type ReadSubstitution = (text?: string) => number;

const wordEnd = /[ \t\n;&|<>()]|$/y;

export class WordReader {
  readonly #scanner: Scanner;
  readonly #substitution: ReadSubstitution;

  constructor(scanner: Scanner, substitution: ReadSubstitution) {
    this.#scanner = scanner;
    this.#substitution = substitution;
  }

  /** The word at the cursor; empty if there is none. */
  word(): Word {
    return this.#parts(wordEnd, false);
  }

  /** Reads up to `end`, which it does not take. */
  #parts(end: RegExp, quoted: boolean): Part[] {
    const scanner = this.#scanner;
    const parts: Part[] = [];
    while (scanner.peek(end) === undefined) {
      if (scanner.isAtEnd) throw unterminated();
      if (scanner.take(/\\\n/y)) continue;
      const escaped = scanner.take(quoted ? /\\[$`"\\]/y : /\\./suy);
      if (escaped !== undefined) parts.push({ kind: 'text', text: escaped.slice(1), quoted: true });
      else if (!quoted && scanner.take(/'/y)) {
        parts.push({ kind: 'text', text: this.#upTo(/[^']*'/y), quoted: true });
      } else if (scanner.take(/"/y)) {
        const inner = this.#parts(/"/y, true);
        scanner.next();
        parts.push(...(inner.length > 0 ? inner : [{ kind: 'text', text: '', quoted: true } as const]));
      } else if (scanner.take(/`/y)) {
        const text = this.#upTo(/(?:[^`\\]|\\.)*`/sy).replace(/\\([$`\\])/g, '$1');
        parts.push({ kind: 'output', index: this.#substitution(text), quoted });
      } else if (scanner.take(/\$/y)) parts.push(this.#expansion(quoted));
      else parts.push({ kind: 'text', text: scanner.take(/[\w./-]+/y) ?? scanner.next(), quoted });
    }
    return parts;
  }

  /** Takes a text with its closing quote, and returns it without. */
  #upTo(pattern: RegExp): string {
    const text = this.#scanner.take(pattern);
    if (text === undefined) throw unterminated();
    return text.slice(0, -1);
  }

  /** After a `$`. */
  #expansion(quoted: boolean): Part {
    const scanner = this.#scanner;
    if (scanner.take(/\(\(/y)) return { kind: 'arithmetic', word: this.#parenthesized(), quoted };
    // bash's `$(< FILE)`
    const read = scanner.take(/\(\s*<[^()<]*\)/y);
    if (read !== undefined)
      return { kind: 'output', index: this.#substitution(`cat ${read.slice(1, -1)}`), quoted };
    if (scanner.take(/\(/y)) return { kind: 'output', index: this.#substitution(), quoted };
    if (!quoted && scanner.peek(/['"]/y)) throw new NotSimulated("the shell's $'...' quotes");
    if (scanner.take(/\{/y)) return this.#braced(quoted);
    const name = scanner.take(/[A-Za-z_]\w*|[\d?$!#@*]/y);
    if (name === undefined) return { kind: 'text', text: '$', quoted };
    return { kind: 'variable', name, operator: '', word: [], quoted };
  }

  /** After `${`. */
  #braced(quoted: boolean): Part {
    const scanner = this.#scanner;
    const start = scanner.at;
    const isLength = scanner.take(/#(?=\w+\})/y) !== undefined;
    const name = scanner.take(/\w+|[?$!#@*]/y);
    const operator = scanner.take(/:?[-=+?]|##?|%%?|(?=\})/y);
    if (name === undefined || operator === undefined) {
      throw new NotSimulated(`the expansion \${${scanner.text.slice(start).split('}')[0]}}`);
    }
    // Double quotes around the expansion do not make its pattern literal.
    const word = this.#parts(/\}/y, quoted && !/[#%]/.test(operator));
    scanner.next();
    return { kind: 'variable', name, operator: isLength ? 'length' : operator, word, quoted };
  }

  /** After `$((`: the expression, with the closing `))` taken. */
  #parenthesized(): Word {
    const parts: Part[] = [];
    for (let depth = 0; ; ) {
      parts.push(...this.#parts(/[()]/y, true));
      if (depth === 0 && this.#scanner.take(/\)\)/y)) return parts;
      const text = this.#scanner.next();
      depth += text === '(' ? 1 : -1;
      if (depth < 0) throw new ShellError("syntax error: missing '))'");
      parts.push({ kind: 'text', text, quoted: true });
    }
  }
}

function unterminated(): ShellError {
  return new ShellError('syntax error: unterminated quoted string', true);
}
