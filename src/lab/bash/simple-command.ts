// Executes simple commands: expands the words, applies assignments and redirections, and calls the command.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { assignedValue, assignTo, expandAssignment, flattened, tracedText } from './assignments.ts';
import { builtins } from './builtins/builtins.ts';
import { declare, expandDeclared, isDeclaration } from './builtins/declare.ts';
import { BuiltinError, ShellError } from './errors.ts';
import { fieldsOf } from './expand.ts';
import { runCommand, runStatements, trace } from './interpreter.ts';
import { failingOnError, nested, runUntilReturn } from './lifecycle.ts';
import { literal } from './parser/parts.ts';
import { commandText } from './parser/print.ts';
import { runProgram } from './programs.ts';
import { quoteIfNeeded } from './quote.ts';
import { redirectAll, redirected } from './redirect.ts';
import type { Shell } from './shell.ts';
import { type Command, parseScript, type WordNode } from './syntax.ts';
import { isName, type Variable } from './variables.ts';

type SimpleCommand = Command<'SimpleCommand'>;

export function* runSimple(shell: Shell, command: SimpleCommand): Fiber<number> {
  shell.substitutionStatus = undefined;
  if (!shell.isInTrap) shell.command = command;
  const { name, args, redirections } = command;
  if (name === null) return yield* assignAll(shell, command);
  if (aliasOf(shell, name) !== undefined) return yield* runAlias(shell, command, [name, ...args]);
  const { text = '' } = name;
  if (isDeclaration(text) && !shell.functions.has(text)) {
    const declared = yield* expandDeclared(shell, args);
    const words = [text, ...declared.map((each) => (typeof each === 'string' ? each : each.name))];
    return yield* runExpanded(shell, command, words, () =>
      runBuiltin(shell, text, declare(shell, text, declared)),
    );
  }
  const words = yield* fieldsOf(shell, [name, ...args]);
  if (words.length === 0) return yield* assignAll(shell, command);
  if (words[0] === 'exec' && words.slice(1).every((word) => word === '--'))
    return Number(!(yield* redirectAll(shell, redirections)));
  return yield* runExpanded(shell, command, words, () => runWords(shell, words));
}

/** Runs a command with its temporary assignments and its redirections. Neither affects the expansion of the other. */
function* runExpanded(
  shell: Shell,
  { assignments, redirections }: SimpleCommand,
  words: readonly string[],
  run: () => Fiber<number>,
): Fiber<number> {
  const temporary = new Map<string, Variable>();
  const runWithVariables = assignments.length === 0 ? run : () => inScope(shell, temporary, run());
  if (assignments.length > 0)
    yield* inScope(shell, temporary, assignTemporary(shell, assignments, temporary));
  if (shell.isTraced) yield* trace(shell, words.map(quoteIfNeeded).join(' '));
  const status = yield* redirected(shell, redirections, runWithVariables);
  shell.lastArgument = words.at(-1) ?? '';
  return status ?? 1;
}

function* inScope<R>(shell: Shell, temporary: Map<string, Variable>, fiber: Fiber<R>): Fiber<R> {
  shell.variables.pushScope('temporary', temporary);
  try {
    return yield* fiber;
  } finally {
    shell.variables.popScope();
  }
}

function* assignTemporary(
  shell: Shell,
  assignments: SimpleCommand['assignments'],
  temporary: Map<string, Variable>,
): Fiber<void> {
  for (const written of assignments) {
    const assignment = yield* expandAssignment(shell, written);
    const name = shell.variables.resolve(assignment.name);
    const before = assignment.append ? (shell.variables.text(name) ?? '') : '';
    if (shell.isTraced) yield* trace(shell, tracedText(assignment));
    if (!isName(name)) yield* shell.printError(`\`${name}': not a valid identifier`);
    else if (shell.variables.find(name)?.readonly) yield* shell.printError(`${name}: readonly variable`);
    else
      temporary.set(name, {
        value: assignedValue(shell, name, before + flattened(assignment)),
        exported: true,
      });
  }
}

