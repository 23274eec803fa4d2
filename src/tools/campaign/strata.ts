// Stratifies the seeds of a campaign. The number of a seed picks its first faults from a fixed list: the long loss
// of each machine and zone, then each other kind of fault on the leader and on each class of machines. So a single
// point of failure is found by construction, while seeds stay independent of each other.

import { byDescending } from '../../lab/base/order.ts';
import type { Session } from '../../lab/session/session.ts';
import { layoutOf } from '../../lab/setup/layout.ts';
import { registryHost } from '../../simulation/cluster/shape.ts';
import type { FaultKind } from '../../simulation/faults/kinds.ts';
import type { FaultOptions } from './fault-options.ts';
import {
  type FaultPick,
  type FaultWindow,
  kindsOf,
  maxLength,
  maxMoment,
  type Round,
  startOf,
} from './fault-rounds.ts';
import { firstTargets, servicesUnderTest, taskCounts } from './fault-targets.ts';
import { machineClasses } from './machine-classes.ts';

/** In a larger swarm, one machine of each class is lost. */
const maxListedMachines = 50;
/** The list starts again after this many seeds, or a multiple. At least half of all seeds are purely random. */
const period = 100;
const numberedSeed = /^[1-9]\d{0,14}$/;

/** A running task does not need the registry. One that has to move does. */
const registryOutage = pick('registry', () => [registryHost]);

/** Chooses the machines of a fault when it starts, because tasks and the leader move. */
type Target = () => readonly string[];

/**
 * One entry of the list: the rounds that replace the first ones of a seed.
 * @param earliest the moment of the seed's earliest random round
 */
type Stratum = (earliest: number) => readonly Round[];

/** What the faults of a campaign may hit. */
interface Candidates {
  readonly session: Session;
  readonly machines: readonly string[];
  /** The machines of each zone, or of each value of `--by`. */
  readonly groups: readonly (readonly string[])[];
  /** `machines`, divided into those that are interchangeable. */
  readonly classes: readonly (readonly string[])[];
  /** The services under test. */
  readonly services: readonly string[];
}

/** The rounds of a seed. One that is not a number keeps its `randomRounds`. */
export function stratified(
  seed: string,
  randomRounds: readonly Round[],
  session: Session,
  options: FaultOptions,
  window: FaultWindow,
): readonly Round[] {
  if (!numberedSeed.test(seed)) return randomRounds;
  const strata = strataOf(candidatesOf(session, options), kindsOf(options));
  const cycleLength = period * Math.ceil((2 * strata.length) / period);
  const stratum = strata[(Number(seed) - 1) % cycleLength];
  // The rest of each cycle is purely random.
  if (stratum === undefined) return randomRounds;

  const [earliest] = randomRounds.toSorted((one, other) => startOf(one, window) - startOf(other, window));
  const first = stratum(earliest?.moment ?? 0).slice(0, options.rounds);
  return [...first, ...randomRounds.slice(first.length)];
}

function candidatesOf(session: Session, options: FaultOptions): Candidates {
  const { singles: machines, groups } = firstTargets(layoutOf(session.swarm), options);
  const classes = machineClasses(session.swarm)
    .map((members) => members.filter((name) => machines.includes(name)))
    .filter((members) => members.length > 0);
  return { session, machines, groups, classes, services: servicesUnderTest(session) };
}

function strataOf(candidates: Candidates, kinds: readonly FaultKind[]): readonly Stratum[] {
  const mayCrash = kinds.includes('crash');
  const otherKinds = [...new Set(kinds)].filter((kind) => kind !== 'crash');
  return [
    ...(mayCrash ? crashStrata(candidates) : []),
    ...otherKinds.flatMap((kind) => strataOfKind(kind, candidates, mayCrash)),
  ];
}

/**
 * Each begins with the loss of one machine or group, and ends with the loss of a machine that runs a service. The
 * first alone would not do: each seed places the tasks differently, so it could miss a task every time.
 */
