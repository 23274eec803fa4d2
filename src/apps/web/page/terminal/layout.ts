// Measures and wraps terminal text.

import { wrapped } from '../../../../lab/base/wrap.ts';
import { clickMark } from '../../protocol.ts';

const wide =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\u{1f300}-\u{1f64f}\u{20000}-\u{3fffd}]/u;
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are terminal escape sequences.
const escapes = /\u001b\][^\u0007]*\u0007|\u001b\[[\d;?]*[A-Za-z]/g;

/** The number of cells that a text fills. East Asian characters fill two. */
export function cellsOf(text: string): number {
  let cells = 0;
  for (const character of text) cells += wide.test(character) ? 2 : 1;
  return cells;
}

/** The cursor's column after a text that starts in `column`. */
export function columnAfter(text: string, column: number): number {
  const visible = text.replaceAll(escapes, '');
  const last = Math.max(visible.lastIndexOf('\n'), visible.lastIndexOf('\r'));
  return last < 0 ? column + cellsOf(visible) : cellsOf(visible.slice(last + 1));
}

export interface Position {
  readonly row: number;
  readonly column: number;
}

/** Breaks a text that starts at `from` into rows of `width` cells. @returns it with line breaks, and where it ends */
export function breakRows(
  text: string,
  from: Position,
  width: number,
): { readonly text: string; readonly end: Position } {
  let { row, column } = from;
  let broken = '';
  for (const character of text) {
    broken += character;
    column += cellsOf(character);
    // The last cell stays free, so that a wide character fits and the terminal never wraps by itself.
    if (column < width - 1) continue;
    broken += '\r\n';
    row += 1;
    column = 0;
  }
  return { text: broken, end: { row, column } };
}

/** Wraps commands and sentences. Table rows, and progress lines that are redrawn in place, stay whole. */
export function wrapProse(output: string, width: number): string {
  const staysWhole = (line: string) => /\S {2,}\S|\r/.test(line) || line.includes('\u001b[');
  // The click mark takes no room.
  const wrap = (line: string) =>
    (line.startsWith(clickMark) ? clickMark : '') + wrapped(line.replace(clickMark, ''), width);
  return output
    .split('\n')
    .map((line) => (staysWhole(line) ? line : wrap(line)))
    .join('\n');
}