/**
 * Runs a command that has no words.
 * @returns the status of its last command substitution
 */
function* assignAll(shell: Shell, { assignments, redirections }: SimpleCommand): Fiber<number> {
  for (const written of assignments) {
    const assignment = yield* expandAssignment(shell, written);
    if (shell.isTraced) yield* trace(shell, tracedText(assignment));
    yield* assignTo(shell, assignment);
  }
  shell.lastArgument = '';
  const status = yield* redirected(shell, redirections, () => runStatements(shell, []));
  return status === undefined ? 1 : (shell.substitutionStatus ?? 0);
}

function aliasOf(shell: Shell, { text = '' }: WordNode): string | undefined {
  return shell.options.has('expand_aliases') && !shell.activeAliases.includes(text)
    ? shell.aliases.get(text)
    : undefined;
}

/** Parses and runs the command with its alias expanded. If an alias ends in a blank, the next word is expanded too. */
function* runAlias(shell: Shell, command: SimpleCommand, words: readonly WordNode[]): Fiber<number> {
  const { activeAliases, lineOffset } = shell;
  const count = words.findIndex((word) => !aliasOf(shell, word)?.endsWith(' ')) + 1 || words.length;
  const start = words.slice(0, count).map((word) => aliasOf(shell, word) ?? word.text);
  const { statements, error } = parseScript(
    commandText({ ...command, name: literal(start.join('')), args: words.slice(count) }),
  );
  if (error !== undefined)
    throw new ShellError(shell.omit('alias', { what: 'an alias for a part of a command is not simulated' }));
  shell.activeAliases = [...activeAliases, command.name?.text ?? ''];
  shell.lineOffset = shell.line - 1;
  try {
    return yield* runStatements(shell, statements);
  } finally {
    shell.activeAliases = activeAliases;
    shell.lineOffset = lineOffset;
  }
}

function* runBuiltin(shell: Shell, name: string, builtin: Fiber<number>): Fiber<number> {
  try {
    return yield* failingOnError(shell, name, builtin);
  } catch (error) {
    if (!(error instanceof BuiltinError)) throw error;
    yield* shell.printError(`${name}: ${error.message}`);
    return error.status;
  }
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
  if (builtin === undefined) return yield* runProgram(shell, name, args);
  const running = runBuiltin(shell, name, builtin(shell, args));
  return yield* shell.system.interceptor?.runBuiltin(shell, words, running) ?? running;
}

function* callFunction(
  shell: Shell,
  { name, body, sourceFile = shell.name }: Command<'FunctionDef'>,
  args: readonly string[],
): Fiber<number> {
  const { positional, frames, loops, line, lineOffset } = shell;
  const release = shell.system.processes.memory.hold(args);
  shell.variables.pushScope('function');
  shell.positional = args;
  shell.frames = [{ name, source: sourceFile, line: shell.line }, ...frames];
  shell.loops = 0;
  shell.lineOffset = 0;
  // A function does not inherit the ERR and RETURN traps by default. A trap that the function sets outlives the call.
  const hiddenTraps = [...shell.traps].filter(
    ([trap]) => (trap === 'ERR' || trap === 'RETURN') && !shell.passesOn(trap),
  );
  for (const [trap] of hiddenTraps) shell.traps.delete(trap);
  try {
    const status = yield* runUntilReturn(shell, () =>
      nested(shell, 'function', name, () => runCommand(shell, body)),
    );
    shell.line = line;
    return status;
  } finally {
    for (const [trap, text] of hiddenTraps) if (!shell.traps.has(trap)) shell.traps.set(trap, text);
    release();
    shell.variables.popScope();
    shell.positional = positional;
    shell.frames = frames;
    shell.loops = loops;
    shell.lineOffset = lineOffset;
  }
}
