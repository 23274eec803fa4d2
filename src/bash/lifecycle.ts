// The life of a shell, from its first command to what it has a trap for at its end.

import type { Fiber } from '../engine/fiber.ts';
import { Endless, Exit, Leave, Mistake, Return } from './errors.ts';
import { Killed, onNewStack, type Process } from './processes.ts';
import type { Shell } from './shell.ts';
import { read, SyntaxProblem } from './syntax.ts';

/** Runs what a shell is there for, and its trap for the end; closes what it has open. @returns its status */
export function* live(shell: Shell, body: () => Fiber<number>): Fiber<number> {
  const { proc } = shell;
  const heard = proc.onSignal;
  proc.onSignal = (signal) => {
    if (!shell.traps.has(signal)) return heard?.(signal) ?? false;
    if (shell.traps.get(signal) !== '') shell.waiting.push(signal);
    return true;
  };
  try {
    shell.status = yield* ended(shell, () => nested(shell, 'shell', shell.name, body));
    yield* runTrap(shell, 'EXIT');
    return shell.status;
  } catch (error) {
    if (error instanceof Killed && error.signal !== 'KILL') {
      shell.status = error.status;
      yield* runTrap(shell, 'EXIT');
    }
    throw error;
  } finally {
    proc.onSignal = heard;
    shell.descriptors.closeAll();
  }
}

/** What may run in each other: functions, scripts, subshells, `eval`. */
const mostNested = 2_000;
/** So many of them share a part of JavaScript's stack. */
const nestedOnStack = 40;

/** Runs what belongs to a command that has not ended. @throws Mistake in bash's words when there is no end to it */
export function* nested<R>(
  shell: Shell,
  kind: 'function' | 'eval' | 'source' | 'shell',
  name: string,
  run: () => Fiber<R>,
): Fiber<R> {
  if (shell.depth >= mostNested) {
    if (kind === 'shell') throw new Endless(`stopped, for ${mostNested} shells run in each other`);
    throw new Mistake(`${name}: maximum ${kind} nesting level exceeded (${mostNested})`);
  }
  shell.depth += 1;
  try {
    if (shell.depth % nestedOnStack > 0) return yield* run();
    return yield* onNewStack(shell.system.processes, run());
  } finally {
    shell.depth -= 1;
  }
}

/** Runs a function or a sourced file to its end or its `return`, and then the RETURN trap. @returns its status */
export function* returning(shell: Shell, run: () => Fiber<number>): Fiber<number> {
  let status: number;
  try {
    status = yield* run();
  } catch (error) {
    if (!(error instanceof Return)) throw error;
    status = error.status;
  }
  yield* runTrap(shell, 'RETURN');
  return status;
}

/** A copy of the shell as it is now, in a process of its own. */
export function startShell(
  shell: Shell,
  run: (inner: Shell) => Fiber<number>,
  descriptors = shell.descriptors.copy(),
  system = shell.system,
): Process {
  return shell.system.processes.start((proc) => {
    const inner = shell.copy(proc, descriptors, system);
    proc.onEnd = () => inner.descriptors.closeAll();
    return live(inner, () => run(inner));
  });
}

function* ended(shell: Shell, body: () => Fiber<number>): Fiber<number> {
  try {
    return yield* body();
  } catch (error) {
    if (error instanceof Exit || error instanceof Return) return error.status;
    if (error instanceof Leave) return 0;
    // Where somebody types, it ends a command and not the lab.
    if (error instanceof Endless && shell.isInteractive) {
      yield* shell.complain(error.message);
      return 1;
    }
    if (!(error instanceof Mistake)) throw error;
    yield* shell.complain(error.message);
    return error.ends === 'shell' && shell.name === 'bash' && !/readonly/.test(error.message) ? 127 : 1;
  }
}

/** Runs the commands of a trap, if there are any. The status stays, unless they end the shell. */
export function* runTrap(shell: Shell, name: string): Fiber<void> {
  const text = shell.traps.get(name);
  if (text === undefined || text === '') return;
  const { status, line, isInTrap } = shell;
  shell.isInTrap = true;
  // What ends the shell again does not run it again.
  if (name === 'EXIT') shell.traps.delete(name);
  try {
    yield* evaluateText(shell, text);
    shell.status = status;
  } catch (error) {
    if (name !== 'EXIT' || !(error instanceof Exit)) throw error;
    shell.status = error.status;
  } finally {
    shell.line = line;
    shell.isInTrap = isInTrap;
  }
}

/** Runs the traps of signals that have come. */
export function* runWaiting(shell: Shell): Fiber<void> {
  for (let signal = shell.waiting.shift(); signal !== undefined; signal = shell.waiting.shift()) {
    yield* runTrap(shell, signal);
  }
}

/** Runs a text in the shell, as `eval` does. @returns its status */
export function* evaluateText(shell: Shell, text: string): Fiber<number> {
  const { lineOffset } = shell;
  shell.lineOffset = shell.line - 1;
  try {
    return yield* nested(shell, 'eval', 'eval', () => shell.system.evaluate(shell, read(text)));
  } catch (error) {
    if (!(error instanceof SyntaxProblem)) throw error;
    shell.line = error.line + shell.lineOffset;
    yield* shell.complain(error.message);
    return 2;
  } finally {
    shell.lineOffset = lineOffset;
  }
}
