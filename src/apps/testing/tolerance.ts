// `tolerance` of `swarmlab/testing`: the command `swarmlab tolerance` as a function. It runs a workload with
// every set of failed machines up to a size, and reports how many failures each property tolerates.

import type { LabProperty } from '../../lab/api/custom-property.ts';
import { Lab } from '../../lab/api/lab.ts';
import { inFile, ScenarioFailure } from '../../lab/base/failure.ts';
import { timeText } from '../../lab/base/time.ts';
import {
  boolean,
  type Check,
  checkedLater,
  list,
  objectWith,
  options,
  seed,
  text,
} from '../../lab/base/validate.ts';
import { parseFaultKind } from '../../lab/session/faults/schedule.ts';
import { maskedOutput } from '../../tools/io/hiding/masks.ts';
import { printError, printErrorOnce } from '../../tools/io/output.ts';
import { type SystemOptions, systemChecks } from '../../tools/project/system.ts';
import { caveatLines } from '../../tools/report/caveats.ts';
import { eventLog } from '../../tools/report/event-log.ts';
import { type Run, underSchedule } from '../../tools/report/rerun.ts';
import { type StepOptions, stepOptionsOf } from '../../tools/run/report-steps.ts';
import { problemLines } from '../../tools/run/session-run.ts';
import { caseOf } from '../../tools/search/case.ts';
import { caveatChecks, withSettings } from '../../tools/sweep/caveat-options.ts';
import { notableCaveats, withCaveatCount } from '../../tools/sweep/caveat-text.ts';
import { outcomeOf } from '../../tools/sweep/outcome.ts';
import type { CaveatOptions } from '../../tools/sweep/review.ts';
import { Sweep } from '../../tools/sweep/sweep.ts';
import { answerOf } from '../../tools/tolerance/answer.ts';
import { planSearch } from '../../tools/tolerance/prepare.ts';
import { type DiagnosedRun, diagnosed } from '../../tools/tolerance/report/diagnosis.ts';
import { searchText } from '../../tools/tolerance/report/report.ts';
import type { Counterexample, FileTolerance, ToleranceReport } from '../../tools/tolerance/result.ts';
import { reviewedReport } from '../../tools/tolerance/review.ts';
import type { Runner } from '../../tools/tolerance/runs.ts';
import { EverySet } from '../../tools/tolerance/search.ts';
import type { SearchOptions } from '../../tools/tolerance/search-options.ts';
import { awaitedTest } from './awaited.ts';
import { errorText, errorTextOptions, runReport, withPage } from './error-text.ts';
import {
  type AbortOptions,
  announceSettings,
  type ChangeOptions,
  changeChecks,
  checkSignal,
  type NamedTarget,
  namedTarget,
  openSystem,
  type TestTarget,
} from './open-system.ts';
import { TestProgress } from './progress.ts';
import type { Replay } from './replay.ts';
import { checkReplay } from './replay.ts';

export interface ToleranceOptions
  extends Omit<SearchOptions, 'properties'>,
    SystemOptions,
    ChangeOptions,
    CaveatOptions,
    AbortOptions {
  /** Strings, or conditions in TypeScript. Default: the workload's properties, or else built-in ones. */
  readonly properties?: readonly (string | LabProperty)[] | undefined;
  /** Stops at the first violation. The report is then not `complete`. Default: false. */
  readonly bail?: boolean | undefined;
  /** A run from a report, to repeat before the search. If it fails, the call rejects with its last events. */
  readonly replay?: Pick<Replay, 'seed' | 'faults'>;
}

function wholeNumber(least: number): Check {
  return (what, value) => {
    if (!Number.isInteger(value) || Number(value) < least)
      throw new ScenarioFailure(`${what} must be a whole number from ${least}`);
  };
}

const checkOptions = options<ToleranceOptions>({
  // Each property is validated when it is parsed.
  properties: list(checkedLater),
  replay: checkReplay,
  bail: boolean,
  upTo: wholeNumber(1),
  by: text,
  fault: parseFaultKind,
  inTurn: boolean,
  spare: list(text),
  seeds: list(seed),
  momentSeeds: wholeNumber(0),
  maxRuns: wholeNumber(1),
  signal: checkSignal,
  ...systemChecks,
  ...changeChecks,
  ...caveatChecks,
});

/**
 * Tries every set of failures up to a size, in this process (docs/guides/tolerance.md).
 * @param targets an empty list tests the services of `given.swarm`
 * @throws Error if a file or an option would make the search test nothing or take too long, or if `strict` or
 * `failOn` does not allow a caveat
 */
export function tolerance<Result = void>(
  targets: TestTarget<Result> | readonly TestTarget[],
  given: ToleranceOptions = {},
): Promise<ToleranceReport> {
  return awaitedTest(tolerance, 'tolerance', () => searchAll(targets, given), given?.signal);
}

