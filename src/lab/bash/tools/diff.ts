// `diff` of two files, in the normal and the unified format, and `cmp`.

import { diffArrays } from 'diff';
import { strftime } from '../../../simulation/text/calendar.ts';
import { unsupported } from '../../../simulation/text/failure.ts';
import type { Options } from '../../../simulation/text/options.ts';
import { toBytes, wholeLines } from '../../../simulation/text/text.ts';
import { type ToolCall, tool } from './tool.ts';

/** Lines `[oldStart, oldEnd)` are replaced by lines `[newStart, newEnd)`, counted from 0. */
interface Change {
  readonly oldStart: number;
  oldEnd: number;
  readonly newStart: number;
  newEnd: number;
}

/** The time of the search grows with the square of this number. */
const maxEdits = 10_000;

/** A shortest edit script. */
function findChanges(a: string[], b: string[]): readonly Change[] {
  const parts = diffArrays(a, b, { maxEditLength: maxEdits });
  if (parts === undefined) throw unsupported('comparing more than 10,000 differing lines');
  const changes: Change[] = [];
  let [i, j] = [0, 0];
  for (const { added, removed, count } of parts) {
    const [oldEnd, newEnd] = [added ? i : i + count, removed ? j : j + count];
    const last = changes.at(-1);
    if (last?.oldEnd === i && last.newEnd === j && (added || removed))
      Object.assign(last, { oldEnd, newEnd });
    else if (added || removed) changes.push({ oldStart: i, oldEnd, newStart: j, newEnd });
    [i, j] = [oldEnd, newEnd];
  }
  return changes;
}

function marked(mark: string, lines: readonly string[]): string {
  return lines
    .map((line) => mark + (line.endsWith('\n') ? line : `${line}\n\\ No newline at end of file\n`))
    .join('');
}

function normalFormat(changes: readonly Change[], a: readonly string[], b: readonly string[]): string {
  const range = (start: number, end: number): string =>
    end > start + 1 ? `${start + 1},${end}` : String(end);
  return changes
    .map(({ oldStart, oldEnd, newStart, newEnd }) => {
      const kind = oldStart === oldEnd ? 'a' : newStart === newEnd ? 'd' : 'c';
      const [removed, added] = [
        marked('< ', a.slice(oldStart, oldEnd)),
        marked('> ', b.slice(newStart, newEnd)),
      ];
      return `${range(oldStart, oldEnd)}${kind}${range(newStart, newEnd)}\n${removed}${kind === 'c' ? '---\n' : ''}${added}`;
    })
    .join('');
}

function unifiedFormat(
  changes: readonly Change[],
  a: readonly string[],
  b: readonly string[],
  context: number,
): string {
  const range = (start: number, end: number): string =>
    end === start + 1 ? String(end) : `${end === start ? start : start + 1},${end - start}`;
  let [text, body, oldFrom, newFrom] = ['', '', 0, 0];
  for (const [i, { oldStart, oldEnd, newStart, newEnd }] of changes.entries()) {
    if (body === '') {
      const before = Math.min(context, oldStart);
      [oldFrom, newFrom] = [oldStart - before, newStart - before];
      body = marked(' ', a.slice(oldFrom, oldStart));
    }
    const gap = (changes[i + 1]?.oldStart ?? Number.POSITIVE_INFINITY) - oldEnd;
    const after = a.slice(oldEnd, oldEnd + (gap <= 2 * context ? gap : context));
    body +=
      marked('-', a.slice(oldStart, oldEnd)) + marked('+', b.slice(newStart, newEnd)) + marked(' ', after);
    if (gap <= 2 * context) continue;
    text += `@@ -${range(oldFrom, oldEnd + after.length)} +${range(newFrom, newEnd + after.length)} @@\n${body}`;
    body = '';
  }
  return text;
}

/** The line as it is compared. */
function normalized(line: string, options: Options): string {
  const text = options.has('i') ? line.toLowerCase() : line;
  if (options.has('w')) return text.replace(/\s+/g, '');
  return options.has('b') ? text.trimEnd().replace(/\s+/g, ' ') : text;
}

function label({ options, operands, shell }: ToolCall, side: number): string {
  const file = operands[side] ?? '';
  const time = shell.files.find(shell.path(file))?.time ?? shell.now();
  return options.values('label')[side] ?? `${file}\t${strftime('%F %T.%N %z', time)}`;
}

const diffOptions = `u unified=? U= q,brief s,report-identical-files i,ignore-case w,ignore-all-space b,ignore-space-change label= a,text`;

export const diff = tool(
  'diff',
  { options: diffOptions, operands: [2, 2], errorStatus: 2 },
  function* (call) {
    const { options, output } = call;
    const [oldFile = '', newFile = ''] = call.operands;
    const [a, b] = [wholeLines(yield* call.read(oldFile)), wholeLines(yield* call.read(newFile))];
    const [oldKeys = [], newKeys = []] = [a, b].map((lines) =>
      lines.map((line) => normalized(line, options)),
    );
    if (oldKeys.length === newKeys.length && oldKeys.every((key, i) => key === newKeys[i])) {
      if (options.has('s')) yield* output.write(`Files ${oldFile} and ${newFile} are identical\n`);
      return;
    }
    call.status = 1;
    if (options.has('q')) return yield* output.write(`Files ${oldFile} and ${newFile} differ\n`);
    const changes = findChanges(oldKeys, newKeys);
    if (!options.has('u', 'unified', 'U')) return yield* output.write(normalFormat(changes, a, b));
    const context = options.integer('U') ?? options.integer('unified') ?? 3;
    yield* output.write(
      `--- ${label(call, 0)}\n+++ ${label(call, 1)}\n${unifiedFormat(changes, a, b, context)}`,
    );
  },
);

export const cmp = tool(
  'cmp',
  { options: 's,quiet,silent', operands: [1, 2], errorStatus: 2 },
  function* (call) {
    const [oldFile = '', newFile = '-'] = call.operands;
    const [left, right] = [...call.inputs([oldFile, newFile])].map(([input]) => input);
    if (left === undefined || right === undefined) return;
    // It stops at the first difference, so one of the files may be endless.
    let [a, b, at, line] = ['', '', 0, 1];
    for (;;) {
      a ||= toBytes(yield* left.readAvailable());
      b ||= toBytes(yield* right.readAvailable());
      let same = 0;
      for (; same < a.length && a[same] === b[same]; same++) if (a[same] === '\n') line += 1;
      if (same === 0) break;
      [a, b, at] = [a.slice(same), b.slice(same), at + same];
    }
    if (a === b) return;
    call.status = 1;
    if (call.options.has('s')) return;
    if (a === '' || b === '') call.report(`EOF on ${a === '' ? oldFile : newFile} after byte ${at}`, 1);
    else yield* call.output.write(`${oldFile} ${newFile} differ: byte ${at + 1}, line ${line}\n`);
  },
);
