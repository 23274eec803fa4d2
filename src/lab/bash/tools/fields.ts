// Tools that select, merge or align fields: `cut`, `paste`, `join`, `column`.

import { controlEscapes } from '../../../simulation/model/encoding/quote.ts';
import { cutterOf } from '../../../simulation/text/cut.ts';
import { ToolFailure } from '../../../simulation/text/failure.ts';
import { compare, joinLines, splitLines } from '../../../simulation/text/text.ts';
import { forEachLine } from './line-reader.ts';
import { type Tool, tool } from './tool.ts';

const cutOptions =
  'b,c,bytes,characters= f,fields= d,delimiter= s,only-delimited complement output-delimiter= z,zero-terminated n';

const cut = tool('cut', { options: cutOptions }, function* (call) {
  const { delimiter, terminator, cut } = cutterOf(call.options);
  for (const [input] of call.inputs()) {
    if (delimiter !== terminator)
      yield* forEachLine(input, (line) => call.output.write(cut(line)), terminator);
    else {
      // The lines are the fields of one record.
      const lines = splitLines(yield* input.all(), terminator);
      if (lines.length > 0) yield* call.output.write(cut(lines.join(delimiter), true));
    }
  }
});

const paste = tool('paste', { options: 's,serial d,delimiters=' }, function* (call) {
  const delimiters = ((call.options.value('d') ?? '\t').match(/\\.|./gsu) ?? ['']).map((text) =>
    text === '\\0' ? '' : text.replace(/\\(.)/s, (_, letter: string) => controlEscapes.get(letter) ?? letter),
  );
  const row = (cells: readonly string[]): string =>
    `${cells.map((cell, i) => (i === 0 ? cell : delimiters[(i - 1) % delimiters.length] + cell)).join('')}\n`;
  const inputs = [...call.inputs()].map(([input]) => input);
  if (call.options.has('s')) {
    for (const input of inputs) yield* call.output.write(row(splitLines(yield* input.all())));
    return;
  }
  while (call.status === 0) {
    const lines: string[] = [];
    for (const input of inputs) lines.push(yield* input.line());
    if (lines.every((line) => line === '')) return;
    yield* call.output.write(row(lines.map((line) => line.replace(/\n$/, ''))));
  }
});

const join = tool(
  'join',
  { options: '1= 2= j= t= a= v= e= o= i,ignore-case', operands: [2, 2] },
  function* (call) {
    const { options } = call;
    const separator = options.value('t');
    const columns = ['1', '2'].map((side) => (options.integer(side, 1) ?? options.integer('j', 1) ?? 1) - 1);
    type Row = readonly string[];
    const tables: Row[][] = [];
    for (const file of call.operands) {
      const lines = splitLines(yield* call.read(file));
      tables.push(lines.map((line) => (separator ? line.split(separator) : (line.match(/[^ \t]+/g) ?? []))));
    }
    const keyOf = (row: Row | undefined, side: number): string | undefined =>
      row && (row[columns[side] ?? 0] ?? '');
    const folded = (key = ''): string => (options.has('i') ? key.toUpperCase() : key);
    const format = options.values('o').flatMap((list) => list.split(/[, ]/));
    const invalid = format.find((field) => !/^(?:0|[12]\.[1-9]\d*)$/.test(field));
    if (invalid !== undefined) throw new ToolFailure(`invalid field specifier: '${invalid}'`);
    const line = (...pair: readonly (Row | undefined)[]): string => {
      const key = keyOf(pair[0], 0) ?? keyOf(pair[1], 1);
      const rest = pair.flatMap((row, side) => row?.filter((_, i) => i !== columns[side]) ?? []);
      const chosen = format.map((field) =>
        field === '0' ? key : pair[Number(field[0]) - 1]?.[Number(field.slice(2)) - 1],
      );
      const cells = format.length > 0 ? chosen : [key, ...rest];
      return cells.map((cell) => cell || (options.value('e') ?? '')).join(separator ?? ' ');
    };
    const keys = tables.map((rows, side) => rows.map((row) => folded(keyOf(row, side))));
    const unsorted = keys.findIndex((list) => list.some((key, i) => key < (list[i - 1] ?? '')));
    if (unsorted >= 0) throw new ToolFailure(`${call.operands[unsorted]}: is not sorted`);
    const unpaired = [...options.values('a'), ...options.values('v')];
    const lines = [...new Set(keys.flat())].sort(compare).flatMap((key) => {
      const [left = [], right = []] = tables.map((rows, side) =>
        rows.filter((_, i) => keys[side]?.[i] === key),
      );
      if (right.length === 0) return unpaired.includes('1') ? left.map((row) => line(row, undefined)) : [];
      if (left.length === 0) return unpaired.includes('2') ? right.map((row) => line(undefined, row)) : [];
      return options.has('v') ? [] : left.flatMap((row) => right.map((other) => line(row, other)));
    });
    yield* call.output.write(joinLines(lines));
  },
);

const columnOptions = 't,table s,separator= o,output-separator= N,table-columns= c,output-width=';

const column = tool('column', { options: columnOptions }, function* (call) {
  const { options } = call;
  let lines: string[] = [];
  for (const [input] of call.inputs()) lines = lines.concat(splitLines(yield* input.all()));
  lines = lines.filter((line) => line.trim() !== '');
  const text = options.has('t')
    ? table(lines, options.value('s'), options.value('o') ?? '  ', options.value('N')?.split(','))
    : filled(lines, options.integer('c', 1) ?? 80);
  yield* call.output.write(joinLines(text));
});

function widthOf(text = ''): number {
  return [...text].length;
}

function table(
  lines: readonly string[],
  separators: string | undefined,
  gap: string,
  header?: string[],
): string[] {
  const cellsOf = (line: string): string[] =>
    separators === undefined
      ? line.trim().split(/[ \t]+/)
      : [...separators].reduce((cells, each) => cells.flatMap((cell) => cell.split(each)), [line]);
  const rows = [...(header && lines.length > 0 ? [header] : []), ...lines.map(cellsOf)];
  const widths: number[] = [];
  for (const row of rows)
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, widthOf(cell));
  const padding = (row: readonly string[], i: number): string =>
    i === widths.length - 1 ? '' : ' '.repeat((widths[i] ?? 0) - widthOf(row[i]));
  return rows.map((row) => widths.map((_, i) => (row[i] ?? '') + padding(row, i)).join(gap));
}

/** Fills columns before rows, aligned with tabs. */
function filled(lines: readonly string[], width: number): string[] {
  const tabs = (text: string): number => Math.floor(widthOf(text) / 8);
  const columnTabs = lines.reduce((max, line) => Math.max(max, tabs(line)), 0) + 1;
  const height = Math.ceil(lines.length / Math.max(1, Math.floor(width / (columnTabs * 8))));
  return lines.slice(0, height).map((_, row) =>
    lines
      .filter((_line, i) => i % height === row)
      .map((cell, i, all) => (i === all.length - 1 ? cell : cell + '\t'.repeat(columnTabs - tabs(cell))))
      .join(''),
  );
}

export const fieldTools: readonly Tool[] = [cut, paste, join, column];
