// Reports a script's command and its result to the session's `narrator`, which records a run as chapters for replay.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { Call } from '../bash/shell.ts';
import { Printer } from '../bash/streams.ts';
import type { Session } from '../session/session.ts';
import type { Terminal } from '../session/terminal.ts';

/** Runs a command and reports it. Omits output that is captured, piped or discarded, but not a failure's error. */
export function* narrated(
  { narrator, commands }: Session,
  { args, output, shell }: Call,
  terminal: Terminal,
  command: (args: readonly string[], terminal: Terminal) => Fiber<number>,
): Fiber<number> {
  const words = commands.current?.words;
  if (narrator === undefined || words === undefined || terminal.rejectWrite)
    return yield* command(args, terminal);
  const onResult = narrator.onCommand(shell.host, words);
  let [printed, errors] = ['', ''];
  let status: number | undefined;
  try {
    status = yield* command(args, {
      ...terminal,
      out: (text) => {
        if (output instanceof Printer) printed += text;
        terminal.out(text);
      },
      err: (text) => {
        errors += text;
        terminal.err(text);
      },
    });
    return status;
  } finally {
    onResult(status !== 0, status === 0 ? printed : errors || printed);
  }
}
