// Tries a fix: runs the user's test (user-test.ts) with remedies, within the budget of the report.
// The runs that have failed before are replayed first, because they reject most remedies at little cost. The whole
// aftermath of those runs is checked for harm (aftermath.ts). Other runs are checked only for harm to data.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { type Aftermath, type Harm, harmOf, mayBeHarmful } from '../../lab/explain/future/harm.ts';
import type { MetRace } from '../../lab/session/races.ts';
import type { Service } from '../../simulation/model/objects.ts';
import { races } from '../../simulation/model/races.ts';
import { type CheckedRun, stopWhen, type TestDefinition, workloadSucceeds } from '../run/check-test.ts';
import { type RerunLimits, rerunLimitsOf } from '../run/rerun-limits.ts';
import { isFailure, outcomeOf, type RunOutcome, type RunVerdict } from '../sweep/outcome.ts';
import { aftermathOf, dataOf, observe } from './aftermath.ts';
import { amendmentOf } from './amendment.ts';
import { type CheckedFailure, causeOfFailure } from './diagnose.ts';
import { checkOf } from './early-check.ts';
import { lastingRaces, racesBehind } from './races.ts';
import type { RemedyPart } from './remedy-part.ts';
import { type Change, type OnRun, type Replay, replayOf, type UserTest } from './user-test.ts';

export interface Attempt {
  readonly changes: readonly RemedyPart[];
  /** The counterexample, and then the runs that failed the attempts leading here. */
  readonly replays: readonly Replay[];
}

/** The property still fails. */
interface FailedAttempt extends CheckedFailure {
  readonly kind: 'failed';
  readonly replay: Replay;
}

/** The property has held in every run. */
export interface PassedAttempt {
  readonly kind: 'remedy';
  /** The result of the user's test. `unfinished` means that the budget ran out first. */
  readonly test: 'passed' | 'failed' | 'unfinished';
  /** How many runs of the test were made. */
  readonly runs: number;
  /** The other properties that fail with the changes, and also without them. */
  readonly remaining: readonly string[];
  /** The races that still fail some runs, and that no setting avoids. */
  readonly races: readonly string[];
  /** The changes that a later command of the workload would undo, unless it has them too. */
  readonly overridden: ReadonlySet<RemedyPart>;
}

/** The changes do harm or break another property, or the budget ran out before the counterexample passed. */
export interface Rejected {
  readonly kind: 'rejected';
  readonly harms?: readonly Harm[];
  readonly breaks?: string;
}

export type AttemptResult = FailedAttempt | PassedAttempt | Rejected;

/** Ends the runs of a test early. */
class AttemptEnd extends Error {
  readonly result: AttemptResult;

  constructor(result: AttemptResult = { kind: 'rejected' }) {
    super();
    this.result = result;
  }
}

class BudgetEnd extends Error {}

export class AttemptRunner {
  readonly #test: UserTest;
  /** The property to fix, or `workloadSucceeds`. */
  readonly #property: string;
  /** A change can make a command wait for ever. Such a run must not use up the budget of the other attempts. */
  readonly #limitOfRun: RerunLimits;
  /** Whether a property fails in the user's test without any change. */
  readonly #failsUnchanged = new Map<string, boolean>();
  /** The location of the failed check. `#service` is the service that the failure is about. */
  readonly #check: string | undefined;
  readonly #service: string | undefined;
  /** The results of replaying the failed runs without any change. */
  readonly #baselines = new Map<
    Replay,
    { readonly violated: readonly string[]; readonly aftermath: Aftermath }
  >();
  /** The changed test of each run of an attempt. */
  readonly #subjects = new WeakMap<CheckedRun, TestDefinition>();
  /** How much of its events the search has used. */
  readonly #usedShare: () => number;
  #wasStopped = false;

  constructor(test: UserTest, found: CheckedFailure) {
    const { checked, failure } = found;
    const cause = causeOfFailure(found);
    this.#test = test;
    this.#property = failure === checked.workloadFailure ? workloadSucceeds : failure.property;
    this.#check = checkOf(found);
    const result = checked.run.session.properties.results.find(({ text }) => text === failure.property);
    this.#service = cause && 'service' in cause ? cause.service.spec.name : result?.service;
    this.#limitOfRun = rerunLimitsOf(checked);
    this.#usedShare = this.#limitOfRun.budget.beginStep('fix');
  }

