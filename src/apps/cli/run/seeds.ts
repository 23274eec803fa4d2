// `swarmlab run --seeds`: runs a file once per seed, and prints each failure with a command to replay it.

import { basename } from 'node:path';
import { exitCodes } from '../../../lab/base/exit-codes.ts';
import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import { count, listOf } from '../../../lab/base/wording.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import { followOutages, type Outages } from '../../../tools/export/outages.ts';
import { unlessAbandoned } from '../../../tools/io/abandon.ts';
import { inert, print, printError } from '../../../tools/io/output.ts';
import { caveatLines } from '../../../tools/report/caveats.ts';
import { EarlyLines } from '../../../tools/report/early-lines.ts';
import { failureEntry, propertyRows } from '../../../tools/report/failure-entry.ts';
import { recordsMember } from '../../../tools/report/figures.ts';
import { measurementJson } from '../../../tools/report/measurements.ts';
import { repeatRow } from '../../../tools/report/repeat.ts';
import {
  type Entry,
  lastOf,
  listRows,
  numbered,
  onlyAt,
  type Report,
  row,
  verdictTags,
} from '../../../tools/report/report.ts';
import { notSimulatedIn } from '../../../tools/run/not-simulated.ts';
import { withCaveatCount } from '../../../tools/sweep/caveat-text.ts';
import { caveatsMember } from '../../../tools/sweep/caveats.ts';
import { hasFailed } from '../../../tools/sweep/outcome.ts';
import { shownCaveats } from '../caveat-flags.ts';
import type { CsvWriter } from '../csv-file.ts';
import { mayDiagnose } from '../ending.ts';
import type { HtmlFile } from '../html-file.ts';
import { painted, runSweep } from '../run-sweep.ts';
import { csvRows, distinctRuns, failedRuns, figuresOf, figureTexts } from './figures.ts';
import type { RunFlags } from './flags.ts';
import {
  causeKeyOfRun,
  diagnoseRun,
  judgeRuns,
  type ProgramOutcome,
  type RunRequest,
  replayOf,
  resultJson,
  reviewMessages,
  runProgram,
} from './program.ts';
import type { Runnable } from './programs.ts';
import { failureText, watchableEntry, withRunLinks } from './report.ts';

/** How many failures are printed in full. The rest are listed by seed. */
const maxDetailedFailures = 20;
const maxListedSeeds = 10;

/** How much of the end of a script's stdout a failure shows, in lines and in characters. */
const outputLines = 3;
const maxOutput = 1_000;

interface SeedsOutcome extends ProgramOutcome {
  readonly request: RunRequest;
  /** What a script that failed has written: the end of stdout, then stderr. */
  readonly output: string;
  /** A key that is equal for runs that failed with the same cause. */
  readonly cause: string | undefined;
  /** Only for `--json`. */
  readonly outages: Outages | undefined;
}

