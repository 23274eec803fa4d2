// A YAML scanner that matches Go's: it accepts the same input and reports the first error with the same
// message and line (see check.ts). Token values are not kept; the `yaml` package reads those.

import { Cursor, isBlankOrEnd } from './cursor.ts';
import { skimAnchor, skimBlock, skimDirective, skimPlain, skimQuoted, skimTag } from './skim.ts';

export type TokenKind =
  | 'stream end'
  | 'directive'
  | 'document start'
  | 'document end'
  | 'block sequence start'
  | 'block mapping start'
  | 'block end'
  | 'flow sequence start'
  | 'flow sequence end'
  | 'flow mapping start'
  | 'flow mapping end'
  | 'block entry'
  | 'flow entry'
  | 'key'
  | 'value'
  | 'alias'
  | 'anchor'
  | 'tag'
  | 'scalar';

export interface Token {
  readonly kind: TokenKind;
  /** The zero-based line on which the token starts. */
  readonly line: number;
  /** The name of an anchor or alias. */
  readonly name?: string;
}

/** A token that becomes a simple key if a colon follows. */
interface PossibleKey {
  readonly line: number;
  readonly column: number;
  readonly at: number;
  /** How many tokens come before it. */
  readonly token: number;
  /** Only a key is valid at this position. */
  readonly required: boolean;
}

/**
 * The number of tokens scanned before the first is consumed. A scanner error in one of them takes precedence
 * over a parser error at the first.
 */
const lookahead = 3;
/** A simple key and its colon must be on one line, at most this many characters apart. */
const maxKeyLength = 1_024;
/** The maximum nesting depth of collections. */
const maxDepth = 200;

export class Scanner {
  readonly #cursor: Cursor;
  /** The tokens scanned but not yet consumed, and the number consumed. */
  readonly #queue: Token[] = [];
  #taken = 0;
  /** The indentation of the current block collection, and of the enclosing ones. */
  #indent = -1;
  readonly #indents: number[] = [];
  /** One entry per open flow collection, plus one for the block context. */
  readonly #keys: (PossibleKey | undefined)[] = [undefined];
  #keyAllowed = true;
  #ended = false;

  constructor(text: string) {
    this.#cursor = new Cursor(text);
  }

  /** The offsets of the lines scanned so far whose indentation is insignificant. */
  get looseLineStarts(): readonly number[] {
    return this.#cursor.looseLineStarts;
  }

  /**
   * Returns the next token without consuming it.
   * @throws YamlSyntaxError
   */
  peek(): Token {
    while (!this.#ended && (this.#queue.length < lookahead || this.#mayBecomeKey())) this.#fetch();
    return this.#queue[0] ?? { kind: 'stream end', line: this.#cursor.line };
  }

  take(): Token {
    const token = this.peek();
    this.#queue.shift();
    this.#taken++;
    return token;
  }

  /** Consumes the next token if it is of this kind, and returns whether it was. */
  accept(kind: TokenKind): boolean {
    if (this.peek().kind !== kind) return false;
    this.take();
    return true;
  }

  /** Whether a key token may still be inserted before the first queued token. */
  #mayBecomeKey(): boolean {
    return this.#keys.some((key, level) => key?.token === this.#taken && this.#isValid(level));
  }

  #isValid(level: number): boolean {
    const key = this.#keys[level];
    if (key === undefined) return false;
    if (key.line === this.#cursor.line && key.at + maxKeyLength >= this.#cursor.at) return true;
    this.#dropKey(level);
    return false;
  }

