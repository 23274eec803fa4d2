// Replays the counterexamples that earlier campaigns have saved, adapted to changes in the workload. If a
// fault hit the machine of db and db runs elsewhere today, the fault hits db's new machine. If it hit a zone,
// it hits the machines that are in that zone today. If the time limit of the violated property has been raised
// by 20 s, the faults last 20 s longer.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { runningContainersOn } from '../../lab/observe/running.ts';
import { conditionOf, type Property } from '../../lab/properties/conditions/condition.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { servicesBehind } from '../../lab/properties/dependencies.ts';
import { limitOf } from '../../lab/properties/stated-property.ts';
import { type FaultSource, withRaces } from '../../lab/session/faults/injector.ts';
import { parseSchedule, type ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { type LostZone, withZoneLabels } from '../../lab/session/faults/zones.ts';
import { harmlessExcept } from '../../lab/session/races.ts';
import type { Session } from '../../lab/session/session.ts';
import {
  type FaultScope,
  labelKeyOf,
  layoutOf,
  machinesInScope,
  matchingMachines,
  zonesOf,
} from '../../lab/setup/layout.ts';
import { settingName } from '../../lab/setup/settings.ts';
import { registryHost } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { attempt } from '../../simulation/model/failure.ts';
import { type SavedRace, savedRaces } from '../../simulation/model/races.ts';
import { plainSeed } from '../../simulation/sim/seed.ts';
import type { CheckedRun, TestDefinition } from '../run/check-test.ts';
import { withSet } from '../run/settings.ts';
import type { SideTaken } from '../sweep/outcome.ts';
import { type RunIdentity, runName } from '../sweep/run-name.ts';
import { type SeedOutcome, seedOutcome } from './outcome.ts';

/** `targets` and `spare` limit the machines that the faults hit. They are saved only if labels chose the machines. */
export interface SavedCounterexample extends RunIdentity, Pick<FaultScope, 'targets' | 'spare'> {
  /** The property that was violated. A replay is evaluated against the current campaign's properties. */
  readonly property: string;
  /**
   * For each machine or zone that the faults hit, a service that ran there and that the property depends on.
   */
  readonly hit?: Readonly<Record<string, string>>;
  /** The races whose harmful side the run took. A replay takes the harmless side of the other `savedRaces`. */
  readonly races?: readonly SavedRace[];
  /** The `--set` values of the test that found the counterexample. */
  readonly set?: readonly string[];
  /** With `workers`, the size of the swarm that `plans` has generated. */
  readonly managers?: number;
  readonly workers?: number;
}

/** The `--set` values of a counterexample that the test lacks. The test's own value wins, because it may be a fix. */
export function lackingSettings(
  { set = [] }: Pick<SavedCounterexample, 'set'>,
  own: readonly string[] = [],
): readonly string[] {
  return set.filter((text) => !own.map(settingName).includes(settingName(text)));
}

/** The test in which a counterexample is replayed. */
export function subjectOfSaved(
  subject: TestDefinition,
  saved: Pick<SavedCounterexample, 'set'>,
): TestDefinition {
  const { workload } = subject;
  return { ...subject, workload: withSet(workload, lackingSettings(saved, workload.setup.set)) };
}

/** For each machine that the faults of a run have hit, a service there that the property depends on. */
export function servicesHit({ run, hits }: CheckedRun, property: string): Readonly<Record<string, string>> {
  const condition = propertyOf(property)?.condition;
  const services = (condition && servicesBehind(condition, run.session.swarm)) ?? [];
  return Object.fromEntries(
    [...hits.services].flatMap(([machine, hosted]) => {
      // Prefer the last service of a route, such as its database: it is the likeliest to run nowhere else.
      const service = services.findLast((name) => hosted.has(name));
      return service === undefined ? [] : [[machine, service]];
    }),
  );
}

/** Builds the `races` member of a saved counterexample from the sides of races that its run took. */
export function harmfulRaces(sides: readonly SideTaken[]): Pick<SavedCounterexample, 'races'> {
  const races = savedRaces.filter((name) =>
    sides.some((side) => side.name === name && (side.isHarmful || side.isIncidental)),
  );
  return races.length > 0 ? { races } : {};
}

/**
 * Adds the selectors that chose the machines of a counterexample, so that its replays follow changed labels.
 * @param lost the zones that its run has hit
 */
export function withSelectors(
  saved: SavedCounterexample,
  lost: readonly LostZone[],
  { by, targets, spare }: FaultScope = {},
): SavedCounterexample {
  if (by === undefined && ![...(targets ?? []), ...(spare ?? [])].some(isLabel)) return saved;
  const { hit: _, ...rest } = saved;
  const { faults, hit } = withZones(saved, by === undefined ? [] : lost);
  return {
    ...rest,
    faults,
    ...(Object.keys(hit).length > 0 && { hit }),
    ...(targets && { targets }),
    ...(spare && { spare }),
  };
}

type AimedFaults = Pick<SavedCounterexample, 'faults' | 'hit'>;

/** Replaces the machines of each lost zone with the zone's label, both in `faults` and in `hit`. */
function withZones(
  { faults: given, hit: byMachine = {} }: AimedFaults,
  lost: readonly LostZone[],
): Required<AimedFaults> {
  const faults = withZoneLabels(given, lost);
  const hit = parseSchedule('a counterexample', faults)
    .faults.flatMap((fault) => fault.targets)
    .flatMap((target) => {
      const machines = lost.find(({ label }) => label === target)?.machines ?? [target];
      const services = new Set(machines.flatMap((name) => byMachine[name] ?? []));
      // A zone cannot follow several services, which may move to different zones.
      return services.size === 1 ? Array.from(services, (service) => [target, service] as const) : [];
    });
  return { faults, hit: Object.fromEntries(hit) };
}

/** The fault source that replays a saved counterexample. */
export function fromSaved(saved: SavedCounterexample): FaultSource {
  const { races = [], requestFaults: _, ...schedule } = parseSchedule('a saved counterexample', saved.faults);
  const harmless = harmlessExcept(saved.races ?? []).filter(({ name }) =>
    races.every((set) => set.name !== name),
  );
  const savedProperty = propertyOf(saved.property);
  return withRaces([...harmless, ...races], function* (injector, session) {
    const retarget = targetMapper(session, saved, schedule.faults);
    const extraTime = savedProperty === undefined ? 0 : raiseOfLimit(savedProperty, session);
    const planned = schedule.faults.map((fault) => ({
      ...fault,
      targets: () => [...new Set(fault.targets.flatMap(retarget))],
      ...(fault.duration !== undefined && { duration: fault.duration + extraTime }),
    }));
    yield* injector.play(planned, schedule.leaders);
    yield* injector.waitUntil(schedule.until ?? 0);
  });
}

/**
 * The outcome of a replay. A replay that passes is *stale* if some of its faults changed nothing, if one of
 * its labels matches no machine, or if no fault hit a machine that the property depends on (the property was not
 * `exposed`).
 */
export function savedOutcome(saved: SavedCounterexample, checked: CheckedRun): SeedOutcome {
  const schedule = parseSchedule('a saved counterexample', saved.faults);
  const savedProperty = propertyOf(saved.property);
  const outcome = { ...seedOutcome(plainSeed(saved.seed), checked), run: runName(saved) };
  const matching = outcome.properties.filter((each) => isSameClaim(propertyOf(each.property), savedProperty));
  // Use all properties if the saved property no longer exists, as when its service was renamed.
  const judged = matching.length === 0 && savedProperty !== undefined ? outcome.properties : matching;
  const hasIneffectiveFault = checked.run.session.faults.schedule.faults.length < schedule.faults.length;
  const isUnexposed =
    schedule.faults.length > 0 && judged.length > 0 && judged.every(({ exposure }) => exposure !== 'exposed');
  const unmatched = [...checked.run.session.faults.unmatchedSelectors];
  if (!outcome.passed || !(hasIneffectiveFault || isUnexposed || unmatched.length > 0)) return outcome;
  return { ...outcome, isStale: true, ...(unmatched.length > 0 && { unmatched }) };
}

/**
 * Returns a function that maps a saved target, such as a machine or `zone=a`, to the machines to hit in this run.
 * Those are another machine or zone if the service in `hit` has moved there, and no machine if the saved one is
 * gone and nothing replaces it. A machine is chosen when its first fault starts, and then kept.
 */
function targetMapper(
  { swarm, faults: { unmatchedSelectors } }: Session,
  saved: SavedCounterexample,
  faults: readonly ScheduledFault[],
): (target: string) => readonly string[] {
  const hit = new Map(Object.entries(saved.hit ?? {}));
  const chosen = new Map<string, string>();
  return (target) => {
    if (target === registryHost) return [target];
    const layout = layoutOf(swarm);
    const allowed = machinesInScope(layout, saved);
    const machinesOf = (selector: string): readonly string[] =>
      matchingMachines(layout, selector).flatMap((machine) =>
        allowed.includes(machine) ? machine.name : [],
      );
    const unmatched = [target, ...(saved.targets ?? []), ...(saved.spare ?? [])].filter(
      (selector) => isLabel(selector) && matchingMachines(layout, selector).length === 0,
    );
    for (const selector of unmatched) unmatchedSelectors.add(selector);
    if (unmatched.includes(target)) return [];

    const [service, key] = [hit.get(target), labelKeyOf(target)];
    const peers =
      key === undefined
        ? layout.machines.map(({ name }) => name)
        : zonesOf({ ...layout, domains: [key] }).map(([label]) => label);
    const taken = [...chosen.values(), ...faults.flatMap(({ targets }) => targets)];
    const hasService = (selector: string): boolean =>
      service !== undefined && machinesOf(selector).some((name) => runsOn(swarm, name, service));
    const candidates = [target, ...peers.filter((peer) => !taken.includes(peer))];
    const choice = chosen.get(target) ?? candidates.find(hasService) ?? target;
    chosen.set(target, choice);
    const machines = machinesOf(choice);
    if (machines.length === 0 && isLabel(choice)) unmatchedSelectors.add(choice);
    return machines;
  };
}

function isLabel(selector: string): boolean {
  return labelKeyOf(selector) !== undefined;
}

/** By how much the limit of a property has grown since it was saved, in microseconds. */
function raiseOfLimit(savedProperty: Property, { properties, swarm: { machines } }: Session): number {
  const limits = properties.inForce.flatMap(({ property }) => {
    const condition = conditionOf(property);
    const current = condition && { ...property, condition };
    return current && isSameClaim(current, savedProperty) ? limitOf(current, machines) : [];
  });
  return limits.length === 0 ? 0 : Math.max(0, Math.min(...limits) - limitOf(savedProperty, machines));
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
  return attempt(ScenarioFailure, () => parseProperty(text));
}
