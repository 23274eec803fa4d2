// Runs the first counterexamples of a tolerance search again, so that its report can name their causes and
// fixes.

import { isSameFailure, type PropertyFailure } from '../../../lab/properties/failure.ts';
import type { MayContinue } from '../../campaign/counterexample.ts';
import { outageMembers, withOdds } from '../../campaign/odds.ts';
import { type RunFailure, withAdvice, withOutage } from '../../diagnosis/diagnose.ts';
import { failingRun, type UserTest } from '../../diagnosis/user-test.ts';
import { printErrorOnce } from '../../io/output.ts';
import { shortReplay } from '../../report/repeat.ts';
import { stepErrorText } from '../../run/optional-step.ts';
import { type StepOptions, stepOptionsOf } from '../../run/report-steps.ts';
import { caseOf } from '../../search/case.ts';
import type { CaveatOptions } from '../../sweep/review.ts';
import { causesOf } from '../cause-groups.ts';
import { workloadProperty } from '../plan.ts';
import type { Counterexample, FileTolerance } from '../result.ts';
import { Runner } from '../runs.ts';
import { type RepeatedSearch, toleranceTest } from '../user-test.ts';

export interface DiagnosedRun extends RunFailure {
  /** Whether the replay command can drop its other properties, and the violated one still fails alike. */
  readonly failsAlone: boolean;
}

/** A test stops these steps before its timeout. */
interface Steps extends StepOptions, Pick<UserTest, 'takesSet'> {
  readonly mayFix?: () => Promise<boolean>;
  readonly mayTrySeed?: MayContinue;
  /** Receives a counterexample as soon as its outage is known. */
  readonly onOutage?: ((example: Counterexample, found: RunFailure) => void) | undefined;
}

/** Each diagnosis costs further runs. */
const maxDiagnosed = 3;

/**
 * Also adds `outage` and `odds` to the counterexamples that it runs.
 * @param options `require` is the number of failures that the user wants to tolerate. `skipsFixes` is for JSON
 */
export async function diagnosed(
  file: FileTolerance,
  search: RepeatedSearch,
  options: CaveatOptions & Steps & { readonly require?: number | undefined; readonly skipsFixes?: boolean },
): Promise<readonly (readonly [Counterexample, DiagnosedRun])[]> {
  const all: (readonly [Counterexample, DiagnosedRun])[] = [];
  for (const [{ breakages }] of causesOf(file).slice(0, maxDiagnosed)) {
    const [{ answer, example }] = breakages;
    try {
      const whole = toleranceTest(search, Math.max(1, example.set.length, options.require ?? 0), options);
      const test = file.search.hasBailed
        ? failingRun(search.runner.subject, example.seed, example.faults, whole.faults)
        : whole;
      const found = await diagnoseExample(
        options.skipsFixes ? undefined : test,
        search.runner,
        answer.property,
        example,
        options,
      );
      if (found !== undefined) all.push([Object.assign(example, outageMembers(found)), found]);
    } catch (error) {
      printErrorOnce(`note: ${stepErrorText('explain the failure', error)}`);
    }
  }
  return all;
}

/**
 * @param test what a fix must pass; undefined to look for none
 * @returns undefined if the property does not fail again
 */
async function diagnoseExample(
  test: UserTest | undefined,
  runner: Runner,
  violated: string,
  example: Counterexample,
  steps: Steps,
): Promise<DiagnosedRun | undefined> {
  const checked = await runner.check(caseOf(example.seed, example.faults));
  const failure =
    violated === workloadProperty
      ? checked.workloadFailure
      : checked.run.session.properties.failures.find(({ property }) => property === violated);
  if (failure === undefined) return undefined;
  const subject = { ...runner.subject, ...stepOptionsOf(steps) };
  const followed = await withOutage(subject, { checked, failure });
  steps.onOutage?.(example, followed);
  const found =
    test === undefined
      ? followed
      : await withAdvice(subject, followed, {
          ...test,
          takesSet: steps.takesSet,
          ...(steps.mayFix && { mayContinue: steps.mayFix }),
        });
  return {
    ...(await withOdds({ ...subject, ...(await runner.deadline(example.seed)) }, found, steps.mayTrySeed)),
    failsAlone: test !== undefined && (await failsAlone(runner, example, failure)),
  };
}

/**
 * Runs the counterexample with only its own property. The others can change a run, by their requests or its
 * length.
 */
async function failsAlone(
  { subject }: Runner,
  { seed, faults, replay }: Counterexample,
  failure: PropertyFailure,
): Promise<boolean> {
  const canDropOthers = shortReplay(replay, failure.property) !== shortReplay(replay);
  if (!canDropOthers) return false;
  const { broken } = await new Runner({ ...subject, properties: [failure.property] }).check(
    caseOf(seed, faults),
  );
  return isSameFailure(broken, failure);
}
