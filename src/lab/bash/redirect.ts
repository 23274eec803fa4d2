// Redirections: `> file`, `2>&1`, `<<< text`.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { ShellError } from './errors.ts';
import { fieldsOf, textOf } from './expand.ts';
import { Device, FileSystemError } from './files.ts';
import type { Shell } from './shell.ts';
import {
  type Descriptors,
  DeviceInput,
  FileOutput,
  Input,
  Output,
  type Stream,
  TextInput,
} from './streams.ts';
import type { Redirection } from './syntax.ts';

/**
 * Runs a command with temporary redirections.
 * @returns its status; 1 if a redirection fails
 */
export function* redirected(
  shell: Shell,
  redirections: readonly Redirection[],
  run: () => Fiber<number>,
): Fiber<number> {
  if (redirections.length === 0) return yield* run();
  const outer = shell.descriptors;
  const inner = outer.copy();
  try {
    shell.descriptors = inner;
    for (const redirection of redirections) {
      const problem = yield* redirect(shell, redirection);
      if (problem === undefined) continue;
      shell.descriptors = outer;
      yield* shell.printError(problem);
      return 1;
    }
    return yield* run();
  } finally {
    shell.descriptors = outer;
    inner.closeAll();
  }
}

/**
 * Applies a redirection to the shell's descriptors.
 * @returns an error message if it fails
 */
export function* redirect(shell: Shell, redirection: Redirection): Fiber<string | undefined> {
  const { operator, target, fdVariable } = redirection;
  const { descriptors } = shell;
  const isInput = operator.startsWith('<');
  const targetFd =
    fdVariable === undefined ? (redirection.fd ?? (isInput ? 0 : 1)) : descriptors.free(firstNamedDescriptor);
  if (fdVariable !== undefined) shell.variables.set(fdVariable, String(targetFd));
  if (target.type === 'HereDoc') {
    const text = yield* textOf(shell, target.content);
    if (target.terminated === false) {
      const last = shell.line + text.trimEnd().split('\n').length;
      const what = `here-document at line ${shell.line} delimited by end-of-file (wanted \`${target.delimiter}')`;
      yield* shell.write(2, `${shell.name}: line ${last}: warning: ${what}\n`);
    }
    descriptors.set(targetFd, new TextInput(text));
    return undefined;
  }
  if (operator === '<<<') {
    descriptors.set(targetFd, new TextInput(`${yield* textOf(shell, target)}\n`));
    return undefined;
  }
  const words = yield* fieldsOf(shell, [target]);
  const [word] = words;
  if (word === undefined || words.length > 1) return `${yield* textOf(shell, target)}: ambiguous redirect`;
  if ((operator === '>&' || operator === '<&') && /^(?:\d+-?|-)$/.test(word)) {
    return duplicate(descriptors, targetFd, word);
  }
  try {
    const stream = isInput && operator !== '<>' ? openInput(shell, word) : openOutput(shell, word, operator);
    descriptors.set(targetFd, stream);
    // `&> file` and `>& file` redirect standard error too.
    if (operator.startsWith('&') || (operator === '>&' && redirection.fd === null))
      descriptors.set(2, stream);
    return undefined;
  } catch (error) {
    if (error instanceof FileSystemError) return `${word}: ${error.message}`;
    throw error;
  }
}

const firstNamedDescriptor = 10;

function duplicate(descriptors: Descriptors, targetFd: number, word: string): string | undefined {
  if (word === '-') {
    descriptors.close(targetFd);
    return undefined;
  }
  const source = Number.parseInt(word, 10);
  const stream = descriptors.get(source);
  if (stream === undefined) return `${source}: Bad file descriptor`;
  descriptors.set(targetFd, stream);
  if (word.endsWith('-')) descriptors.close(source);
  return undefined;
}

/** The stream behind a path such as `/dev/stdin` or `/dev/fd/63`. */
function device(shell: Shell, path: string): Stream | undefined {
  const [, name, number] = /^\/dev\/(?:(stdin|stdout|stderr)|fd\/(\d+))$/.exec(path) ?? [];
  if (name === undefined && number === undefined) return undefined;
  const descriptor =
    number === undefined ? ['stdin', 'stdout', 'stderr'].indexOf(name ?? '') : Number(number);
  const stream = shell.descriptors.get(descriptor);
  if (stream === undefined) throw new FileSystemError('No such file or directory');
  return stream;
}

/** @throws FileSystemError */
export function openInput(shell: Shell, word: string): Input {
  const path = shell.path(word);
  const stream = device(shell, path);
  if (stream instanceof Input) return stream;
  if (stream !== undefined) throw new FileSystemError('Permission denied');
  const node = shell.files.find(path);
  return node instanceof Device ? new DeviceInput(node) : new TextInput(shell.files.read(path));
}

/** @throws FileSystemError */
export function openOutput(shell: Shell, word: string, operator: string): Output {
  const path = shell.path(word);
  const stream = device(shell, path);
  if (stream instanceof Output) return stream;
  if (stream !== undefined) throw new FileSystemError('Permission denied');
  const exists = shell.files.find(path)?.kind === 'file';
  if (operator === '>' && exists && shell.options.has('noclobber') && path !== '/dev/null') {
    throw new FileSystemError('cannot overwrite existing file');
  }
  const file = shell.files.findOrCreate(path);
  if (!operator.endsWith('>>') && operator !== '<>') file.text = '';
  return new FileOutput(file);
}

/**
 * The input at a descriptor.
 * @throws ShellError if a descriptor other than 0 is closed
 */
export function inputOf(shell: Shell, descriptor = 0): Input {
  const stream = shell.descriptors.get(descriptor);
  if (stream instanceof Input) return stream;
  if (descriptor === 0) return new TextInput('');
  throw new ShellError(`${descriptor}: invalid file descriptor: Bad file descriptor`);
}
