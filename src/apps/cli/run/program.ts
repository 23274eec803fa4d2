// Runs, judges and diagnoses one program (a script, plan, stack or scenario) as the flags of `swarmlab run` say.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { Records } from '../../../lab/operations/record.ts';
import { type PropertyFailure, propertyFailureText } from '../../../lab/properties/failure.ts';
import { fromSchedule } from '../../../lab/session/faults/injector.ts';
import { type FaultSchedule, parseSchedule } from '../../../lab/session/faults/schedule.ts';
import { BrokenInvariant } from '../../../simulation/invariants/harness/invariant.ts';
import { WorldError } from '../../../simulation/sim/world.ts';
import {
  type CheckedFailure,
  causeOfFailure,
  diagnose,
  type RunFailure,
  withOutage,
} from '../../../tools/diagnosis/diagnose.ts';
import { racesBehind } from '../../../tools/diagnosis/races.ts';
import { givenRuns } from '../../../tools/diagnosis/user-test.ts';
import { causeKey } from '../../../tools/report/failure-entry.ts';
import {
  type CheckedRun,
  type CheckOptions,
  checkTest,
  type TestDefinition,
} from '../../../tools/run/check-test.ts';
import { runCommandLine } from '../../../tools/run/command-line.ts';
import { type Reading, readingsOf } from '../../../tools/run/measuring.ts';
import { stepOptionsOf } from '../../../tools/run/report-steps.ts';
import { failureText } from '../../../tools/run/scenario-workload.ts';
import { problemLines, type ScriptOutcome, scriptOutcome, stopText } from '../../../tools/run/session-run.ts';
import { caveatsOf } from '../../../tools/sweep/caveats.ts';
import { rounded } from '../../../tools/sweep/evidence-text.ts';
import { type Judgement, judge } from '../../../tools/sweep/judge.ts';
import { type MeasuredRun, unmeasuredIn } from '../../../tools/sweep/measurements.ts';
import { outcomeOf, type RunOutcome } from '../../../tools/sweep/outcome.ts';
import type { RecordingRun } from '../../../tools/sweep/records.ts';
import { type Review, reviewed } from '../../../tools/sweep/review.ts';
import { caveatOptionsOf } from '../caveat-flags.ts';
import { mayDiagnose } from '../ending.ts';
import type { RunFlags } from './flags.ts';
import { isScenario, type Runnable } from './programs.ts';

export interface ProgramOutcome extends RunOutcome {
  /** The outcome in the form in which it is printed. */
  readonly result: ScriptOutcome;
  /** The reasons for a failure that the workload has not printed itself. */
  readonly problems: readonly string[];
  readonly readings: readonly Reading[];
  readonly records: RecordingRun['records'];
}

export interface ProgramRun {
  readonly outcome: ProgramOutcome;
  /** Absent if the swarm of a scenario could not be formed. */
  readonly checked?: CheckedRun;
}

export interface RunRequest {
  readonly file: string;
  readonly program: Runnable;
  readonly seed: string;
  /** The name of the run within its sweep (the set of all runs of the command). */
  readonly name: string;
}

export async function checkProgram(
  { program, seed }: RunRequest,
  flags: RunFlags,
  options: CheckOptions,
): Promise<CheckedRun> {
  const schedule = scheduleOf(flags);
  return await checkTest(
    { ...program.test(), seed, faults: schedule && fromSchedule(schedule) },
    { ...options, ...checkOptionsOf(flags) },
  );
}

function scheduleOf({ faults }: RunFlags): FaultSchedule | undefined {
  return faults === undefined ? undefined : parseSchedule('--faults', faults);
}

function checkOptionsOf({
  invariants = false,
  strict = false,
  keepGoing = false,
  repair = true,
}: RunFlags): CheckOptions {
  return { invariants, strict, keepsGoing: keepGoing, skipsRepair: !repair };
}

/** @param seeds all seeds of the command, which a fix must pass */
export async function diagnoseRun(
  { file, program }: RunRequest,
  flags: RunFlags,
  seeds: readonly string[],
  { checked, failure }: { readonly checked: CheckedRun; readonly failure: PropertyFailure },
): Promise<RunFailure> {
  const subject = subjectOf(program, flags);
  const caveats = await caveatOptionsOf(file, flags);
  const test = givenRuns(subject, seeds, scheduleOf(flags), caveats);
  return await diagnose(subject, checked, failure, { ...test, takesSet: true, mayContinue: mayDiagnose });
}

/** Follows the outage of a failure to its end, as a report does before it names the cause. */
export function followOutage(
  program: Runnable,
  flags: RunFlags,
  found: CheckedFailure,
): Promise<CheckedFailure> {
  return withOutage(subjectOf(program, flags), found);
}

