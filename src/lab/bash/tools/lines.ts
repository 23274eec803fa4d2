// Tools that count, filter or reshape lines.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { ToolFailure, unsupported } from '../../../simulation/text/failure.ts';
import { parseSize } from '../../../simulation/text/options.ts';
import { fromBytes, joinLines, splitLines, toBytes, wholeLines } from '../../../simulation/text/text.ts';
import { translatorOf } from '../../../simulation/text/tr.ts';
import { countersOf, expandTabs } from '../../../simulation/text/word-count.ts';
import { openOutput } from '../redirect.ts';
import { forEachChunk, forEachLine } from './line-reader.ts';
import { type Tool, type ToolCall, tool } from './tool.ts';

/** Prints what `change` makes of each line of each input, as the lines arrive. */
function* mapLines(call: ToolCall, change: (line: string, terminator: string) => string): Fiber<void> {
  for (const [input] of call.inputs()) {
    yield* forEachLine(input, (line, terminator) => call.output.write(change(line, terminator)));
  }
}

const uniqOptions = 'c,count d,repeated D u,unique i,ignore-case f,skip-fields= s,skip-chars= w,check-chars=';

const uniq = tool('uniq', { options: uniqOptions, operands: [0, 2] }, function* (call) {
  const { options, operands } = call;
  const skipped = new RegExp(`^(?:[ \\t]*[^ \\t]*){${options.integer('f') ?? 0}}`);
  const [start, length] = [options.integer('s'), options.integer('w')];
  const keyOf = (line: string): string => {
    const key = line.replace(skipped, '').slice(start).slice(0, length);
    return options.has('i') ? key.toLowerCase() : key;
  };
  const output = operands[1] === undefined ? call.output : openOutput(call.shell, operands[1], '>');
  const waitsForGroup = options.has('c', 'd', 'D', 'u');
  let group: string[] = [];
  const summary = (): string => {
    if (group.length === 0 || (group.length > 1 ? options.has('u') : options.has('d', 'D'))) return '';
    if (options.has('D')) return joinLines(group);
    return `${options.has('c') ? `${String(group.length).padStart(7)} ` : ''}${group[0]}\n`;
  };
  for (const [input] of call.inputs(operands.slice(0, 1))) {
    yield* forEachLine(input, function* (line) {
      if (group[0] === undefined || keyOf(group[0]) !== keyOf(line)) {
        yield* output.write(waitsForGroup ? summary() : `${line}\n`);
        group = [];
      }
      group.push(line);
    });
  }
  if (waitsForGroup) yield* output.write(summary());
});

const wc = tool('wc', { options: 'l,lines w,words m,chars c,bytes L,max-line-length' }, function* (call) {
  const { options, operands } = call;
  const chosen = countersOf(options);
  const rows: (readonly [counts: readonly number[], name: string])[] = [];
  let [bytes, minWidth] = [0, 1];
  for (const [input, file] of call.inputs()) {
    const text = yield* input.all();
    rows.push([chosen.map(([, count]) => count(text)), operands.length === 0 ? '' : ` ${file}`]);
    // The real wc sizes its columns by the files, and assumes 7 digits for a pipe.
    if (file === '-' || file.startsWith('/dev/')) minWidth = 7;
    else bytes += toBytes(text).length;
  }
  if (operands.length > 1) {
    const totals = chosen.map(([name], i) =>
      rows.map(([counts]) => counts[i] ?? 0).reduce((a, b) => (name === 'L' ? Math.max(a, b) : a + b), 0),
    );
    rows.push([totals, ' total']);
  }
  const width = chosen.length === 1 && operands.length <= 1 ? 1 : Math.max(minWidth, String(bytes).length);
  const lines = rows.map(
    ([counts, name]) => counts.map((count) => String(count).padStart(width)).join(' ') + name,
  );
  yield* call.output.write(joinLines(lines));
});

const comm = tool(
  'comm',
  { options: '1 2 3 nocheck-order output-delimiter=', operands: [2, 2] },
  function* (call) {
    const { options, operands } = call;
    const left = splitLines(yield* call.read(operands[0] ?? ''));
    const right = splitLines(yield* call.read(operands[1] ?? ''));
    const shown = ['1', '2', '3'].filter((name) => !options.has(name));
    const gap = options.value('output-delimiter') ?? '\t';
    const unsorted = new Set<string>();
    let hasUnpaired = false;
    for (let [i, j] = [0, 0]; i < left.length || j < right.length; ) {
      const [a, b] = [left[i], right[j]];
      const column = a === b ? '3' : b === undefined || (a !== undefined && a < b) ? '1' : '2';
      hasUnpaired ||= column !== '3';
      if (shown.includes(column))
        yield* call.output.write(`${gap.repeat(shown.indexOf(column))}${column === '2' ? b : a}\n`);
      if (column !== '2' && (left[++i] ?? a ?? '') < (a ?? '') && hasUnpaired) unsorted.add('1');
      if (column !== '1' && (right[++j] ?? b ?? '') < (b ?? '') && hasUnpaired) unsorted.add('2');
    }
    if (!options.has('nocheck-order'))
      for (const file of unsorted) call.report(`file ${file} is not in sorted order`);
  },
);

const tac = tool('tac', { options: '' }, function* (call) {
  for (const [input] of call.inputs())
    yield* call.output.write(
      wholeLines(yield* input.all())
        .reverse()
        .join(''),
    );
});

const rev = tool('rev', { options: '' }, (call) =>
  mapLines(call, (line, terminator) => [...line].reverse().join('') + terminator),
);

