// Finds the commands of a workload that fail for a reason of their own, such as a wrong flag, a missing file or
// an unknown machine. A test whose setup failed has tested nothing. A command that an injected fault made
// fail is part of the test.

import type { LabCommand } from '../../lab/commands/command.ts';
import { faults } from '../../lab/commands/faults.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { emptySchedule } from '../../lab/session/faults/schedule.ts';
import { checkTest, type FailedCommand } from './check-test.ts';
import type { Test } from './test.ts';

/**
 * The first failure that no injected fault explains. If a command failed after a fault, the workload runs again
 * without faults.
 */
export async function firstUnexplained(
  test: Test,
  failed: readonly FailedCommand[],
): Promise<FailedCommand | undefined> {
  let baseline: readonly FailedCommand[] | undefined;
  for (const failure of failed) {
    const [program, command] = failure.words;
    // An assertion or a malformed property fails the run by itself.
    if (program === 'lab' && checks.has(command)) continue;
    if (failure.faults.total === 0 || (program === 'lab' && faultCommands.has(command))) return failure;
    if (failure.hasTimedOut) continue;
    baseline ??= await failuresWithoutFaults(test);
    if (baseline.some((other) => !followsOutage(other) && signature(other) === signature(failure)))
      return failure;
  }
  return undefined;
}

const faultCommands: ReadonlySet<string | undefined> = new Set([
  ...faults.flatMap(({ name, aliases = [] }: LabCommand) => [name, ...aliases]),
  'registry',
]);
const checks: ReadonlySet<string | undefined> = new Set(['expect', 'property', 'promise']);

/**
 * The baseline run still has the faults that no `lab` command injects, such as `reboot`. A drain or a killed
 * container refuses no command.
 */
function followsOutage({ faults: { total, byKind } }: FailedCommand): boolean {
  return total > (byKind.drain ?? 0) + (byKind.container ?? 0);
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
