// The zones that the faults of a run have hit. Here a zone is the machines with one value of the test's label
// `by`, or without that option, of a label such as `zone` or `rack`. A schedule lists machines, so that it repeats
// one exact run. Reports and saved counterexamples put the zones back in their place.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { canHit, type TargetedFault } from '../../../simulation/faults/inject.ts';
import { type FaultScope, layoutOf, machinesInScope, zonesOf } from '../../setup/layout.ts';
import { parseSchedule, type ScheduledFault, scheduleText } from './schedule.ts';

/** Part of the JSON of campaigns and tolerance searches, so the keys are fixed. */
export interface LostZone {
  /** Such as `zone=a`. */
  readonly label: string;
  /** Its machines that the fault hit. */
  readonly machines: readonly string[];
  /** When the fault started, in microseconds since faults began. */
  readonly start: number;
  /** Some of its running machines were not hit, because they are spared or the fault does not apply to them. */
  readonly isPart?: true;
}

/**
 * The zones in which a fault hits every machine that it may hit. Without `by`, only whole zones of several
 * machines count. Call it just before the injection.
 */
export function zonesHit(
  swarm: Swarm,
  fault: TargetedFault,
  start: number,
  scope: FaultScope,
): readonly LostZone[] {
  const { by } = scope;
  const layout = layoutOf(swarm);
  const running = new Set(layout.machines.flatMap(({ name, isAlive }) => (isAlive ? name : [])));
  const allowed = new Set(machinesInScope(layout, scope).map(({ name }) => name));
  const zones = zonesOf(by === undefined ? layout : { ...layout, domains: [by] });
  return zones.flatMap(([label, members]) => {
    const possible = members.filter((name) => canHit(swarm, fault, name));
    const machines = possible.filter((name) => fault.targets.includes(name));
    const left = members.filter((name) => running.has(name) && !machines.includes(name));
    const isLost =
      by === undefined
        ? machines.length > 1 && left.length === 0
        : machines.length > 0 && !left.some((name) => allowed.has(name) && possible.includes(name));
    return isLost ? { label, machines, start, ...(left.length > 0 && { isPart: true }) } : [];
  });
}

/** Leaves out the machines that the injection has not changed after all, such as a node that was drained already. */
export function limitedTo(changed: readonly string[], zone: LostZone): readonly LostZone[] {
  const machines = zone.machines.filter((name) => changed.includes(name));
  if (machines.length === zone.machines.length) return [zone];
  return machines.length === 0 ? [] : [{ ...zone, machines, isPart: true }];
}

/**
 * Splits the targets of a fault into zones that do not overlap, and the other machines.
 * @param lost the zones of all faults of the run. Shrinking may have moved the fault, so the nearest in time count
 */
export function splitTargets(
  { targets, start }: Pick<ScheduledFault, 'targets' | 'start'>,
  lost: readonly LostZone[],
): { readonly zones: readonly LostZone[]; readonly others: readonly string[] } {
  const distance = (zone: LostZone): number => Math.abs(zone.start - start);
  const zones: LostZone[] = [];
  let others = targets;
  for (const zone of lost.toSorted(
    (one, other) => distance(one) - distance(other) || other.machines.length - one.machines.length,
  )) {
    if (!zone.machines.every((name) => others.includes(name))) continue;
    zones.push(zone);
    others = others.filter((name) => !zone.machines.includes(name));
  }
  return { zones, others };
}

/** Rewrites a schedule such as `crash worker1,worker2 at 0s` as `crash zone=a at 0s`. */
export function withZoneLabels(faults: string, lost: readonly LostZone[]): string {
  // These characters separate the parts of a schedule, so a zone with such a label keeps its machines.
  const writable = lost.filter(({ label }) => !/[\s,;]/.test(label));
  if (writable.length === 0) return faults;
  const schedule = parseSchedule('a schedule', faults);
  const labelled = schedule.faults.map((fault) => {
    const { zones, others } = splitTargets(fault, writable);
    return { ...fault, targets: [...zones.map(({ label }) => label), ...others] };
  });
  return scheduleText({ ...schedule, faults: labelled });
}

/** The key `zones` of a result, which is absent if no zone was hit. */
export function zonesMember(zones: readonly LostZone[] = []): { readonly zones?: readonly LostZone[] } {
  return zones.length === 0 ? {} : { zones };
}