function crashStrata(candidates: Candidates): readonly Stratum[] {
  const fixed = [...eachMachine(candidates), ...eachGroup(candidates)];
  const hosts = serviceHosts(candidates);
  const serviceCount = hosts.length === 0 ? 0 : Math.min(candidates.services.length, maxListedMachines);
  return Array.from({ length: Math.max(fixed.length, serviceCount) }, (_, i) => {
    const [first, last] = [fixed[i], hosts[i % hosts.length]];
    const rounds: Round[] = [];
    if (first !== undefined) rounds.push(round(0, pick('crash', first)));
    if (last !== undefined) rounds.push(round(maxMoment, pick('crash', last)));
    return () => rounds;
  });
}

function strataOfKind(kind: FaultKind, candidates: Candidates, mayCrash: boolean): readonly Stratum[] {
  const { session, machines, groups, services } = candidates;
  if (kind === 'kill') {
    const all = [...machines, ...groups.flat()];
    return services.map((service) => oneRound({ ...pick(kind, busiest(session, all, [service])), service }));
  }
  if (kind !== 'registry') return representatives(candidates).map((target) => oneRound(pick(kind, target)));
  if (!mayCrash) return [oneRound(registryOutage)];
  return representatives(candidates).map((target) => oneRound(registryOutage, pick('crash', target)));
}

function oneRound(...picks: readonly FaultPick[]): Stratum {
  return (earliest) => [round(earliest, ...picks)];
}

/** The leader and the busiest machine of each class, or the groups if no single machine may be hit. */
function representatives(candidates: Candidates): readonly Target[] {
  const { session, machines, classes, services } = candidates;
  if (machines.length === 0) return eachGroup(candidates);
  const leader: Target = () => machines.filter((name) => name === session.swarm.leader());
  const ofClasses = classes.map((members) => busiest(session, members, services));
  return leader().length > 0 ? [leader, ...ofClasses] : ofClasses;
}

/** One machine of each class comes first, so that a short campaign covers all classes. */
function eachMachine(candidates: Candidates): readonly Target[] {
  const { machines, classes } = candidates;
  if (machines.length > maxListedMachines) return representatives(candidates);
  const firstOfEachClass = classes.flatMap((members) => members.slice(0, 1));
  return [...new Set([...firstOfEachClass, ...machines])].map((name) => () => [name]);
}

function eachGroup({ groups }: Candidates): readonly Target[] {
  return groups.map((members) => () => members);
}

/** Two targets for each service: first one that prefers the leader, then its busiest machine. */
function serviceHosts({ session, machines, services }: Candidates): readonly Target[] {
  if (machines.length === 0) return [];
  return [
    ...services.map((service) => leaderOrBusiest(session, machines, service)),
    ...services.map((service) => busiest(session, machines, [service])),
  ];
}

/** The machine that runs the most tasks of these services. Of equal ones, a follower goes before the leader. */
function busiest(session: Session, machines: readonly string[], services: readonly string[]): Target {
  return () => {
    const counts = taskCounts(session, services);
    const leader = session.swarm.leader();
    const byRank = byDescending<string>(
      (name) => counts.get(name) ?? 0,
      (name) => name !== leader,
    );
    return machines.toSorted(byRank).slice(0, 1);
  };
}

/** A task is replaced most slowly if it is lost with the leader. */
function leaderOrBusiest(session: Session, machines: readonly string[], service: string): Target {
  return () => {
    const leader = session.swarm.leader() ?? '';
    const isHost = machines.includes(leader) && taskCounts(session, [service]).has(leader);
    return isHost ? [leader] : busiest(session, machines, [service])();
  };
}

/** A fault on these machines, for longer than every limit. */
export function longFault(
  kind: FaultKind,
  machines: readonly string[],
  service: string | undefined,
  options: FaultOptions,
): Round {
  const fault = { ...pick(kind, () => machines), ...(service !== undefined && { service }) };
  const takesRegistry = kind === 'crash' && kindsOf(options).includes('registry');
  return takesRegistry ? round(0, registryOutage, fault) : round(0, fault);
}

/** With `machines`, the fields that aim a random fault have no effect. */
function pick(kind: FaultKind, machines: Target): FaultPick {
  return { kind, machines, aim: 'service', index: 0, gap: 0 };
}

function round(moment: number, ...picks: readonly FaultPick[]): Round {
  return { picks, length: maxLength, moment };
}
