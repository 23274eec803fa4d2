// `assertScenario` of `swarmlab/testing`: runs a scenario (TypeScript that drives a simulated swarm) inside a
// test runner such as Vitest. A failure is thrown as an ordinary error, with the report in its message.

import { alwaysProperty, type LabProperty, type MeasuredCondition } from '../../lab/api/custom-property.ts';
import { Lab } from '../../lab/api/lab.ts';
import { Rejection, ScenarioFailure } from '../../lab/base/failure.ts';
import { isError } from '../../lab/base/is-error.ts';
import { literalOf } from '../../lab/base/literal.ts';
import { formatTime } from '../../lab/base/time.ts';
import type { Seed } from '../../lab/base/validate.ts';
import { boolean, checkedLater, seed as checkSeed, list, options } from '../../lab/base/validate.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { scheduleText } from '../../lab/session/faults/schedule.ts';
import { chosenSeed } from '../../lab/session/seed-format.ts';
import { plainSeed } from '../../simulation/sim/seed.ts';
import { diagnose, type RunFailure } from '../../tools/diagnosis/diagnose.ts';
import { givenRuns } from '../../tools/diagnosis/user-test.ts';
import type { Assumption } from '../../tools/project/assumptions.ts';
import { type SystemOptions, systemChecks } from '../../tools/project/system.ts';
import { eventLog } from '../../tools/report/event-log.ts';
import { failureLine } from '../../tools/report/failure-entry.ts';
import { row } from '../../tools/report/report.ts';
import type { Run } from '../../tools/report/rerun.ts';
import type { CheckedRun } from '../../tools/run/check-test.ts';
import { checkTest } from '../../tools/run/check-test.ts';
import { measuring, parseMeasured, readingsOf } from '../../tools/run/measuring.ts';
import { type StepOptions, stepOptionsOf } from '../../tools/run/report-steps.ts';
import { problemLines } from '../../tools/run/session-run.ts';
import { choices } from '../../tools/search/fault-options.ts';
import { caveatChecks, withSettings } from '../../tools/sweep/caveat-options.ts';
import { caveatsOf } from '../../tools/sweep/caveats.ts';
import { judge } from '../../tools/sweep/judge.ts';
import {
  type MeasuredRun,
  type MeasurementSummary,
  summariesOf,
  unmeasuredIn,
} from '../../tools/sweep/measurements.ts';
import type { RunOutcome } from '../../tools/sweep/outcome.ts';
import { outcomeOf } from '../../tools/sweep/outcome.ts';
import { type CaveatOptions, reviewed } from '../../tools/sweep/review.ts';
import { printCaveats, problemsText } from '../library/review-text.ts';
import { awaitedTest } from './awaited.ts';
import { errorText, runReport, withPage } from './error-text.ts';
import {
  type AbortOptions,
  announceSettings,
  type ChangeOptions,
  changeChecks,
  checkSignal,
  namedTarget,
  openSystem,
  type TestTarget,
} from './open-system.ts';
import { TestProgress } from './progress.ts';
import type { Schedule } from './schedule.ts';
import { readSchedule } from './schedule.ts';

export interface ScenarioOptions extends SystemOptions, ChangeOptions, CaveatOptions, AbortOptions {
  /** The scenario runs once with each seed. Default: `[1]`, or the seed of a saved plan. */
  readonly seeds?: readonly Seed[];
  /** Properties to check from the start of the run, in addition to the script's own properties. */
  readonly properties?: readonly (string | LabProperty)[];
  /** One or more conditions whose outages `assertScenario` returns, followed by those of the script's `lab.measure`. */
  readonly measure?: MeasuredCondition | readonly MeasuredCondition[];
  /** Faults that are injected when the script ends, or calls `lab.faults.begin()`. */
  readonly faults?: Schedule;
  /** False leaves the faults in force while `eventually` properties are checked. Default: true. */
  readonly repair?: boolean;
  /** Continues after a violation, so that every property gets its verdict. Default: false. */
  readonly keepGoing?: boolean;
  /** Also checks the invariants of the simulator itself. Default: false. */
  readonly invariants?: boolean;
}

