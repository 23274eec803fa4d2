// Replays the counterexamples that earlier campaigns have saved, adapted to changes in the workload. If a
// fault hit the machine of db and db runs elsewhere today, the fault hits db's new machine. If the time limit
// of the violated property has been raised by 20 s, the faults last 20 s longer.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { runningContainersOn } from '../../lab/observe/running.ts';
import { conditionOf, type Property } from '../../lab/properties/conditions/condition.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { servicesBehind } from '../../lab/properties/dependencies.ts';
import { limitOf } from '../../lab/properties/properties.ts';
import { type FaultSource, withRaces } from '../../lab/session/faults/injector.ts';
import { parseSchedule, type ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { harmlessExcept } from '../../lab/session/races.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { equalData } from '../../simulation/model/equal.ts';
import type { UpdateRace } from '../../simulation/model/races.ts';
import type { CheckedRun } from '../run/check-test.ts';
import { type RunIdentity, runName } from '../sweep/run-name.ts';
import { type SeedOutcome, seedOutcome } from './outcome.ts';

export interface SavedCounterexample extends RunIdentity {
  /** The property that was violated. A replay is evaluated against the current campaign's properties. */
  readonly property: string;
  /**
   * For each machine that the faults hit, a service that ran there and that the property depends on. Release
   * 0.5.0 did not save this.
   */
  readonly hit?: Readonly<Record<string, string>>;
  /** The races of updates whose harmful side the run took. A replay takes the harmless side of the others. */
  readonly races?: readonly UpdateRace[];
  /** With `workers`, the size of the swarm that `plans` has generated. */
  readonly managers?: number;
  readonly workers?: number;
}

/** Records in `hit`, for each machine that a fault hits, a service there that the property depends on. */
export function noteHits(session: Session, property: string, hit: Map<string, string>): void {
  const condition = propertyOf(property)?.condition;
  session.faults.beforeFault = ({ targets }) => {
    const services = (condition && servicesBehind(condition, session.swarm)) ?? [];
    for (const machine of targets) {
      // Prefer the last service of a route, such as its database: it is the likeliest to run nowhere else.
      const service = services.findLast((name) => runsOn(session.swarm, machine, name));
      if (service !== undefined && !hit.has(machine)) hit.set(machine, service);
    }
  };
}

/** The fault source that replays a saved counterexample. */
export function fromSaved(saved: SavedCounterexample): FaultSource {
  const schedule = parseSchedule('a saved counterexample', saved.faults);
  const savedProperty = propertyOf(saved.property);
  const { races = [] } = schedule;
  const harmless = harmlessExcept(saved.races ?? []).filter(({ name }) =>
    races.every((set) => set.name !== name),
  );
  return withRaces([...harmless, ...races], function* (injector, session) {
    const retarget = targetMapper(session.swarm, new Map(Object.entries(saved.hit ?? {})), schedule.faults);
    const extraTime = savedProperty === undefined ? 0 : raiseOfLimit(savedProperty, session);
    const planned = schedule.faults.map((fault) => ({
      ...fault,
      targets: () => fault.targets.flatMap(retarget),
      ...(fault.duration !== undefined && { duration: fault.duration + extraTime }),
    }));
    yield* injector.play(planned, schedule.leaders);
    yield* injector.waitUntil(schedule.until ?? 0);
  });
}

/**
 * The outcome of a replay. A replay that passes is *stale* if some of its faults changed nothing, or if none
 * hit a machine that the property depends on (the property was not `exposed`).
 */
export function savedOutcome(saved: SavedCounterexample, checked: CheckedRun): SeedOutcome {
  const schedule = parseSchedule('a saved counterexample', saved.faults);
  const savedProperty = propertyOf(saved.property);
  const outcome = { ...seedOutcome(saved.seed, checked), run: runName(saved) };
  const matching = outcome.properties.filter((each) => isSameClaim(propertyOf(each.property), savedProperty));
  // Use all properties if the saved property no longer exists, as when its service was renamed.
  const judged = matching.length === 0 && savedProperty !== undefined ? outcome.properties : matching;
  const hasIneffectiveFault = checked.run.session.faults.schedule.faults.length < schedule.faults.length;
  const isUnexposed =
    schedule.faults.length > 0 && judged.length > 0 && judged.every(({ exposure }) => exposure !== 'exposed');
  return { ...outcome, ...(outcome.passed && (hasIneffectiveFault || isUnexposed) && { isStale: true }) };
}

/**
 * Returns a function that maps a saved machine name to the machine to hit in this run. That is another
 * machine if the service in `hit` has moved there, and no machine if the saved one is gone and nothing
 * replaces it. The choice is made when the machine's first fault starts, and then kept.
 */
function targetMapper(
  swarm: Swarm,
  hit: ReadonlyMap<string, string>,
  faults: readonly ScheduledFault[],
): (saved: string) => readonly string[] {
  const chosen = new Map<string, readonly string[]>();
  const choose = (saved: string): readonly string[] => {
    const service = hit.get(saved);
    const taken = [...chosen.values(), ...faults.map(({ targets }) => targets)].flat();
    const candidates = [saved, ...swarm.machines.flatMap(({ name }) => (taken.includes(name) ? [] : name))];
    const known = candidates.filter((name) => swarm.world.hostNames().includes(name));
    const host = known.find((name) => service !== undefined && runsOn(swarm, name, service));
    return known.filter((name) => name === (host ?? saved));
  };
  return (saved) => {
    const machines = chosen.get(saved) ?? choose(saved);
    chosen.set(saved, machines);
    return machines;
  };
}

/** By how much the limit of a property has grown since it was saved, in microseconds. */
function raiseOfLimit(savedProperty: Property, { properties }: Session): number {
  const limits = properties.inForce.flatMap(({ property }) => {
    const condition = conditionOf(property);
    const current = condition && { ...property, condition };
    return current && isSameClaim(current, savedProperty) ? limitOf(current) : [];
  });
  return limits.length === 0 ? 0 : Math.max(0, Math.min(...limits) - limitOf(savedProperty));
}

/** Whether two properties are the same apart from their time limits. */
function isSameClaim(one: Property | undefined, other: Property | undefined): boolean {
  return one !== undefined && one.operator === other?.operator && equalData(one.condition, other.condition);
}

function runsOn({ world }: Swarm, machine: string, service: string): boolean {
  return runningContainersOn(world, machine).some(({ task }) => task.serviceAnnotations.name === service);
}

/** Undefined for a failure of the workload, and for a condition in TypeScript. */
function propertyOf(text: string): Property | undefined {
  try {
    return parseProperty(text);
  } catch (error) {
    if (error instanceof ScenarioFailure) return undefined;
    throw error;
  }
}