const nlOptions =
  'b,body-numbering= n,number-format= s,number-separator= w,number-width= v,starting-line-number= i,line-increment=';

const nl = tool('nl', { options: nlOptions }, (call) => {
  const { options } = call;
  const [style, format] = [options.value('b') ?? 't', options.value('n') ?? 'rn'];
  if (!/^[atn]$/.test(style)) throw unsupported(`numbering style '${style}'`);
  if (!/^(?:ln|rn|rz)$/.test(format)) throw new ToolFailure(`invalid line numbering format: '${format}'`);
  const [width, gap, step] = [
    options.integer('w', 1) ?? 6,
    options.value('s') ?? '\t',
    options.integer('i') ?? 1,
  ];
  let number = options.integer('v') ?? 1;
  return mapLines(call, (line) => {
    if (style === 'n' || (style === 't' && line === '')) return `${' '.repeat(width + gap.length)}${line}\n`;
    const digits = String(number);
    number += step;
    return `${format === 'ln' ? digits.padEnd(width) : digits.padStart(width, format === 'rz' ? '0' : ' ')}${gap}${line}\n`;
  });
});

const fold = tool(
  'fold',
  {
    options: 'w,width= s,spaces b,bytes',
    rewrite: (args) => args.map((arg) => arg.replace(/^-(\d+)$/, '-w$1')),
  },
  function* (call) {
    const { options, output } = call;
    const width = options.integer('w', 1) ?? 80;
    const countsBytes = options.has('b');
    const columns = (text: string): number =>
      (countsBytes || !text.includes('\t') ? text : expandTabs(text, 8)).length;
    /** Where the first part of a line ends; undefined if all of it fits. */
    const breakOf = (line: string): number | undefined => {
      const start = line.slice(0, width + 1).replace(/\n$/, '');
      if (start.length <= 1 || columns(start) <= width) return undefined;
      let end = start.length - 1;
      while (end > 1 && columns(start.slice(0, end)) > width) end -= 1;
      return (options.has('s') && start.slice(0, end).search(/[ \t][^ \t]*$/) + 1) || end;
    };
    // It does not wait for the end of a line, which random letters never have.
    for (const [input] of call.inputs()) {
      let current = '';
      yield* forEachChunk(input, (text) => {
        let done = '';
        for (const line of wholeLines(current + toBytes(text))) {
          current = line;
          for (let end = breakOf(current); end !== undefined; end = breakOf(current)) {
            done += `${current.slice(0, end)}\n`;
            current = current.slice(end);
          }
          if (current.endsWith('\n')) [done, current] = [done + current, ''];
        }
        return output.write(fromBytes(done));
      });
      if (current !== '') yield* output.write(fromBytes(current));
    }
  },
);

const expand = tool('expand', { options: 't,tabs= i,initial' }, (call) => {
  const size = call.options.integer('t', 1) ?? 8;
  const part = call.options.has('i') ? /^[ \t]*/ : /.*/s;
  return mapLines(
    call,
    (line, terminator) => line.replace(part, (text) => expandTabs(text, size)) + terminator,
  );
});

const unexpand = tool('unexpand', { options: 't,tabs= a,all first-only' }, (call) => {
  const size = call.options.integer('t', 1) ?? 8;
  const isEverywhere = call.options.has('a', 't') && !call.options.has('first-only');
  const toTabs = (run: string, at: number): string => {
    const tabs = Math.floor((at + run.length) / size) - Math.floor(at / size);
    return tabs === 0 ? run : '\t'.repeat(tabs) + ' '.repeat((at + run.length) % size);
  };
  const compress = (text: string): string => expandTabs(text, size).replace(/ {2,}/g, toTabs);
  return mapLines(
    call,
    (line, terminator) => line.replace(isEverywhere ? /.*/s : /^[ \t]*/, compress) + terminator,
  );
});

const splitOptions = 'l,lines= b,bytes= d,numeric-suffixes a,suffix-length= additional-suffix=';

const split = tool('split', { options: splitOptions, operands: [0, 2] }, function* (call) {
  const { options, shell } = call;
  const [file = '-', prefix = 'x'] = call.operands;
  const bytes = options.value('b');
  const size = bytes === undefined ? (options.integer('l', 1) ?? 1_000) : parseSize(bytes, 'bytes');
  if (size === 0) throw new ToolFailure(`invalid number of bytes: '${bytes}'`);
  const text = toBytes(yield* call.read(file));
  const units = bytes === undefined ? wholeLines(text) : [...text];
  const digits = options.has('d') ? '0123456789' : 'abcdefghijklmnopqrstuvwxyz';
  const length = options.integer('a', 1) ?? 2;
  for (let part = 0; part * size < units.length; part++) {
    const number = part.toString(digits.length).padStart(length, '0');
    if (number.length > length) throw new ToolFailure('output file suffixes exhausted');
    const suffix = number.replace(/./g, (digit) => digits.charAt(Number.parseInt(digit, digits.length)));
    const path = shell.path(prefix + suffix + (options.value('additional-suffix') ?? ''));
    shell.files.write(path, fromBytes(units.slice(part * size, (part + 1) * size).join('')));
  }
});

const trOptions = 'c,C,complement d,delete s,squeeze-repeats t,truncate-set1';

const tr = tool(
  'tr',
  { options: trOptions, stopAtOperand: true, operands: [1, 2] },
  ({ options, input, output }) => {
    const [translate, progress] = [translatorOf(options), {}];
    return forEachChunk(input, (text) => output.write(translate(text, progress)));
  },
);

export const lineTools: readonly Tool[] = [tr, uniq, wc, comm, tac, rev, nl, fold, expand, unexpand, split];
