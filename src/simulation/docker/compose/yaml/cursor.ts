// A position in YAML text, and the syntax errors reported at it.

/** A syntax error with Go's message, including the line number. */
export class YamlSyntaxError extends Error {
  override readonly name = 'YamlSyntaxError';
}

export class Cursor {
  readonly text: string;
  at = 0;
  /** Zero-based, as is `column`. */
  line = 0;
  column = 0;
  /** The offsets of lines whose indentation is insignificant: those inside quotes or flow collections. */
  readonly looseLineStarts: number[] = [];

  constructor(text: string) {
    this.text = text;
  }

  peek(ahead = 0): string {
    return this.text[this.at + ahead] ?? '';
  }

  skip(count = 1): void {
    this.at += count;
    this.column += count;
  }

  /** @param loose the next line's indentation is insignificant */
  skipBreak(loose = false): void {
    this.at++;
    if (loose) this.looseLineStarts.push(this.at);
    this.column = 0;
    this.line++;
  }

  skipLine(): void {
    while (!isBreakOrEnd(this.peek())) this.skip();
  }

  /** Whether the cursor is at `---` or `...` at the start of a line. */
  atDocumentMarker(): boolean {
    const mark = this.text.slice(this.at, this.at + 3);
    return this.column === 0 && (mark === '---' || mark === '...') && isBlankOrEnd(this.peek(3));
  }

  /**
   * Creates a scanner error.
   * @param start the line on which the current token began; it is reported, unless it is the first line
   */
  error(problem: string, start = this.line): YamlSyntaxError {
    const line = start > 0 ? start : this.line;
    return new YamlSyntaxError(line > 0 ? `line ${line + 1}: ${problem}` : problem);
  }
}

export function isBlank(character: string): boolean {
  return character === ' ' || character === '\t' || character === '\n';
}

export function isBlankOrEnd(character: string): boolean {
  return character === '' || isBlank(character);
}

export function isBreakOrEnd(character: string): boolean {
  return character === '' || character === '\n';
}
