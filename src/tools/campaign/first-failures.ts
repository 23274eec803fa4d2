// Chooses the failed seeds that a campaign shrinks and reports: one for each way of failing.

import { distinctBy } from '../../lab/base/groups.ts';
import { type SeedOutcome, violationsOf } from './outcome.ts';

/**
 * Returns the first seed that violated each property or assertion. A seed that failed only because a fault hit the
 * machine that runs the script says little about the swarm. Only one such seed is kept per machine, and it comes last.
 * @param outcomes in the order of their seeds
 */
export function firstFailures(outcomes: readonly SeedOutcome[]): readonly SeedOutcome[] {
  const failed = outcomes.filter(({ broken }) => broken !== undefined);
  const firsts = distinctBy(failed, failureKey);
  return [...firsts.filter(failsInSwarm), ...firsts.filter((each) => !failsInSwarm(each))];
}

/** Like `firstFailures`, but keeps only one seed for a cause that violates many properties, such as a lost quorum. */
export function firstOfEachCause(outcomes: readonly SeedOutcome[]): readonly SeedOutcome[] {
  return distinctBy(firstFailures(outcomes), causeKey);
}

/** Whether a run has failed, and not only because a fault hit the machine on which the script runs. */
export function failsInSwarm({ broken }: SeedOutcome): boolean {
  return broken !== undefined && broken.ownMachine === undefined;
}

function failureKey({ broken }: SeedOutcome): unknown {
  return broken?.ownMachine ?? [broken?.property, broken?.location];
}

/** Seeds share a key if all lack a quorum, all wait for an election, or their tasks wait for the same machines. */
function causeKey(outcome: SeedOutcome): unknown {
  const violation = violationsOf(outcome).find(({ property }) => property === outcome.broken?.property);
  if (
    violation?.causeKind === 'no quorum' ||
    violation?.causeKind === 'election' ||
    violation?.causeKind === 'no node'
  )
    return [violation.causeKind, violation.waitsFor];
  return outcome.run;
}
