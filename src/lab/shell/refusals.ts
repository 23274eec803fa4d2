// Records the refused `lab` commands of a script. The script has lost a fault, wait or setting, so it must not pass.

import { MalformedCondition, NegativeAnswer, type ScenarioFailure, WaitFailure } from '../base/failure.ts';
import { quoted } from '../base/shell-words.ts';
import { LimitExceeded } from '../bash/errors.ts';
import type { CommandFailure, Shell } from '../bash/shell.ts';
import { readOnlyCommands } from '../commands/inspect.ts';
import { addressIn, type Condition } from '../properties/conditions/condition.ts';
import { UnknownSubject } from '../properties/conditions/in-command.ts';
import { addRefusal, type Check, isOnSameLine } from '../session/checks.ts';
import type { Session } from '../session/session.ts';
import type { ProgramContext } from './program-context.ts';

/** The highest exit status of a refusal. Higher statuses come from signals. */
const usageError = 2;

/** Call this before a `lab` command starts. If the command fails, call the returned function to record the refusal. */
export function watchForRefusal(
  { session, checksRefusals = false }: ProgramContext,
  shell: Shell,
): (failure: CommandFailure, error: ScenarioFailure | undefined) => void {
  const { causes } = shell.proc;
  const [mark, violations] = [causes.mark, session.properties.failures.length];
  return ({ status, words = [], message = '' }, error) => {
    // `lab step` only looks for the next message, so its timeout is an answer: there is no such message.
    const isAnswer = error instanceof NegativeAnswer || (error instanceof WaitFailure && words[1] === 'step');
    if (isAnswer || session.properties.failures.length > violations) return;
    const { place } = shell;
    const command = `"${words.map(quoted).join(' ')}"`;
    // An assertion and a wait that has timed out have recorded their own verdicts.
    const hasVerdict = causes.mark > mark;
    // A condition may use only the output of a read-only command, as in `until lab explain web | grep -q runs`.
    const isQuestion = shell.handledDepth > 0 && readOnlyCommands.some(({ name }) => name === words[1]);
    const isInWait = shell.system.rejectWrite !== undefined;
    const isUnreadable = isUnreadableCondition(error);
    if (checksRefusals && !hasVerdict && !isQuestion && !isInWait && status <= usageError) {
      const [line = ''] = message.trim().split('\n');
      // As with any program, the error starts with the name of the command.
      const reason = line.replace(/^[\w -]+: /, '');
      const remedy = isUnreadable ? undefined : 'Correct it, or append "|| true" if it may fail';
      causes.add(addRefusal({ command, place }, reason, remedy, session));
    }
    if (!isUnreadable) return;
    const onTested = (): void => refuseCondition({ command, place }, error, session, checksRefusals);
    if (isInWait) onTested();
    else causes.add({ isTested: false, needsHandler: !session.faults.hasInjected, onTested });
  };
}

/** An unknown address does not count, because a script may check that no proxy has a route to it. */
function isUnreadableCondition(error: unknown): error is MalformedCondition | UnknownSubject {
  if (error instanceof UnknownSubject) return addressIn(error.condition) === undefined;
  return error instanceof MalformedCondition;
}

/**
 * Records that a script has treated an unreadable condition as false. This fails the run even if it is handled.
 * @throws LimitExceeded if a script repeats a malformed condition, because its loop could never succeed
 */
function refuseCondition(
  call: Pick<Check, 'command' | 'place'>,
  error: ScenarioFailure,
  session: Session,
  isScript: boolean,
): void {
  const earlier = [...session.checks.open].find(
    (check) =>
      check.isUnreadable !== undefined && check.command === call.command && isOnSameLine(check, call),
  );
  if (earlier === undefined) {
    const remedy = 'A condition that cannot be read is neither true nor false, so correct it';
    addRefusal(call, error.message, remedy, session).isUnreadable =
      error instanceof UnknownSubject ? staysUnknown(error.condition, session) : () => true;
  } else if (isScript && earlier.kind === 'refusal' && error instanceof MalformedCondition)
    throw new LimitExceeded('stopped: the script repeats a condition that cannot be read');
}

/** A script may wait for a service or machine that it creates later, so only the end of the run shows a typo. */
function staysUnknown(condition: Condition, session: Session): () => boolean {
  const { subjects } = session;
  return () => subjects.isMisspelt(condition) && session.subjects.isMisspelt(condition);
}
