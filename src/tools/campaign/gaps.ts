// Finds the gaps of a campaign: the machines, kinds of fault and combinations that its injected faults did not cover. A
// property's *limit* is the longest outage that it allows.

import { count, listOf } from '../../lab/base/wording.ts';
import { allowanceOf, limitsOutages, reactionTime } from '../../lab/properties/result.ts';
import { endOf, type FaultSchedule, type ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { disconnects } from '../../simulation/faults/inject.ts';
import { type FaultKind, type FaultName, faultKinds, usualName } from '../../simulation/faults/kinds.ts';
import type { PropertyEvidence } from '../sweep/evidence.ts';
import { type CoverageTable, coverageTable } from './coverage-table.ts';

/** The machines of the swarm, and those of each zone or rack by its label, such as `zone=a`. */
export interface Inventory {
  readonly machines: readonly string[];
  readonly managers: readonly string[];
  readonly domains: readonly (readonly [label: string, machines: readonly string[]])[];
  /** Groups of interchangeable machines, and the kinds of fault to inject. Older saved results may lack both. */
  readonly classes?: readonly (readonly string[])[];
  readonly kinds?: readonly FaultKind[];
}

/** What the faults of a campaign have left out. Part of the JSON summary. */
export interface Gaps {
  readonly neverHit: readonly string[];
  /** The machines that had faults, but no crash that lasted longer than the limit of every property. */
  readonly neverLostForLong: readonly string[];
  readonly kindsNotTried: readonly FaultName[];
  /** Zones and racks that never failed as a whole. */
  readonly neverLost: readonly string[];
  /** The properties whose limit is at least as long as the longest fault. */
  readonly notOutlasted: readonly string[];
  /** The properties that were never in force during a fault. */
  readonly withoutFault: readonly string[];
  /** Microseconds. */
  readonly longestFault: number;
  /** The most machines that had a fault at the same time. */
  readonly mostAtOnce: number;
  /** Whether faults ever hit so many managers that the others were no majority, or cost the quorum in another way. */
  readonly hitQuorum: boolean;
  readonly table: CoverageTable;
}

export function gapsOf(
  inventory: Inventory,
  schedules: readonly FaultSchedule[],
  properties: readonly PropertyEvidence[],
): Gaps {
  const faults = schedules.flatMap((schedule) => schedule.faults);
  const { machines, managers, domains, kinds = [] } = inventory;
  const limit = Math.max(reactionTime, ...properties.map(allowanceOf));
  const isLongLoss = ({ kind, duration }: ScheduledFault): boolean =>
    kind === 'crash' && (duration === undefined || duration > limit);
  const lostForLong = new Set(faults.filter(isLongLoss).flatMap(({ targets }) => targets));
  const tried = new Set(faults.map(({ kind }) => kind));
  const hit = new Set(faults.flatMap(({ targets }) => targets));
  const together = schedules.flatMap(hitTogether);
  // A wrong clock or a slow disk takes no machine away.
  const awayTogether = schedules.flatMap((schedule) =>
    hitTogether({ faults: schedule.faults.filter(({ kind }) => disconnects(kind)) }),
  );
  const longestFault = faults.reduce((longest, { duration = 0 }) => Math.max(longest, duration), 0);
  const names = (test: (property: PropertyEvidence) => boolean) =>
    properties.filter(test).map(({ property }) => property);
  return {
    neverHit: machines.filter((name) => !hit.has(name)),
    neverLostForLong: machines.filter((name) => hit.has(name) && !lostForLong.has(name)),
    kindsNotTried: faultKinds.filter((kind) => !tried.has(kind)).map(usualName),
    neverLost: domains.flatMap(([label, members]) =>
      awayTogether.some((down) => members.every((name) => down.has(name))) ? [] : label,
    ),
    notOutlasted: names(
      (each) => limitsOutages(each) && each.within > 0 && each.within >= longestFault && each.failed === 0,
    ),
    withoutFault: names(
      ({ operator, sawFault, failed }) => operator !== 'sometimes' && !sawFault && failed === 0,
    ),
    longestFault,
    mostAtOnce: together.reduce((most, { size }) => Math.max(most, size), 0),
    hitQuorum:
      properties.some(
        ({ condition, verdict }) => verdict === 'violated' && condition?.kind === 'has quorum',
      ) ||
      awayTogether.some((down) => 2 * managers.filter((name) => down.has(name)).length >= managers.length),
    table: coverageTable(
      inventory,
      faultKinds.filter((kind) => tried.has(kind) || kinds.includes(kind)),
      faults,
      isLongLoss,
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

/** Returns a report line for each gap in machines, fault kinds or concurrency, with the option that would close it. */
export function gapLines(gaps: Gaps, { machines }: Inventory): readonly string[] {
  const { neverHit, neverLostForLong, kindsNotTried, mostAtOnce, hitQuorum } = gaps;
  const more = [
    ...(mostAtOnce > 0 && mostAtOnce < machines.length
      ? [`more than ${count(mostAtOnce, 'machine')} at once`]
      : []),
    ...(hitQuorum ? [] : ['the loss of a majority of the managers']),
  ];
  return [
    ...(neverHit.length > 0 ? [`no fault hit ${listOf(neverHit, maxListed)} (--targets)`] : []),
    ...(neverLostForLong.length > 0
      ? [`the long loss of ${listOf(neverLostForLong, maxListed)} (--seeds, --fault-duration)`]
      : []),
    ...(kindsNotTried.length > 0
      ? [`faults of the kinds ${listOf(kindsNotTried, faultKinds.length)} (--fault-kinds, --seeds)`]
      : []),
    ...(more.length > 0 ? [`${more.join(', and ')} (--concurrent)`] : []),
  ];
}
