// The option `regressions` of `plans`: a JSON file in which `holds` saves each counterexample (a seed, a
// swarm size and a fault schedule), so that later tests replay it before their random faults.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { type FaultSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import { withMeaning } from '../../tools/campaign/counterexample.ts';
import { Regressions } from '../../tools/campaign/regressions.ts';
import {
  harmfulRaces,
  lackingSettings,
  type SavedCounterexample,
  withSelectors,
} from '../../tools/campaign/saved.ts';
import type { CheckedRun } from '../../tools/run/check-test.ts';
import type { TestPlan } from './plan-options.ts';
import type { SetupKeys } from './setup-key.ts';
import type { PlanCounterexample } from './shrink.ts';

/** The regression files that one call of `holds` reads and writes. */
export class RegressionFiles {
  /**
   * The files that contain a draft: a failed run that is saved before it is shrunk. Each is cached with its entries
   * from before the draft, so that the plans which fast-check tries meanwhile do not replay the draft.
   */
  readonly #withDrafts = new Map<string, Regressions>();
  /** The pairs of a setup and a property that have had a draft. Each pair gets only one, as it gets one report. */
  readonly #drafted = new Set<string>();
  readonly #setups: SetupKeys;

  constructor(setups: SetupKeys) {
    this.#setups = setups;
  }

  /** Returns the saved counterexamples, each with a copy of `plan` that has the saved swarm size and seed. */
  savedPlans(plan: TestPlan): readonly (readonly [TestPlan, SavedCounterexample])[] {
    return (this.#fileOf(plan)?.own ?? []).map((saved) => {
      const swarm = plan.swarms?.find(
        ({ cluster: { managers, workers = 0 } }) => managers === saved.managers && workers === saved.workers,
      );
      const lacking = lackingSettings(saved, plan.set);
      const set = lacking.length > 0 && { set: [...(plan.set ?? []), ...lacking] };
      return [{ ...plan, ...swarm, ...set, seed: saved.seed }, saved];
    });
  }

  /** Saves the first failed run as it is, because the test may time out before it is shrunk. */
  saveDraft(plan: TestPlan, { broken, run: { session } }: CheckedRun): void {
    if (plan.faults === undefined || broken === undefined || broken.verdict === 'not tested') return;
    const failure = JSON.stringify([this.#setups.of(plan), broken.property]);
    const isKnown = this.#withDrafts.has(keyOf(plan)) || this.#drafted.has(failure);
    this.#drafted.add(failure);
    if (isKnown) return;
    const { schedule, zones } = session.faults;
    const found = { ...entryOf(plan, broken.property, schedule), ...harmfulRaces(session.metRaces) };
    try {
      const file = this.#fileOf(plan);
      if (file === undefined) return;
      this.#withDrafts.set(keyOf(plan), file);
      file.saveDraft(withSelectors(found, zones, plan.faults.options));
    } catch (error) {
      // Ignore an unusable file here. `save` fails in the same way, and the report then shows that error.
      if (!(error instanceof ScenarioFailure)) throw error;
    }
  }

  /** Replaces the draft. @returns whether the file contains the counterexample afterwards */
  async save({ plan, subject, failure, schedule, checked, isFlaky }: PlanCounterexample): Promise<boolean> {
    const file = this.#fileOf(plan);
    if (file === undefined || plan.faults === undefined || failure.verdict === 'not tested') return false;
    if (isFlaky) file.withdraw(failure.property);
    else {
      const saved = await withMeaning(subject, entryOf(plan, failure.property, schedule));
      file.save([withSelectors(saved, checked.run.session.faults.zones, subject.scope)]);
    }
    this.#withDrafts.delete(keyOf(plan));
    return !isFlaky;
  }

  #fileOf(plan: TestPlan): Regressions | undefined {
    const { regressions, file, project, set } = plan;
    if (regressions === undefined) return undefined;
    return (
      this.#withDrafts.get(keyOf(plan)) ??
      new Regressions(regressions, file ?? project ?? regressions, set, 'plans.regressions')
    );
  }
}

function keyOf({ regressions, file, project }: TestPlan): string {
  return JSON.stringify([regressions, file ?? project]);
}

function entryOf(
  { seed, cluster }: TestPlan,
  property: string,
  schedule: FaultSchedule,
): SavedCounterexample {
  const { managers, workers = 0 } = cluster;
  return { property, seed, faults: scheduleText(schedule), managers, workers };
}
