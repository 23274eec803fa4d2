// Tests one variant of a comparison as its command would, but without shrinking, fixes or output.

import { inFile, ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import { listOf } from '../../../lab/base/wording.ts';
import { chosenSeed } from '../../../lab/session/seed-format.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import { prepareCampaign } from '../../../tools/campaign/setup.ts';
import { runnerOf } from '../../../tools/campaign/strategy.ts';
import { Progress } from '../../../tools/io/progress.ts';
import type { ComparisonRow, Figure } from '../../../tools/report/comparison.ts';
import { type CsvRow, figuresJson, tableFigures } from '../../../tools/report/figures.ts';
import type { Caveat } from '../../../tools/sweep/caveats.ts';
import type { RunOutcome } from '../../../tools/sweep/outcome.ts';
import { reviewed } from '../../../tools/sweep/review.ts';
import { answerOf } from '../../../tools/tolerance/answer.ts';
import { prepareSearch } from '../../../tools/tolerance/prepare.ts';
import { toleranceRow } from '../../../tools/tolerance/report/report.ts';
import { reviewedReport } from '../../../tools/tolerance/review.ts';
import { EverySet } from '../../../tools/tolerance/search.ts';
import { type CampaignFlags, campaignOptionsOf } from '../campaign/flags.ts';
import { runSeeds } from '../campaign/seeds.ts';
import { caveatOptionsOf } from '../caveat-flags.ts';
import { flagsOfSettings } from '../flag-settings.ts';
import { csvRows, distinctRuns, failedPropertiesIn, failedRuns, figuresOf } from '../run/figures.ts';
import type { RunFlags } from '../run/flags.ts';
import { failureLines, judgeRuns, runProgram } from '../run/program.ts';
import { checkSettingsOf, isScenario, otherRunsOf, programsIn } from '../run/programs.ts';
import { checkFlags } from '../run/run.ts';
import { runSweep } from '../run-sweep.ts';
import { runSearch, searchOptionsOf, type ToleranceFlags } from '../tolerance.ts';

export type ComparedTest =
  | { readonly command: 'run'; readonly flags: RunFlags }
  | { readonly command: 'campaign'; readonly flags: CampaignFlags }
  | { readonly command: 'tolerance'; readonly flags: ToleranceFlags };

/** One variant of a comparison. It is plain data, so that it can be sent to a child process. */
export type Variant = ComparedTest & {
  /** Absent for the services of `--swarm`. */
  readonly file: string | undefined;
  /** The settings of this variant, which are applied after the settings of `--set`. */
  readonly varied: readonly string[];
};

export interface VariantResult extends Omit<ComparisonRow, 'values'> {
  /** The figures, as keys to add to the variant's JSON. */
  readonly data?: object;
  /** Only with `--csv`: a row for each run. */
  readonly csv?: readonly CsvRow[];
  readonly caveats?: readonly Caveat[];
  /** The reasons why the variant fails, other than a violated property. */
  readonly problems: readonly string[];
  /** Set if the variant could not be run. `usage`: a flag is wrong, which ends the comparison. */
  readonly error?: 'usage' | 'test';
  readonly notes?: readonly string[];
  /** The settings in `varied` that change nothing, because the test already has those values. */
  readonly unchanged?: readonly string[];
  /** The variables that this variant does not read. */
  readonly unread?: readonly string[];
}

/** @param onProgress receives the share of its runs that is done */
export async function runVariant(
  variant: Variant,
  onProgress: (share: number) => void,
): Promise<VariantResult> {
  const { file, varied, flags } = variant;
  const { display } = Progress;
  Progress.display = { watch: () => {}, drawBar: (bar) => bar && onProgress(bar.share) };
  let check: Pick<VariantResult, 'notes' | 'unchanged' | 'unread'> = {};
  try {
    const own = { ...flagsOfSettings(variant.command, [...(flags.set ?? []), ...varied]), isVariant: true };
    const others = variant.command === 'run' && otherRunsOf({ ...variant.flags, ...own });
    check = await checkSettingsOf(file, { ...flags, ...own }, { ...others, varied });
    const { outcomes, ...result } = await (variant.command === 'run'
      ? testRunVariant(file, { ...variant.flags, ...own })
      : variant.command === 'campaign'
        ? testCampaignVariant(file, { ...variant.flags, ...own })
        : testToleranceVariant(file, { ...variant.flags, ...own }));
    return { ...check, ...result, notes: [...(check.notes ?? []), ...failedCommandNotes(varied, outcomes)] };
  } catch (thrown) {
    const error = inFile(file ?? flags.swarm ?? '', thrown);
    if (!(error instanceof ScenarioFailure)) throw error;
    const kind = error instanceof UsageError ? 'usage' : 'test';
    return { ...check, verdict: 'not tested', figures: [], problems: [error.message], error: kind };
  } finally {
    Progress.display = display;
  }
}

/** Warns if Docker has rejected a command, because the variant could then look like the fastest or the safest. */
function failedCommandNotes(varied: readonly string[], outcomes: readonly RunOutcome[]): readonly string[] {
  const commands = [...new Set(outcomes.flatMap(({ failedCommands = [] }) => failedCommands))];
  if (commands.length === 0) return [];
  const variant = varied.length === 0 ? '' : `with ${varied.join(' ')}, `;
  return [`${variant}${listOf(commands, 3)} failed without stopping the script, so the figures may mislead`];
}

type JudgedVariant = VariantResult & { readonly outcomes: readonly RunOutcome[] };

function seedsFigure(failed: number, seeds: number): Figure {
  return { heading: 'failed seeds', text: `${failed} of ${seeds}`, value: failed };
}

async function testRunVariant(given: string | undefined, own: RunFlags): Promise<JudgedVariant> {
  // Continue after a violation, so that the figures include the later outages and records.
  const flags = { ...own, keepGoing: true };
  checkFlags(flags);
  const file = given ?? flags.swarm ?? '';
  const programs = await programsIn(given, flags);
  const requests = new Map(
    programs.flatMap((program) =>
      (flags.seeds ?? [chosenSeed(flags.seed, program.seed)]).map((seed) => {
        const name = `${program.name}, seed ${seed}`;
        return [name, { file, program, seed, name }] as const;
      }),
    ),
  );
  const run = async (name: string) => {
    const request = requests.get(name);
    assert(request !== undefined, 'a sweep makes the runs of its strategy');
    const options = { sharesSometimes: flags.seeds !== undefined, hasStory: !isScenario(request.program) };
    return (await runProgram(request, flags, options)).outcome;
  };
  const { outcomes, problems } = await runSweep(
    { runs: () => requests.keys(), run },
    { size: () => requests.size },
  );
  const names = outcomes.map((each) => each.run);
  const judged = await judgeRuns({ file, guesses: programs[0]?.guesses }, names, outcomes, flags);
  const seedsOf = (runs: typeof outcomes): readonly string[] => [
    ...new Set(runs.map(({ result }) => result.seed)),
  ];
  const [seeds, failedSeeds] = [seedsOf(outcomes).length, seedsOf(failedRuns(judged))];
  // A variant can break the workload itself, for example by removing a machine that the workload names.
  const errors = new Set(
    judged.failed
      .filter(({ properties }) => !properties.some(({ verdict }) => verdict === 'violated'))
      .slice(0, 1)
      .flatMap(failureLines),
  );
  const figures = figuresOf(programs, outcomes);
  const bySeed = distinctRuns(outcomes).flatMap((each) => figuresOf(programs, [each]));
  return {
    verdict: problems.length > 0 && judged.verdict === 'held' ? 'not tested' : judged.verdict,
    failedProperties: failedPropertiesIn(outcomes),
    figures: [
      ...(seeds > 1 ? [seedsFigure(failedSeeds.length, seeds)] : []),
      ...figures.flatMap((all) =>
        tableFigures(
          all,
          bySeed.filter(({ scenario }) => scenario === all.scenario),
        ),
      ),
    ],
    data: { seeds, failedSeeds, ...figuresJson(figures) },
    ...(flags.csv !== undefined && { csv: csvRows(programs, judged) }),
    outcomes,
    caveats: judged.caveats,
    problems: [...(errors.size > 0 ? errors : judged.problems.map(({ message }) => message)), ...problems],
  };
}

async function testCampaignVariant(file: string | undefined, flags: CampaignFlags): Promise<JudgedVariant> {
  const campaign = await prepareCampaign(file, campaignOptionsOf(flags), flags);
  const runner = runnerOf(campaign.subject, campaign.spec.faults);
  const { summary } = await runSeeds({ ...campaign, runner }, { ...flags, json: false, verbose: false });
  const { verdict, caveats, problems, failedSeeds } = reviewed(
    summary,
    summary.caveats,
    await caveatOptionsOf(file, flags),
  );
  const seeds = summary.seeds.length + summary.furtherSeeds;
  return {
    verdict,
    failedProperties: failedPropertiesIn(summary.failed),
    figures: [seedsFigure(failedSeeds.length, seeds)],
    data: { seeds, failedSeeds },
    outcomes: summary.outcomes,
    caveats,
    problems: problems.map(({ message }) => message),
  };
}

async function testToleranceVariant(file: string | undefined, flags: ToleranceFlags): Promise<JudgedVariant> {
  const search = await prepareSearch(file, searchOptionsOf(flags), /* watchdog */ true);
  const runs = await runSearch(search, new EverySet(search), { ...flags, bails: () => false });
  const answer = answerOf(search.plan, runs.outcomes, runs.problems);
  const { report, problems } = reviewedReport([[answer, await caveatOptionsOf(file, flags)]]);
  const { values: _, ...row } = toleranceRow(answer, { required: flags.require, problems });
  const { tolerates, minimalFailures, complete, files } = report;
  return {
    ...row,
    data: { tolerates, minimalFailures, complete },
    outcomes: runs.outcomes,
    caveats: files.flatMap(({ caveats = [] }) => caveats),
    problems: [...problems, ...(complete ? [] : answer.notes)],
  };
}
