// What commands print in the words of others: `$(command)`, and `<(command)`, which is the path of a pipe.

import type { Fiber } from '../engine/fiber.ts';
import { bytesOfText, textOfBytes } from '../model/bytes.ts';
import { live, startShell } from './lifecycle.ts';
import { until } from './processes.ts';
import type { Shell } from './shell.ts';
import { runWords } from './simple.ts';
import { Capture, Input, Output, Pipe } from './streams.ts';
import { literal, type PartOf, type ScriptNode } from './syntax.ts';

/** Runs a script in a copy of the shell. @returns what it printed, without line breaks at its end */
export function substituteCommand(shell: Shell, body: ScriptNode): Fiber<string> {
  const script = withCat(body);
  return printedBy(shell, (inner) => inner.system.evaluate(inner, script));
}

/** What a command prints, by its words. */
export function captured(shell: Shell, words: readonly string[]): Fiber<string> {
  return printedBy(shell, (inner) => runWords(inner, words, true));
}

function* printedBy(shell: Shell, run: (inner: Shell) => Fiber<number>): Fiber<string> {
  const capture = new Capture();
  const inner = shell.copy(shell.proc);
  inner.descriptors.set(1, capture);
  if (!shell.options.has('inherit_errexit')) inner.options.delete('errexit');
  shell.substituted = yield* live(inner, () => run(inner));
  // What runs on in the background may still print.
  if (capture.isOpen) yield until(() => !capture.isOpen);
  shell.status = shell.substituted;
  return joined(capture.text).replaceAll('\0', '').replace(/\n+$/, '');
}

/** Bytes that came one by one make characters together. */
function joined(text: string): string {
  return /[\udc80-\udcff]/.test(text) ? textOfBytes(bytesOfText(text)) : text;
}

/** `$(< file)` is a word for `$(cat < file)`. */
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
  startShell(shell, (inner) => inner.system.evaluate(inner, body), descriptors);
  let descriptor = firstPath;
  while (shell.files.find(pathOf(descriptor)) !== undefined) descriptor += 1;
  // Nobody else takes that number meanwhile.
  shell.files.write(pathOf(descriptor), '');
  shell.descriptors.set(descriptor, isRead ? pipe.input : pipe.output);
  shell.opened.push(descriptor);
  return pathOf(descriptor);
}

const firstPath = 63;

function pathOf(descriptor: number): string {
  return `/dev/fd/${descriptor}`;
}

/** Closes the pipes that words have opened since. */
export function closeOpened(shell: Shell, since: number): void {
  for (const descriptor of shell.opened.splice(since)) {
    shell.descriptors.close(descriptor);
    if (shell.files.find(pathOf(descriptor)) !== undefined) shell.files.remove(pathOf(descriptor));
  }
}

/** Runs a program that is given such paths: it finds files there, and what it wrote to them goes on into the pipes. */
export function* withOpened<R>(shell: Shell, args: readonly string[], run: () => Fiber<R>): Fiber<R> {
  const used = shell.opened.filter((descriptor) => args.some((arg) => arg.includes(pathOf(descriptor))));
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
