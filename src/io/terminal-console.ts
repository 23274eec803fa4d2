// The terminal that a shell is typed at: Node.js edits the line; Ctrl-C, Ctrl-D, the history and the search in it are ours, for Node.js has
// them otherwise or not at all. Part of the rim: streams, keys.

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
  remembered,
  type Search,
  searchFor,
  searchOn,
  searchPrompt,
} from '../shell/history.ts';
import type { HistoryFile } from './history-file.ts';
import { painter } from './output.ts';

interface Asked {
  /** What is before the line, on the same row. */
  readonly prompt: string;
  readonly isCommand: boolean;
  readonly answer: (answer: Answer) => void;
}

/** What Node.js reads from: keys are given to it one by one, and it sets the mode of the terminal. */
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
  /** Lines that came before anybody asked for them. */
  readonly #early: string[] = [];
  history: History;
  #recall: Recall | undefined;
  #search: Search | undefined;
  #asked: Asked | undefined;
  #isClosed = false;
  /** What was printed on the row where the cursor is. */
  #begun = '';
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
    this.#line.on('line', (text) => this.#take(text));
    this.#line.on('close', () => this.#end());
    emitKeypressEvents(process.stdin, this.#line);
    process.stdin.on('keypress', (text: string | undefined, key: Key) => this.#press(text, key));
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
    const text = this.#early.shift();
    if (text !== undefined) {
      if (isCommand) this.#remember(text);
      return Promise.resolve({ kind: 'line', text });
    }
    if (this.#isClosed) return Promise.resolve({ kind: 'end' });
    return new Promise((answer) => {
      // Node.js draws the whole row, and what was printed on it would be gone.
      this.#asked = { prompt: `${this.#begun}${prompt}`, isCommand, answer };
      this.#line.setPrompt(this.#asked.prompt);
      this.#line.prompt(true);
    });
  };

  #print(stream: NodeJS.WriteStream, text: string): void {
    if (text === '') return;
    stream.write(bytesOfText(text));
    if (!stream.isTTY) return;
    const at = Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r'));
    const row = at < 0 ? `${this.#begun}${text}` : text.slice(at + 1);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: moves of the cursor are control characters
    this.#begun = row.replace(/\u001b\[[\d;?]*[A-Za-ln-z]/g, '');
  }

  #press(text: string | undefined, key: Key): void {
    const { name, ctrl = false } = key;
    const { line } = this.#line;
    const isCommand = this.#asked?.isCommand === true;
    if (this.#search !== undefined && this.#pressInSearch(this.#search, text, key)) return;
    const isOlder = name === 'up' || (ctrl && name === 'p');
    const isNewer = name === 'down' || (ctrl && name === 'n');
    if (ctrl && name === 'c') this.#drop();
    else if (ctrl && name === 'd' && line === '') this.#leave();
    else if (isCommand && ctrl && name === 'r') this.#show(beginSearch(line));
    else if (isCommand && (isOlder || isNewer)) {
      const from = this.#recall ?? { draft: line, place: -1 };
      this.#recall = recall(this.history, from, isOlder ? 'older' : 'newer');
      this.#replace(recalled(this.history, this.#recall));
    } else {
      this.#recall = undefined;
      this.#line.write(text ?? null, key);
    }
  }

  /** @returns whether the key is done with; any other ends the search and does what it always does */
  #pressInSearch(
    search: Search,
    text: string | undefined,
    { name, ctrl = false, meta = false }: Key,
  ): boolean {
    if (ctrl && name === 'r') this.#show(searchOn(this.history, search));
    else if (name === 'backspace')
      this.#show(searchFor(this.history, search, [...search.letters].slice(0, -1).join('')));
    else if (text !== undefined && !ctrl && !meta && /^[^\p{Cc}]+$/u.test(text))
      this.#show(searchFor(this.history, search, search.letters + text));
    else {
      this.#search = undefined;
      this.#line.setPrompt(this.#asked?.prompt ?? '');
      this.#replace(ctrl && name === 'g' ? search.draft : this.#line.line);
      return name === 'escape' || (ctrl && name === 'g');
    }
    return true;
  }

  #show(search: Search): void {
    this.#search = search;
    this.#line.setPrompt(searchPrompt(search));
    this.#replace(recalled(this.history, search));
  }

  /** Another text in the line, with the cursor at its end. */
  #replace(text: string): void {
    this.#line.write(null, { ctrl: true, name: 'e' });
    this.#line.write(null, { ctrl: true, name: 'u' });
    if (text !== '') this.#line.write(text);
  }

  /** Ctrl-C: what was typed is not meant any more. */
  #drop(): void {
    this.#early.length = 0;
    this.#line.write(null, { ctrl: true, name: 'e' });
    this.out('^C\n');
    // Node.js draws its prompt anew when a line is emptied.
    this.#line.setPrompt('');
    this.#line.write(null, { ctrl: true, name: 'u' });
    if (this.#asked === undefined) this.#interrupt();
    else this.#answer({ kind: 'dropped' });
  }

  /** Ctrl-D: the end of what somebody types at, a program or the shell. */
  #leave(): void {
    if (this.#asked?.isCommand === true) this.out('exit\n');
    this.#answer({ kind: 'end' });
  }

  #take(text: string): void {
    this.#begun = '';
    if (this.#asked === undefined) this.#early.push(text);
    else {
      if (this.#asked.isCommand) this.#remember(text);
      this.#answer({ kind: 'line', text });
    }
  }

  #remember(text: string): void {
    const history = remembered(this.history, text);
    if (history !== this.history) this.#file.add(text);
    this.history = history;
    this.#recall = undefined;
  }

  /** Nothing more is typed, ever. */
  #end(): void {
    this.#isClosed = true;
    this.#answer({ kind: 'end' });
  }

  #answer(answer: Answer): void {
    const asked = this.#asked;
    this.#asked = undefined;
    asked?.answer(answer);
  }
}
