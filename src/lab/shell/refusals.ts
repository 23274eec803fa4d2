// A script whose `lab` command is refused has lost a fault, a wait or a setting, so it must not pass.

import { quoted } from '../base/shell-words.ts';
import type { CommandFailure, Shell } from '../bash/shell.ts';
import { readOnlyCommands } from '../commands/inspect.ts';
import { addRefusal } from '../session/checks.ts';
import type { Session } from '../session/session.ts';

/** The highest status of a refusal. Higher ones come from signals. */
const usageError = 2;

/** Call it before a `lab` command starts, and the returned function if the command fails. */
export function watchForRefusal(session: Session, shell: Shell): (failure: CommandFailure) => void {
  const { causes } = shell.proc;
  const [mark, violations] = [causes.mark, session.properties.failures.length];
  return ({ status, words = [], message = '' }) => {
    // An assertion, a wait that has timed out and a property have recorded their own verdicts.
    const hasVerdict = causes.mark > mark || session.properties.failures.length > violations;
    // A condition may look only at the output of a question, as in `until lab explain web | grep -q runs`.
    const isQuestion = shell.handledDepth > 0 && readOnlyCommands.some(({ name }) => name === words[1]);
    if (hasVerdict || isQuestion || status > usageError || shell.system.rejectWrite !== undefined) return;
    const [line = ''] = message.trim().split('\n');
    // As with any program, the error starts with the name of the command.
    causes.add(
      addRefusal(`"${words.map(quoted).join(' ')}"`, line.replace(/^[\w -]+: /, ''), shell.place, session),
    );
  };
}
