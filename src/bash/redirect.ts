// Where a command reads from and writes to: `> file`, `2>&1`, `<<< text`.

import type { Fiber } from '../engine/fiber.ts';
import { Mistake } from './errors.ts';
import { fieldsOf, textOf } from './expand.ts';
import { FileProblem } from './files.ts';
import type { Shell } from './shell.ts';
import { type Descriptors, FileOutput, Input, Output, type Stream, TextInput } from './streams.ts';
import type { Redirection } from './syntax.ts';

/** Runs something with redirections that end with it. @returns its status; 1 when they cannot be made */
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
      yield* shell.complain(problem);
      return 1;
    }
    return yield* run();
  } finally {
    shell.descriptors = outer;
    inner.closeAll();
  }
}

/** Changes the descriptors of a shell. @returns what is wrong with the redirection, if something is */
export function* redirect(shell: Shell, redirection: Redirection): Fiber<string | undefined> {
  const { operator, target, fdVariable } = redirection;
  const { descriptors } = shell;
  const isInput = operator.startsWith('<');
  const place =
    fdVariable === undefined ? (redirection.fd ?? (isInput ? 0 : 1)) : descriptors.free(firstNamed);
  if (fdVariable !== undefined) shell.variables.set(fdVariable, String(place));
  if (target.type === 'HereDoc') {
    const text = yield* textOf(shell, target.content);
    if (target.terminated === false) {
      const last = shell.line + text.trimEnd().split('\n').length;
      const what = `here-document at line ${shell.line} delimited by end-of-file (wanted \`${target.delimiter}')`;
      yield* shell.write(2, `${shell.name}: line ${last}: warning: ${what}\n`);
    }
    descriptors.set(place, new TextInput(target.stripTabs ? text.replace(/^\t+/gm, '') : text));
    return undefined;
  }
  if (operator === '<<<') {
    descriptors.set(place, new TextInput(`${yield* textOf(shell, target)}\n`));
    return undefined;
  }
  const words = yield* fieldsOf(shell, [target]);
  const [word] = words;
  if (word === undefined || words.length > 1) return `${yield* textOf(shell, target)}: ambiguous redirect`;
  if ((operator === '>&' || operator === '<&') && /^(?:\d+-?|-)$/.test(word)) {
    return duplicate(descriptors, place, word);
  }
  try {
    const stream = isInput && operator !== '<>' ? openInput(shell, word) : openOutput(shell, word, operator);
    descriptors.set(place, stream);
    // `&> file` and `>& file` are for both.
    if (operator.startsWith('&') || (operator === '>&' && redirection.fd === null))
      descriptors.set(2, stream);
    return undefined;
  } catch (error) {
    if (error instanceof FileProblem) return `${word}: ${error.message}`;
    throw error;
  }
}

const firstNamed = 10;

function duplicate(descriptors: Descriptors, place: number, word: string): string | undefined {
  if (word === '-') {
    descriptors.close(place);
    return undefined;
  }
  const source = Number.parseInt(word, 10);
  const stream = descriptors.get(source);
  if (stream === undefined) return `${source}: Bad file descriptor`;
  descriptors.set(place, stream);
  if (word.endsWith('-')) descriptors.close(source);
  return undefined;
}

/** `/dev/stdin`, `/dev/fd/63`: what the shell has open there. */
function device(shell: Shell, path: string): Stream | undefined {
  const [, name, number] = /^\/dev\/(?:(stdin|stdout|stderr)|fd\/(\d+))$/.exec(path) ?? [];
  if (name === undefined && number === undefined) return undefined;
  const descriptor =
    number === undefined ? ['stdin', 'stdout', 'stderr'].indexOf(name ?? '') : Number(number);
  const stream = shell.descriptors.get(descriptor);
  if (stream === undefined) throw new FileProblem('No such file or directory');
  return stream;
}

/** @throws FileProblem */
export function openInput(shell: Shell, word: string): Input {
  const path = shell.path(word);
  const stream = device(shell, path);
  if (stream instanceof Input) return stream;
  if (stream !== undefined) throw new FileProblem('Permission denied');
  return new TextInput(shell.files.read(path));
}

/** @throws FileProblem */
export function openOutput(shell: Shell, word: string, operator: string): Output {
  const path = shell.path(word);
  const stream = device(shell, path);
  if (stream instanceof Output) return stream;
  if (stream !== undefined) throw new FileProblem('Permission denied');
  const isThere = shell.files.find(path)?.kind === 'file';
  if (operator === '>' && isThere && shell.options.has('noclobber') && path !== '/dev/null') {
    throw new FileProblem('cannot overwrite existing file');
  }
  const file = shell.files.demand(path);
  if (!operator.endsWith('>>') && operator !== '<>') file.text = '';
  return new FileOutput(file);
}

/** What a command reads. @throws Mistake when that is closed */
export function inputOf(shell: Shell, descriptor = 0): Input {
  const stream = shell.descriptors.get(descriptor);
  if (stream instanceof Input) return stream;
  if (descriptor === 0) return new TextInput('');
  throw new Mistake(`${descriptor}: invalid file descriptor: Bad file descriptor`);
}