  get isExhausted(): boolean {
    return this.#usedShare() >= 1;
  }

  /** False also after `UserTest.mayContinue` has stopped the search. */
  get hasBudget(): boolean {
    return !this.#wasStopped && !this.isExhausted;
  }

  /** The unchanged services after all faults are repaired. The failed run may end with no manager to list them. */
  get services(): readonly Service[] {
    const [known] = this.#baselines.values();
    return known?.aftermath.services?.().map(({ service }) => service) ?? [];
  }

  /** Changes nothing in the system. Every property gets its verdict, and each run counts against the budget. */
  readonly #unchanged: Change = (subject) => ({
    ...subject,
    ...this.#limitOfRun,
    keepsGoing: true,
    beforeRun: (session) => {
      observe(session, this.#check);
      stopWhen(session, () => !this.hasBudget);
    },
    afterRun: async () => {
      if (this.hasBudget) this.#wasStopped = (await this.#test.mayContinue?.(this.#usedShare())) === false;
      if (!this.hasBudget) throw new BudgetEnd();
    },
  });

  async run({ changes, replays }: Attempt): Promise<AttemptResult> {
    const overridden = new Set<RemedyPart>();
    const amend = amendmentOf(changes, overridden);
    const change: Change = (original) => {
      const changed = this.#unchanged({ ...original, workload: amend(original.workload) });
      const afterRun = async (checked: CheckedRun): Promise<void> => {
        this.#subjects.set(checked, changed);
        await changed.afterRun?.(checked);
        await this.#requireSafeData(original, checked);
      };
      return { ...changed, afterRun };
    };
    const [remaining, remainingRaces] = [new Set<string>(), new Set<string>()];
    let runs = 0;
    const remedy = (test: PassedAttempt['test']): PassedAttempt => ({
      kind: 'remedy',
      test,
      runs,
      remaining: [...remaining],
      races: [...remainingRaces],
      overridden,
    });
    // Skip the replays if machines change zones. Their faults name machines that no longer form one zone.
    const earlier = changes.some(({ labels }) => labels === 'moved') ? [] : replays;
    let hasEvidence = false;
    try {
      const replayedRuns: CheckedRun[] = [];
      for (const replay of earlier)
        replayedRuns.push(await this.#requirePass(replay, change, replay === replays[0]));
      hasEvidence = earlier.length > 0;
      const onRun: OnRun = async (outcome, replay) => {
        const failed = failedIn(outcome).filter((property) => !remaining.has(property));
        if (failed.includes(this.#property)) {
          const result = await this.#failureIn(await replay(change), replay);
          const unavoidable =
            result.kind === 'failed' ? lastingRaces(result.races).filter(isUnavoidable) : [];
          if (unavoidable.length === 0 || !hasEvidence) throw new AttemptEnd(result);
          for (const { name } of unavoidable) remainingRaces.add(name);
          return;
        }
        for (const property of failed) {
          // Until the property is known to fail anyway, the change may be what breaks it.
          hasEvidence = false;
          if (!(await this.#failsWithoutChange(property, replay)))
            throw new AttemptEnd({ kind: 'rejected', breaks: property });
          remaining.add(property);
        }
        [runs, hasEvidence] = [runs + 1, earlier.length > 0];
      };
      const hasPassed = await this.#test.repeat(change, onRun, replayedRuns);
      return remedy(hasPassed && remaining.size + remainingRaces.size === 0 ? 'passed' : 'failed');
    } catch (error) {
      if (error instanceof AttemptEnd) return error.result;
      if (error instanceof BudgetEnd && hasEvidence) return remedy('unfinished');
      // A front end refuses a workload that fails without faults, or options that no longer fit its machines.
      if (error instanceof BudgetEnd || error instanceof ScenarioFailure) return { kind: 'rejected' };
      throw error;
    }
  }

  /**
   * @param isReported whether the replay is the run that the report describes
   * @throws AttemptEnd if the property fails in the replay, or the changes do harm there
   */
  async #requirePass(replay: Replay, change: Change, isReported: boolean): Promise<CheckedRun> {
    const checked = await replay(change);
    const violated = violatedIn(checked);
    if (violated.includes(this.#property)) throw new AttemptEnd(await this.#failureIn(checked, replay));
    const aftermath = aftermathOf(checked);
    if (violated.length === 0 && !mayBeHarmful(aftermath)) return checked;
    // The original run ended at its first violation, so it has no verdict for the other properties.
    const before = this.#baselines.get(replay) ?? (await this.#baselineOf(replay));
    requireNoHarm(harmOf(before.aftermath, aftermath, isReported ? { service: this.#service } : undefined));
    const breaks = violated.find((property) => !before.violated.includes(property));
    if (breaks !== undefined) throw new AttemptEnd({ kind: 'rejected', breaks });
    return checked;
  }

  async #baselineOf(replay: Replay) {
    const checked = await replay(this.#unchanged);
    const baseline = { violated: violatedIn(checked), aftermath: aftermathOf(checked) };
    this.#baselines.set(replay, baseline);
    return baseline;
  }

  /**
   * Checks for harm to data. A run with moved data, extra copies or extra writers is compared with an unchanged run.
   */
  async #requireSafeData(original: TestDefinition, checked: CheckedRun): Promise<void> {
    const changed = dataOf(checked);
    const [known] = this.#baselines.values();
    const isSuspect = changed.data.some(
      ({ moves, copies, writers }) =>
        moves.size > 0 || (known ? harmOf(known.aftermath, changed).length > 0 : copies > 1 || writers > 1),
    );
    if (!isSuspect) return;
    const { beginning, faults } = checked.run.session;
    const without = await replayOf(original, beginning.seed, faults.schedule)(this.#unchanged);
    requireNoHarm(harmOf(dataOf(without), changed));
  }

  async #failureIn(checked: CheckedRun, replay: Replay): Promise<AttemptResult> {
    const failure =
      this.#property === workloadSucceeds
        ? checked.workloadFailure
        : checked.run.session.properties.failures.find(({ property }) => property === this.#property);
    const subject = this.#subjects.get(checked);
    if (failure === undefined || subject === undefined) return { kind: 'rejected' };
    const found = { checked, failure };
    return {
      kind: 'failed',
      ...found,
      replay,
      races: await racesBehind(subject, found, causeOfFailure(found)),
    };
  }

  /** @param replay a run in which the property fails with a change. Replaying it unchanged usually saves a search */
  async #failsWithoutChange(property: string, replay: Replay): Promise<boolean> {
    const fails =
      this.#failsUnchanged.get(property) ??
      (violatedIn(await replay(this.#unchanged)).includes(property) || (await this.#searchFor(property)));
    this.#failsUnchanged.set(property, fails);
    return fails;
  }

  /** Whether the unchanged test has a run in which the property fails. */
  async #searchFor(property: string): Promise<boolean> {
    try {
      await this.#test.repeat(this.#unchanged, async (outcome) => {
        if (failedIn(outcome).includes(property)) throw new AttemptEnd();
      });
      return false;
    } catch (error) {
      if (error instanceof AttemptEnd) return true;
      throw error;
    }
  }
}

function requireNoHarm(harms: readonly Harm[]): void {
  if (harms.length > 0) throw new AttemptEnd({ kind: 'rejected', harms });
}

function isUnavoidable({ name }: MetRace): boolean {
  return races[name].avoidedBy.length === 0;
}

/** The properties that fail in a run, and `workloadSucceeds` if the workload does. */
function failedIn(
  { properties, workload }: RunOutcome,
  isCounted: (verdict: RunVerdict) => boolean = isFailure,
): readonly string[] {
  return [...properties, { ...workload, property: workloadSucceeds }].flatMap((each) =>
    isCounted(each) ? each.property : [],
  );
}

/** Leaves out the verdict "not tested", which a replayed fault that misses can cause. */
function violatedIn(checked: CheckedRun): readonly string[] {
  return failedIn(outcomeOf('', checked), ({ verdict }) => verdict === 'violated');
}
