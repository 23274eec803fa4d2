// The lifecycle of a shell: subshells, nesting limits, traps and cleanup.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { CalculationError, Exit, LimitExceeded, LoopControl, Return, ShellError } from './errors.ts';
import { Killed, onNewStack, type Process, type Signal } from './processes.ts';
import type { Shell, SubshellOptions } from './shell.ts';
import { parseScript, ShellSyntaxError } from './syntax.ts';

/** Runs a shell's body and its EXIT trap, closes its descriptors, and returns its status. */
export function* runShellToExit(shell: Shell, body: () => Fiber<number>): Fiber<number> {
  const { proc } = shell;
  const outerHandler = proc.onSignal;
  const takeSignal = (signal: Signal): boolean => {
    if (shell.traps.get(signal)) shell.pendingSignals.push(signal);
    return shell.traps.has(signal);
  };
  proc.onSignal = (signal) => takeSignal(signal) || (outerHandler?.(signal) ?? false);
  proc.shells.set(shell.id, takeSignal);
  const { memory } = shell.system.processes;
  memory.enter(shell);
  try {
    shell.status = yield* runToExit(shell, () => nested(shell, 'shell', shell.name, body));
    yield* runTrap(shell, 'EXIT');
    return shell.status;
  } catch (error) {
    if (error instanceof Killed && error.signal !== 'KILL') {
      shell.status = error.status;
      yield* runTrap(shell, 'EXIT');
    }
    if (error instanceof Killed && error.shellId === shell.id) return error.status;
    throw error;
  } finally {
    proc.shells.delete(shell.id);
    memory.leave(shell);
    proc.onSignal = outerHandler;
    shell.descriptors.closeAll();
  }
}

/** The maximum nesting depth of functions, scripts, subshells and `eval`. */
const maxNesting = 2_000;
/** Nesting levels per JavaScript stack. Deeper levels continue in a new process, to avoid an overflow. */
const levelsPerStack = 40;

/**
 * Runs one nesting level deeper.
 * @throws ShellError with the message of bash if the limit is reached
 */
export function* nested<R>(
  shell: Shell,
  kind: 'function' | 'eval' | 'source' | 'shell',
  name: string,
  run: () => Fiber<R>,
): Fiber<R> {
  if (shell.depth >= maxNesting) {
    if (kind === 'shell') throw new LimitExceeded(`stopped: shells are nested ${maxNesting} deep`);
    throw new ShellError(`${name}: maximum ${kind} nesting level exceeded (${maxNesting})`);
  }
  shell.depth += 1;
  try {
    if (shell.depth % levelsPerStack > 0) return yield* run();
    return yield* onNewStack(shell.system.processes, run());
  } finally {
    shell.depth -= 1;
  }
}

/** Runs a function or a sourced file to its end or its `return`, and then the RETURN trap. @returns its status */
export function* runUntilReturn(shell: Shell, run: () => Fiber<number>): Fiber<number> {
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

/** Starts a subshell in a new process. */
export function startShell(
  shell: Shell,
  run: (inner: Shell) => Fiber<number>,
  options?: SubshellOptions,
): Process {
  return shell.system.processes.start((proc) => {
    const inner = shell.copy(proc, options);
    proc.isInBackground = shell.proc.isInBackground;
    proc.onEnd = () => inner.descriptors.closeAll();
    return runShellToExit(inner, () => run(inner));
  });
}

function* runToExit(shell: Shell, body: () => Fiber<number>): Fiber<number> {
  try {
    return yield* body();
  } catch (error) {
    if (error instanceof Exit || error instanceof Return) return error.status;
    if (error instanceof LoopControl) return 0;
    // In an interactive shell this ends only the command.
    if (error instanceof LimitExceeded && shell.isInteractive) {
      yield* shell.printError(error.message);
      return 1;
    }
    if (!(error instanceof ShellError)) throw error;
    yield* shell.printError(error.message);
    return error.aborts === 'shell' &&
      shell.name === 'bash' &&
      shell.subshellDepth === 0 &&
      !shell.options.has('errexit')
      ? 127
      : 1;
  }
}

/** Runs a builtin, or a command such as `((...))`, which an error fails without aborting the line. */
export function* failingOnError(shell: Shell, name: string, command: Fiber<number>): Fiber<number> {
  try {
    return yield* command;
  } catch (error) {
    if (!(error instanceof ShellError) || error.aborts === 'shell') throw error;
    yield* shell.printError(error instanceof CalculationError ? `${name}: ${error.message}` : error.message);
    return 1;
  }
}

/** Runs a trap, if it is set. It preserves the status, unless it exits the shell. */
export function* runTrap(shell: Shell, name: string): Fiber<void> {
  const text = shell.traps.get(name);
  if (text === undefined || text === '') return;
  const { status, statusCauses, pipeStatus, line, runningTraps } = shell;
  if (name !== 'EXIT' && runningTraps.some((trap) => trap.name === name)) return;
  shell.runningTraps = [{ name, status }, ...runningTraps];
  // A trap that logs `$?` has not dealt with the failure.
  shell.statusCauses = [];
  // An `exit` inside the EXIT trap must not run it again.
  if (name === 'EXIT') shell.traps.delete(name);
  try {
    yield* evaluateText(shell, text);
    shell.status = status;
  } catch (error) {
    if (name !== 'EXIT') throw error;
    if (error instanceof Exit) shell.status = error.status;
    else if (error instanceof ShellError) {
      yield* shell.printError(error.message);
      shell.status = shell.options.has('errexit') ? 1 : status;
    } else throw error;
  } finally {
    shell.statusCauses = statusCauses;
    shell.line = line;
    shell.pipeStatus = pipeStatus;
    shell.runningTraps = runningTraps;
  }
}

/** Runs the traps of pending signals. */
export function* runPendingTraps(shell: Shell): Fiber<void> {
  for (
    let signal = shell.pendingSignals.shift();
    signal !== undefined;
    signal = shell.pendingSignals.shift()
  ) {
    yield* runTrap(shell, signal);
  }
}

/** Runs a string in the current shell, as `eval` does, and returns its status. */
export function* evaluateText(shell: Shell, text: string): Fiber<number> {
  const { lineOffset } = shell;
  shell.lineOffset = shell.line - 1;
  try {
    return yield* nested(shell, 'eval', 'eval', () => shell.system.evaluate(shell, parseScript(text)));
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    shell.line = error.line + shell.lineOffset;
    yield* shell.printError(error.message);
    return 2;
  } finally {
    shell.lineOffset = lineOffset;
  }
}
