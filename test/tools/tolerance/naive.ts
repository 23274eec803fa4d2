// The reference for a tolerance search: each of its runs from scratch, as its replay command makes it.

import { fromSchedule } from '../../../src/lab/session/faults/injector.ts';
import { parseSchedule } from '../../../src/lab/session/faults/schedule.ts';
import { type CheckedRun, checkSubject, type Subject } from '../../../src/tools/run/check-test.ts';
import type { RunOutcome } from '../../../src/tools/sweep/outcome.ts';
import { readRunName } from '../../../src/tools/sweep/run-name.ts';

export function fromScratch(
  subject: Subject,
  { run, schedule }: Pick<RunOutcome, 'run' | 'schedule'>,
): Promise<CheckedRun> {
  const { seed, faults } = readRunName(run);
  return checkSubject(subject, { seed, faults: fromSchedule(parseSchedule('schedule', schedule ?? faults)) });
}
