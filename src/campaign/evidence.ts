// What the runs of a campaign have shown about each property, and what they could not have found.

import { listOf } from '../base/wording.ts';
import { millisecond, second } from '../model/duration.ts';
import type { Operator } from '../properties/conditions/condition.ts';
import { limitsOutages } from '../properties/result.ts';
import { endOf, type FaultSchedule, type ScheduledFault, timeText } from '../session/faults/schedule.ts';
import type { Session } from '../session/session.ts';

/** What one run has shown about a property. Times are in microseconds. */
export interface Observation {
  readonly property: string;
  readonly operator: Operator;
  readonly within: number;
  readonly wasTrue: boolean;
  /** Whether a fault of the schedule came while the property applied. */
  readonly sawFault: boolean;
  /** How long each outage lasted that has ended. For `eventually`, the time to become true after the last repair. */
  readonly outages: readonly number[];
}

export function observationsOf({ properties }: Session): readonly Observation[] {
  return properties.results.map(({ text, operator, within, wasTrue, sawFault = false, outages }) => ({
    property: text,
    operator,
    within,
    wasTrue,
    sawFault,
    outages: outages.flatMap(({ from, to = from }) => (to > from ? to - from : [])),
  }));
}

export interface ObservedRun {
  readonly seed: string;
  /** The property that did not hold. */
  readonly failed: string | undefined;
  readonly observations: readonly Observation[];
}

/** What all runs have shown about a property. Part of the JSON summary. Times are in microseconds. */
export interface PropertyEvidence extends Omit<Observation, 'outages'> {
  /** In how many runs it did not hold. */
  readonly failed: number;
  readonly outages: number;
  /** The percentiles of the outages, and the seed of the longest. Absent if there was none. */
  readonly recovery?: {
    readonly median: number;
    readonly p90: number;
    readonly longest: number;
    readonly seed: string;
  };
}

export function evidenceOf(runs: readonly ObservedRun[]): readonly PropertyEvidence[] {
  const seen = runs.flatMap(({ seed, observations }) =>
    observations.map((observation) => ({ seed, ...observation })),
  );
  const firsts = new Map(seen.map((each) => [each.property, each]));
  return Array.from(firsts.values(), ({ property, operator, within }) => {
    const own = seen.filter((each) => each.property === property);
    const outages = own
      .flatMap(({ seed, outages }) => outages.map((time) => ({ seed, time })))
      .sort((one, other) => one.time - other.time);
    const percentile = (share: number): number => outages[Math.ceil(share * outages.length) - 1]?.time ?? 0;
    const last = outages.at(-1);
    return {
      property,
      operator,
      within,
      wasTrue: own.some(({ wasTrue }) => wasTrue),
      sawFault: own.some(({ sawFault }) => sawFault),
      failed: runs.filter(({ failed }) => failed === property).length,
      outages: outages.length,
      ...(last && {
        recovery: { median: percentile(0.5), p90: percentile(0.9), longest: last.time, seed: last.seed },
      }),
    };
  });
}

/** Such as `has quorum: 31 outages ended (median 14.2s, 90% within 18s, longest 19.6s in seed 7)`. */
export function evidenceText({
  property,
  operator,
  wasTrue,
  failed,
  outages,
  recovery,
}: PropertyEvidence): string {
  if (operator === 'sometimes') return `${property}: ${wasTrue ? 'reached' : 'never reached'}`;
  const failures = failed > 0 ? [`failed in ${counted(failed, 'seed')}`] : [];
  const isFinal = operator === 'eventually';
  if (recovery === undefined)
    return `${property}: ${failures[0] ?? (isFinal ? 'true as soon as the faults were over' : 'no outage')}`;
  const { median, p90, longest, seed } = recovery;
  const spread = outages > 1 ? `median ${rounded(median)}, 90% within ${rounded(p90)}, ` : '';
  const what = isFinal
    ? `${counted(outages, 'seed')} took time after the last repair`
    : `${counted(outages, 'outage')} ended`;
  return `${property}: ${[...failures, what].join('; ')} (${spread}longest ${rounded(longest)} in seed ${seed})`;
}

