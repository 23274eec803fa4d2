// `tolerance` of `swarmlab/testing`: the search of `swarmlab tolerance`, as a function.

import type { LabProperty } from '../../lab/api/custom-property.ts';
import { Lab } from '../../lab/api/lab.ts';
import type { TestScenario } from '../../lab/api/scenario.ts';
import { inFile, ScenarioFailure } from '../../lab/base/failure.ts';
import { boolean, type Check, checkedLater, list, options, seed, text } from '../../lab/base/validate.ts';
import { parseFaultKind, timeText } from '../../lab/session/faults/schedule.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { eventSections } from '../../tools/campaign/report-text.ts';
import { yieldToTimers } from '../../tools/io/event-loop.ts';
import { printError, printErrorOnce } from '../../tools/io/output.ts';
import { inUserCode } from '../../tools/io/source-location.ts';
import { requireProjectFor, type SystemOptions, systemChecks } from '../../tools/project/system.ts';
import { caveatLines } from '../../tools/report/caveat-content.ts';
import { briefsText, type DiagnosedRun, diagnosed } from '../../tools/report/tolerance-brief.ts';
import { toleranceDetails } from '../../tools/report/tolerance-content.ts';
import { checkScenario, scenarioWorkload } from '../../tools/run/scenario-workload.ts';
import { problemLines } from '../../tools/run/session-run.ts';
import { caveatChecks, withSettings } from '../../tools/sweep/caveat-options.ts';
import { withCaveatCount } from '../../tools/sweep/caveat-text.ts';
import { outcomeOf } from '../../tools/sweep/outcome.ts';
import type { CaveatOptions } from '../../tools/sweep/review.ts';
import { Sweep } from '../../tools/sweep/sweep.ts';
import { answerOf } from '../../tools/tolerance/answer.ts';
import { planSearch } from '../../tools/tolerance/prepare.ts';
import type { Counterexample, FileTolerance, ToleranceReport } from '../../tools/tolerance/result.ts';
import { reviewedReport } from '../../tools/tolerance/review.ts';
import type { Runner } from '../../tools/tolerance/runs.ts';
import { EverySet } from '../../tools/tolerance/search.ts';
import type { SearchOptions } from '../../tools/tolerance/search-options.ts';
import { errorLayout, errorText, runBrief } from './error-text.ts';
import { type AbortOptions, checkSignal, openSystem } from './open-system.ts';
import type { Replay } from './replay.ts';
import { checkReplay } from './replay.ts';

export interface ToleranceOptions
  extends Omit<SearchOptions, 'properties'>,
    SystemOptions,
    CaveatOptions,
    AbortOptions {
  /** Strings, or conditions in TypeScript. Default: the workload's own; without those, the default ones. */
  readonly properties?: readonly (string | LabProperty)[] | undefined;
  /** A run of a report, which is repeated before the search. If it fails, the call rejects with its last events. */
  readonly replay?: Pick<Replay, 'seed' | 'faults'>;
}

function wholeNumber(least: number): Check {
  return (what, value) => {
    if (!Number.isInteger(value) || Number(value) < least)
      throw new ScenarioFailure(`${what} must be a whole number from ${least}`);
  };
}

const checkOptions = options<ToleranceOptions>({
  properties: list(checkedLater),
  replay: checkReplay,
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
  ...caveatChecks,
});

/**
 * Tries every set of failures up to a size, in this process (docs/guides/tolerance.md).
 * @param targets scenario objects, or the paths of scripts, scenarios, plans, saved sessions or projects; none for the
 * services of `given.swarm`
 * @throws Error for a file or an option with which the search would test nothing, or take too long; and for a
 * caveat that `strict` or `failOn` does not allow
 */
export async function tolerance<Result = void>(
  targets: string | TestScenario<Result> | readonly (string | TestScenario)[],
  given: ToleranceOptions = {},
): Promise<ToleranceReport> {
  const all: readonly (string | TestScenario)[] = [targets].flat();
  for (const each of all) (isRecord(each) ? checkScenario : text)('tolerance: a file or scenario', each);
  checkOptions('tolerance', given);
  if (given.seeds?.length === 0)
    throw new ScenarioFailure('tolerance.seeds is empty: give at least one seed');
  const answers: (readonly [FileTolerance, CaveatOptions])[] = [];
  for (const target of all.length === 0 ? [undefined] : all) {
    const name = typeof target === 'object' ? target.title : (target ?? given.swarm ?? '');
    try {
      const caveatOptions = withSettings(
        given,
        given.project ?? (typeof target === 'string' ? target : given.swarm),
      );
      answers.push([await search(target, name, given), caveatOptions]);
    } catch (error) {
      throw inFile(name, error);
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

/** A report is plain data, so the runs that explain its counterexamples are kept beside it. */
const failures = new WeakMap<Counterexample, DiagnosedRun>();

/** The report for a terminal. `verbose` adds the sets, the slowest run and the evidence of each property. */
export function toleranceText(
  report: ToleranceReport,
  { verbose = false }: { readonly verbose?: boolean } = {},
): string {
  if (verbose) return toleranceDetails(report);
  return briefsText(report, { failures, more: 'toleranceText(report, { verbose: true })' }, errorLayout());
}

function printCaveatsOf({ file, caveats = [] }: FileTolerance): void {
  const lines = caveatLines(caveats);
  if (lines.length > 0)
    printErrorOnce([withCaveatCount(`swarmlab: ${file}: searched`, caveats), ...lines].join('\n'));
}

async function search(
  target: string | TestScenario | undefined,
  name: string,
  { properties = [], replay, ...rest }: ToleranceOptions,
): Promise<FileTolerance> {
  const settings = { ...rest, properties: properties.filter((each) => typeof each === 'string') };
  const custom = properties.flatMap((each) => (typeof each === 'string' ? [] : Lab.propertyOf(each)));
  const isObject = typeof target === 'object';
  if (isObject) requireProjectFor('tolerance', settings);
  const { source, spec } = openSystem(isObject ? scenarioWorkload(target, inUserCode) : target, settings);
  const { plan: unnamed, runner } = await planSearch(source, spec, settings, custom);
  const needsTypeScript = isObject || custom.length > 0 || settings.cluster !== undefined;
  const mark = needsTypeScript && { needsTypeScript };
  const plan = { ...unnamed, ...mark, name, ...(typeof target === 'string' && { file: target }) };
  if (replay !== undefined) await repeat(runner, replay);
  const sweep = new Sweep(new EverySet({ plan, runner }));
  // Most of these runs continue in a copy of a world, and do not start the workload.
  for await (const _ of sweep.steps()) {
    await yieldToTimers();
    settings.signal?.throwIfAborted();
  }
  const answer = { ...answerOf(plan, sweep.outcomes), ...mark };
  for (const [example, run] of await diagnosed(answer, runner)) failures.set(example, run);
  return answer;
}

/** @throws ScenarioFailure if the run fails. Otherwise it prints the outages */
async function repeat(runner: Runner, { seed, faults }: Pick<Replay, 'seed' | 'faults'>): Promise<void> {
  const checked = await runner.runTimed(String(seed), faults);
  const { broken, run } = checked;
  if (broken !== undefined)
    throw new ScenarioFailure(
      errorText(
        problemLines(run).join('\n'),
        runBrief(`the replay, seed ${seed}`, { failure: broken, checked }),
        () => eventSections(run.session, broken.subject).join('\n\n'),
      ),
    );
  for (const each of outcomeOf(String(seed), checked).properties)
    if (each.verdict === 'held')
      printError(`${each.property}: held in the replay, with a longest outage of ${timeText(each.recovery)}`);
}
