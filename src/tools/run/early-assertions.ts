// Notices a workload whose only checks are assertions that no injected fault can reach.

import type { TestRun } from './test.ts';

export const earlyAssertionsHint =
  'the assertions of the workload run before any fault: to test them under faults, put `lab faults begin` above them';

/** Takes a run without faults. */
export function hasEarlyAssertions({ session, addedProperties }: TestRun): boolean {
  const statesProperty = session.properties.results.some(({ text }) => !addedProperties.includes(text));
  return session.hasAssertions && !session.faults.isDuringWorkload && !statesProperty;
}
