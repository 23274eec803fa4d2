// Builds the fix for a check that only came too early: wait for its condition before the check.

import { AssertionFailure, ScenarioFailure } from '../../lab/base/failure.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { formatTime, timeText } from '../../lab/base/time.ts';
import { unmetConditions, waitForCondition } from '../../lab/operations/conditions.ts';
import type { Caller } from '../../lab/operations/wait.ts';
import type { BeforeExpect } from '../../lab/session/checks.ts';
import { Session } from '../../lab/session/session.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { attempt } from '../../simulation/model/failure.ts';
import type { CheckedFailure } from './diagnose.ts';
import type { RemedyPart } from './remedy-part.ts';

const longestWait = 5 * minute;

export const unattended: Caller = { interrupted: () => false };

const waitLimit = { timeout: timeText(longestWait), caller: unattended };

/** The location of the failure if it is a `lab expect` with a built-in condition, and otherwise undefined. */
export function checkOf({
  checked,
  failure,
}: Pick<CheckedFailure, 'checked' | 'failure'>): string | undefined {
  const error = checked.run.failure?.cause;
  const isCheck =
    failure.property === 'lab expect' || (error instanceof AssertionFailure && unmetConditions.has(error));
  return isCheck ? failure.location : undefined;
}

export function beforeCheckAt(
  place: string,
  session: Session,
  order: 'first' | 'last',
  action: BeforeExpect,
): void {
  // Compare only the ends, because the place of an assertion names its script without the folder.
  session.checks.beforeExpect[order === 'first' ? 'unshift' : 'push']((words, isNegated) =>
    session.properties.currentLine()?.endsWith(place) ? action(words, isNegated) : undefined,
  );
}

/** Copies a session now. The returned function runs `check` in that copy, and returns whether it succeeds. */
export function trialIn(session: Session, check: (copy: Session) => Fiber<unknown>): () => boolean {
  const copy = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true }, { hasStory: false });
  copy.continueFrom(session);
  return () => attempt(ScenarioFailure, () => [copy.fibers.drive(check(copy))]) !== undefined;
}

/** Whether a wait is known to time out. Tries it in a copy of a long idle run, to save a whole attempt. */
function waitsInVain({ checked: { run }, failure }: CheckedFailure): boolean {
  const { checks, swarm, faults } = run.session;
  const unmet = checks.unmetExpectation;
  const isQuiet = failure.at - (swarm.world.journal.at(-1)?.at ?? 0) > longestWait;
  // If several checks have failed, `unmet` may belong to a later one.
  if (unmet === undefined || checks.open.size > 1 || !isQuiet) return false;
  // A copy has neither background jobs nor the repairs of injected faults.
  if (run.hasUnfinishedJobs || faults.hasSource) return false;
  return unmet.isNegated || !trialIn(run.session, (copy) => waitForCondition(copy, unmet.words, waitLimit))();
}

/** A remedy that waits before the failed check. @param isReported whether the report names this failure */
export function waitBefore(found: CheckedFailure, isReported: boolean): RemedyPart | false {
  const place = checkOf(found);
  if (place === undefined || waitsInVain(found)) return false;
  const isScript = found.checked.run.failure?.cause === undefined;
  let observed: string | undefined;
  return {
    setting: `wait at ${place}`,
    text: `wait before the check${isReported ? '' : ` at ${place}`}`,
    observed: () => observed,
    onSession: (session) =>
      beforeCheckAt(place, session, 'first', function* (words, isNegated) {
        // A wait cannot have a negated condition.
        if (isNegated) return;
        const [condition, from] = [words.join(' '), session.swarm.world.now];
        yield* waitForCondition(session, words, waitLimit);
        const { now } = session.swarm.world;
        const line = isScript ? `lab wait ${quoted(condition)}` : `lab.until('${condition}')`;
        const delay = timeText(Math.max(1, Math.round((now - from) / second)) * second);
        // Keep the first observation, because an attempt first replays the run that has failed.
        if (now > from)
          observed ??= ` (${line}): its condition became true at ${formatTime(now)}, ${delay} later`;
      }),
  };
}
