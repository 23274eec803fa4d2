// Control flow (`exit`, `return`, `break`, `eval`, `source`, `trap`) and command lookup (`command`, `type`,
// `hash`).

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { decodeFile } from '../../base/file-text.ts';
import { Exit, LoopControl, Return, ShellError } from '../errors.ts';
import { FileSystemError } from '../files.ts';
import { evaluateText, nested, runUntilReturn } from '../lifecycle.ts';
import { signals } from '../processes.ts';
import { findOnPath, locate, runText } from '../programs.ts';
import { quotedWord } from '../quote.ts';
import { openInput } from '../redirect.ts';
import type { Shell } from '../shell.ts';
import { runWords } from '../simple-command.ts';
import { commandText } from '../syntax.ts';
import { builtins } from './builtins.ts';

function statusOf(shell: Shell, name: string, text: string | undefined): number {
  if (text === undefined) return shell.status;
  if (!/^[-+]?\d+$/.test(text)) throw new ShellError(`${name}: ${text}: numeric argument required`, 'shell');
  return Number(text);
}

export function* exit(shell: Shell, [status]: readonly string[]): Fiber<number> {
  yield* [];
  throw new Exit(statusOf(shell, 'exit', status));
}

export function* returnBuiltin(shell: Shell, [status]: readonly string[]): Fiber<number> {
  yield* [];
  if (shell.frames.length === 0) {
    throw new ShellError("return: can only `return' from a function or sourced script");
  }
  throw new Return(statusOf(shell, 'return', status));
}

export function loopControlBuiltin(
  how: 'break' | 'continue',
): (shell: Shell, args: readonly string[]) => Fiber<number> {
  return function* (shell, [count = '1']) {
    if (shell.loops === 0) {
      yield* shell.printError(`${how}: only meaningful in a \`for', \`while', or \`until' loop`);
      return 0;
    }
    throw new LoopControl(how, Math.max(1, Number(count)));
  };
}

export function* evalWords(shell: Shell, args: readonly string[]): Fiber<number> {
  return yield* evaluateText(shell, args.join(' '));
}

export function* source(shell: Shell, args: readonly string[]): Fiber<number> {
  const [file, ...positional] = args[0] === '--' ? args.slice(1) : args;
  if (file === undefined) throw new ShellError('source: filename argument required');
  const { frames, name, positional: before, lineOffset } = shell;
  let text: string;
  try {
    const found = file.includes('/') ? undefined : findOnPath(shell, file);
    text = yield* openInput(shell, found ?? file).all();
  } catch (error) {
    if (!(error instanceof FileSystemError)) throw error;
    yield* shell.printError(`${file}: ${error.message}`);
    return 1;
  }
  shell.frames = [{ name: 'source', source: file, line: shell.line }, ...frames];
  shell.lineOffset = 0;
  if (positional.length > 0) shell.positional = positional;
  try {
    return yield* runUntilReturn(shell, () =>
      nested(shell, 'source', 'source', () => runText(shell, decodeFile(text))),
    );
  } finally {
    shell.frames = frames;
    shell.name = name;
    shell.lineOffset = lineOffset;
    if (positional.length > 0) shell.positional = before;
  }
}

/** Runs a command, then exits the shell with its status. */
export function* exec(shell: Shell, args: readonly string[]): Fiber<number> {
  const words =
    args[0] === '-a' ? args.slice(2) : args.filter((arg, i) => i > 0 || !/^-[cl]+$|^--$/.test(arg));
  shell.traps.delete('EXIT');
  throw new Exit(yield* runWords(shell, words, true));
}

export function* trapSignals(shell: Shell, args: readonly string[]): Fiber<number> {
  const [first = '', ...rest] = args[0] === '--' ? args.slice(1) : args;
  if (first === '-l') {
    yield* shell.write(
      1,
      `${Object.entries(signals)
        .map(([name, number]) => `${number}) SIG${name}`)
        .join('\n')}\n`,
    );
    return 0;
  }
  if (args.length === 0 || first === '-p') {
    const wanted = rest.length === 0 ? [...shell.traps.keys()] : rest.map(signalName);
    for (const name of wanted) {
      const text = shell.traps.get(name ?? '');
      const shown = name !== undefined && name in signals ? `SIG${name}` : name;
      if (text !== undefined) yield* shell.write(1, `trap -- ${quotedWord(text)} ${shown}\n`);
    }
    return 0;
  }
  // A single argument names a signal to reset.
  const [text, names] = rest.length === 0 ? ['-', [first]] : [first, rest];
  for (const name of names) {
    const signal = signalName(name);
    if (signal === undefined) {
      yield* shell.printError(`trap: ${name}: invalid signal specification`);
      return 1;
    }
    if (signal === 'DEBUG' && text !== '-' && text !== '') {
      yield* shell.printError(shell.omit('trap', { what: 'DEBUG: not supported in swarmlab' }));
      return 1;
    }
    if (text === '-') shell.traps.delete(signal);
    else shell.traps.set(signal, text);
  }
  return 0;
}

