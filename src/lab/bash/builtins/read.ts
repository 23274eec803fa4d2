// `read` and `mapfile`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { separators } from '../expand.ts';
import { startShell } from '../lifecycle.ts';
import { checkSize } from '../memory.ts';
import { type Process, signals, until } from '../processes.ts';
import { inputOf } from '../redirect.ts';
import type { Shell } from '../shell.ts';
import { parseShortOptions, type ShortOptions } from '../short-options.ts';
import { runWords } from '../simple-command.ts';
import { Descriptors, type Input } from '../streams.ts';
import { setVariable } from '../variable-access.ts';
import { ShellArray, sizeOfText } from '../variables.ts';

export function* readLine(shell: Shell, args: readonly string[]): Fiber<number> {
  const options = parseShortOptions(args, 'adinNptu', 'ers');
  const { values, unknown } = options;
  const timeout = values.get('t');
  if (unknown !== undefined) return yield* reject(shell, `read: ${unknown}: invalid option`);
  if (timeout !== undefined && !(/^\d*\.?\d+$/.test(timeout) && Number(timeout) > 0))
    return yield* reject(
      shell,
      shell.omit('read', {
        what: `-t ${timeout} is not supported in swarmlab`,
        remedy: 'give a number of seconds above 0',
      }),
    );
  const input = inputOf(shell, Number(values.get('u') ?? 0));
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
      timer ??= startShell(
        shell,
        (inner) => runWords(inner, ['/usr/bin/sleep', seconds], true),
        new Descriptors(),
      );
      yield until(() => isReady() || timer?.status !== undefined);
      if (!isReady()) return 128 + signals.ALRM;
    }
  } finally {
    reading.return(0);
    timer?.kill('KILL');
  }
}

function* assignLine(
  shell: Shell,
  input: Input,
  { letters, values, rest: names }: ShortOptions,
): Fiber<number> {
  const delimiter = values.has('d') ? values.get('d') || '\0' : '\n';
  const limit = values.get('N') ?? values.get('n');
  const isRaw = letters.has('r');
  let text =
    limit === undefined
      ? yield* input.line(delimiter)
      : yield* input.characters(Number(limit), values.has('N') ? '' : delimiter);
  // A backslash joins the next line.
  while (!isRaw && limit === undefined && /(?<!\\)(?:\\\\)*\\\n$/.test(text)) {
    text = text.slice(0, -2) + (yield* input.line(delimiter));
  }
  const isComplete = limit === undefined ? text.endsWith(delimiter) : text !== '';
  const line = text.endsWith(delimiter) && !values.has('N') ? text.slice(0, -1) : text;
  shell.produce(line);
  const list = values.get('a');
  const ifs = separators(shell);
  if (list !== undefined) {
    shell.variables.findOrCreate(list).value = ShellArray.list(
      splitFields(line, ifs, Number.POSITIVE_INFINITY, isRaw),
    );
  } else if (names.length === 0) yield* setVariable(shell, 'REPLY', isRaw ? line : unescaped(line));
  else {
    const fields = values.has('N') ? [line] : splitFields(line, ifs, names.length, isRaw);
    for (const [i, name] of names.entries()) yield* setVariable(shell, name, fields[i] ?? '');
  }
  return isComplete ? 0 : 1;
}

/** Removes backslash escapes. */
function unescaped(text: string): string {
  return text.replace(/\\([\s\S])/g, '$1');
}

/** Splits a line into at most `limit` fields. The last field gets the rest of the line. */
function splitFields(line: string, ifs: string, limit: number, isRaw: boolean): readonly string[] {
  const clean = (text: string): string => (isRaw ? text : unescaped(text));
  const blanks = [...ifs].filter((letter) => /\s/.test(letter)).join('');
  const others = [...ifs].filter((letter) => !/\s/.test(letter)).join('');
  const set = (letters: string): string => letters.replace(/[\]\\^-]/g, '\\$&');
  const blank = blanks === '' ? '(?!)' : `[${set(blanks)}]`;
  const other = others === '' ? '(?!)' : `[${set(others)}]`;
  const separator = new RegExp(`^(?:${blank}*${other}${blank}*|${blank}+)`);
  const end = new RegExp(`(?<!${blank})${blank}+$`);
  let rest = line.replace(new RegExp(`^${blank}+`), '').replace(end, '');
  const fields: string[] = [];
  while (rest !== '' && fields.length < limit - 1) {
    let at = 0;
    while (at < rest.length && !ifs.includes(rest.charAt(at)))
      at += !isRaw && rest.charAt(at) === '\\' ? 2 : 1;
    fields.push(clean(rest.slice(0, at)));
    rest = rest.slice(at).replace(separator, '');
  }
  if (rest === '') return fields;
  // A trailing separator is dropped, unless the rest contains other separators.
  const last = new RegExp(`^((?:(?!${other})[^])*)${other}$`).exec(rest)?.[1];
  return [...fields, clean(last ?? rest)];
}

export function* mapFile(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters, values, rest, unknown } = parseShortOptions(args, 'dnsu', 't');
  if (unknown !== undefined)
    return yield* reject(
      shell,
      shell.omit('mapfile', { what: `option '${unknown}' is not supported in swarmlab` }),
    );
  const input = inputOf(shell, Number(values.get('u') ?? 0));
  const delimiter = values.has('d') ? values.get('d') || '\0' : '\n';
  const skipped = Number(values.get('s') ?? 0);
  const limit = Number(values.get('n') || 0) || Number.POSITIVE_INFINITY;
  const lines: string[] = [];
  let size = 0;
  for (let count = 0; lines.length < limit; count++) {
    const line = yield* input.line(delimiter);
    if (line === '') break;
    size += sizeOfText(line);
    checkSize(size);
    shell.produce(line);
    if (count >= skipped) lines.push(letters.has('t') && line.endsWith(delimiter) ? line.slice(0, -1) : line);
  }
  shell.variables.findOrCreate(rest[0] ?? 'MAPFILE').value = ShellArray.list(lines);
  return 0;
}
