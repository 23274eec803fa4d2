// The results of trials, and helpers that search them for findings.

import type { Plan } from '../../session/plan/plan.ts';
import type { Observation, ServiceObservation } from '../observer.ts';
import type { Finding, TrialGroup } from '../result.ts';
import type { StackService } from '../services.ts';
import type { Trial } from '../trials.ts';

export interface TrialResult {
  readonly trial: Trial;
  readonly observed: Observation;
  readonly plan: Plan;
}

/** One service with the results of all trials, the likeliest failure first. */
export interface ServiceResults {
  readonly service: StackService;
  readonly results: readonly TrialResult[];
  readonly others: readonly StackService[];
}

/** The part of a finding that does not come from its trial. */
export type FindingDetails = Pick<Finding, 'name' | 'promise' | 'breaks' | 'why'> & Pick<Finding, 'measured'>;

export function observationOf({ observed }: TrialResult, { name }: StackService): ServiceObservation {
  const seen = observed.services.get(name);
  if (seen === undefined) throw new Error(`${name} was not observed in a trial`);
  return seen;
}

/**
 * The first trial for which `detect` returns a value, and the names of the other such trials.
 * @param groups the trial groups to search, in order of preference
 */
export function firstWhere<R>(
  { service, results }: ServiceResults,
  groups: readonly TrialGroup[],
  detect: (seen: ServiceObservation, result: TrialResult) => R | undefined,
): { readonly found: R; readonly result: TrialResult; readonly also: readonly string[] } | undefined {
  const match = groups.flatMap((group) =>
    results.flatMap((result) => {
      const found = result.trial.group === group ? detect(observationOf(result, service), result) : undefined;
      return found === undefined ? [] : [{ found, result }];
    }),
  );
  const [first, ...rest] = match;
  return first && { ...first, also: rest.map(({ result }) => result.trial.name) };
}

/** Completes a finding with the trial that shows it. */
export function findingOf(
  { service }: ServiceResults,
  match: { readonly found: FindingDetails; readonly result: TrialResult; readonly also: readonly string[] },
): Finding {
  const { found, result, also } = match;
  const { name } = result.trial;
  return { ...found, service: service.name, when: name, try: name, plan: result.plan, also };
}