/** @returns the exit code */
export async function runSeeds(
  file: string,
  programs: readonly Runnable[],
  seeds: readonly string[],
  flags: RunFlags,
  html?: HtmlFile,
  writeCsv?: CsvWriter,
): Promise<number> {
  const requests = new Map(
    seeds.flatMap((seed) =>
      programs.map((program) => {
        const name = `${program.name}, seed ${seed}`;
        return [name, { file, program, seed, name }] as const;
      }),
    ),
  );
  const start = performance.now();
  const early = new EarlyLines();
  const { outcomes, problems } = await runSweep(
    { runs: () => requests.keys(), run: (name) => runSeed(requests.get(name), flags) },
    {
      size: () => requests.size,
      onOutcome: (outcome) =>
        flags.quiet ? {} : { message: early.of(outcome, outcome.result.seed, flags.faults) },
    },
  );
  const judgement = await judgeRuns(
    { file, guesses: programs[0]?.guesses },
    outcomes.map(({ run }) => run),
    outcomes,
    flags,
  );
  const verdict = problems.length > 0 && judgement.verdict === 'held' ? 'not tested' : judgement.verdict;
  const { caveats } = judgement;
  // A file can set its own seed, so these are the seeds that ran, not the requested ones.
  const ran = [...new Set(outcomes.map(({ result }) => result.seed))];
  const runs = distinctRuns(outcomes).length;
  const failed = failedRuns(judgement);
  const isForReader = !flags.json && !flags.quiet;
  const report =
    isForReader || html ? await seedsReport(distinctRuns(judgement.failed), ran, flags) : undefined;
  if (report !== undefined && isForReader) printError(`${failureText(report, flags)}\n`);
  const wallMilliseconds = Math.round(performance.now() - start);
  if (problems.length === 0 && ran.length < new Set(seeds).size) {
    printError(
      `${basename(file)} sets its own seed, so ${seeds.length} runs used only seed ${listOf(ran, 5)}. To vary it, remove \`--seed\` from \`lab cluster\`, and any \`lab seed\` or \`lab load-world\`.`,
    );
  }
  for (const line of failedCommandLines(outcomes)) printError(line);
  const remarks = [...reviewMessages(judgement), ...problems];
  for (const line of [...caveatLines(shownCaveats(caveats, flags)), ...remarks]) printError(line);
  const isScenario = programs.some(({ title }) => title !== undefined);
  const outages = distinctRuns(outcomes).flatMap((run) =>
    Array.from(run.outages ?? [], ([property, longest]) => ({
      title: run.request.program.title,
      seed: run.result.seed,
      property,
      longest,
    })),
  );
  const figures = figuresOf(programs, outcomes);
  const measurements = figures.flatMap(({ scenario = programs[0]?.title, measurements }) =>
    measurements.map((each) => ({ title: scenario, ...each })),
  );
  const summary = {
    file,
    seeds: ran.length,
    ...(isScenario && { runs }),
    passed: runs - failed.length,
    failed: failed.map(({ request, result }) =>
      isScenario ? resultJson(file, request.program, result) : result.seed,
    ),
    events: outcomes.reduce((sum, { result }) => sum + result.events, 0),
    wallMilliseconds,
    verdict,
    ...(outages.length > 0 && { outages }),
    ...(measurements.length > 0 && { measurements }),
    ...recordsMember(figures),
    ...notSimulatedIn(outcomes),
    ...caveatsMember(caveats),
  };
  const tally = painted(verdict, `${summary.passed} passed, ${failed.length} failed`);
  const counts = `${count(ran.length, 'seed')}${runs === ran.length ? '' : `, ${runs} runs`}`;
  const cost = `${(wallMilliseconds / 1000).toFixed(2)} s wall, ${summary.events} events`;
  for (const text of flags.json ? [] : figures.flatMap(figureTexts)) print(inert(text));
  await writeCsv?.(csvRows(programs, judgement));
  const [request] = requests.values();
  if (html !== undefined && request !== undefined) {
    const { seedsPage } = await import('./page.ts');
    const headline = `${basename(file)}: ${counts}: ${summary.passed} passed, ${failed.length} failed`;
    const whole = { entries: [], ...report, verdict: verdictTags[verdict], headline };
    html.write(
      await seedsPage(request, flags, whole, figures, [...caveats.map(({ text }) => text), ...remarks]),
    );
  }
  print(
    flags.json
      ? JSON.stringify(summary, measurementJson)
      : withCaveatCount(`${basename(file)}: ${counts}: ${tally} (${cost})`, shownCaveats(caveats, flags)),
  );
  return verdict === 'held' ? exitCodes.passed : exitCodes.failed;
}

async function runSeed(request: RunRequest | undefined, flags: RunFlags): Promise<SeedsOutcome> {
  assert(request !== undefined, 'a sweep makes the runs of its strategy');
  let stderr = '';
  const err = (text: string): void => {
    stderr += text;
  };
  let stdout = '';
  const out = (text: string): void => {
    stdout = (stdout + text).slice(-maxOutput);
  };
  const hasStory = request.program.title === undefined;
  const { outcome, checked } = await runProgram(request, flags, {
    sharesSometimes: true,
    hasStory,
    out,
    err,
  });
  // If swarmlab knows why the run failed, stdout adds only noise, such as the IDs of services.
  const lastLines = outcome.problems.length > 0 ? [] : stdout.trimEnd().split('\n').slice(-outputLines);
  const output = [...lastLines, stderr].join('\n').trim();
  const { json, faults, repair = true } = flags;
  const schedule = faults === undefined ? undefined : parseSchedule('--faults', faults);
  const outages =
    json && checked !== undefined
      ? await followOutages(
          { test: { ...request.program.test(), seed: request.seed }, schedule, skipsRepair: !repair },
          checked.run.session,
        )
      : undefined;
  const cause =
    checked?.broken && (await causeKeyOfRun(request, flags, { failure: checked.broken, checked }));
  return {
    ...outcome,
    cause,
    request,
    outages,
    output: hasFailed(outcome) ? output : '',
  };
}