  #dropKey(level: number): void {
    const key = this.#keys[level];
    if (key?.required) throw this.#cursor.error("could not find expected ':'", key.line);
    this.#keys[level] = undefined;
  }

  get #level(): number {
    return this.#keys.length - 1;
  }

  #push(kind: TokenKind): void {
    this.#queue.push({ kind, line: this.#cursor.line });
  }

  #fetch(): void {
    this.#skipToToken();
    this.#unroll(this.#cursor.column);
    const character = this.#cursor.peek();
    if (character === '') this.#fetchEnd();
    else if (this.#cursor.column === 0 && character === '%') this.#fetchDirective();
    else if (this.#cursor.atDocumentMarker()) this.#fetchDocumentMark();
    else if (character === '[') this.#fetchFlowStart('flow sequence start');
    else if (character === '{') this.#fetchFlowStart('flow mapping start');
    else if (character === ']') this.#fetchFlowEnd('flow sequence end');
    else if (character === '}') this.#fetchFlowEnd('flow mapping end');
    else if (character === ',') this.#fetchFlowEntry();
    else if (character === '*') this.#fetchAnchor('alias');
    else if (character === '&') this.#fetchAnchor('anchor');
    else if (character === '!') this.#fetchTag();
    else if (character === '"' || character === "'") this.#fetchQuoted(character);
    else this.#fetchByContext(character, isBlankOrEnd(this.#cursor.peek(1)), this.#level > 0);
  }

  /**
   * Scans a character whose meaning depends on its context.
   * @param blankFollows the next character is whitespace or the end of the text
   */
  #fetchByContext(character: string, blankFollows: boolean, inFlow: boolean): void {
    if (character === '-' && blankFollows) this.#fetchBlockEntry();
    else if (character === '?' && (inFlow || blankFollows)) this.#fetchKey();
    else if (character === ':' && (inFlow || blankFollows)) this.#fetchValue();
    else if (/[|>]/.test(character) && !inFlow) this.#fetchBlockScalar();
    else if (!/[\s|>%@`#]/.test(character)) this.#fetchPlain();
    else throw this.#cursor.error('found character that cannot start any token');
  }

  #skipToToken(): void {
    for (;;) {
      const tabs = this.#level > 0 || !this.#keyAllowed;
      while (this.#cursor.peek() === ' ' || (tabs && this.#cursor.peek() === '\t')) this.#cursor.skip();
      if (this.#cursor.peek() === '#') this.#cursor.skipLine();
      if (this.#cursor.peek() !== '\n') return;
      this.#cursor.skipBreak(this.#level > 0);
      if (this.#level === 0) this.#keyAllowed = true;
    }
  }

  /** Closes the block collections that are indented more than `column`. */
  #unroll(column: number): void {
    if (this.#level > 0) return;
    while (this.#indent > column) {
      this.#push('block end');
      this.#indent = this.#indents.pop() ?? -1;
    }
  }

  /** Go allows a depth of 10000, far more than any real file has. */
  #checkDepth(depth: number): void {
    if (depth >= maxDepth) throw this.#cursor.error(`exceeded max depth of ${maxDepth}`);
  }

  /**
   * Opens a block collection if none is open at this indentation. Its token is inserted at position `before`,
   * or appended.
   */
  #roll(column: number, kind: TokenKind, line: number, before?: number): void {
    if (this.#level > 0 || this.#indent >= column) return;
    this.#indents.push(this.#indent);
    this.#checkDepth(this.#indents.length);
    this.#indent = column;
    this.#insert({ kind, line }, before);
  }

  /** Outside flow collections, an indicator needs a block collection at the cursor's column. */
  #openBlock(kind: TokenKind, what: string): void {
    if (this.#level > 0) return;
    if (!this.#keyAllowed) throw this.#cursor.error(`${what} are not allowed in this context`);
    this.#roll(this.#cursor.column, kind, this.#cursor.line);
  }

  #insert(token: Token, before?: number): void {
    this.#queue.splice(before === undefined ? this.#queue.length : before - this.#taken, 0, token);
  }

  /** Records that the next token may be a simple key. */
  #noteKey(): void {
    if (!this.#keyAllowed) return;
    this.#dropKey(this.#level);
    this.#keys[this.#level] = {
      line: this.#cursor.line,
      column: this.#cursor.column,
      at: this.#cursor.at,
      token: this.#taken + this.#queue.length,
      required: this.#level === 0 && this.#indent === this.#cursor.column,
    };
  }

  #fetchEnd(): void {
    if (this.#cursor.column > 0) {
      this.#cursor.column = 0;
      this.#cursor.line++;
    }
    this.#unroll(-1);
    this.#dropKey(this.#level);
    this.#push('stream end');
    this.#ended = true;
  }

  #fetchDocumentMark(): void {
    this.#unroll(-1);
    this.#dropKey(this.#level);
    this.#keyAllowed = false;
    this.#push(this.#cursor.peek() === '-' ? 'document start' : 'document end');
    this.#cursor.skip(3);
  }

  #fetchDirective(): void {
    this.#unroll(-1);
    this.#dropKey(this.#level);
    this.#keyAllowed = false;
    this.#push('directive');
    skimDirective(this.#cursor);
  }

  #fetchQuoted(quote: string): void {
    this.#noteKey();
    this.#keyAllowed = false;
    this.#push('scalar');
    skimQuoted(this.#cursor, quote);
  }

  #fetchPlain(): void {
    this.#noteKey();
    this.#push('scalar');
    // After a line break a key may come.
    this.#keyAllowed = skimPlain(this.#cursor, this.#indent + 1, this.#level > 0);
  }

  #fetchBlockScalar(): void {
    this.#dropKey(this.#level);
    this.#keyAllowed = true;
    this.#push('scalar');
    skimBlock(this.#cursor, this.#indent);
  }

  #fetchFlowStart(kind: TokenKind): void {
    this.#noteKey();
    this.#checkDepth(this.#level);
    this.#keys.push(undefined);
    this.#keyAllowed = true;
    this.#push(kind);
    this.#cursor.skip();
  }

  #fetchFlowEnd(kind: TokenKind): void {
    this.#dropKey(this.#level);
    if (this.#level > 0) this.#keys.pop();
    this.#keyAllowed = false;
    this.#push(kind);
    this.#cursor.skip();
  }

  #fetchFlowEntry(): void {
    this.#dropKey(this.#level);
    this.#keyAllowed = true;
    this.#push('flow entry');
    this.#cursor.skip();
  }

  #fetchBlockEntry(): void {
    this.#openBlock('block sequence start', 'block sequence entries');
    this.#dropKey(this.#level);
    this.#keyAllowed = true;
    this.#push('block entry');
    this.#cursor.skip();
  }

  #fetchKey(): void {
    this.#openBlock('block mapping start', 'mapping keys');
    this.#dropKey(this.#level);
    this.#keyAllowed = this.#level === 0;
    this.#push('key');
    this.#cursor.skip();
  }

  #fetchValue(): void {
    const key = this.#keys[this.#level];
    if (key !== undefined && this.#isValid(this.#level)) {
      this.#insert({ kind: 'key', line: key.line }, key.token);
      this.#roll(key.column, 'block mapping start', key.line, key.token);
      this.#keys[this.#level] = undefined;
      this.#keyAllowed = false;
    } else {
      this.#openBlock('block mapping start', 'mapping values');
      this.#keyAllowed = this.#level === 0;
    }
    this.#push('value');
    this.#cursor.skip();
  }

  #fetchAnchor(kind: 'alias' | 'anchor'): void {
    this.#noteKey();
    this.#keyAllowed = false;
    const { line } = this.#cursor;
    this.#insert({ kind, line, name: skimAnchor(this.#cursor) });
  }

  #fetchTag(): void {
    this.#noteKey();
    this.#keyAllowed = false;
    this.#push('tag');
    skimTag(this.#cursor, this.#level > 0);
  }
}
