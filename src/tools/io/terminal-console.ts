// The shell's console on a real terminal. Node.js's readline edits the line. Ctrl-C, Ctrl-D, the history and
// the reverse search are handled here, because readline lacks them or differs from bash.

import process from 'node:process';
import {
  clearScreenDown,
  createInterface,
  emitKeypressEvents,
  type Interface,
  type Key,
  moveCursor,
} from 'node:readline';
import { PassThrough } from 'node:stream';
import type { Screen } from '../../lab/base/screen.ts';
import type { Answer } from '../../lab/bash/interact.ts';
import type { Completer, Console } from '../../lab/shell/console.ts';
import {
  beginSearch,
  type History,
  type Recall,
  recall,
  recalled,
  type Search,
  searchFor,
  searchOlder,
  searchPrompt,
  withHistoryLine,
} from '../../lab/shell/history.ts';
import type { Editor } from '../../lab/shell/programs/editors.ts';
import { bytesOfText } from '../../simulation/model/encoding/bytes.ts';
import type { HistoryFile } from './history-file.ts';
import { painter } from './output.ts';
import { runRealEditor } from './real-editor.ts';

interface PendingPrompt {
  readonly prompt: string;
  readonly isCommand: boolean;
  /** What has been typed of a password, which readline never sees. Undefined for other input. */
  secret: string | undefined;
  readonly answer: (answer: Answer) => void;
}

/** The input stream of readline. Keys are forwarded to it one by one, and it sets the terminal's raw mode. */
class Keys extends PassThrough {
  setRawMode(isRaw: boolean): void {
    process.stdin.setRawMode(isRaw);
  }
}

export class TerminalConsole implements Console {
  readonly screen: Screen;
  readonly #output = process.stdout.isTTY ? process.stdout : process.stderr;
  readonly #line: Interface;
  readonly #file: HistoryFile;
  /** Lines that were typed ahead of a prompt. */
  readonly #typeAhead: string[] = [];
  history: History;
  #recall: Recall | undefined;
  #search: Search | undefined;
  #pending: PendingPrompt | undefined;
  #isClosed = false;
  /** The text already printed on the cursor's row. */
  #rowText = '';
  #interrupt: () => void = () => {};

