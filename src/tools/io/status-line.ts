// A line at the bottom of a terminal that is updated in place. While it exists, it intercepts the process's writes to
// stdout and stderr, including those of `console.log`, so that it never ends up inside other output.

/** The part of `process.stdout` and `process.stderr` that a status line uses. */
export interface OutputStream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(chunk: string | Uint8Array, ...rest: never[]): boolean;
}

export const eraseLine = '\r\u001b[K';
const newline = 0x0a;

export class StatusLine {
  readonly #terminal: OutputStream;
  readonly #write: (text: string) => void;
  readonly #restore: (() => void)[] = [];
  #text = '';
  #isVisible = false;
  /** False while the cursor is behind the unfinished line of other output. */
  #isAtLineStart = true;
  #hasPipedSinceUpdate = false;

  /** @param others the streams whose output may reach the same terminal, directly or through a pipe */
  constructor(terminal: OutputStream, others: readonly OutputStream[]) {
    this.#terminal = terminal;
    this.#write = terminal.write.bind(terminal);
    for (const stream of [terminal, ...others]) this.#intercept(stream);
  }

  /** The reader of a pipe prints at a time of its own, so the line appears only in pauses of piped output. */
  update(text: string): void {
    // A line that wraps could not be erased. Some terminals do not report their width.
    this.#text = text.slice(0, (this.#terminal.columns || 80) - 1);
    if (!this.#hasPipedSinceUpdate) this.#draw();
    this.#hasPipedSinceUpdate = false;
  }

  /** Erases the line for good. */
  close(): void {
    this.erase();
    for (const restore of this.#restore) restore();
  }

  #intercept(stream: OutputStream): void {
    const { write } = stream;
    stream.write = (chunk, ...rest) => {
      const wasVisible = this.#isVisible;
      this.erase();
      const result = write.call(stream, chunk, ...rest);
      const last = typeof chunk === 'string' ? chunk.codePointAt(chunk.length - 1) : chunk.at(-1);
      if (last !== undefined) this.#isAtLineStart = last === newline;
      if (stream.isTTY !== true) this.#hasPipedSinceUpdate = true;
      else if (wasVisible) this.#draw();
      return result;
    };
    this.#restore.push(() => {
      stream.write = write;
    });
  }

  #draw(): void {
    if (!this.#isAtLineStart) return;
    this.#write(`\r${this.#text}\u001b[K`);
    this.#isVisible = true;
  }

  erase(): void {
    if (this.#isVisible) this.#write(eraseLine);
    this.#isVisible = false;
  }
}
