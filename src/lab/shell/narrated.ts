// Reports a command of a script and its result to the recorder of chapters.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { Call } from '../bash/shell.ts';
import { Printer } from '../bash/streams.ts';
import type { Session } from '../session/session.ts';
import type { Terminal } from '../session/terminal.ts';

/** Output that the script captures, pipes or discards is not reported. The error of a failed command always is. */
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
