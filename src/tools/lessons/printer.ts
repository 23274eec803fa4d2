// Prints the parts of a lesson to a terminal, with a blank line before each.

import { Lexer } from 'marked';
import { type Colour, noColour, type Screen } from '../../lab/base/screen.ts';
import type { Block, Inline, Prose, SourceLine } from './lesson.ts';
import { inlineOf } from './markdown.ts';
import { inlineRows, labelledRows, proseRows, type TextStyle } from './terminal-text.ts';

/** Longer rows are hard to read. */
const maxColumns = 100;

export class LessonPrinter {
  readonly #out: (text: string) => void;
  readonly #screen: Screen | undefined;

  constructor(out: (text: string) => void, screen: Screen | undefined) {
    this.#out = out;
    this.#screen = screen;
  }

  get #style(): TextStyle {
    const { columns = () => 80, paint = noColour } = this.#screen ?? {};
    return { columns: Math.min(columns(), maxColumns), paint };
  }

  /** A message of the player, in which backticks mark code, followed by text of the lesson. */
  message(message: string, colour?: Colour, content: readonly Inline[] = []): void {
    this.verbatim(inlineRows([...inlineOf(Lexer.lexInline(message)), ...content], this.#style, colour));
  }

  prose(label: string, prose: readonly Prose[]): void {
    this.verbatim(labelledRows(label, this.#style, (style) => proseRows(prose, style)));
  }

  block(block: Block): void {
    if (block.kind === 'prose') this.prose('', [block.prose]);
    else if (block.kind === 'commands' && block.hidden === undefined) this.commands(block.commands);
    else if (block.kind === 'question') this.numbered(block.choices.map(({ content }) => content));
  }

  /** Commands are never wrapped, so that they can be copied. */
  commands(commands: readonly SourceLine[]): void {
    const lines = commands.flatMap(({ text }) => text.split('\n'));
    this.verbatim(lines.map((line) => `    ${this.#style.paint('cyan', line)}`));
  }

  numbered(items: readonly (readonly Inline[])[]): void {
    this.labelled(items.map((item, i) => [`  ${i + 1}. `, item]));
  }

  labelled(items: readonly (readonly [label: string, content: readonly Inline[] | string])[]): void {
    this.verbatim(
      items.flatMap(([label, content]) =>
        labelledRows(label, this.#style, (style) => inlineRows(content, style)),
      ),
    );
  }

  /** The output of a command, indented and not wrapped. */
  output(text: string): void {
    this.#out(`${text.replace(/^/gm, '    ')}\n`);
  }

  /** Rows that are not wrapped. */
  verbatim(rows: readonly string[]): void {
    this.#out(`\n${rows.join('\n')}\n`);
  }
}
