// Finds the command of a script whose failure caused a violation. The script runs again without faults, but
// with chosen commands failing: if the violation returns, the faults only made those commands fail.

import { groupsOf } from '../../lab/base/groups.ts';
import { isSameFailure, type PropertyFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { emptySchedule } from '../../lab/session/faults/schedule.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { canRepeat, rerunLimitsOf } from '../run/rerun-limits.ts';
import type { CommandError } from '../run/workload.ts';

/** Each suspect costs one more run. */
const maxSuspects = 12;

/** A command that failed only under the faults and so caused `failure`; undefined if none is found. */
export async function findCulprit(
  subject: TestDefinition,
  checked: CheckedRun,
  failure: PropertyFailure,
): Promise<CommandError | undefined> {
  // A command that has stopped the script is the failure itself.
  const errors = checked.errorsUnderFaults.filter(
    ({ words, location }) => words[0] !== 'lab' && location !== failure.location,
  );
  if (errors.length === 0 || failure.verdict === 'not tested') return undefined;
  const { beginning } = checked.run.session;
  /** Undefined if the budget of the report has run out. */
  const failsWith = async (failing: readonly CommandError[]): Promise<boolean | undefined> => {
    if (!canRepeat(checked)) return undefined;
    const again = await checkDefinition(
      { ...subject, ...rerunLimitsOf(checked), keepsGoing: true },
      { seed: beginning.seed, faults: fromSchedule(emptySchedule) },
      { failsCommand: onceEach(failing) },
    );
    const failures = [again.workloadFailure, ...again.run.session.properties.failures];
    return failures.some((each) => isSameFailure(each, failure));
  };
  if (!(await failsWith(errors)) || (await failsWith([])) !== false) return undefined;
  // One fault often makes many commands fail. Let one suspect at a time succeed while the others fail: the
  // culprit is the first suspect whose success removes the violation.
  const suspects = groupsOf(errors, keyOf).slice(0, maxSuspects);
  for (const [suspect] of suspects) {
    const others = errors.filter((each) => keyOf(each) !== keyOf(suspect));
    if ((await failsWith(others)) === false) return suspect;
  }
  // Several commands each cause the violation alone. Make one more suspect fail until the violation returns.
  for (const [i, [suspect]] of suspects.entries())
    if (await failsWith(suspects.slice(0, i + 1).flat())) return suspect;
  return undefined;
}

type Command = Pick<CommandError, 'words' | 'location'>;

function keyOf({ location, words }: Command): string {
  return JSON.stringify([location, words]);
}

/** Selects a command once for each of its errors, so that a loop that retries it ends. */
function onceEach(errors: readonly CommandError[]): (command: Command) => boolean {
  const left = errors.map(keyOf);
  return (command) => {
    const index = left.indexOf(keyOf(command));
    if (index >= 0) left.splice(index, 1);
    return index >= 0;
  };
}
