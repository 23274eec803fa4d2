// Control flow: `exit`, `return`, `break`, `continue`, `eval`, `source` and `exec`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { decodeFile } from '../../base/file-text.ts';
import { BuiltinError, Exit, LoopControl, Return, ShellError } from '../errors.ts';
import { FileSystemError } from '../files.ts';
import { evaluateText, nested, runUntilReturn } from '../lifecycle.ts';
import { filesOnPath, runText } from '../programs.ts';
import { openInput } from '../redirect.ts';
import type { Shell } from '../shell.ts';
import { runWords } from '../simple-command.ts';
import { builtinOptions, isInteger } from './arguments.ts';

function* statusOf(shell: Shell, name: string, args: readonly string[]): Fiber<number | undefined> {
  const [text, ...more] = args[0] === '--' ? args.slice(1) : args;
  if (text === undefined) return undefined;
  if (!isInteger(text)) {
    yield* shell.printError(`${name}: ${text}: numeric argument required`);
    return 2;
  }
  if (more.length > 0) throw new ShellError(`${name}: too many arguments`);
  return Number(text);
}

/** In the EXIT trap, the default is the status before the trap. */
export function* exit(shell: Shell, args: readonly string[]): Fiber<number> {
  const { status } = shell.runningTraps.find(({ name }) => name === 'EXIT') ?? shell;
  throw new Exit((yield* statusOf(shell, 'exit', args)) ?? status);
}

export function* returnBuiltin(shell: Shell, args: readonly string[]): Fiber<number> {
  if (shell.frames.length === 0)
    throw new BuiltinError("can only `return' from a function or sourced script", 2);
  throw new Return((yield* statusOf(shell, 'return', args)) ?? shell.status);
}

export function loopControlBuiltin(
  how: 'break' | 'continue',
): (shell: Shell, args: readonly string[]) => Fiber<number> {
  return function* (shell, [count = '1', ...more]) {
    if (shell.loops === 0) {
      yield* shell.printError(`${how}: only meaningful in a \`for', \`while', or \`until' loop`);
      return 0;
    }
    if (!isInteger(count)) {
      yield* shell.printError(`${how}: ${count}: numeric argument required`);
      throw new Exit(shell.status | 128);
    }
    if (Number(count) > 0 && more.length === 0) throw new LoopControl(how, Number(count));
    yield* shell.printError(
      more.length > 0 ? `${how}: too many arguments` : `${how}: ${count}: loop count out of range`,
    );
    throw new LoopControl('break', shell.loops);
  };
}

export function* evalWords(shell: Shell, args: readonly string[]): Fiber<number> {
  return yield* evaluateText(shell, builtinOptions(args, '', '').rest.join(' '));
}

export function* source(shell: Shell, args: readonly string[]): Fiber<number> {
  const [file, ...positional] = args[0] === '--' ? args.slice(1) : args;
  if (file === undefined) throw new BuiltinError('filename argument required', 2);
  const { frames, name, positional: before, line, lineOffset } = shell;
  let text: string;
  try {
    const found = file.includes('/') ? undefined : filesOnPath(shell, file)[0];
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
    const status = yield* runUntilReturn(shell, () =>
      nested(shell, 'source', 'source', () => runText(shell, decodeFile(text))),
    );
    shell.line = line;
    return status;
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
