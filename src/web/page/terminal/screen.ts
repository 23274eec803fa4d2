// A terminal's screen: what a machine printed, and below it the line that somebody types. It is loaded after the first picture.

import '@xterm/xterm/css/xterm.css';
import { FitAddon } from '@xterm/addon-fit';
import { type IMarker, Terminal } from '@xterm/xterm';
import { type Draft, empty } from './line-editor.ts';

/** The escape sequence of `clickMark`. */
const clicked = 7700;

export interface ScreenOptions {
  readonly keys: (data: string) => void;
  /** What stands beside a line that a click typed. */
  readonly typedByClick: () => string;
  /** @returns false if the page has used the key */
  readonly press: (event: KeyboardEvent) => boolean;
  /** Lines have at least so many letters; a narrower screen scrolls sideways. */
  readonly columns: () => number;
}

export class Screen {
  private readonly terminal: Terminal;
  private readonly fitting = new FitAddon();
  private readonly box: HTMLElement;
  private readonly options: ScreenOptions;
  private prompt: string | undefined;
  private draft: Draft = empty;
  private ghost = '';
  /** Where the prompt begins in its row. */
  private column = 0;
  /** In which row, counted from the prompt's, the cursor is; undefined while nothing is drawn there. */
  private row: number | undefined;

  constructor(box: HTMLElement, options: ScreenOptions) {
    this.box = box;
    this.options = options;
    this.terminal = new Terminal({
      convertEol: true,
      cursorBlink: !matchMedia('(prefers-reduced-motion: reduce)').matches,
      cursorInactiveStyle: 'outline',
      fontFamily: getComputedStyle(box).getPropertyValue('--mono'),
      fontSize: 12.5,
      lineHeight: 1.25,
      scrollback: 5_000,
      screenReaderMode: true,
      allowProposedApi: true,
      theme: themeOf(box),
    });
    this.terminal.loadAddon(this.fitting);
    this.terminal.parser.registerOscHandler(clicked, () => {
      this.mark(this.terminal.registerMarker(0));
      return true;
    });
    this.terminal.attachCustomKeyEventHandler((event) => this.press(event));
    this.terminal.onData(options.keys);
    this.terminal.open(box);
    this.fit();
  }

  dispose(): void {
    this.terminal.dispose();
  }

  focus(): void {
    this.terminal.focus();
  }

  /** Follows the size of the page and its colours. */
  fit(): void {
    this.erase();
    this.terminal.options.theme = themeOf(this.box);
    const size = this.fitting.proposeDimensions();
    // A terminal that is not in sight has no size.
    if (size !== undefined && Number.isFinite(size.cols * size.rows) && size.rows > 0) {
      this.terminal.resize(Math.max(size.cols, this.options.columns()), size.rows);
    }
    this.draw();
  }

  print(text: string, all: boolean): void {
    if (all) {
      this.terminal.reset();
      this.row = undefined;
      this.column = 0;
    } else {
      this.erase();
    }
    this.terminal.write(text);
    this.column = columnAfter(text, this.column) % this.terminal.cols;
    this.draw();
  }

  /** Shows the line that is typed now. */
  show(prompt: string | undefined, draft: Draft, ghost: string): void {
    if (prompt === this.prompt && draft === this.draft && ghost === this.ghost) return;
    this.erase();
    this.prompt = prompt;
    this.draft = draft;
    this.ghost = ghost;
    this.draw();
  }

  clear(): void {
    this.erase();
    this.terminal.write('\u001b[H\u001b[2J');
    this.draw();
  }

  private erase(): void {
    if (this.row === undefined) return;
    const up = this.row === 0 ? '' : `\u001b[${this.row}A`;
    const right = this.column === 0 ? '' : `\u001b[${this.column}C`;
    this.terminal.write(`${up}\r${right}\u001b[J`);
    this.row = undefined;
  }

  private draw(): void {
    if (this.prompt === undefined) return;
    const { cols } = this.terminal;
    const before = [...this.draft.text].slice(0, this.draft.at).join('');
    const start = this.column + cellsOf(this.prompt);
    const [cursor, end] = [start + cellsOf(before), start + cellsOf(this.draft.text)];
    const room = cols - (end % cols) - 4;
    const ghost = this.draft.text === '' && room > 8 ? this.ghost.slice(0, room) : '';
    // A full row wraps only with the next letter, so there is one, which is taken back.
    const wrap = end > 0 && end % cols === 0 ? ' \r' : '';
    const grey = ghost === '' ? '' : `\u001b[90m  ${ghost}\u001b[39m`;
    const up = Math.floor(end / cols) - Math.floor(cursor / cols);
    const right = cursor % cols;
    this.terminal.write(
      `\u001b[90m${this.prompt}\u001b[39m${this.draft.text}${wrap}${grey}${up === 0 ? '' : `\u001b[${up}A`}\r${right === 0 ? '' : `\u001b[${right}C`}`,
    );
    this.row = Math.floor(cursor / cols);
  }

  private press(event: KeyboardEvent): boolean {
    if (event.type !== 'keydown') return true;
    const isCommand = event.ctrlKey || event.metaKey;
    // The browser copies and pastes; without a selection Ctrl-C goes to the machine.
    if (isCommand && event.key.toLowerCase() === 'c' && this.terminal.hasSelection()) return false;
    if (isCommand && event.key.toLowerCase() === 'v') return false;
    return this.options.press(event);
  }

  /** A honey bar before a line that a click typed, and words after it. */
  private mark(marker: IMarker): void {
    const decoration = this.terminal.registerDecoration({ marker, x: 0, width: 1 });
    decoration?.onRender((element) => {
      const words = element.querySelector('span') ?? document.createElement('span');
      if (words.parentElement === null) {
        element.classList.add('by-click');
        words.textContent = this.options.typedByClick();
        element.append(words);
      }
      // The line may be written after its mark.
      const line = this.terminal.buffer.active.getLine(marker.line)?.translateToString(true) ?? '';
      words.style.left = `${(cellsOf(line) + 2) * 100}%`;
    });
  }
}

function themeOf(box: HTMLElement) {
  const style = getComputedStyle(box);
  const colour = (name: string) => style.getPropertyValue(name).trim();
  return {
    background: colour('--term'),
    foreground: colour('--term-ink'),
    cursor: colour('--term-accent'),
    cursorAccent: colour('--term'),
    brightBlack: colour('--term-ink-2'),
    red: colour('--term-bad'),
    selectionBackground: '#5a6268',
  };
}

/** How many cells a text fills: letters of East Asia fill two. */
function cellsOf(text: string): number {
  let cells = 0;
  for (const char of text)
    cells +=
      /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\u{1f300}-\u{1f64f}\u{20000}-\u{3fffd}]/u.test(
        char,
      )
        ? 2
        : 1;
  return cells;
}

/** The column at which the cursor stands after a text. */
function columnAfter(text: string, column: number): number {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: terminals are driven with them.
  const seen = text.replaceAll(/\u001b\][^\u0007]*\u0007|\u001b\[[\d;?]*[A-Za-z]/g, '');
  const last = Math.max(seen.lastIndexOf('\n'), seen.lastIndexOf('\r'));
  return last < 0 ? column + cellsOf(seen) : cellsOf(seen.slice(last + 1));
}
