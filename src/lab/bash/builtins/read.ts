// `read` and `mapfile`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { BuiltinError } from '../errors.ts';
import { separators } from '../expand.ts';
import { startShell } from '../lifecycle.ts';
import { checkSize } from '../memory.ts';
import { type Process, signalStatus, until } from '../processes.ts';
import { inputOf } from '../redirect.ts';
import type { Shell } from '../shell.ts';
import { parseShortOptions, type ShortOptions } from '../short-options.ts';
import { runWords } from '../simple-command.ts';
import { AbsentKeyboard, Descriptors, type Input } from '../streams.ts';
import { setVariable } from '../variable-access.ts';
import { assign, itemsOf, ShellArray, sizeOfText } from '../variables.ts';
import { builtinOptions, checkAssignable, countOf } from './arguments.ts';

export function* readLine(shell: Shell, args: readonly string[]): Fiber<number> {
  const options = builtinOptions(args, 'adinNptu', 'ers');
  const { values } = options;
  const timeout = values.get('t');
  if (timeout !== undefined && !/^\d*\.?\d+$/.test(timeout))
    throw new BuiltinError(`${timeout}: invalid timeout specification`);
  if (Number(timeout) === 0)
    return yield* reject(
      shell,
      shell.omit('read', {
        what: `-t ${timeout} is not supported in swarmlab`,
        remedy: 'give a number of seconds above 0',
      }),
    );
  const input = inputOf(shell, Number(values.get('u') ?? 0));
  if (input instanceof AbsentKeyboard)
    shell.omit('read', {
      what: 'a script has no keyboard, so the answer was empty',
      remedy: `add --stand-in '${['read', ...options.rest].join(' ')}=echo y', with your answer for y`,
    });
  if (input.isTerminal && values.has('p')) yield* shell.write(2, values.get('p') ?? '');
  const reading = assignLine(shell, input, options);
  return yield* timeout === undefined ? reading : withTimeout(shell, timeout, reading);
}

function* reject(shell: Shell, message: string): Fiber<number> {
  yield* shell.printError(message);
  return 2;
}

/** Only the `sleep` program knows virtual time, so a read that has to wait starts one. */
function* withTimeout(shell: Shell, seconds: string, reading: Fiber<number>): Fiber<number> {
  let timer: Process | undefined;
  try {
    for (let step = reading.next(); ; step = reading.next()) {
      if (step.done === true) return step.value;
      const isReady = step.value.until;
      timer ??= startShell(shell, (inner) => runWords(inner, ['/usr/bin/sleep', seconds], true), {
        descriptors: new Descriptors(),
      });
      yield until(() => isReady() || timer?.status !== undefined);
      if (!isReady()) return signalStatus('ALRM');
    }
  } finally {
    reading.return(0);
    timer?.kill('KILL');
  }
}

function* assignLine(shell: Shell, input: Input, options: ShortOptions): Fiber<number> {
  const { values, rest: names } = options;
  for (const name of names) checkAssignable(name);
  const line = yield* readUnescaped(input, options);
  shell.produce(line.text);
  const list = values.get('a');
  const ifs = values.has('N') ? '' : separators(shell);
  if (list !== undefined) {
    assign(
      list,
      shell.variables.findOrCreate(list),
      ShellArray.list(splitFields(line, ifs, Number.POSITIVE_INFINITY)),
    );
  } else if (names.length === 0) yield* setVariable(shell, 'REPLY', line.text);
  else {
    const fields = splitFields(line, ifs, names.length);
    for (const [i, name] of names.entries()) yield* setVariable(shell, name, fields[i] ?? '');
  }
  return line.isComplete ? 0 : 1;
}

interface Line {
  /** Without its delimiter, and without the backslashes that quote. */
  text: string;
  /** The positions of the characters that a backslash has quoted. */
  readonly quoted: Set<number>;
  /** False if the input has ended first. */
  isComplete: boolean;
}

function delimiterOf(values: ShortOptions['values']): string {
  return (values.get('d') ?? '\n').charAt(0) || '\0';
}

function* readUnescaped(input: Input, { letters, values }: ShortOptions): Fiber<Line> {
  const delimiter = values.has('N') ? '' : delimiterOf(values);
  const limit = countOf(values.get('N') ?? values.get('n'));
  const line: Line = { text: '', quoted: new Set(), isComplete: false };
  while (line.text.length !== limit) {
    const chunk = yield* limit === undefined
      ? input.line(delimiter)
      : input.characters(limit - line.text.length, delimiter);
    if (chunk === '') return line;
    for (const [piece] of chunk.matchAll(letters.has('r') ? /.+/gs : /\\.?|[^\\]+/gs)) {
      if (!letters.has('r') && piece.startsWith('\\'))
        addQuoted(line, piece.slice(1) || (yield* input.characters(1)));
      else {
        line.isComplete = piece.at(-1) === delimiter;
        line.text += (line.isComplete ? piece.slice(0, -1) : piece).replaceAll('\0', '');
      }
    }
    if (line.isComplete) break;
  }
  return { ...line, isComplete: true };
}

/** A backslash before a line break joins the next line. */
function addQuoted(line: Line, character: string): void {
  if (character === '\n') return;
  line.quoted.add(line.text.length);
  line.text += character;
}

/** Splits a line into at most `limit` fields. The last field gets the rest of the line. */
function splitFields({ text, quoted }: Line, ifs: string, limit: number): readonly string[] {
  const isSeparator = (i: number): boolean =>
    i < text.length && ifs.includes(text.charAt(i)) && !quoted.has(i);
  const isBlank = (i: number): boolean => isSeparator(i) && /\s/.test(text.charAt(i));
  let [at, end] = [0, text.length];
  while (isBlank(at)) at += 1;
  while (end > at && isBlank(end - 1)) end -= 1;
  const fields: string[] = [];
  while (at < end) {
    const start = at;
    while (at < end && !isSeparator(at)) at += 1;
    const field = text.slice(start, at);
    while (isBlank(at)) at += 1;
    if (isSeparator(at)) at += 1;
    while (isBlank(at)) at += 1;
    if (fields.length === limit - 1 && at < end) return [...fields, text.slice(start, end)];
    fields.push(field);
  }
  return fields;
}

export function* mapFile(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters, values, rest, unknown } = parseShortOptions(args, 'dnsuO', 't');
  if (unknown !== undefined)
    return yield* reject(
      shell,
      shell.omit('mapfile', { what: `option '${unknown}' is not supported in swarmlab` }),
    );
  const input = inputOf(shell, Number(values.get('u') ?? 0));
  const delimiter = delimiterOf(values);
  const skipped = Number(values.get('s') ?? 0);
  const limit = Number(values.get('n') || 0) || Number.POSITIVE_INFINITY;
  const trims = letters.has('t') || delimiter === '\0';
  const lines: string[] = [];
  let size = 0;
  for (let count = 0; lines.length < limit; count++) {
    const line = yield* input.line(delimiter);
    if (line === '') break;
    size += sizeOfText(line);
    checkSize(size);
    shell.produce(line);
    if (count >= skipped) lines.push(trims && line.endsWith(delimiter) ? line.slice(0, -1) : line);
  }
  const [name = 'MAPFILE'] = rest;
  const variable = shell.variables.findOrCreate(name);
  const origin = countOf(values.get('O'));
  const items = origin === undefined ? new ShellArray(false) : itemsOf(variable.value);
  assign(name, variable, items);
  for (const [i, line] of lines.entries()) items.set(String((origin ?? 0) + i), line);
  return 0;
}