const checkOptions = options<ScenarioOptions>({
  seeds: choices((what, value) => {
    checkSeed(what, value);
    if (/^\d+\.\.\d+$/.test(String(value)))
      throw new ScenarioFailure(`${what} is one seed, not a range: list each, as in [1, 2, 3]`);
  }),
  properties: list(checkedLater),
  measure: (what, value) => {
    if (![value].flat().every((each) => typeof each === 'string' || typeof each === 'function'))
      throw new ScenarioFailure(
        `${what} must be a condition such as 'web responds', a function, or a list of them`,
      );
  },
  faults: checkedLater,
  ...systemChecks,
  ...changeChecks,
  signal: checkSignal,
  repair: boolean,
  keepGoing: boolean,
  ...caveatChecks,
  invariants: boolean,
});

/** With the option `measure`, the call resolves to the outages of each condition across all seeds. */
export function assertScenario<Result = void>(
  target: TestTarget<Result>,
  given: ScenarioOptions & Required<Pick<ScenarioOptions, 'measure'>>,
): Promise<readonly MeasurementSummary[]>;
/**
 * Runs a scenario, a script or a project with each seed, until a run fails. Rejects with the error that the
 * script has thrown, or with the violation of a property. The message also has the seed, the last events, and
 * how to repeat the run.
 */
export function assertScenario<Result = void>(
  target: TestTarget<Result>,
  given?: ScenarioOptions,
): Promise<void>;
export function assertScenario<Result>(
  target: TestTarget<Result>,
  given: ScenarioOptions = {},
): Promise<unknown> {
  // The error is created before the first `await`, so that its stack has the line of the caller.
  const verdictError = new ScenarioFailure();
  return awaitedTest(
    assertScenario,
    'assertScenario',
    () => assertSeeds(target, given, verdictError),
    given?.signal,
  );
}