/** Returns a key that is equal for runs that have failed with the same cause. */
export async function causeKeyOfRun(
  { program }: RunRequest,
  flags: RunFlags,
  found: CheckedFailure,
): Promise<string> {
  return causeKey({
    ...found,
    races: await racesBehind(subjectOf(program, flags), found, causeOfFailure(found)),
  });
}

function subjectOf(program: Runnable, flags: RunFlags): TestDefinition {
  return { ...program.test(), ...checkOptionsOf(flags), ...stepOptionsOf(flags) };
}

/** The command that repeats a run exactly. */
export function replayOf({ file, seed }: RunRequest, flags: RunFlags): string {
  return runCommandLine(file === flags.swarm ? undefined : file, { ...flags, seed });
}

/** The reasons why a run has failed, including one that its workload has printed itself. Empty for a pass. */
export function failureLines({ problems, result: { failure } }: ProgramOutcome): readonly string[] {
  return problems.length > 0 || failure === undefined ? problems : [failure];
}

/** @throws ScenarioFailure if a script or plan cannot start */
export async function runProgram(
  request: RunRequest,
  flags: RunFlags,
  options: CheckOptions,
): Promise<ProgramRun> {
  const { program, name } = request;
  let checked: CheckedRun;
  try {
    checked = await checkProgram(request, flags, options);
  } catch (error) {
    const isExpected = [ScenarioFailure, BrokenInvariant, WorldError].some((type) => error instanceof type);
    if (!isScenario(program) || !isExpected) throw error;
    return { outcome: outcomeWithoutSwarm(request, failureText(error, undefined)) };
  }
  const [problems, result] = [problemLines(checked.run), scriptOutcome(checked.run)];
  // A scenario has no exit code to show, so its failure is the error that stopped it, or else its first violation.
  const [violation = problems[0]] = checked.run.session.properties.failures.map(propertyFailureText);
  const failure = isScenario(program) ? (stopText(checked.run) ?? violation) : result.failure;
  const { session } = checked.run;
  return {
    checked,
    outcome: {
      ...outcomeOf(name, checked),
      scenario: program.name,
      result: { ...result, failure },
      problems,
      readings: readingsOf(session),
      records: [...session.feature(Records).byName],
    },
  };
}

function outcomeWithoutSwarm({ file, program, seed, name }: RunRequest, failure: string): ProgramOutcome {
  return {
    run: name,
    scenario: program.name,
    properties: [],
    workload: { verdict: 'violated', at: 0, cause: failure },
    result: {
      exitCode: 1,
      passed: false,
      failure,
      stack: undefined,
      seed,
      time: 0,
      events: 0,
      digest: '',
      assertions: 0,
    },
    problems: [`${file}: ${failure}`],
    readings: [],
    records: [],
  };
}

/**
 * @param runs the names of the runs that were to be made
 * @throws ScenarioFailure if the verdict depends on a `swarmlab.yml` that has a mistake
 */
export async function judgeRuns<O extends ProgramOutcome>(
  { file, guesses }: Pick<RunRequest, 'file'> & Pick<Runnable, 'guesses'>,
  runs: readonly string[],
  outcomes: readonly O[],
  flags: RunFlags,
): Promise<Judgement<O> & Review> {
  const isUnderFaults = parseSchedule('--faults', flags.faults ?? 'none').faults.length > 0;
  const judgement = judge({ runs, isUnderFaults }, outcomes);
  const caveats = caveatsOf(judgement, guesses);
  const options = caveats.length > 0 || flags.failOn !== undefined ? await caveatOptionsOf(file, flags) : {};
  // Each run has applied `--strict` itself.
  const review = reviewed(judgement, caveats, { ...options, strict: false });
  const unmeasured = unmeasuredIn(outcomes.map(measuredRun));
  if (unmeasured.length === 0) return review;
  // Only warn if a run has failed, because it may have ended before it created the service to measure.
  if (review.verdict !== 'held')
    return { ...review, warnings: [...review.warnings, ...unmeasured.map(({ message }) => message)] };
  return { ...review, verdict: 'not tested', problems: unmeasured };
}

export function measuredRun({ result: { seed }, readings }: ProgramOutcome): MeasuredRun {
  return { seed, readings };
}

/** The warnings of a review, and its reasons for failing runs that have passed. */
export function reviewMessages({ problems, warnings }: Review): readonly string[] {
  return [...warnings, ...problems.map(({ message }) => message)];
}

/** A note on the longest outage of each property that held despite the faults of `--faults`. */
export function outageNotes({ properties }: RunOutcome): readonly string[] {
  return properties.flatMap((each) =>
    each.verdict === 'held' && each.recovery > 0
      ? `note: ${each.property}: longest outage ${rounded(each.recovery)}`
      : [],
  );
}

/** The keys that `--json` prints for a run. */
export function resultJson(
  file: string,
  { title }: Runnable,
  { exitCode: _, ...result }: ScriptOutcome,
): object {
  return { file, title, ...result };
}
