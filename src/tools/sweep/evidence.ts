// Sums up what all runs of a sweep (a series of runs with one verdict) have observed about one property.

import { distinctBy } from '../../lab/base/groups.ts';
import type { FailedVerdict } from '../../lab/properties/failure.ts';
import type { Obligation } from '../../lab/properties/result.ts';
import { percentilesOf } from './distribution.ts';
import { isMachineLoss, leftOpen, mergedObligations } from './obligations.ts';
import type { Observation, PropertyOutcome } from './outcome.ts';

/** Only `held` passes. */
export type Verdict = 'held' | FailedVerdict;

/** The verdict over all runs, and the number of runs with each result. */
export interface Tally {
  readonly verdict: Verdict;
  readonly held: number;
  /** The runs in which the property was violated or not tested. */
  readonly failed: number;
  readonly notJudged: number;
}

/** Part of the JSON summary of a campaign. Times are in microseconds. */
export interface PropertyEvidence extends Tally, Omit<Observation, 'outages' | 'exposure' | 'obligations'> {
  /** What had to be tried for the property (obligations.ts), merged over all runs. Absent if not recorded. */
  readonly obligations?: readonly Obligation[];
  /** In how many runs a fault hit a machine that the property depends on. Absent if that was not recorded. */
  readonly exposed?: number;
  /** How many outages ended. */
  readonly outages: number;
  /** How many further outages exceeded the time limit, which ended their runs. Absent if none did. */
  readonly overLimit?: number;
  /**
   * The percentiles of the lengths of all outages, and the run with the longest. An outage over the limit counts as the
   * longest, with the limit as its length. Absent if there was no outage.
   */
  readonly recovery?: {
    readonly median: number;
    readonly p90: number;
    readonly longest: number;
    readonly seed: string;
  };
}

/** @param seen what each run that stated the property has observed */
export function evidenceOf(
  property: string,
  seen: readonly (PropertyOutcome & { readonly run: string })[],
): Omit<PropertyEvidence, keyof Tally> {
  const { operator = 'always', within = 0, errorBudget, condition } = seen[0] ?? {};
  const ended = seen
    .flatMap(({ run, outages }) => outages.map((time) => ({ run, time })))
    .sort((one, other) => one.time - other.time);
  // An outage that ended can be longer than `within`, if its limit was extended.
  const atLeast = Math.max(within, ended.at(-1)?.time ?? 0);
  const overLimit = seen.flatMap(({ run, verdict }) =>
    verdict === 'violated' && operator !== 'sometimes' ? { run, time: atLeast } : [],
  );
  const outages = [...ended, ...overLimit];
  const last = outages.at(-1);
  const assumes = seen.find((each) => each.assumes !== undefined)?.assumes;
  const obligations = mergedObligations(seen.flatMap((each) => each.obligations ?? []));
  const caveats = distinctBy(
    seen.flatMap((each) => each.caveats ?? []).sort((a, b) => (b.duration ?? 0) - (a.duration ?? 0)),
    ({ id, text, duration }) => (duration === undefined ? text : id),
  );
  const isRecorded = seen.every(({ sawFault, exposure }) => !sawFault || exposure !== undefined);
  return {
    property,
    operator,
    ...(condition && { condition }),
    within,
    ...(errorBudget !== undefined && { errorBudget }),
    wasTrue: seen.some(({ wasTrue }) => wasTrue),
    sawFault: seen.some(({ sawFault }) => sawFault),
    ...(isRecorded && { exposed: seen.filter(({ exposure }) => exposure === 'exposed').length }),
    ...(obligations.length > 0 && { obligations }),
    outages: ended.length,
    ...(overLimit.length > 0 && { overLimit: overLimit.length }),
    ...(last && { recovery: { ...percentilesOf(outages.map(({ time }) => time)), seed: last.run } }),
    ...(assumes !== undefined && { assumes }),
    ...(restsOnBootTime(seen, obligations) && { assumesBoot: true }),
    ...(caveats.length > 0 && { caveats }),
  };
}

/** Whether the verdict depends on the assumed length of a reboot. */
function restsOnBootTime(seen: readonly PropertyOutcome[], obligations: readonly Obligation[]): boolean {
  const runsWithReboot = seen.filter(({ assumesBoot }) => assumesBoot).length;
  if (runsWithReboot === 0) return false;
  if (runsWithReboot === seen.length) return true;
  // A reboot that only some runs have is a random fault. Its length does not matter if every machine was also lost for
  // a long time, because no reboot is worse than that.
  const losses = obligations.filter((each) => isMachineLoss(each) && !each.costsQuorum);
  const hasTriedAllLosses = losses.length > 0 && leftOpen({ obligations: losses }).length === 0;
  return !hasTriedAllLosses;
}