async function searchAll<Result>(
  targets: TestTarget<Result> | readonly TestTarget[],
  given: ToleranceOptions,
): Promise<ToleranceReport> {
  checkOptions('tolerance', given);
  if (given.seeds?.length === 0)
    throw new ScenarioFailure('tolerance.seeds is empty: give at least one seed');

  const namedTargets = [targets].flat().map((each) => namedTarget('tolerance', each, given));
  const progress = new TestProgress(given.signal);
  const answers: (readonly [FileTolerance, CaveatOptions])[] = [];
  for (const target of namedTargets.length > 0 ? namedTargets : [{ name: given.swarm ?? '' }]) {
    try {
      // The target's `swarmlab.yml` may accept caveats.
      const caveatOptions = withSettings(given, given.project ?? target.file ?? given.swarm);
      const isSkipped = answers.at(-1)?.[0].search.hasBailed === true;
      answers.push([await search(target, given, caveatOptions, progress, isSkipped), caveatOptions]);
    } catch (error) {
      throw inFile(target.name, error);
    }
  }
  const { report, problems, warnings } = reviewedReport(answers);
  if (problems.length > 0) {
    const caveats = report.files.flatMap((file) => caveatLines(file.caveats ?? []));
    throw new ScenarioFailure([...problems, ...caveats, ...warnings].join('\n'));
  }
  for (const file of report.files) printCaveatsOf(file);
  for (const line of warnings) printError(line);
  return report;
}

/** The diagnosed run of each counterexample, kept outside the report because a report is plain data. */
const failures = new WeakMap<Counterexample, DiagnosedRun>();

/** Formats a report as text. `verbose` adds the sets, the slowest run and the evidence of each property. */
export function toleranceText(report: ToleranceReport, given: { readonly verbose?: boolean } = {}): string {
  objectWith('files', 'the result of `await tolerance(...)`')('the first argument of toleranceText', report);
  options({ verbose: boolean })('toleranceText', given);
  const { verbose = false } = given;
  const more = 'toleranceText(report, { verbose: true })';
  return maskedOutput(() => searchText(report, { failures, more }, errorTextOptions(verbose)));
}

function printCaveatsOf({ file, caveats: all }: FileTolerance): void {
  const caveats = notableCaveats(all);
  const lines = caveatLines(caveats);
  if (lines.length > 0)
    printErrorOnce([withCaveatCount(`swarmlab: ${file}: searched`, caveats), ...lines].join('\n'));
}

/** @param isSkipped true if `bail` has stopped the search in an earlier target */
async function search(
  { name, file, workload }: NamedTarget,
  { properties = [], replay, bail, ...rest }: ToleranceOptions & StepOptions,
  caveatOptions: CaveatOptions,
  progress: TestProgress,
  isSkipped: boolean,
): Promise<FileTolerance> {
  const searchOptions = { ...rest, properties: properties.filter((each) => typeof each === 'string') };
  const customProperties = properties.flatMap((each) =>
    typeof each === 'string' ? [] : Lab.propertyOf(each),
  );
  const { source, spec } = openSystem(workload ?? file, searchOptions);
  await announceSettings(source.subject([]).workload, rest.seeds?.[0] ?? 1, rest.set);
  const planned = await planSearch(source, spec, searchOptions, customProperties);
  const { runner } = planned;
  if (replay !== undefined) await repeat(runner, replay);

  // No command line can repeat a run that needs TypeScript, so its report offers the option `replay` instead.
  const needsTypeScript = workload !== undefined || customProperties.length > 0 || rest.cluster !== undefined;
  const plan = {
    ...planned.plan,
    name,
    ...(file !== undefined && { file }),
    ...(needsTypeScript && { needsTypeScript }),
  };
  const strategy = new EverySet({ plan, runner });
  const sweep = new Sweep(strategy, isSkipped ? () => true : bail ? strategy.bailsUpTo() : undefined);
  sweep.onOutcome = (outcome) => {
    const line = strategy.earlyLine(outcome);
    if (line !== undefined) printError(line);
  };
  const outcomes = await progress.finish(sweep, (runs) => `${name}: ${runs} of up to ${strategy.size} runs`);
  const answer = {
    ...answerOf(plan, outcomes, [], sweep.hasBailed),
    ...(needsTypeScript && { needsTypeScript }),
  };
  const limits = { mayFix: () => progress.mayRefine('looking for a fix'), mayTrySeed: progress.mayTrySeed };
  for (const [example, run] of await diagnosed(answer, planned, {
    ...caveatOptions,
    ...stepOptionsOf(rest),
    ...limits,
  }))
    failures.set(
      example,
      await withPage(
        progress.withTimeoutNote(run),
        `${name} with seed ${example.seed}`,
        runOf(runner, example),
      ),
    );
  return answer;
}

function runOf({ subject }: Runner, { seed, faults }: Pick<Replay, 'seed' | 'faults'>): Run {
  return underSchedule(subject, String(seed), faults);
}

/** Repeats one run, and prints each property's longest outage. @throws ScenarioFailure if the run fails */
async function repeat(runner: Runner, { seed, faults }: Pick<Replay, 'seed' | 'faults'>): Promise<void> {
  const checked = await runner.check(caseOf(String(seed), faults));
  const { broken, run } = checked;
  const name = `the replay with seed ${seed}`;
  if (broken !== undefined) {
    const failure = await withPage({ failure: broken, checked }, name, runOf(runner, { seed, faults }));
    const report = runReport(name, failure, { log: () => eventLog(run.session, broken.subject) });
    throw new ScenarioFailure(errorText(problemLines(run).join('\n'), report));
  }
  for (const each of outcomeOf(String(seed), checked).properties)
    if (each.verdict === 'held')
      printError(`${each.property}: held in the replay, with a longest outage of ${timeText(each.recovery)}`);
}
