// The shell's console on a real terminal. Node.js's readline edits the line. Ctrl-C, Ctrl-D, the history and
// the reverse search are handled here, because readline lacks them or differs from bash.

import process from 'node:process';
import { createInterface, emitKeypressEvents, type Interface, type Key } from 'node:readline';
import { PassThrough } from 'node:stream';
import type { Screen } from '../base/screen.ts';
import type { Answer } from '../bash/interact.ts';
import { bytesOfText } from '../model/bytes.ts';
import type { Completer, Console } from '../shell/console.ts';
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
} from '../shell/history.ts';
import type { HistoryFile } from './history-file.ts';
import { painter } from './output.ts';

interface PendingPrompt {
  /** The text before the input on the same row. */
  readonly prompt: string;
  readonly isCommand: boolean;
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

  ask = (prompt: string): Promise<Answer> => {
    const isCommand = prompt !== '';
    const text = this.#typeAhead.shift();
    if (text !== undefined) {
      if (isCommand) this.#remember(text);
      return Promise.resolve({ kind: 'line', text });
    }
    if (this.#isClosed) return Promise.resolve({ kind: 'end' });
    return new Promise((answer) => {
      // readline redraws the whole row, which would erase the text already on it.
      this.#pending = { prompt: `${this.#rowText}${prompt}`, isCommand, answer };
      this.#line.setPrompt(this.#pending.prompt);
      this.#line.prompt(true);
    });
  };

  #print(stream: NodeJS.WriteStream, text: string): void {
    if (text === '') return;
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

  /** @returns whether the key was consumed; any other key ends the search and has its usual effect */
  #onSearchKey(search: Search, text: string | undefined, { name, ctrl = false, meta = false }: Key): boolean {
    if (ctrl && name === 'r') this.#showSearch(searchOlder(this.history, search));
    else if (name === 'backspace')
      this.#showSearch(searchFor(this.history, search, [...search.query].slice(0, -1).join('')));
    else if (text !== undefined && !ctrl && !meta && /^[^\p{Cc}]+$/u.test(text))
      this.#showSearch(searchFor(this.history, search, search.query + text));
    else {
      this.#search = undefined;
      this.#line.setPrompt(this.#pending?.prompt ?? '');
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
    this.out('^C\n');
    // readline redraws the prompt when the line is cleared.
    this.#line.setPrompt('');
    this.#line.write(null, { ctrl: true, name: 'u' });
    if (this.#pending === undefined) this.#interrupt();
    else this.#answer({ kind: 'dropped' });
  }

  /** Ctrl-D: end of input for the running program, or for the shell. */
  #sendEndOfInput(): void {
    if (this.#pending?.isCommand === true) this.out('exit\n');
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
