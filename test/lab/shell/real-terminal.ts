// Runs swarmlab in a pseudo-terminal (util-linux `script`) and renders its screen with xterm.js. Tests wait
// for screen content and never sleep.

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import process from 'node:process';
import xterm from '@xterm/headless';
import { onTestFailed, onTestFinished } from 'vitest';
import { cli } from '../../support/built.ts';
import { has } from '../../support/installed.ts';

export const hasTerminals = has('script');

interface Options {
  readonly columns?: number;
  readonly rows?: number;
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Returns the shell command that runs this command line. Default: `exec` of it. */
  readonly around?: (line: string) => string;
}

export class RealTerminal {
  /** The raw output, including control characters. */
  drawn = '';
  readonly #terminal: xterm.Terminal;
  readonly #process: ChildProcessWithoutNullStreams;
  readonly #looks = new Set<() => void>();
  readonly ended: Promise<number | null>;

  /** @param args the arguments of swarmlab */
  constructor(
    args: string,
    {
      columns = 80,
      rows = 30,
      cwd = process.cwd(),
      env = {},
      around = (line) => `exec ${line}`,
    }: Options = {},
  ) {
    this.#terminal = new xterm.Terminal({ cols: columns, rows, allowProposedApi: true });
    const command = `stty rows ${rows} cols ${columns}; ${around(`${process.execPath} ${cli} ${args}`)}`;
    const { NO_COLOR: _, ...inherited } = process.env;
    this.#process = spawn('script', ['-qefc', command, '/dev/null'], {
      cwd,
      env: { ...inherited, TERM: 'xterm-256color', XDG_STATE_HOME: '/dev/null', ...env },
    });
    this.#process.stdout.setEncoding('utf8').on('data', (text: string) => {
      this.drawn += text;
      this.#terminal.write(text, () => {
        for (const look of this.#looks) look();
      });
    });
    this.ended = new Promise((resolve) => {
      // xterm.js parses its input asynchronously.
      this.#process.on('close', (status) => this.#terminal.write('', () => resolve(status)));
    });
    onTestFailed(() => {
      process.stderr.write(`the terminal showed:\n${this.rows.join('\n')}\n`);
    });
    onTestFinished(() => {
      this.#process.kill();
    });
  }

  /** The screen and its scrollback, without trailing empty rows. */
  get rows(): readonly string[] {
    const rows = Array.from({ length: this.#terminal.buffer.active.length }, (_, i) => this.#rowAt(i));
    return rows.slice(0, rows.findLastIndex((row) => row !== '') + 1);
  }

  /** The row that the cursor is in. */
  get row(): string {
    const { baseY, cursorY } = this.#terminal.buffer.active;
    return this.#rowAt(baseY + cursorY);
  }

  #rowAt(place: number): string {
    return this.#terminal.buffer.active.getLine(place)?.translateToString().trimEnd() ?? '';
  }

  type(keys: string): void {
    this.#process.stdin.write(keys);
  }

  hangUp(signal: NodeJS.Signals): void {
    this.#process.kill(signal);
  }

  async until(seen: (terminal: this) => boolean): Promise<void> {
    if (seen(this)) return;
    await new Promise<void>((resolve) => {
      const look = (): void => {
        if (!seen(this)) return;
        this.#looks.delete(look);
        resolve();
      };
      this.#looks.add(look);
    });
  }

  /**
   * Types a command at the next prompt, and waits for the following prompt.
   * @returns the rows in between
   */
  async run(line: string): Promise<readonly string[]> {
    await this.prompt();
    const begun = this.rows.length;
    this.type(`${line}\r`);
    await this.until(({ rows, row }) => rows.length > begun && /\$$/.test(row));
    return this.rows.slice(begun, -1);
  }

  /** Waits for an empty prompt. */
  async prompt(): Promise<void> {
    await this.until(({ row }) => /:\S+\$$/.test(row));
  }
}
