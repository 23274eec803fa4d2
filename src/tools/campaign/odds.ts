// Repeats a failed run with other seeds, to tell a rare timing from a certain failure. The seed also decides where
// tasks run, so a fault that hit a service follows that service, and a fault that hit a zone stays on a zone.

import { isSameFailure } from '../../lab/properties/failure.ts';
import { type FaultSchedule, parseSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import { layoutOf } from '../../lab/setup/layout.ts';
import { races } from '../../simulation/model/races.ts';
import type { CheckedFailure, Odds, RunFailure } from '../diagnosis/diagnose.ts';
import type { OutageLength } from '../diagnosis/outage.ts';
import { reportSteps } from '../diagnosis/report-steps.ts';
import { checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { eventLimitOf } from '../run/event-limit.ts';
import { optionalStep } from '../run/optional-step.ts';
import { eventBudget, type MayContinue } from './counterexample.ts';
import { aimedFaults, servicesHit, withZones } from './saved.ts';

const maxSeeds = 20;
/** If this many seeds all fail, no more are tried. */
export const certainSeeds = 5;

interface Rerun {
  /** The seed that the run really used. A recorded workload ignores the requested seed. */
  readonly seed: string;
  /** Whether the run failed in the same way as the original. */
  readonly fails: boolean;
  /** Whether the run was stopped before it could fail or pass. */
  readonly isUndecided: boolean;
  /** Whether a fault hit a machine that it did not hit in the original. */
  readonly hasMoved: boolean;
}

/** Runs a failed test with other schedules and seeds, and makes no run twice. */
export class Reruns {
  readonly #subject: TestDefinition;
  readonly #original: CheckedFailure;
  readonly #cache = new Map<string, Rerun>();
  /** The seeds to try, in order. */
  readonly seeds: readonly string[];
  /** The number of events that all reruns have simulated so far, for `mayContinue`. */
  events = 0;

  constructor(subject: TestDefinition, original: CheckedFailure) {
    // Keep going after another failure, which could otherwise hide this one.
    this.#subject = { ...subject, ...eventLimitOf(original.checked), keepsGoing: true };
    this.#original = original;
    this.seeds = Array.from({ length: maxSeeds + 1 }, (_, i) => String(i + 1))
      .filter((seed) => seed !== original.checked.run.session.beginning.seed)
      .slice(0, reportSteps.triesOtherSeeds ? maxSeeds : 0);
  }

  async run(schedule: FaultSchedule, seed: string): Promise<Rerun> {
    const key = cacheKey(schedule, seed);
    const rerun = this.#cache.get(key) ?? (await this.#simulate(schedule, seed));
    this.#cache.set(key, rerun);
    return rerun;
  }

  /** Undefined if no other seed could be tried, as for a recording. */
  async odds(schedule: FaultSchedule, mayContinue: MayContinue): Promise<Odds | undefined> {
    const reruns: Rerun[] = [];
    for (const seed of this.seeds) {
      if (!this.#cache.has(cacheKey(schedule, seed)) && !(await mayContinue(this.events))) break;
      const rerun = await this.run(schedule, seed);
      if (rerun.seed !== seed) break;
      if (rerun.isUndecided) continue;
      reruns.push(rerun);
      if (reruns.length === certainSeeds && reruns.every(({ fails }) => fails)) break;
    }
    if (reruns.length === 0) return undefined;
    const { checked, failure } = this.#original;
    const services = [...new Set(Object.values(servicesHit(checked, failure.property)))];
    return {
      failed: reruns.filter(({ fails }) => fails).length,
      seeds: reruns.length,
      ...(reruns.some(({ hasMoved }) => hasMoved) && services.length > 0 && { aimedAt: services }),
    };
  }

  async #simulate(schedule: FaultSchedule, seed: string): Promise<Rerun> {
    const { checked, failure } = this.#original;
    const { run, workloadFailure } = await checkDefinition(
      this.#subject,
      { seed, faults: checked.run.session.faults.hasSource ? this.#faultsOf(schedule) : undefined },
      { hasStory: false },
    );
    const { properties, beginning, swarm, faults } = run.session;
    this.events += swarm.world.handled;
    const planned = targetsOf(schedule);
    const fails = [workloadFailure, ...properties.failures].some((each) => isSameFailure(each, failure));
    return {
      seed: beginning.seed,
      fails,
      isUndecided: !fails && run.error !== undefined,
      hasMoved: targetsOf(faults.schedule).some((machine) => !planned.includes(machine)),
    };
  }

  #faultsOf(schedule: FaultSchedule) {
    const { checked, failure } = this.#original;
    const { swarm, faults } = checked.run.session;
    // A search forces races, which would hide how rare they are. Only a history is no matter of chance.
    const kept = (schedule.races ?? []).filter(
      ({ name, mode }) => mode !== 'always' || races[name].history !== undefined,
    );
    const { hit, faults: text } = withZones(
      { faults: scheduleText({ faults: schedule.faults }), hit: servicesHit(checked, failure.property) },
      faults.zones,
    );
    // The loss of a manager is another fault than that of a worker.
    const hitsManager = layoutOf(swarm).machines.some(
      ({ name, role }) => role === 'manager' && targetsOf(schedule).includes(name),
    );
    const { targets, spare = [] } = this.#subject.scope ?? {};
    return aimedFaults(
      { ...schedule, faults: parseSchedule('a counterexample', text).faults, races: kept },
      { hit, targets, spare: hitsManager ? spare : [...spare, 'managers'] },
    );
  }
}

function cacheKey(schedule: FaultSchedule, seed: string): string {
  return `${seed} ${scheduleText(schedule)}`;
}

function targetsOf({ faults }: FaultSchedule): readonly string[] {
  return faults.flatMap(({ targets }) => targets);
}

/** Counts the other seeds that fail under the faults of a run. */
export async function withOdds(
  subject: TestDefinition,
  found: CheckedFailure,
  mayContinue: MayContinue = (events) => events < eventBudget,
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