/** The machines of the swarm, and those of each zone or rack by its label, such as `zone=a`. */
export interface Inventory {
  readonly machines: readonly string[];
  readonly managers: readonly string[];
  readonly domains: readonly (readonly [label: string, machines: readonly string[]])[];
}

/** What the faults of a campaign have left out. Part of the JSON summary. */
export interface Gaps {
  readonly neverHit: readonly string[];
  /** Zones and racks that never failed as a whole. */
  readonly neverLost: readonly string[];
  /** The properties whose limit is at least as long as the longest fault. */
  readonly notOutlasted: readonly string[];
  /** The properties that applied during no fault. */
  readonly withoutFault: readonly string[];
  /** Microseconds. */
  readonly longestFault: number;
  /** The most machines that had a fault at the same time. */
  readonly mostAtOnce: number;
  /** Whether faults ever hit so many managers that the others were no majority. */
  readonly hitQuorum: boolean;
}

export function gapsOf(
  { machines, managers, domains }: Inventory,
  schedules: readonly FaultSchedule[],
  properties: readonly PropertyEvidence[],
): Gaps {
  const faults = schedules.flatMap((schedule) => schedule.faults);
  const hit = new Set(faults.flatMap(({ targets }) => targets));
  const together = schedules.flatMap(hitTogether);
  const longestFault = faults.reduce((longest, { duration = 0 }) => Math.max(longest, duration), 0);
  const names = (test: (property: PropertyEvidence) => boolean) =>
    properties.filter(test).map(({ property }) => property);
  return {
    neverHit: machines.filter((name) => !hit.has(name)),
    neverLost: domains.flatMap(([label, members]) =>
      together.some((down) => members.every((name) => down.has(name))) ? [] : label,
    ),
    notOutlasted: names(
      (each) => limitsOutages(each) && each.within > 0 && each.within >= longestFault && each.failed === 0,
    ),
    withoutFault: names(
      ({ operator, sawFault, failed }) => operator !== 'sometimes' && !sawFault && failed === 0,
    ),
    longestFault,
    mostAtOnce: together.reduce((most, { size }) => Math.max(most, size), 0),
    hitQuorum: together.some(
      (down) => 2 * managers.filter((name) => down.has(name)).length >= managers.length,
    ),
  };
}

/** For the start of each fault, the machines that had a fault at that moment. */
export function hitTogether({ faults }: FaultSchedule): readonly ReadonlySet<string>[] {
  return faults.map(({ start }) => hitAt(faults, start));
}

function hitAt(faults: readonly ScheduledFault[], time: number): ReadonlySet<string> {
  const active = faults.filter(
    (fault) => fault.start === time || (fault.start < time && endOf(fault) > time),
  );
  return new Set(active.flatMap(({ targets }) => targets));
}

const maxListed = 12;

/** One line for each thing that the campaign could not have found, with the option that adds it. */
export function gapLines(gaps: Gaps, { machines }: Inventory): readonly string[] {
  const { neverHit, neverLost, notOutlasted, withoutFault, longestFault, mostAtOnce, hitQuorum } = gaps;
  const more = [
    ...(mostAtOnce < machines.length ? [`more than ${counted(mostAtOnce, 'machine')} at once`] : []),
    ...(hitQuorum ? [] : ['the loss of the quorum']),
  ];
  return [
    ...(neverHit.length > 0 ? [`no fault hit ${listOf(neverHit, maxListed)} (--targets)`] : []),
    ...(neverLost.length > 0
      ? [`the loss of all machines with ${neverLost.slice(0, maxListed).join(' or ')} (--by)`]
      : []),
    ...(more.length > 0 ? [`${more.join(', and ')} (--concurrent)`] : []),
    ...notOutlasted.map(
      (property) =>
        `no fault outlasted the limit of ${JSON.stringify(property)}: the longest took ${rounded(longestFault)} (--fault-duration)`,
    ),
    ...withoutFault.map(
      (property) => `no fault came while ${JSON.stringify(property)} applied (\`lab faults begin\`)`,
    ),
  ];
}

export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** To a tenth of a second, and a shorter time to a millisecond. */
export function rounded(time: number): string {
  const unit = time < second ? millisecond : 100 * millisecond;
  return timeText(Math.max(1, Math.round(time / unit)) * unit);
}
