// Executes simple commands: expands the words, applies assignments and redirections, and calls the command.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { assignTo } from './assignments.ts';
import { builtins } from './builtins/builtins.ts';
import { declareWords, isDeclaration } from './builtins/declare.ts';
import { ShellError } from './errors.ts';
import { fieldsOf } from './expand.ts';
import { runCommand, trace } from './interpreter.ts';
import { nested, runUntilReturn } from './lifecycle.ts';
import { runProgram } from './programs.ts';
import { quoteIfNeeded } from './quote.ts';
import { redirect, redirected } from './redirect.ts';
import type { Shell } from './shell.ts';
import { type Command, type CommandNode, parseBash } from './syntax.ts';

type SimpleCommand = Command<'SimpleCommand'>;

export function* runSimple(shell: Shell, written: SimpleCommand): Fiber<number> {
  shell.substitutionStatus = undefined;
  if (!shell.isInTrap) shell.command = written;
  const command = expandAlias(shell, written);
  const { assignments, name, args, redirections } = command;
  const isDeclaring = name !== null && isDeclaration(name);
  const words = name === null ? [] : yield* fieldsOf(shell, isDeclaring ? [name] : [name, ...args]);
  const [first] = words;
  if (first === undefined) {
    if (redirections.length === 0) return yield* assignAll(shell, assignments);
    return yield* redirected(shell, redirections, () => assignAll(shell, assignments));
  }
  if (first === 'exec' && words.length === 1) {
    for (const redirection of redirections) {
      const problem = yield* redirect(shell, redirection);
      if (problem !== undefined) throw new ShellError(problem, 'shell');
    }
    return 0;
  }
  const { isTraced } = shell;
  if (isTraced && !isDeclaring && assignments.length === 0)
    yield* trace(shell, words.map(quoteIfNeeded).join(' '));
  if (redirections.length + assignments.length === 0 && !isDeclaring) {
    const status = yield* runWords(shell, words);
    shell.lastArgument = words.at(-1) ?? '';
    return status;
  }
  return yield* redirected(shell, redirections, function* () {
    if (assignments.length > 0) shell.variables.pushScope();
    try {
      for (const assignment of assignments) {
        // The value may refer to the variable that it is about to hide.
        const variable = { value: shell.variables.text(assignment.name), exported: true };
        yield* assignTo(shell, assignment, variable);
        Object.assign(shell.variables.local(assignment.name), variable);
        if (isTraced) yield* traceAssignment(shell, assignment.name);
      }
      if (isTraced && !isDeclaring && assignments.length > 0)
        yield* trace(shell, words.map(quoteIfNeeded).join(' '));
      if (isDeclaring) return yield* declareWords(shell, first, args);
      const status = yield* runWords(shell, words);
      shell.lastArgument = words.at(-1) ?? '';
      return status;
    } finally {
      if (assignments.length > 0) shell.variables.popScope();
    }
  });
}

/**
 * Runs a command that has only assignments.
 * @returns the status of its last command substitution
 */
function* assignAll(shell: Shell, assignments: SimpleCommand['assignments']): Fiber<number> {
  for (const assignment of assignments) {
    yield* assignTo(shell, assignment);
    if (shell.isTraced) yield* traceAssignment(shell, assignment.name);
  }
  return shell.substitutionStatus ?? 0;
}

function* traceAssignment(shell: Shell, name: string): Fiber<void> {
  yield* trace(shell, `${name}=${quoteIfNeeded(shell.variables.text(name) ?? '')}`);
}

/** Expands an alias in the command's first word. */
function expandAlias(shell: Shell, command: SimpleCommand): SimpleCommand {
  const [part, ...more] = command.name?.parts ?? [];
  if (part?.type !== 'Literal' || more.length > 0 || !shell.options.has('expand_aliases')) return command;
  const text = shell.aliases.get(part.value);
  const [long]: readonly (CommandNode | undefined)[] =
    text === undefined ? [] : (parseBash(text).statements[0]?.pipelines[0]?.commands ?? []);
  if (long?.type !== 'SimpleCommand') return command;
  return {
    ...command,
    name: long.name,
    assignments: [...command.assignments, ...long.assignments],
    args: [...long.args, ...command.args],
  };
}

/**
 * Runs a command from its expanded words, and returns its status.
 * @param skipFunctions bypass functions, as `command` does
 */
export function* runWords(shell: Shell, words: readonly string[], skipFunctions = false): Fiber<number> {
  const [name = '', ...args] = words;
  const called = skipFunctions ? undefined : shell.functions.get(name);
  if (called !== undefined) return yield* callFunction(shell, called, args);
  const builtin = builtins.get(name);
  if (builtin !== undefined) return yield* builtin(shell, args);
  return yield* runProgram(shell, name, args);
}

function* callFunction(
  shell: Shell,
  { name, body, redirections, sourceFile = shell.name }: Command<'FunctionDef'>,
  args: readonly string[],
): Fiber<number> {
  const { positional, frames, loops, lineOffset } = shell;
  const release = shell.system.processes.memory.hold(args);
  shell.variables.pushScope();
  shell.positional = args;
  shell.frames = [{ name, source: sourceFile, line: shell.line }, ...frames];
  shell.loops = 0;
  shell.lineOffset = 0;
  // A function does not inherit the RETURN trap, but one that it sets stays.
  const outerTrap = shell.traps.get('RETURN');
  shell.traps.delete('RETURN');
  try {
    return yield* runUntilReturn(shell, () =>
      nested(shell, 'function', name, () => redirected(shell, redirections, () => runCommand(shell, body))),
    );
  } finally {
    if (outerTrap !== undefined && !shell.traps.has('RETURN')) shell.traps.set('RETURN', outerTrap);
    release();
    shell.variables.popScope();
    shell.positional = positional;
    shell.frames = frames;
    shell.loops = loops;
    shell.lineOffset = lineOffset;
  }
}
