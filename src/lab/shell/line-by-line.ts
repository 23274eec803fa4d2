// Runs an exported script with the timing of a terminal: each command line starts after all events of the
// current microsecond.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { LineBuffer } from '../bash/interact.ts';
import { turn, until } from '../bash/processes.ts';
import { runText } from '../bash/programs.ts';
import type { Shell } from '../bash/shell.ts';
import { parseScript } from '../bash/syntax.ts';
import { lineByLine, withCurrentWords, withRecordedSeed } from '../session/export/header.ts';
import type { Session } from '../session/session.ts';

export function isLineByLine(text: string): boolean {
  return text.split('\n').some((line) => line.trim() === lineByLine);
}

/** @returns the status of the last command. */
export function* runMainScript(shell: Shell, script: string, session: Session): Fiber<number> {
  const text = withCurrentWords(script);
  // Bash would run the lines before a syntax error, but no verdict about a part of a script is of use.
  const { error } = parseScript(text);
  if (error !== undefined) {
    shell.line = error.line;
    yield* shell.printError(error.message);
    return 2;
  }
  if (!isLineByLine(text)) return yield* runText(shell, text);
  const lines = withRecordedSeed(text).split(/\r?\n/);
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
