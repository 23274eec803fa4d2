// Command substitution, `$(command)`, and process substitution, `<(command)`.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { runStatements } from './interpreter.ts';
import { runShellToExit, startShell } from './lifecycle.ts';
import { literal } from './parser/parts.ts';
import { until } from './processes.ts';
import { decodeBytes } from './quote.ts';
import type { Shell } from './shell.ts';
import { Capture, Input, Output, Pipe } from './streams.ts';
import type { PartOf, ScriptNode } from './syntax.ts';

/**
 * Runs a script in a subshell.
 * @returns its output, without trailing newlines
 */
export function* substituteCommand(shell: Shell, body: ScriptNode): Fiber<string> {
  const capture = new Capture();
  const inner = shell.copy(shell.proc, { variables: 'borrow' });
  inner.descriptors.set(1, capture);
  inner.substitutionDepth += 1;
  if (!shell.options.has('inherit_errexit')) inner.options.delete('errexit');
  shell.substitutionStatus = yield* runShellToExit(inner, () => runBody(inner, withCat(body)));
  // A background job may still write to it.
  if (capture.isOpen) yield until(() => !capture.isOpen);
  shell.status = shell.substitutionStatus;
  return decodeBytes(capture.text)
    .replaceAll('\0', '')
    .replace(/(?<!\n)\n+$/, '');
}

function* runBody(shell: Shell, { statements, error }: ScriptNode): Fiber<number> {
  const status = yield* runStatements(shell, statements);
  if (error === undefined) return status;
  yield* shell.printError(error.message);
  return 2;
}

/** Rewrites `$(< file)` to `$(cat < file)`. */
function withCat(body: ScriptNode): ScriptNode {
  const [statement, ...others] = body.statements;
  const [pipeline] = statement?.pipelines ?? [];
  const [command] = pipeline?.commands ?? [];
  if (statement === undefined || pipeline === undefined || command?.type !== 'SimpleCommand') return body;
  const isFileAlone =
    others.length + command.assignments.length === 0 &&
    command.name === null &&
    command.redirections.length === 1 &&
    command.redirections[0]?.operator === '<';
  if (!isFileAlone) return body;
  const cat = { ...command, name: literal('cat') };
  return { ...body, statements: [{ ...statement, pipelines: [{ ...pipeline, commands: [cat] }] }] };
}

/** Starts a script whose output or input is a pipe. @returns the path of the pipe */
export function* substituteProcess(
  shell: Shell,
  { body, direction }: PartOf<'ProcessSubstitution'>,
): Fiber<string> {
  const pipe = new Pipe();
  const isRead = direction === 'input';
  const descriptors = shell.descriptors.copy();
  descriptors.set(isRead ? 1 : 0, isRead ? pipe.output : pipe.input);
  shell.lastJob = startShell(shell, (inner) => runBody(inner, body), { descriptors });
  let descriptor = firstDescriptor;
  while (shell.files.find(pathOf(descriptor)) !== undefined) descriptor += 1;
  // Reserve the descriptor number.
  shell.files.write(pathOf(descriptor), '');
  shell.descriptors.set(descriptor, isRead ? pipe.input : pipe.output);
  shell.substitutionDescriptors.push(descriptor);
  return pathOf(descriptor);
}

const firstDescriptor = 63;

function pathOf(descriptor: number): string {
  return `/dev/fd/${descriptor}`;
}

/** Closes the pipes of process substitutions, from index `since` of `shell.substitutionDescriptors`. */
export function closeProcessSubstitutions(shell: Shell, since: number): void {
  for (const descriptor of shell.substitutionDescriptors.splice(since)) {
    shell.descriptors.close(descriptor);
    if (shell.files.find(pathOf(descriptor)) !== undefined) shell.files.remove(pathOf(descriptor));
  }
}

/**
 * Runs a program whose arguments may name process substitutions. Each appears to it as a file: input is
 * copied in before it starts, and output is sent to the pipe when it ends.
 */
export function* withProcessSubstitutions<R>(
  shell: Shell,
  args: readonly string[],
  run: () => Fiber<R>,
): Fiber<R> {
  const used = shell.substitutionDescriptors.filter((descriptor) =>
    args.some((arg) => arg.includes(pathOf(descriptor))),
  );
  for (const descriptor of used) {
    const stream = shell.descriptors.get(descriptor);
    if (stream instanceof Input) shell.files.write(pathOf(descriptor), yield* stream.all());
  }
  try {
    return yield* run();
  } finally {
    for (const descriptor of used) {
      const stream = shell.descriptors.get(descriptor);
      if (stream instanceof Output) stream.print(shell.files.read(pathOf(descriptor)));
    }
  }
}
