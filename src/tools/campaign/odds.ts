// Repeats a failed run with other seeds, to tell a rare timing from a certain failure. Its *odds* are how many of those
// seeds fail with the same cause. Another seed places the tasks elsewhere, so each rerun moves the faults to machines
// with the same roles and tasks, which is called the same *situation* (situation.ts).

import { compareStrings } from '../../lab/base/wording.ts';
import { withNeeds } from '../../lab/observe/addresses.ts';
import { causeKeyOf } from '../../lab/observe/cause/outage-causes.ts';
import { serviceOf } from '../../lab/properties/conditions/condition.ts';
import { isSameFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import {
  endOf,
  type FaultSchedule,
  type ScheduledFault,
  scheduleText,
} from '../../lab/session/faults/schedule.ts';
import { second } from '../../simulation/model/duration.ts';
import { races } from '../../simulation/model/races.ts';
import { type CheckedFailure, causeOfFailure, type Odds, type RunFailure } from '../diagnosis/diagnose.ts';
import { type OutageLength, wholeOutage } from '../diagnosis/outage.ts';
import { checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { optionalStep } from '../run/optional-step.ts';
import { seedsOtherThan } from '../run/other-seeds.ts';
import { skippedSteps } from '../run/report-steps.ts';
import { canRepeat, reportBudgetOf, rerunLimitsOf } from '../run/rerun-limits.ts';
import { openOutageOf } from '../run/violation-causes.ts';
import { beginStep, type MayContinue } from './counterexample.ts';
import { Aim, type Hit, lastRound, type Placement, placementOf, situationOf } from './situation.ts';

/** How many seeds may be tried in order to find `maxSeeds` seeds that have the same situation. */
const maxTriedSeeds = 100;
const maxSeeds = 20;
/** If this many seeds all fail, no more are tried. */
const certainSeeds = 10;
/**
 * The placement of tasks is read this long after a fault's start, in a run without that fault. A fault often comes
 * together with a command, and an update needs a moment to choose which task it stops, and where the new task runs.
 */
const lookahead = second;

/** Whether the counted seeds are enough for the odds. */
export function isEnough(seeds: number, failed: number): boolean {
  return seeds === maxSeeds || (seeds === certainSeeds && failed === seeds);
}

interface Rerun {
  /** The seed that the run really used. A recorded workload ignores the requested seed. */
  readonly seed: string;
  /** `skipped`: the seed does not have the situation, or its run was stopped before it could fail or pass. */
  readonly outcome: 'same failure' | 'other failure' | 'passed' | 'skipped';
  /** Whether a fault hit other machines than in the original. */
  readonly hasMoved?: boolean;
}

/** Runs a failed test with other schedules and seeds, and caches the results. */
export class Reruns {
  readonly #subject: TestDefinition;
  #original: CheckedFailure;
  readonly #seed: string;
  readonly #services: readonly string[];
  readonly #reruns = new Map<string, Rerun>();
  readonly #placements = new Map<string, Placement>();
  /** The seeds to try, in order. */
  readonly seeds: readonly string[];

  constructor(subject: TestDefinition, original: CheckedFailure) {
    this.#subject = {
      ...subject,
      ...rerunLimitsOf(original.checked),
      // Keep going after another failure, which could otherwise hide this one.
      keepsGoing: true,
    };
    this.#original = original;
    this.#seed = original.checked.run.session.beginning.seed;
    this.#services = servicesThatMatter(original);
    this.seeds = subject[skippedSteps]?.includes('odds') ? [] : seedsOtherThan(this.#seed, maxTriedSeeds);
  }

  /** @param schedule the faults for the original seed, which are moved to the equivalent machines of `seed` */
  async run(schedule: FaultSchedule, seed: string): Promise<Rerun> {
    const key = cacheKey(schedule, seed);
    const rerun = this.#reruns.get(key) ?? (await this.#simulate(schedule, seed));
    this.#reruns.set(key, rerun);
    return rerun;
  }

  async fails(schedule: FaultSchedule, seed: string): Promise<boolean> {
    return (await this.run(schedule, seed)).outcome === 'same failure';
  }

  /** The seeds whose reruns so far have failed in the same way. */
  knownToFail(schedule: FaultSchedule): readonly string[] {
    return this.seeds.filter(
      (seed) => this.#reruns.get(cacheKey(schedule, seed))?.outcome === 'same failure',
    );
  }

  /** Counts the other seeds that fail in the same way. Undefined if none counts, as for a recorded workload. */
  async odds(schedule: FaultSchedule, mayContinue: MayContinue): Promise<Odds | undefined> {
    const mayTry = beginStep(reportBudgetOf(this.#original.checked), mayContinue);
    const reruns: Rerun[] = [];
    const countOf = (outcome: Rerun['outcome']) => reruns.filter((each) => each.outcome === outcome).length;
    for (const seed of this.seeds) {
      if (!this.#reruns.has(cacheKey(schedule, seed)) && !(await mayTry())) break;
      const rerun = await this.run(schedule, seed);
      if (rerun.seed !== seed) break;
      if (rerun.outcome !== 'skipped') reruns.push(rerun);
      if (isEnough(reruns.length, countOf('same failure'))) break;
    }
    if (reruns.length === 0) return undefined;
    const hits: Hit[] = [];
    for (const { start, targets } of lastRound(schedule.faults)) {
      const further = targets.filter((name) => hits.every(([, earlier]) => !earlier.includes(name)));
      hits.push([await this.#placement(schedule, this.#seed, start), further]);
    }
    const situation = situationOf(...hits);
    const services = new Set(situation.tasks.flatMap(({ service, count }) => (count > 0 ? service : [])));
    const failedOtherwise = countOf('other failure');
    return {
      failed: countOf('same failure'),
      seeds: reruns.length,
      ...(failedOtherwise > 0 && { failedOtherwise }),
      ...(situation.machines.length > 0 && { situation }),
      ...(reruns.some(({ hasMoved }) => hasMoved) && services.size > 0 && { aimedAt: [...services] }),
    };
  }

  async #simulate(schedule: FaultSchedule, seed: string): Promise<Rerun> {
    const aimed = await this.#aim(schedule, seed);
    if (aimed === undefined) return { seed, outcome: 'skipped' };
    const { hasSource } = this.#original.checked.run.session.faults;
    const checked = await checkDefinition(
      this.#subject,
      { seed, faults: hasSource ? fromSchedule(aimed, { mayMiss: true }) : undefined },
      { hasStory: false },
    );
    const { properties, beginning, faults } = checked.run.session;
    const rerun = { seed: beginning.seed, hasMoved: targetsKey(aimed) !== targetsKey(schedule) };
    const failure = [...properties.failures, checked.workloadFailure].find(
      (each) => each?.property === this.#original.failure.property,
    );
    if (failure !== undefined) {
      if (await this.#hasSameCause({ checked, failure })) return { ...rerun, outcome: 'same failure' };
      // The budget may have ended before the outages could be compared.
      return { ...rerun, outcome: canRepeat(checked) ? 'other failure' : 'skipped' };
    }
    const hasMissed = hasSource && faults.schedule.faults.length < aimed.faults.length;
    return { ...rerun, outcome: hasMissed || checked.run.error !== undefined ? 'skipped' : 'passed' };
  }

  /** The schedule that has the same situation with another seed; undefined if there is none. */
  async #aim(schedule: FaultSchedule, seed: string): Promise<FaultSchedule | undefined> {
    const faults: ScheduledFault[] = [];
    // A forced race would hide how rare the failure is, so drop it, unless the swarm's history decides its side.
    const kept = schedule.races?.filter(
      ({ name, mode }) => mode !== 'always' || races[name].history !== undefined,
    );
    const aimed = { ...schedule, faults, races: kept ?? [] };
    const aim = new Aim(
      schedule.faults,
      this.#original.checked.run.session.faults.zones,
      this.#subject.scope,
    );
    for (const fault of schedule.faults.toSorted((one, other) => one.start - other.start)) {
      const moved = aim.move(
        fault,
        await this.#placement(schedule, this.#seed, fault.start),
        await this.#placement(aimed, seed, fault.start),
      );
      if (moved === undefined) return undefined;
      faults.push(moved);
    }
    return aimed;
  }

  /** Where the tasks are shortly after `time`, in a run with only the faults that start before `time`. */
  async #placement(schedule: FaultSchedule, seed: string, time: number): Promise<Placement> {
    const until = time + lookahead;
    const earlier = { ...schedule, faults: schedule.faults.filter(({ start }) => start < time), until };
    const key = cacheKey(earlier, seed);
    const known = this.#placements.get(key);
    if (known !== undefined) return known;
    const { run } = await checkDefinition(
      this.#subject,
      { seed, faults: fromSchedule(earlier, { mayMiss: true }) },
      { hasStory: false, stopsWhen: ({ faults }) => faults.elapsed >= until },
    );
    const placement = placementOf(run.session.swarm, this.#services);
    this.#placements.set(key, placement);
    return placement;
  }

  /**
   * Whether a rerun has failed for the same cause as the original. A run stops when an outage exceeds its time limit,
   * and equal outages can be in different phases then. So if the causes differ, both outages are simulated to their
   * ends, and compared again.
   */
  async #hasSameCause(found: CheckedFailure): Promise<boolean> {
    const { checked, failure, outage } = this.#original;
    if (!isSameFailure(found.failure, failure)) return false;
    if (outageKey(found) === outageKey({ checked, failure })) return true;
    this.#original = {
      checked,
      failure,
      outage: outage ?? (await wholeOutage(this.#subject, checked, failure)),
    };
    const whole = await wholeOutage(this.#subject, found.checked, found.failure);
    return outageKey({ ...found, outage: whole }) === outageKey(this.#original);
  }
}

/** The service that caused the failure, or else the service of the violated property, with its dependencies. */
function servicesThatMatter(found: CheckedFailure): readonly string[] {
  const { checked, failure } = found;
  const { swarm, properties } = checked.run.session;
  const cause = causeOfFailure(found);
  const condition = properties.results.find(({ text }) => text === failure.property)?.condition;
  const service =
    cause !== undefined && 'service' in cause
      ? cause.service.spec.name
      : (checked.causeOf(failure).hop ?? (condition && serviceOf(condition)));
  return service === undefined ? [] : withNeeds(swarm, [service]);
}

/** Equal for outages that have the same cause, and begin after the same injections and repairs. */
function outageKey({ checked, failure, outage }: CheckedFailure): string {
  const { session } = checked.run;
  const { schedule, beganAt = 0 } = session.faults;
  const cause = outage?.cause ?? checked.causes.of(failure);
  const from = outage?.from ?? openOutageOf(session, failure)?.from;
  const steps = schedule.faults.flatMap((fault) => [fault.start, endOf(fault)]);
  const earlier = from === undefined ? [] : steps.filter((time) => beganAt + time <= from);
  return `${earlier.length} ${cause && causeKeyOf(cause)}`;
}

function cacheKey(schedule: FaultSchedule, seed: string): string {
  return `${seed} ${scheduleText(schedule)}`;
}

function targetsKey({ faults }: FaultSchedule): string {
  return faults
    .flatMap(({ targets }) => targets)
    .sort(compareStrings)
    .join();
}

/** Counts the other seeds that fail under the faults of a run. */
export async function withOdds(
  subject: TestDefinition,
  found: CheckedFailure,
  mayContinue: MayContinue = () => true,
): Promise<CheckedFailure> {
  if (found.failure.verdict === 'not tested') return found;
  return await optionalStep<CheckedFailure>('try other seeds', found, async () => ({
    ...found,
    odds: await new Reruns(subject, found).odds(found.checked.run.session.faults.schedule, mayContinue),
  }));
}

/** The keys `outage` and `odds` of a failure in JSON. */
export function outageMembers({ outage, odds }: RunFailure): { outage?: OutageLength; odds?: Odds } {
  return { ...(outage && { outage: outage.length }), ...(odds && { odds }) };
}
