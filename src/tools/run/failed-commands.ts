// Finds the commands of a workload that fail for a reason of their own, such as a wrong flag, a missing file or
// an unknown machine. A test whose setup failed has tested nothing. A command that an injected fault made
// fail is part of the test.

import { faults } from '../../lab/commands/faults.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { emptySchedule, isEmptySchedule } from '../../lab/session/faults/schedule.ts';
import { type CheckedRun, checkTest, type FailedCommand } from './check-test.ts';
import type { Test } from './test.ts';

/**
 * The first failure of a run that no fault explains. The workload runs again to find out: without the faults
 * that the test has injected, and then also without its own.
 */
export async function firstUnexplained(
  test: Test,
  { failed, run }: CheckedRun,
): Promise<FailedCommand | undefined> {
  if (failed.length === 0 || isEmptySchedule(run.session.faults.schedule))
    return await firstUnexplainedByOwnFaults(test, failed);
  const alone = await checkTest({ ...test, faults: fromSchedule(emptySchedule) }, { keepsGoing: true });
  const places = new Set(failed.map(({ location, line }) => location ?? line));
  const again = alone.failed.filter(({ location, line }) => places.has(location ?? line));
  return await firstUnexplainedByOwnFaults(test, again);
}

/** @param failed the failures of a run in which only the workload causes faults */
async function firstUnexplainedByOwnFaults(
  test: Test,
  failed: readonly FailedCommand[],
): Promise<FailedCommand | undefined> {
  let baseline: readonly FailedCommand[] | undefined;
  for (const failure of failed) {
    const [program, command] = failure.words;
    // An assertion or a malformed property fails the run by itself.
    if (program === 'lab' && checks.has(command)) continue;
    const isUndisturbed = failure.faults.total === 0 && !failure.isEngineStopping;
    if (isUndisturbed || (program === 'lab' && faultCommands.has(command))) return failure;
    if (failure.hasTimedOut) continue;
    baseline ??= await failuresWithoutFaults(test);
    if (baseline.some((other) => !followsOutage(other) && signature(other) === signature(failure)))
      return failure;
  }
  return undefined;
}

const faultCommands: ReadonlySet<string | undefined> = new Set([
  ...faults.map(({ name }) => name),
  'registry',
]);
const checks: ReadonlySet<string | undefined> = new Set(['expect', 'property']);

/**
 * The baseline run still has the faults that no `lab` command injects, such as `reboot`. A drain or a killed
 * container refuses no command.
 */
function followsOutage({ faults: { total, byKind }, isEngineStopping }: FailedCommand): boolean {
  return isEngineStopping || total > (byKind.drain ?? 0) + (byKind.container ?? 0);
}

/** IDs and times differ between the two runs. */
function signature({ line, message }: FailedCommand): string {
  return `${line}\n${message.replace(/\b[a-z0-9]{25}\b|\d+:\d\d\.\d+/g, '')}`;
}

async function failuresWithoutFaults({ workload, seed, faults }: Test): Promise<readonly FailedCommand[]> {
  const skipsLab = ([name]: readonly string[]): boolean => faultCommands.has(name) || checks.has(name);
  return (await checkTest({ workload, seed, faults: faults && fromSchedule(emptySchedule) }, { skipsLab }))
    .failed;
}

export function failedCommandText({ line, location, message }: FailedCommand): string {
  return `${location === undefined ? '' : `${location}: `}the command ${JSON.stringify(line)} failed, and not because of a fault: ${message.replace(/\.$/, '')}. Correct it, or append "|| true" if it may fail`;
}
