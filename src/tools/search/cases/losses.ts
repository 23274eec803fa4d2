// Levels 1 and 2 of the fault search (../plan.ts): lists the losses to try. A loss is a set of machines that
// the options allow to fail together, and the manager that leads when they do.
//
// Two losses are equivalent if their machines have the same classes (../machine-classes.ts) and run the same
// number of tasks of each needed service, and both or neither include the leader. Only one of the two is run.
// For example, with two replicas on two of five workers, there are two distinct single workers (with a
// replica, without) instead of five, and three distinct pairs instead of ten. A loss has no equivalent if it
// matters where its replacement tasks land (../destinations.ts).

import { groupsOf } from '../../../lab/base/groups.ts';
import { selections } from '../../../lab/base/subsets.ts';
import { compareStrings } from '../../../lab/base/wording.ts';
import { type ScheduledFault, scheduleText } from '../../../lab/session/faults/schedule.ts';
import { registryHost } from '../../../simulation/cluster/shape.ts';
import { lasts } from '../../../simulation/faults/inject.ts';
import type { FaultKind } from '../../../simulation/faults/kinds.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import { type Arrangement, type Placement, tasksOn } from '../arrangement.ts';
import { firstTargets, maxPicksOf, mayFailTogether } from '../fault-targets.ts';
import { racesOfLoss } from '../harmful-sides.ts';
import { kindsOf } from '../random/rounds.ts';
import { leadersFor } from './failure-sets.ts';

export interface Loss {
  readonly machines: readonly string[];
  /** The manager that leads when they fail. */
  readonly leader: string | undefined;
}

export interface Losses {
  /** All distinct losses by size: index 0 has those of one machine, or of one value of the label `by`. */
  readonly bySize: readonly (readonly Loss[])[];
  /** Whether the options allow larger sets, which were left out because they would exceed `maxLosses`. */
  readonly isCut: boolean;
  /** Whether the options rule out some set of a size in `bySize`. */
  readonly isNarrowed: boolean;
}

/** The most distinct losses of more than one machine. This is enough for 8 machines and 3 services. */
const maxLosses = 200;

export function distinctLosses(arrangement: Arrangement): Losses {
  const { layout, options } = arrangement;
  const groups = equivalentUnits(arrangement);
  const bySize: (readonly Loss[])[] = [];
  let isNarrowed = false;
  let budget = maxLosses;
  for (let size = 1; size <= maxPicksOf(layout.machines.length, options); size++) {
    const losses: Loss[] = [];
    let hasGaps = false;
    for (const units of selections(groups, size)) {
      const allowed = lossesOf(arrangement, units.flat());
      hasGaps ||= allowed.length === 0;
      losses.push(...allowed);
      if (size > 1 && losses.length > budget) return { bySize, isCut: true, isNarrowed };
    }
    if (losses.length === 0) break;
    if (size > 1) budget -= losses.length;
    isNarrowed ||= hasGaps;
    bySize.push(losses);
  }
  return { bySize, isCut: false, isNarrowed };
}

/** The losses that an equivalent loss cannot replace: whole zones, and the sets that an obligation names. */
export function namedLosses(arrangement: Arrangement): readonly Loss[] {
  const { layout, options, obligations } = arrangement;
  const zones = options.by === undefined ? firstTargets(layout, options).groups : [];
  const together = obligations.flatMap(({ obligation, hosts }) =>
    obligation.kind === 'together' ? [hosts] : [],
  );
  return [
    // Zones bypass `lossesOf`, because a zone may have more machines than any other set is allowed.
    ...zones.flatMap((machines) => withEachLeader(arrangement, machines)),
    ...together.flatMap((machines) => lossesOf(arrangement, machines)),
  ];
}

/** The losses of these machines that the options allow, one for each choice of leader. */
export function lossesOf(arrangement: Arrangement, machines: readonly string[]): readonly Loss[] {
  const { layout, options } = arrangement;
  return withEachLeader(arrangement, machines).filter(({ leader }) =>
    mayFailTogether({ ...layout, leader }, options, machines),
  );
}