async function assertSeeds<Result>(
  target: TestTarget<Result>,
  given: ScenarioOptions & StepOptions,
  verdictError: Error,
): Promise<readonly MeasurementSummary[] | undefined> {
  checkOptions('assertScenario', given);
  const { name, file, workload } = namedTarget('assertScenario', target, given);
  const { repair = true, keepGoing = false, strict = false, invariants = false } = given;
  const schedule =
    given.faults === undefined ? undefined : readSchedule('assertScenario.faults', given.faults);
  const properties = (given.properties ?? []).map((each) =>
    typeof each === 'string' ? each : Lab.propertyOf(each),
  );
  const measured = [given.measure ?? []]
    .flat()
    .map((each) =>
      typeof each === 'string'
        ? parseMeasured('assertScenario.measure', each)
        : Lab.propertyOf(alwaysProperty(each)),
    );
  const caveatOptions = withSettings(given, given.project ?? file);
  const { source, spec } = openSystem(workload ?? file, given);
  const { seeds = [spec.workload?.kind === 'plan' ? spec.workload.plan.seed : 1] } = given;
  const guesses = source.deployments?.guesses();
  const unmeasured = source.subject(properties);
  await announceSettings(unmeasured.workload, seeds[0] ?? 1, given.set, {
    areAlike: schedule === undefined && seeds.length === 1,
  });
  const test = {
    ...unmeasured,
    workload: measuring(unmeasured.workload, measured, source.deployments),
    faults: schedule && fromSchedule(schedule),
  };
  const isUnderFaults = schedule !== undefined && schedule.faults.length > 0;
  const settings = { strict, invariants, keepsGoing: keepGoing, skipsRepair: !repair, sharesSometimes: true };
  const runs = [...new Set(seeds.map(String))];
  const outcomes: RunOutcome[] = [];
  const measuredRuns: MeasuredRun[] = [];
  const progress = new TestProgress(given.signal);
  for (const seed of runs) {
    await progress.step(`${name}: ${outcomes.length} of ${runs.length} seeds`);
    const run: Run = (more) => checkTest({ ...test, seed }, { ...settings, ...more });
    const checked = await run({});
    const { session } = checked.run;
    // A plan or a script may set its own seed.
    const runSeed = chosenSeed(plainSeed(session.beginning.seed), seed);
    const [violation] = session.properties.failures.filter(({ verdict }) => verdict === 'violated');
    const failure = violation ?? checked.broken;
    if (failure !== undefined) {
      progress.announce(outcomeOf(seed, checked), runSeed, scheduleText(session.faults.schedule));
      const subject = { ...test, ...settings, ...stepOptionsOf(given) };
      const diagnosed = await diagnose(subject, checked, failure, {
        ...givenRuns(subject, runs, schedule, caveatOptions),
        mayContinue: () => progress.mayRefine('looking for a fix'),
      });
      throw errorOf(
        name,
        runSeed,
        checked,
        await withPage(progress.withTimeoutNote(diagnosed), `${name} with seed ${runSeed}`, run),
        verdictError,
        guesses,
      );
    }
    const readings = readingsOf(session);
    const isObserved =
      session.properties.results.length > 0 || (given.measure !== undefined && readings.length > 0);
    if (isUnderFaults && !session.faults.isDuringWorkload && !isObserved)
      throw appendToMessage(
        verdictError,
        'The faults came after the script, and nothing was checked then: state a property, or call lab.faults.begin() before the assertions.',
      );
    outcomes.push(outcomeOf(seed, checked));
    if (!measuredRuns.some((each) => each.seed === runSeed)) measuredRuns.push({ seed: runSeed, readings });
  }
  const judgement = judge({ runs, isUnderFaults }, outcomes);
  const result = reviewed(judgement, caveatsOf(judgement, guesses), caveatOptions);
  if (result.problems.length > 0) throw appendToMessage(verdictError, problemsText(result));
  const [gap] = unmeasuredIn(measuredRuns);
  if (gap !== undefined) throw appendToMessage(verdictError, gap.message);
  printCaveats(name, result);
  return given.measure === undefined ? undefined : summariesOf(measuredRuns);
}

/** Adds the report to the script's error if that is writable and no property was violated, else to `verdictError`. */
function errorOf(
  title: string,
  seed: string,
  { run }: CheckedRun,
  diagnosed: RunFailure,
  verdictError: Error,
  guesses: readonly Assumption[] = [],
): Error {
  const { session } = run;
  const thrown = run.error ?? run.failure?.cause;
  const [violation] = session.properties.failures.filter(({ verdict }) => verdict === 'violated');
  const headline = `${JSON.stringify(title)} with seed ${seed} at ${formatTime(session.swarm.world.now)}`;
  const repeat = `seeds: ${literalOf([seed])}, // an option of assertScenario()`;
  const hint = row('hint', thrown instanceof Rejection && thrown.remedy);
  const assumed = guesses.flatMap(({ about, text }) => row('assumed', about === 'swarm' && text));
  const log = (): string => eventLog(session, violation?.subject, diagnosed.outage);
  const report = runReport(headline, diagnosed, { repeat, rows: [...hint, ...assumed], log });
  if (!isError(thrown) || Object.isFrozen(thrown) || violation !== undefined)
    return appendToMessage(
      verdictError,
      errorText(problemLines(run).join('\n') || failureLine(diagnosed.failure), report),
    );
  return appendToMessage(thrown, errorText('', report));
}

/** Also updates the stack, which has its own copy of the message: some test runners print only the stack. */
function appendToMessage(error: Error, text: string): Error {
  const { message, stack = '' } = error;
  // Keep only the `at ...` lines: cut the message, and then the rest of its last line.
  const frames = stack.slice(stack.indexOf(message) + message.length).replace(/^.*/, '');
  Object.defineProperty(error, 'message', { value: message + text, writable: true, configurable: true });
  error.stack = `${error.name}: ${error.message}${frames}`;
  return error;
}
