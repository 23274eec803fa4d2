// Notices the assertions of a workload that no injected fault can reach.

import type { Assertion, Read } from '../../lab/properties/assertion-log.ts';
import { type Condition, isAboutRequests } from '../../lab/properties/conditions/condition.ts';
import { isAboutManagers } from '../../lab/properties/dependencies.ts';
import { isMutation } from '../../lab/session/plan/changes.ts';
import type { Session } from '../../lab/session/session.ts';
import type { TestRun } from './test.ts';

export const earlyAssertionsHint =
  'the assertions of the workload run before any fault: to test them under faults, put `lab faults begin` above them';

/** Whether a workload without properties asserts only before faults would begin. Pass a run without faults. */
export function hasEarlyAssertions({ session, addedProperties }: TestRun): boolean {
  const statesProperty = session.properties.results.some(({ text }) => !addedProperties.includes(text));
  return session.checks.assertedAt !== undefined && !session.faults.isDuringWorkload && !statesProperty;
}

/**
 * The assertions that came before the faults of a run, but were probably meant to see them: either no property is about
 * the same topic, or the first fault's time, counted from the start of the workload, is before the last assertion.
 */
export function missedAssertions(session: Session): readonly Assertion[] {
  const { faults, properties } = session;
  const [first] = faults.schedule.faults;
  if (first === undefined) return [];
  const read = checkedRead(session);
  const early = read === undefined ? properties.assertions.early : [read];
  const assertedAt = read?.at ?? session.checks.assertedAt ?? 0;
  if (faults.isGivenSchedule && first.start > 0 && first.start < assertedAt) return early;
  const stated = properties.results.filter(({ operator }) => operator !== 'sometimes');
  const watched = new Set(stated.flatMap(({ condition }) => topicsOfProperty(condition)));
  return early.filter(({ condition }) => !watched.has(topicOf(condition)));
}

/**
 * The query that counts as a scenario's assertion, because the assertions of a test runner cannot be seen. If the
 * scenario has no other assertions, a query after its last change has no other use.
 */
function checkedRead({ checks, faults, properties, swarm }: Session): Read | undefined {
  const { lastRead } = properties.assertions;
  if (lastRead === undefined || checks.assertedAt !== undefined || faults.isRequested) return undefined;
  const injected = new Set(faults.ownChanges.injectedPositions);
  const isUsed = swarm.world.journal.some(({ at, input }, position) => {
    if (position < lastRead.position || at > (faults.beganAt ?? at) || injected.has(position)) return false;
    return input.kind === 'fault' || isMutation(input.body);
  });
  return isUsed ? undefined : lastRead;
}

/** The topics that a property covers. A condition about requests also covers that its service runs. */
function topicsOfProperty(condition: Condition | undefined): readonly string[] {
  const implied = condition && isAboutRequests(condition) ? [`running ${condition.service}`] : [];
  return [topicOf(condition), ...implied];
}

/** A key that is equal for conditions that a fault breaks in the same way. A condition in TypeScript is undefined. */
function topicOf(condition: Condition | undefined): string {
  if (condition === undefined) return 'a value';
  if (isAboutManagers(condition)) return 'the managers';
  if (isAboutRequests(condition))
    return `responds ${[condition.service, condition.port, condition.from, condition.via].join()}`;
  if (!('service' in condition) || condition.service === undefined)
    return condition.kind === 'node' ? `node ${condition.node}` : 'all services';
  const counts = ['running', 'tasks', 'converged'].includes(condition.kind);
  return `${counts ? 'running' : condition.kind} ${condition.service}`;
}
