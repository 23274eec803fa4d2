// Runs an exported script with the timing of a terminal: each command line starts after all events of the current microsecond.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { LineBuffer } from '../bash/interact.ts';
import { turn, until } from '../bash/processes.ts';
import { runText } from '../bash/programs.ts';
import type { Shell } from '../bash/shell.ts';
import { parseBash, ShellSyntaxError } from '../bash/syntax.ts';
import { lineByLine } from '../session/export/script-text.ts';
import type { Session } from '../session/session.ts';

export function isLineByLine(text: string): boolean {
  return text.split('\n').some((line) => line.trim() === lineByLine);
}

/** @returns the status of the last command. */
export function* runMainScript(shell: Shell, text: string, session: Session): Fiber<number> {
  const lines = text.split(/\r?\n/);
  if (!isLineByLine(text) || !isValid(text)) return yield* runText(shell, text);
  const isMomentOver = (): boolean => {
    const { now, nextAt = Number.POSITIVE_INFINITY } = session.swarm.world;
    return nextAt > now;
  };
  const buffer = new LineBuffer();
  for (const [i, line] of lines.entries()) {
    const command = buffer.add(line) ?? (i === lines.length - 1 ? buffer.text : '');
    if (/^\s*(?:#.*)?$/.test(command)) continue;
    // A job that the previous line started goes first.
    yield turn;
    yield until(isMomentOver);
    shell.lineOffset = i + 1 - command.split('\n').length;
    shell.status = yield* runText(shell, command);
  }
  return shell.status;
}

/** A script with a syntax error is rejected as a whole, before any line runs. */
function isValid(text: string): boolean {
  try {
    parseBash(text);
    return true;
  } catch (error) {
    if (error instanceof ShellSyntaxError) return false;
    throw error;
  }
}