/** Lists the failed commands that a script has ignored, because a passing run prints no output. */
function failedCommandLines(outcomes: readonly SeedsOutcome[]): readonly string[] {
  const all = distinctRuns(outcomes).flatMap(({ failedCommands = [], result: { seed } }) =>
    failedCommands.map((command) => ({ command, seed })),
  );
  return groupsOf(all, ({ command }) => command).map(
    (alike) =>
      `note: ${alike[0].command} failed without stopping the script in ${count(alike.length, 'run')}, first with seed ${alike[0].seed}`,
  );
}

/** Returns undefined if no run has failed. */
async function seedsReport(
  failed: readonly SeedsOutcome[],
  seeds: readonly string[],
  flags: RunFlags,
): Promise<Report | undefined> {
  const [first] = failed;
  if (first === undefined) return undefined;
  const causes = groupsOf(failed, ({ request, cause }) => [request.program.name, cause]);
  const entries: Entry[][] = [];
  for (const cause of causes.slice(0, maxDetailedFailures))
    entries.push([{ ...(await entryOf(cause, seeds, flags)), log: () => failuresLog(cause, flags) }]);
  const headline = `${first.request.file}: ${count(failed.length, 'failed run')}, ${count(causes.length, 'cause')}`;
  return await withRunLinks({ verdict: verdictTags.violated, headline, entries: numbered(entries) }, flags);
}

/** Describes one cause. It runs the first seed again to diagnose it, because a sweep does not keep its worlds. */
async function entryOf(
  alike: Group<SeedsOutcome>,
  seeds: readonly string[],
  flags: RunFlags,
): Promise<Entry> {
  const [{ request, output, problems }] = alike;
  const { program } = request;
  const observed = [
    ...row('scenario', program.title),
    ...row(
      'seeds',
      listOf(
        alike.map(({ result }) => result.seed),
        maxListedSeeds,
      ),
    ),
    ...listRows('output', output === '' ? [] : lastOf(outputLines + 2, output.split('\n'))),
  ];
  const errors = listRows(
    'error',
    problems.flatMap((text) => text.split('\n')),
  );
  const replay = replayOf(request, flags);
  const checked = (await mayDiagnose())
    ? (await unlessAbandoned(runProgram(request, flags, { sharesSometimes: true })))?.checked
    : undefined;
  if (checked?.broken === undefined)
    return { title: `${program.name} fails.`, rows: [...observed, ...errors, ...repeatRow(replay)] };
  const found = await diagnoseRun(request, flags, seeds, { checked, failure: checked.broken });
  // Only the short report gets the errors as rows, because the full report's log has the error of each seed.
  const rows = [...onlyAt('full', propertyRows(found)), ...observed, ...onlyAt('short', errors)];
  return watchableEntry(failureEntry(found, replay, rows), found, request, flags);
}

/** Lists each failed run with its output and the command that repeats it. */
function failuresLog(failed: readonly SeedsOutcome[], flags: RunFlags): string {
  const shown = failed.slice(0, maxDetailedFailures).flatMap(({ request, result, output, problems }) => {
    const { program } = request;
    const lines = [...(program.title === undefined ? [result.failure, output] : []), ...problems];
    const text = lines.filter((line) => line !== '').join('\n');
    return [`${program.name}, seed ${result.seed}: ${text}`, `  replay: ${replayOf(request, flags)}`];
  });
  const rest = failed.slice(maxDetailedFailures).map(({ result }) => result.seed);
  return [
    ...shown,
    ...(rest.length > 0 ? [`and ${rest.length} more, with seeds ${rest.join(',')}`] : []),
  ].join('\n');
}
