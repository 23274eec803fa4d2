// The canonical mode of a TTY. With `-it`, a real client puts its terminal in raw mode and sends every key, so
// the echo and the line editing happen here. Processes in containers read whole lines.

import type { Stdin } from '../../simulation/engine/http.ts';

/** An escape sequence, such as an arrow key, a line ending, or one character. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: keys arrive as escape sequences
const keyPattern = /\u001b(?:\[[0-9;?]*[@-~]|O.)|\r\n|./gsu;

type Terminal = Pick<Stdin, 'write' | 'press' | 'close' | 'detachKeys'>;

export class LineDiscipline {
  readonly #stdin: Terminal;
  readonly #echo: (text: string) => void;
  #line = '';
  /** The start of the detach keys, which is held back until the next key. */
  #held = '';

  constructor(stdin: Terminal, echo: (text: string) => void) {
    this.#stdin = stdin;
    this.#echo = echo;
  }

  type(text: string): void {
    const { detachKeys } = this.#stdin;
    for (const [typed] of text.matchAll(keyPattern)) {
      const keys = this.#held + typed;
      if (keys === detachKeys) {
        this.#stdin.close();
        return;
      }
      this.#held = detachKeys.startsWith(keys) ? keys : '';
      if (this.#held === '') for (const [key] of keys.matchAll(keyPattern)) this.#onKey(key);
    }
  }

  #onKey(key: string): void {
    switch (key) {
      case '\r':
      case '\n':
      case '\r\n':
        this.#echo('\r\n');
        this.#stdin.write(`${this.#takeLine()}\n`);
        break;
      case '\u007f':
      case '\b':
        this.#erase(/.$/u);
        break;
      // Ctrl-W
      case '\u0017':
        this.#erase(/(?<!\S)\S+\s*$/u);
        break;
      // Ctrl-U
      case '\u0015':
        this.#erase(/.+/u);
        break;
      // Ctrl-C
      case '\u0003':
        this.#takeLine();
        this.#echo('^C\r\n');
        this.#stdin.press('interrupt');
        break;
      // Ctrl-D
      case '\u0004':
        if (this.#line === '') this.#stdin.press('end');
        else this.#stdin.write(this.#takeLine());
        break;
      default:
        if (key !== '\t' && /\p{Cc}/u.test(key)) break;
        this.#line += key;
        this.#echo(key);
    }
  }

  #takeLine(): string {
    const line = this.#line;
    this.#line = '';
    return line;
  }

  #erase(ending: RegExp): void {
    const [erased = ''] = ending.exec(this.#line) ?? [];
    this.#line = this.#line.slice(0, this.#line.length - erased.length);
    this.#echo('\b \b'.repeat([...erased].length));
  }
}
