// The reference for a tolerance search: each of its runs from scratch, as its replay command makes it.

import { fromSchedule } from '../../../src/lab/session/faults/injector.ts';
import { parseSchedule } from '../../../src/lab/session/faults/schedule.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../../../src/tools/run/check-test.ts';
import type { RunOutcome } from '../../../src/tools/sweep/outcome.ts';
import { readRunName } from '../../../src/tools/sweep/run-name.ts';

export function fromScratch(
  subject: TestDefinition,
  { run, schedule }: Pick<RunOutcome, 'run' | 'schedule'>,
): Promise<CheckedRun> {
  const { seed, faults } = readRunName(run);
  return checkDefinition(subject, {
    seed,
    faults: fromSchedule(parseSchedule('schedule', schedule ?? faults)),
  });
}
