// Renders the prose of a lesson for a terminal.

import type { Colour, Paint } from '../../lab/base/screen.ts';
import { widthOf } from '../../lab/base/wrap.ts';
import type { Inline, Prose } from './lesson.ts';

export interface TextStyle {
  readonly columns: number;
  readonly paint: Paint;
}

interface Span {
  readonly text: string;
  readonly colour: Colour | undefined;
}

/** Renders paragraphs with a blank line between them. @returns rows */
export function proseRows(prose: readonly Prose[], style: TextStyle): string[] {
  return prose.flatMap((each, i) => [...(i > 0 ? [''] : []), ...rowsOf(each, style)]);
}

/** Puts `label` before the first row, and indents the others to match. */
export function labelledRows(
  label: string,
  style: TextStyle,
  render: (style: TextStyle) => string[],
): string[] {
  const indent = widthOf(label);
  const rows = render({ ...style, columns: style.columns - indent });
  return rows.map((row, i) => `${i === 0 ? label : ' '.repeat(indent)}${row}`.trimEnd());
}

/** Wraps inline text at spaces and between Chinese characters. */
export function inlineRows(content: readonly Inline[] | string, style: TextStyle, colour?: Colour): string[] {
  const spans = typeof content === 'string' ? [{ text: content, colour }] : spansOf(content, style, colour);
  const rows: Span[][] = [];
  let row: Span[] = [];
  let width = 0;
  for (const word of wordsOf(spans)) {
    const text = word.map((span) => span.text).join('');
    if (width > 0 && width + widthOf(text.trimEnd()) > style.columns) {
      rows.push(row);
      [row, width] = [[], 0];
    }
    row.push(...word);
    width += widthOf(text);
  }
  return [...rows, row].map((each) => painted(each, style.paint));
}

function rowsOf(prose: Prose, style: TextStyle): string[] {
  switch (prose.kind) {
    case 'paragraph':
      return inlineRows(prose.content, style);
    case 'listing':
      return prose.text.split('\n').map((line) => `    ${line}`.trimEnd());
    case 'quote':
      return labelledRows('  ', style, (inner) => proseRows(prose.content, inner));
    case 'list':
      return prose.items.flatMap((item, i) =>
        labelledRows(prose.isOrdered ? `${i + 1}. ` : '- ', style, (inner) =>
          item.flatMap((each) => rowsOf(each, inner)),
        ),
      );
    case 'table':
      return tableRows(prose.rows, style);
  }
}

/** Aligns the columns if the table fits. Otherwise each row is wrapped as a list item. */
function tableRows(rows: readonly (readonly (readonly Inline[])[])[], style: TextStyle): string[] {
  const cellWidth = (cell: readonly Inline[] = []): number =>
    widthOf(spansOf(cell, style, undefined).reduce((text, span) => text + span.text, ''));
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => cellWidth(row[i]))) + 2);
  const fits = widths.reduce((sum, width) => sum + width, -2) <= style.columns;
  return rows.flatMap((row, i) => {
    const content = row.flatMap((cell, j): readonly Inline[] => {
      const gap = fits ? ' '.repeat((widths[j] ?? 0) - cellWidth(cell)) : ' | ';
      return j === row.length - 1 ? cell : [...cell, { kind: 'text', text: gap }];
    });
    return labelledRows(fits ? '' : '- ', style, (inner) =>
      inlineRows(content, inner, i === 0 ? 'bold' : undefined),
    );
  });
}

function spansOf(content: readonly Inline[], style: TextStyle, colour: Colour | undefined): Span[] {
  return content.flatMap((inline): Span[] => {
    switch (inline.kind) {
      case 'text':
        return [{ text: inline.text, colour }];
      case 'code': {
        const hasColours = style.paint('cyan', '') !== '';
        return [hasColours ? { text: inline.text, colour: 'cyan' } : { text: `\`${inline.text}\``, colour }];
      }
      case 'link': {
        const spans = spansOf(inline.content, style, colour);
        const showsUrl = /^https?:/i.test(inline.href) && spans[0]?.text !== inline.href;
        return showsUrl ? [...spans, { text: ` (${inline.href})`, colour: 'dim' }] : spans;
      }
      default:
        return spansOf(inline.content, style, 'bold');
    }
  });
}

/** Splits spans wherever a row may break. A word keeps its trailing spaces. */
function wordsOf(spans: readonly Span[]): Span[][] {
  const words: Span[][] = [];
  let previous = '';
  for (const { text, colour } of spans) {
    for (const character of text) {
      if (previous === '' || mayBreak(previous, character)) words.push([]);
      words.at(-1)?.push({ text: character, colour });
      previous = character;
    }
  }
  return words;
}

/** Closing punctuation never starts a row, and opening punctuation never ends one. */
function mayBreak(left: string, right: string): boolean {
  if (/[ ，。、；：！？）》」』”’,.;:!?)]/.test(right) && left !== ' ') return false;
  if (right === ' ' || /[（《「『“‘(]/.test(left)) return false;
  return left === ' ' || widthOf(left) === 2 || widthOf(right) === 2;
}

function painted(spans: readonly Span[], paint: Paint): string {
  const runs: { text: string; readonly colour: Colour | undefined }[] = [];
  for (const span of spans.slice(0, spans.findLastIndex(({ text }) => text !== ' ') + 1)) {
    const last = runs.at(-1);
    if (last !== undefined && last.colour === span.colour) last.text += span.text;
    else runs.push({ ...span });
  }
  return runs.map(({ text, colour }) => paint(colour, text)).join('');
}