/** Normalises `SIGINT`, `int` and `2` to `INT`; undefined for an unknown signal. */
export function signalName(text: string): string | undefined {
  const name = text.toUpperCase().replace(/^SIG/, '');
  if (name === '0') return 'EXIT';
  if (name in signals || ['EXIT', 'ERR', 'DEBUG', 'RETURN', 'WINCH', 'CHLD', 'CONT', 'TSTP'].includes(name))
    return name;
  return Object.entries(signals).find(([, number]) => String(number) === text)?.[0];
}

const keywords: ReadonlySet<string> = new Set(
  'if then elif else fi for while until do done case esac select function time { } ! [['.split(' '),
);

/** The kind of a command name, and its definition or path. */
function kindOf(shell: Shell, name: string): { readonly kind: string; readonly text: string } | undefined {
  const alias = shell.aliases.get(name);
  if (alias !== undefined && shell.options.has('expand_aliases')) return { kind: 'alias', text: alias };
  if (keywords.has(name)) return { kind: 'keyword', text: name };
  if (shell.functions.has(name)) return { kind: 'function', text: name };
  if (builtins.has(name)) return { kind: 'builtin', text: name };
  const found = locate(shell, name);
  return 'path' in found ? { kind: 'file', text: found.path } : undefined;
}

export function* command(shell: Shell, args: readonly string[]): Fiber<number> {
  const [first = ''] = args;
  if (!/^-[pvV]+$/.test(first)) return yield* runWords(shell, first === '--' ? args.slice(1) : args, true);
  const names = args.slice(1);
  if (first === '-p') return yield* runWords(shell, names, true);
  let status = 1;
  for (const name of names) {
    const found = kindOf(shell, name);
    if (found !== undefined) status = 0;
    if (first.includes('V')) yield* describe(shell, name, found);
    else if (found?.kind === 'alias') yield* shell.write(1, `alias ${name}=${quotedWord(found.text)}\n`);
    else if (found !== undefined) yield* shell.write(1, `${found.text}\n`);
  }
  return status;
}

/** Scripts use `hash NAME` to test whether a program is installed. Nothing is cached. */
export function* hash(shell: Shell, args: readonly string[]): Fiber<number> {
  const missing = args.filter(
    (name) => !name.startsWith('-') && !name.includes('/') && kindOf(shell, name) === undefined,
  );
  for (const name of missing) yield* shell.printError(`hash: ${name}: not found`);
  return Number(missing.length > 0);
}

function* describe(shell: Shell, name: string, found: ReturnType<typeof kindOf>): Fiber<void> {
  if (found === undefined) return yield* shell.printError(`type: ${name}: not found`);
  const body = shell.functions.get(name);
  const what = new Map([
    ['alias', `${name} is aliased to \`${found.text}'`],
    ['keyword', `${name} is a shell keyword`],
    ['function', `${name} is a function${body === undefined ? '' : `\n${commandText(body)}`}`],
    ['builtin', `${name} is a shell builtin`],
    ['file', `${name} is ${found.text}`],
  ]).get(found.kind);
  yield* shell.write(1, `${what}\n`);
}

export function* type(shell: Shell, args: readonly string[]): Fiber<number> {
  const option = /^-\w+$/.test(args[0] ?? '') ? (args[0] ?? '') : '';
  let status = 0;
  for (const name of option === '' ? args : args.slice(1)) {
    const found = kindOf(shell, name);
    if (found === undefined) status = 1;
    if (option.includes('t')) yield* shell.write(1, found === undefined ? '' : `${found.kind}\n`);
    else if (/[pP]/.test(option)) yield* shell.write(1, found?.kind === 'file' ? `${found.text}\n` : '');
    else yield* describe(shell, name, found);
  }
  return status;
}