function withEachLeader({ leaders }: Arrangement, machines: readonly string[]): readonly Loss[] {
  const choices = leaders.length > 1 ? leadersFor(machines, leaders) : [leaders[0]];
  return choices.map((leader) => ({ machines, leader }));
}

export function hitsLeader({ machines, leader = '' }: Loss): boolean {
  return machines.includes(leader);
}

/** A key that is equal for equivalent losses, even in other placements and in swarms of different sizes. */
export function lossKey(placement: Placement, loss: Loss): string {
  const { rooms, layout, occupants } = placement;
  const isLost = (name: string): boolean => loss.machines.includes(name);
  const signatures = (names: readonly string[]): readonly string[] =>
    names.map((name) => signatureOf(placement, name)).sort(compareStrings);
  const managers = layout.machines.filter(({ role }) => role === 'manager');
  const destinations = destinationsAfter(placement, loss.machines);
  if (destinations.some(({ length }) => length > 1)) return JSON.stringify([placement.digest, loss]);
  return JSON.stringify([
    destinations,
    signatures(loss.machines),
    hitsLeader(loss),
    rooms.map((room) => room.every(isLost)),
    managers.filter(({ name }) => !isLost(name)).length >= majority(managers.length),
    // If tasks compete for room, the machines that survive decide whether the replacements fit.
    occupants.length > 0 ? signatures(layout.machines.map(({ name }) => name)) : [],
  ]);
}

/** For each need that loses a task, the kinds of surviving machine on which its replacement may land. */
function destinationsAfter({ needs }: Placement, lost: readonly string[]): readonly (readonly string[])[] {
  return needs
    .filter((need) => tasksOn(need, lost) > 0)
    .map(({ destinations = [] }) => [
      ...new Set([...destinations].flatMap(([machine, kind]) => (lost.includes(machine) ? [] : kind))),
    ]);
}

function signatureOf({ classes, needs, occupants }: Placement, machine: string): string {
  return `${classes.get(machine)} ${[...needs, ...occupants].map((need) => tasksOn(need, [machine]))}`;
}

/** Machines that always fail together: a single machine, or all machines with one value of the label `by`. */
type Unit = readonly string[];

export function unitsOf({ layout, options }: Arrangement): readonly Unit[] {
  if (options.by !== undefined) return firstTargets(layout, options).groups;
  return layout.machines.flatMap(({ name, isAlive }) => (isAlive ? [[name]] : []));
}

/** Groups interchangeable units. A machine that may be hit is never grouped with one that may not. */
function equivalentUnits(arrangement: Arrangement): readonly (readonly Unit[])[] {
  return groupsOf(unitsOf(arrangement), (unit) =>
    arrangement.options.by === undefined &&
    destinationsAfter(arrangement, unit).every(({ length }) => length < 2)
      ? [
          unit.map((name) => [
            signatureOf(arrangement, name),
            arrangement.needs.map(({ destinations }) => destinations?.get(name)),
          ]),
          lossesOf(arrangement, unit).length,
        ]
      : unit,
  );
}

/**
 * The steps that hand the leadership over, if necessary, and then inject the fault. From the fault on, nodes
 * lose every race in joining an overlay network, because real nodes lose some.
 * @param service for `kill`: the service whose container is killed
 */
export function lossSteps(
  { options, leaders, duration, hasOverlay }: Arrangement,
  { machines, leader }: Loss,
  kind: FaultKind,
  service?: string,
): readonly string[] {
  const fault = {
    kind,
    targets: machines,
    start: 0,
    ...(lasts(kind) && { duration }),
    ...(service && { service }),
  };
  // Take the registry down during a crash: a running task does not need it, but a replacement task does.
  const takesRegistry = kind === 'crash' && kindsOf(options).includes('registry');
  const outage: ScheduledFault = { kind: 'registry', targets: [registryHost], start: 0, duration };
  const faults = takesRegistry ? [outage, fault] : [fault];
  return [
    ...(leader === leaders[0] ? [] : [`lead ${leader}`]),
    scheduleText({ faults, races: racesOfLoss({ hasOverlay }) }),
  ];
}
