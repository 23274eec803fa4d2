// Notices the assertions of a workload that no injected fault can reach.

import type { Assertion, Read } from '../../lab/properties/assertion-log.ts';
import { type Condition, isAboutRequests } from '../../lab/properties/conditions/condition.ts';
import { isAboutManagers } from '../../lab/properties/dependencies.ts';
import { isMutation } from '../../lab/session/plan/changes.ts';
import type { Session } from '../../lab/session/session.ts';
import type { TestRun } from './test.ts';

export const earlyAssertionsHint =
  'the assertions of the workload run before any fault: to test them under faults, put `lab faults begin` above them';

/** Takes a run without faults. */
export function hasEarlyAssertions({ session, addedProperties }: TestRun): boolean {
  const statesProperty = session.properties.results.some(({ text }) => !addedProperties.includes(text));
  return session.checks.assertedAt !== undefined && !session.faults.isDuringWorkload && !statesProperty;
}

/**
 * The assertions that came before the faults of a run, and were probably meant to see them: no property is about the
 * same thing, or the time of a fault falls before the last assertion, if it is counted from the start of the workload.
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
 * The assertions of a test runner cannot be seen. In a scenario without others, a query after its last change stands
 * for one, because its result has no other use.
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

/** A service that responds also runs. */
function topicsOfProperty(condition: Condition | undefined): readonly string[] {
  const implied = condition && isAboutRequests(condition) ? [`running ${condition.service}`] : [];
  return [topicOf(condition), ...implied];
}

/** The same for conditions that a fault breaks in the same way. @param condition undefined in TypeScript */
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
