// Notices a workload whose only checks are assertions that no injected fault can reach.

import type { Session } from '../../lab/session/session.ts';
import type { TestRun } from './test.ts';

export const earlyAssertionsHint =
  'the assertions of the workload run before any fault: to test them under faults, put `lab faults begin` above them';

/** Takes a run without faults. */
export function hasEarlyAssertions({ session, addedProperties }: TestRun): boolean {
  const statesProperty = session.properties.results.some(({ text }) => !addedProperties.includes(text));
  return session.assertedAt !== undefined && !session.faults.isDuringWorkload && !statesProperty;
}

/**
 * Whether the faults of a run came after assertions that were probably meant to see them: nothing else is checked, or
 * the time of a fault falls before the last assertion, if it is counted from the start of the workload.
 */
export function hasMissedAssertions({ assertedAt, faults, properties }: Session): boolean {
  const [first] = faults.schedule.faults;
  if (assertedAt === undefined || first === undefined || faults.isDuringWorkload) return false;
  return properties.hasOnlyDefault || (faults.isGivenSchedule && first.start > 0 && first.start < assertedAt);
}
