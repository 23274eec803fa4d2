// Word wrapping and columns for terminal output.

import { displayWidth } from '../../simulation/text/width.ts';

// biome-ignore lint/suspicious/noControlCharactersInRegex: colours are control characters
const colours = /\u001b\[[\d;]*m/g;
/** The largest indent of a continuation row, in columns. More would leave too little room for text. */
const maxIndent = 40;
/** A word with the spaces before it. Each Chinese character is one, together with the punctuation that follows. */
const words = /\s*(?:\p{Script=Han}[，。、；：！？）”]*|[^\s\p{Script=Han}]+)/gu;

/**
 * Wraps lines between words. Continuation rows align with the line's last column: with the description in
 * `  crash   Cut the power`, and with the text of a story line.
 */
export function wrapped(text: string, columns: number): string {
  // No character is wider than two columns.
  if (2 * text.length <= columns) return text;
  return text
    .split('\n')
    .map((line) => (widthOf(line) <= columns ? line : wrappedLine(line, columns)))
    .join('\n');
}

function wrappedLine(line: string, columns: number): string {
  const indent = ' '.repeat(indentOf(line.replace(colours, ''), columns));
  const rows: string[] = [];
  let row = '';
  for (const word of line.match(words) ?? []) {
    if (row !== '' && widthOf(row + word) > columns && widthOf(row) > indent.length) {
      rows.push(row);
      row = indent + word.trimStart();
    } else row += word;
  }
  return [...rows, row].join('\n');
}

function indentOf(line: string, columns: number): number {
  const limit = Math.min(maxIndent, columns / 2);
  const [beginning = ''] = /^.*\s{2,}(?=\S)/.exec(line.slice(0, limit + 1)) ?? /^\s*/.exec(line) ?? [];
  return Math.max(beginning.length, Math.min(widthOf(beginning), Math.floor(limit)));
}

/** The width of text in terminal columns, without its colour codes. */
export function widthOf(text: string): number {
  return displayWidth(text.replace(colours, ''));
}

/** Appends spaces up to `width` terminal columns. */
export function padded(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)));
}

/** The rows of a table, with each cell but the last padded to the width of its column and `gap` more spaces. */
export function alignedLines(rows: readonly (readonly string[])[], gap = 2): string[] {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => widthOf(row[i] ?? ''))) + gap);
  return rows.map((row) =>
    row.map((cell, i) => (i === row.length - 1 ? cell : padded(cell, widths[i] ?? 0))).join(''),
  );
}

/** Shortens a text that is wider than `width`, and ends it with an ellipsis. */
export function clipped(text: string, width: number): string {
  if (widthOf(text) <= width) return text;
  const characters = [...text].slice(0, width);
  while (characters.length > 0 && widthOf(characters.join('')) >= width) characters.pop();
  return `${characters.join('')}…`;
}
