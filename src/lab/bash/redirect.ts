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
 * Runs a command with temporary redirections. What it does to other descriptors with `exec` stays.
 * @returns its status; undefined if a redirection fails
 */
export function* redirected(
  shell: Shell,
  redirections: readonly Redirection[],
  run: () => Fiber<number>,
): Fiber<number | undefined> {
  if (redirections.length === 0) return yield* run();
  const { descriptors } = shell;
  const saved = descriptors.copy();
  try {
    return (yield* redirectAll(shell, redirections)) ? yield* run() : undefined;
  } finally {
    for (const descriptor of redirections.flatMap(descriptorsOf)) {
      const stream = saved.get(descriptor);
      if (stream === undefined) descriptors.close(descriptor);
      else descriptors.set(descriptor, stream);
    }
    saved.closeAll();
  }
}

/** The descriptors that a redirection may replace. One that it opens for `{name}` outlives the command. */
function descriptorsOf({ fd, fdVariable, operator }: Redirection): readonly number[] {
  if (fdVariable !== undefined) return [];
  if (operator.startsWith('<')) return [fd ?? 0];
  return (fd ?? 1) === 1 && operator.includes('&') ? [1, 2] : [fd ?? 1];
}

/** Applies redirections to the shell's descriptors. @returns false after it has printed why one fails */
export function* redirectAll(shell: Shell, redirections: readonly Redirection[]): Fiber<boolean> {
  for (const redirection of redirections) {
    const problem = yield* redirect(shell, redirection);
    if (problem === undefined) continue;
    yield* shell.printError(problem);
    return false;
  }
  return true;
}

/** `{name}>&-` closes the descriptor in the variable. Any other such redirection puts a new one there. */
function namedDescriptor(shell: Shell, { fdVariable = '', target }: Redirection): number {
  if (target.type === 'Word' && target.text === '-') return Number(shell.variables.text(fdVariable));
  const descriptor = shell.descriptors.free(firstNamedDescriptor);
  shell.assign(fdVariable, String(descriptor));
  return descriptor;
}

/** @returns an error message if it fails */
function* redirect(shell: Shell, redirection: Redirection): Fiber<string | undefined> {
  const { operator, target } = redirection;
  const { descriptors } = shell;
  const [targetFd = namedDescriptor(shell, redirection), errorFd] = descriptorsOf(redirection);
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
  if (word === undefined || words.length > 1) return `${target.text}: ambiguous redirect`;
  if ((operator === '>&' || operator === '<&') && /^(?:\d+-?|-)$/.test(word)) {
    return duplicate(descriptors, targetFd, word);
  }
  if (operator.endsWith('&') && errorFd === undefined) return `${word}: ambiguous redirect`;
  if (word === '') return ': No such file or directory';
  if (/^\/dev\/(?:tcp|udp)\//.test(word))
    return shell.omit('bash', {
      what: '/dev/tcp and /dev/udp are not simulated',
      remedy: 'test a port with `nc -z HOST PORT`',
    });
  if (operator === '<>')
    yield* shell.printError(shell.omit('bash', { what: '<> opens a file only for appending in swarmlab' }));
  try {
    const stream = operator === '<' ? openInput(shell, word) : openOutput(shell, word, operator);
    descriptors.set(targetFd, stream);
    if (errorFd !== undefined) descriptors.set(errorFd, stream);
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
  if (source === targetFd) return undefined;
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
  if (
    ['>', '&>', '>&'].includes(operator) &&
    exists &&
    shell.options.has('noclobber') &&
    path !== '/dev/null'
  ) {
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