  constructor(complete: Completer, file: HistoryFile) {
    const output = this.#output;
    this.screen = {
      columns: () => output.columns || 80,
      rows: () => output.rows || 24,
      paint: painter(output),
    };
    this.#file = file;
    this.history = file.read();
    this.#line = createInterface({
      input: new Keys(),
      output,
      terminal: true,
      historySize: 0,
      completer: (line: string) => {
        const [found, word] = complete(line);
        return [[...found], word];
      },
    });
    this.#line.on('line', (text) => this.#onLine(text));
    this.#line.on('close', () => this.#end());
    emitKeypressEvents(process.stdin, this.#line);
    process.stdin.on('keypress', (text: string | undefined, key: Key) => this.#onKey(text, key));
    // The window was closed.
    process.stdin.on('end', () => this.#end()).on('error', () => this.#end());
    process.stdin.resume();
  }

  out = (text: string): void => this.#print(process.stdout, text);

  err = (text: string): void => this.#print(process.stderr, text);

  onInterrupt = (listener: () => void): void => {
    this.#interrupt = listener;
  };

  close = (): void => {
    this.#line.close();
    process.stdin.pause();
  };

  ask = (prompt: string, isSecret = false): Promise<Answer> => {
    const isCommand = prompt !== '';
    const text = this.#typeAhead.shift();
    if (text !== undefined) {
      if (isCommand) this.#remember(text);
      return Promise.resolve({ kind: 'line', text });
    }
    if (this.#isClosed) return Promise.resolve({ kind: 'end' });
    return new Promise((answer) => {
      this.#pending = { prompt, isCommand, secret: isSecret ? '' : undefined, answer };
      this.#drawPrompt();
    });
  };

  withdraw = (): void => {
    if (this.#pending === undefined) return;
    this.#erasePrompt();
    this.#pending = undefined;
    this.#search = undefined;
  };

  edit: Editor = (request) => {
    // Ctrl-C reaches this process too, if the editor leaves the terminal in its normal mode.
    const ignore = (): void => {};
    process.on('SIGINT', ignore);
    process.stdin.setRawMode(false);
    try {
      return runRealEditor(request);
    } finally {
      process.stdin.setRawMode(true);
      process.off('SIGINT', ignore);
    }
  };

  /** readline redraws the whole row, so its prompt includes the text that is already on it. */
  get #prompt(): string {
    return `${this.#rowText}${this.#pending?.prompt ?? ''}`;
  }

  #drawPrompt(): void {
    this.#line.setPrompt(this.#search === undefined ? this.#prompt : searchPrompt(this.#search));
    this.#line.prompt(true);
  }

  /** Removes the prompt and the input from the screen. readline keeps the input and the cursor. */
  #erasePrompt(): void {
    const { rows, cols } = this.#line.getCursorPos();
    moveCursor(this.#output, -cols, -rows);
    clearScreenDown(this.#output);
    this.#output.write(this.#rowText);
  }

  /** Output of a background job or a container goes above the line that is being typed. */
  #print(stream: NodeJS.WriteStream, text: string): void {
    if (text === '') return;
    const isTyping = this.#pending !== undefined && stream.isTTY;
    const { rows } = this.#line.getCursorPos();
    if (isTyping) this.#erasePrompt();
    this.#write(stream, text);
    if (!isTyping) return;
    // readline starts by moving up to where it believes that the input begins.
    this.#output.write('\n'.repeat(rows));
    this.#drawPrompt();
  }

  #write(stream: NodeJS.WriteStream, text: string): void {
    stream.write(bytesOfText(text));
    if (!stream.isTTY) return;
    const at = Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r'));
    const row = at < 0 ? `${this.#rowText}${text}` : text.slice(at + 1);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: cursor movements are escape sequences
    this.#rowText = row.replace(/\u001b\[[\d;?]*[A-Za-ln-z]/g, '');
  }

  #onKey(text: string | undefined, key: Key): void {
    const { name, ctrl = false } = key;
    const { line } = this.#line;
    const isCommand = this.#pending?.isCommand === true;
    if (this.#search !== undefined && this.#onSearchKey(this.#search, text, key)) return;
    const isOlder = name === 'up' || (ctrl && name === 'p');
    const isNewer = name === 'down' || (ctrl && name === 'n');
    if (ctrl && name === 'c') this.#discardInput();
    else if (ctrl && name === 'd' && line === '') this.#sendEndOfInput();
    else if (this.#pending?.secret !== undefined) this.#onSecretKey(this.#pending, text, key);
    else if (isCommand && ctrl && name === 'r') this.#showSearch(beginSearch(line));
    else if (isCommand && (isOlder || isNewer)) {
      const from = this.#recall ?? { draft: line, index: -1 };
      this.#recall = recall(this.history, from, isOlder ? 'older' : 'newer');
      this.#replace(recalled(this.history, this.#recall));
    } else {
      this.#recall = undefined;
      this.#line.write(text ?? null, key);
    }
  }

  #onSecretKey(pending: PendingPrompt, text: string | undefined, { name, ctrl = false }: Key): void {
    const { secret = '' } = pending;
    if (name === 'return' || name === 'enter') this.#answer({ kind: 'line', text: secret });
    else if (name === 'backspace') pending.secret = [...secret].slice(0, -1).join('');
    else if (ctrl && name === 'u') pending.secret = '';
    else if (!ctrl) pending.secret = secret + (text ?? '');
  }

  /** @returns whether the key was consumed; any other key ends the search and has its usual effect */
  #onSearchKey(search: Search, text: string | undefined, { name, ctrl = false, meta = false }: Key): boolean {
    if (ctrl && name === 'r') this.#showSearch(searchOlder(this.history, search));
    else if (name === 'backspace')
      this.#showSearch(searchFor(this.history, search, [...search.query].slice(0, -1).join('')));
    else if (text !== undefined && !ctrl && !meta && /^[^\p{Cc}]+$/u.test(text))
      this.#showSearch(searchFor(this.history, search, search.query + text));
    else {
      this.#search = undefined;
      this.#line.setPrompt(this.#prompt);
      this.#replace(ctrl && name === 'g' ? search.draft : this.#line.line);
      return name === 'escape' || (ctrl && name === 'g');
    }
    return true;
  }

  #showSearch(search: Search): void {
    this.#search = search;
    this.#line.setPrompt(searchPrompt(search));
    this.#replace(recalled(this.history, search));
  }

  /** Replaces the input line, and puts the cursor at its end. */
  #replace(text: string): void {
    this.#line.write(null, { ctrl: true, name: 'e' });
    this.#line.write(null, { ctrl: true, name: 'u' });
    if (text !== '') this.#line.write(text);
  }

  /** Ctrl-C: discards the input line and all type-ahead. */
  #discardInput(): void {
    this.#typeAhead.length = 0;
    this.#line.write(null, { ctrl: true, name: 'e' });
    this.#write(process.stdout, '^C\n');
    // readline redraws the prompt when the line is cleared.
    this.#line.setPrompt('');
    this.#line.write(null, { ctrl: true, name: 'u' });
    if (this.#pending === undefined) this.#interrupt();
    else this.#answer({ kind: 'dropped' });
  }

  /** Ctrl-D: end of input for the running program, or for the shell. */
  #sendEndOfInput(): void {
    if (this.#pending?.isCommand === true) this.#write(process.stdout, 'exit\n');
    this.#answer({ kind: 'end' });
  }

  #onLine(text: string): void {
    this.#rowText = '';
    if (this.#pending === undefined) this.#typeAhead.push(text);
    else {
      if (this.#pending.isCommand) this.#remember(text);
      this.#answer({ kind: 'line', text });
    }
  }

  #remember(text: string): void {
    const history = withHistoryLine(this.history, text);
    if (history !== this.history) this.#file.add(text);
    this.history = history;
    this.#recall = undefined;
  }

  /** The input has closed for good. */
  #end(): void {
    this.#isClosed = true;
    this.#answer({ kind: 'end' });
  }

  #answer(answer: Answer): void {
    const pending = this.#pending;
    this.#pending = undefined;
    pending?.answer(answer);
  }
}
