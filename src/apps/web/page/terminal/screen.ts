// The terminal's screen: a machine's output, followed by the line being typed. Loaded after the first picture.

import { clickCode } from '../../protocol.ts';
import '@xterm/xterm/css/xterm.css';
import { FitAddon } from '@xterm/addon-fit';
import { type IMarker, type ITheme, Terminal } from '@xterm/xterm';
import { InputMethod } from './input-method.ts';
import { breakRows, cellsOf, columnAfter, wrapProse } from './layout.ts';
import { type Draft, empty } from './line-editor.ts';

export interface ScreenOptions {
  readonly onData: (data: string) => void;
  /** @returns false if the page has handled the key */
  readonly onKeyDown: (event: KeyboardEvent) => boolean;
  /** The label beside a command that a click typed. */
  readonly clickLabel: () => string;
  /** If fewer columns are visible, tables scroll sideways and other lines wrap. */
  readonly minColumns: number;
}

export interface InputLine {
  /** Shown in red before the prompt. */
  readonly warning: string;
  /** Undefined while a command runs. */
  readonly prompt: string | undefined;
  readonly draft: Draft;
  /** Shown in grey while the draft is empty. */
  readonly placeholder: string;
}

export class Screen {
  private readonly terminal: Terminal;
  private readonly fitAddon = new FitAddon();
  private readonly box: HTMLElement;
  private readonly options: ScreenOptions;
  private readonly inputMethod: InputMethod;
  private input: InputLine = { warning: '', prompt: undefined, draft: empty, placeholder: '' };
  private visibleColumns = 80;
  /** A hidden screen gets no output, because xterm.js would measure each character again whenever it scrolls. */
  private isHidden = false;
  private lacksOutput = false;
  /** The pending animation frame that scrolls to the end. `dispose` cancels it, because a disposed terminal throws. */
  private scrollFrame = 0;
  /** The column in which the prompt starts. */
  private column = 0;
  /** The cursor's row, counted from the prompt; undefined while no input line is drawn. */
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
      lineHeight: 1.15,
      scrollback: 5_000,
      screenReaderMode: true,
      allowProposedApi: true,
      theme: themeOf(box),
    });
    this.terminal.loadAddon(this.fitAddon);
    this.terminal.parser.registerOscHandler(clickCode, () => {
      this.markClicked(this.terminal.registerMarker(0));
      return true;
    });
    this.terminal.attachCustomKeyEventHandler((event) => this.onKey(event));
    this.terminal.onData(options.onData);
    this.terminal.open(box);
    this.inputMethod = new InputMethod(this.terminal);
    this.fit();
  }

  /** Sets the name by which a screen reader announces the terminal. */
  setInputLabel(label: string): void {
    this.terminal.textarea?.setAttribute('aria-label', label);
  }

  dispose(): void {
    cancelAnimationFrame(this.scrollFrame);
    this.terminal.dispose();
  }

  focus(): void {
    this.terminal.focus();
  }

  applyTheme(): void {
    this.terminal.options.theme = themeOf(this.box);
  }

  /** Adapts to the size of its box. @returns whether the output must be printed again */
  fit(): boolean {
    const size = this.fitAddon.proposeDimensions();
    this.isHidden = this.box.clientWidth === 0;
    if (size === undefined || this.isHidden || !(size.cols * size.rows > 0)) return false;
    const isOutdated = this.lacksOutput || size.cols !== this.visibleColumns;
    this.visibleColumns = size.cols;
    this.terminal.resize(Math.max(size.cols, this.options.minColumns), size.rows);
    return isOutdated;
  }

  /** @param all replace the screen's content */
  print(output: string, all: boolean): void {
    this.lacksOutput = this.isHidden || (this.lacksOutput && !all);
    if (this.isHidden) return;
    if (all) {
      // Writes are queued, so the reset has to be queued too.
      this.terminal.write('\u001b[H\u001b[2J\u001b[3J');
      this.row = undefined;
      this.column = 0;
    }
    this.eraseInput();
    const isNarrow = this.visibleColumns < this.terminal.cols;
    const text = isNarrow ? wrapProse(output, this.visibleColumns) : output;
    this.terminal.write(text, all ? () => this.scrollToEnd() : undefined);
    this.column = columnAfter(text, this.column) % this.terminal.cols;
    this.drawInput();
  }

  show(input: InputLine): void {
    if (JSON.stringify(input) === JSON.stringify(this.input)) return;
    if (input.draft !== this.input.draft) this.box.parentElement?.scrollTo({ left: 0 });
    this.eraseInput();
    this.input = input;
    this.drawInput();
  }

  clear(): void {
    this.print('', true);
  }

  /** Scrolls until the end is reached, because a screen that was hidden learns its height only some frames later. */
  private scrollToEnd(): void {
    const scroll = (): void => {
      this.terminal.scrollToBottom();
      const { viewportY, baseY } = this.terminal.buffer.active;
      if (viewportY < baseY && this.box.clientWidth > 0) this.scrollFrame = requestAnimationFrame(scroll);
    };
    const listener = this.terminal.onRender(() => {
      listener.dispose();
      cancelAnimationFrame(this.scrollFrame);
      this.scrollFrame = requestAnimationFrame(scroll);
    });
  }

  private eraseInput(): void {
    if (this.row === undefined) return;
    this.terminal.write(`${moveCursor(this.row, this.column)}\u001b[J`);
    this.row = undefined;
  }

  private drawInput(): void {
    const { warning, prompt, draft, placeholder } = this.input;
    if (prompt === undefined) return;
    const width = this.visibleColumns;
    const characters = [...draft.text];
    const red = breakRows(warning, { row: 0, column: this.column }, width);
    const grey = breakRows(prompt, red.end, width);
    const before = breakRows(characters.slice(0, draft.at).join(''), grey.end, width);
    const after = breakRows(characters.slice(draft.at).join(''), before.end, width);
    const [preview = ''] =
      draft.text === '' && placeholder !== ''
        ? breakRows(`  ${placeholder}`, after.end, width).text.split('\r')
        : [];
    const cursor = before.end;
    this.terminal.write(
      `\u001b[31m${red.text}\u001b[90m${grey.text}\u001b[39m${before.text}${after.text}\u001b[90m${preview}\u001b[39m` +
        moveCursor(after.end.row - cursor.row, cursor.column),
    );
    this.row = cursor.row;
  }

  private onKey(event: KeyboardEvent): boolean {
    if (event.type !== 'keydown') return true;
    if (this.inputMethod.takes(event)) return false;
    const isCommand = event.ctrlKey || event.metaKey;
    // The browser copies and pastes. Without a selection, Ctrl-C goes to the machine.
    if (isCommand && event.key.toLowerCase() === 'c' && this.terminal.hasSelection()) return false;
    if (isCommand && event.key.toLowerCase() === 'v') return false;
    return this.options.onKeyDown(event);
  }

  /** Draws a bar before a command that a click typed, and a label after it. */
  private markClicked(marker: IMarker): void {
    const decoration = this.terminal.registerDecoration({ marker, x: 0, width: 1 });
    decoration?.onRender((element) => {
      const label = element.querySelector('span') ?? document.createElement('span');
      if (label.parentElement === null) {
        element.classList.add('by-click');
        label.textContent = this.options.clickLabel();
        element.append(label);
      }
      // The command may be written after its marker.
      const line = this.terminal.buffer.active.getLine(marker.line)?.translateToString(true) ?? '';
      const column = cellsOf(line) + 2;
      // The decoration's own width is rounded to whole pixels.
      const cellWidth = (this.box.querySelector('.xterm-screen')?.clientWidth ?? 0) / this.terminal.cols;
      label.style.left = `${column * cellWidth}px`;
      label.hidden = column + cellsOf(label.textContent ?? '') > this.visibleColumns;
    });
  }
}

function moveCursor(rowsUp: number, column: number): string {
  return `${rowsUp === 0 ? '' : `\u001b[${rowsUp}A`}\u001b[${column + 1}G`;
}

function themeOf(box: HTMLElement): ITheme {
  const style = getComputedStyle(box);
  const colour = (name: string) => style.getPropertyValue(name).trim();
  return {
    background: colour('--term'),
    foreground: colour('--term-ink'),
    cursor: colour('--term-accent'),
    cursorAccent: colour('--term'),
    brightBlack: colour('--term-ink-2'),
    red: colour('--term-bad'),
    // xterm.js writes this into a style attribute, whose hash is in the content security policy of index.html.
    selectionBackground: '#5a6268',
  };
}
