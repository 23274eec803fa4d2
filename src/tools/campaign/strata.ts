// Stratifies the seeds of a campaign. The number of a seed picks its first faults from a fixed list: the long loss
// of each machine and zone, then each other kind of fault on the leader and on each class of machines. So a single
// point of failure is found by construction, while seeds stay independent of each other.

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

/** A running task does not need the registry. One that has to move does. */
const registryOutage = pick('registry', () => [registryHost]);

/** The machines of a fault, chosen when it starts. */
type Aim = () => readonly string[];

/** The rounds that take the place of a seed's first ones. They are given the earliest moment, so that they come first. */
type Stratum = (moment: number) => readonly Round[];

/** @param rounds the random ones of the seed */
export function stratified(
  seed: string,
  rounds: readonly Round[],
  session: Session,
  options: FaultOptions,
  window: FaultWindow,
): readonly Round[] {
  if (!/^[1-9]\d{0,14}$/.test(seed)) return rounds;
  const strata = strataOf(session, options);
  const stratum = strata[(Number(seed) - 1) % (period * Math.ceil((2 * strata.length) / period))];
  const [earliest] = rounds.toSorted((one, other) => startOf(one, window) - startOf(other, window));
  const first = stratum?.(earliest?.moment ?? 0).slice(0, options.rounds) ?? [];
  return [...first, ...rounds.slice(first.length)];
}

function strataOf(session: Session, options: FaultOptions): readonly Stratum[] {
  const { swarm } = session;
  const { singles, groups } = firstTargets(layoutOf(swarm), options);
  const classes = machineClasses(swarm)
    .map((members) => members.filter((name) => singles.includes(name)))
    .filter(({ length }) => length > 0);
  const ofClasses = classes.map((members) => busiest(session, members, servicesUnderTest(session)));
  const ofGroups = groups.map((members) => () => members);
  const leader: Aim = () => singles.filter((name) => name === swarm.leader());
  const aims = singles.length === 0 ? ofGroups : [...(leader().length > 0 ? [leader] : []), ...ofClasses];
  const kinds = [...new Set(kindsOf(options))];
  const others = kinds.filter((kind) => kind !== 'crash').flatMap((kind) => strataOfKind(kind, aims));
  if (!kinds.includes('crash')) return others;
  const firsts = classes.flatMap((members) => members.slice(0, 1));
  const ofMachines =
    singles.length > maxListedMachines
      ? aims
      : [...new Set([...firsts, ...singles])].map((name) => () => [name]);
  // Each seed places the tasks differently, so losing each machine in one of them can miss a task every time.
  const services = singles.length === 0 ? [] : servicesUnderTest(session);
  const ofServices = [
    ...services.map((service) => leaderOrBusiest(session, singles, service)),
    ...services.map((service) => busiest(session, singles, [service])),
  ];
  const lost = [...ofMachines, ...ofGroups];
  const length = Math.max(lost.length, Math.min(services.length, maxListedMachines));
  const losses = Array.from({ length }, (_, i): Stratum => {
    const [machine, host] = [lost[i], ofServices[i % ofServices.length]];
    return () => [
      ...(machine ? [round(0, pick('crash', machine))] : []),
      ...(host ? [round(maxMoment, pick('crash', host))] : []),
    ];
  });
  return [...losses, ...others];

  function strataOfKind(kind: FaultKind, each: readonly Aim[]): readonly Stratum[] {
    const single =
      (...picks: readonly FaultPick[]): Stratum =>
      (moment) => [round(moment, ...picks)];
    if (kind === 'kill')
      return servicesUnderTest(session).map((service) =>
        single({ ...pick(kind, busiest(session, [...singles, ...groups.flat()], [service])), service }),
      );
    if (kind !== 'registry') return each.map((aim) => single(pick(kind, aim)));
    if (!kinds.includes('crash')) return [single(registryOutage)];
    return each.map((aim) => single(registryOutage, pick('crash', aim)));
  }
}

/** The machine that runs the most tasks of these services. Of equal ones, a follower goes before the leader. */
function busiest(session: Session, machines: readonly string[], services: readonly string[]): Aim {
  return () => {
    const counts = taskCounts(session, services);
    const leader = session.swarm.leader();
    const weight = (name: string): number => 2 * (counts.get(name) ?? 0) + Number(name !== leader);
    return machines.toSorted((one, other) => weight(other) - weight(one)).slice(0, 1);
  };
}

/** A task is replaced most slowly if it is lost with the leader. */
function leaderOrBusiest(session: Session, machines: readonly string[], service: string): Aim {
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

function pick(kind: FaultKind, machines: Aim): FaultPick {
  return { kind, machines, aim: 'service', index: 0, gap: 0 };
}

function round(moment: number, ...picks: readonly FaultPick[]): Round {
  return { picks, length: maxLength, moment };
}
