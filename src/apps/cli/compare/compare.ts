// `--vary`: tests each combination of values with the same seeds, and prints one table.

import { availableParallelism } from 'node:os';
import process from 'node:process';
import { exitCodes } from '../../../lab/base/exit-codes.ts';
import { ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import { groupsOf } from '../../../lab/base/groups.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { count, listOf } from '../../../lab/base/wording.ts';
import { settingName } from '../../../lab/setup/settings.ts';
import { unlessAbandoned } from '../../../tools/io/abandon.ts';
import { inert, print, printError } from '../../../tools/io/output.ts';
import { Progress } from '../../../tools/io/progress.ts';
import { commandForUser } from '../../../tools/io/user-shell.ts';
import { JobProcess } from '../../../tools/jobs/job-process.ts';
import { caveatLines } from '../../../tools/report/caveats.ts';
import { comparisonText } from '../../../tools/report/comparison-text.ts';
import { csvVerdict } from '../../../tools/report/figures.ts';
import { placeholderNotice } from '../../../tools/report/repeat.ts';
import { verdictTags } from '../../../tools/report/report.ts';
import { unreadVariable } from '../../../tools/run/settings.ts';
import { caveatsMember } from '../../../tools/sweep/caveats.ts';
import { shownCaveats } from '../caveat-flags.ts';
import { openCsv } from '../csv-file.ts';
import { deferSignals, interruptionText } from '../ending.ts';
import { type HtmlFile, withHtmlFile } from '../html-file.ts';
import { fileOrIncluded } from '../included.ts';
import type { SweepFlags } from '../run-sweep.ts';
import { textOptionsOf } from '../text-options.ts';
import { hideVariedCredentials, shownArguments, shownValue } from './shown-values.ts';
import type { ComparedTest, Variant, VariantResult } from './variant.ts';
import { combinationsOf, settingsIn, type Values } from './variants.ts';

interface Row extends VariantResult {
  readonly values: Values;
  /** The command that prints the full report of this variant. */
  readonly command: string;
}

/**
 * @param files empty for the services of `--swarm`
 * @param args the whole command line
 * @returns the exit code
 */
export function compareCommand(
  test: ComparedTest,
  files: readonly string[],
  args: readonly string[],
): Promise<number> {
  return withHtmlFile(test.flags, [test.command, ...files], async (html) => {
    const hasFiles = files.length > 1;
    const combinations = combinationsOf(test, hasFiles ? files : []);
    const variants = combinations.map((values): Variant => {
      const file = hasFiles ? values[0]?.[1] : files[0];
      const path = file && test.command === 'run' ? fileOrIncluded(file) : file;
      return { ...test, file: path, varied: settingsIn(values.slice(Number(hasFiles))) };
    });
    const writeCsv = openCsv(test.command === 'run' ? test.flags.csv : undefined);
    const results = await runAll(variants, test.command === 'run' ? {} : test.flags);
    checkResults(variants, results);
    const interruption = interruptionText(`${results.filter(Boolean).length} of ${variants.length} variants`);
    hideVariedCredentials(combinations.flat());
    const rows = variants.map(({ file, varied }, i): Row => {
      const result = results[i] ?? { verdict: 'not tested', figures: [], problems: [] };
      const set = varied.filter((text) => !result.unchanged?.includes(text));
      const others = hasFiles ? files.filter((each) => each !== file) : [];
      const values = (combinations[i] ?? []).map(
        ([name, value]) => [name, shownValue(name, value) || '(as written)'] as const,
      );
      // A variant of `run` continues after a violation, so its command must too, or it would print other figures.
      const keepsGoing =
        test.command === 'run' && result.failedProperties?.length && !args.includes('--keep-going');
      return {
        ...result,
        values,
        command: commandOf(
          [
            ...args.filter((word) => !others.includes(word)),
            ...(keepsGoing ? ['--keep-going'] : []),
            ...set.flatMap((text) => ['--set', text]),
          ],
          [...outputFlags, '--vary'],
        ),
      };
    });
    const title = `${files.join(', ') || test.flags.swarm}`;
    await report(
      title,
      rows,
      test,
      html && { file: html, command: commandOf(shownArguments(args), outputFlags) },
    );
    await writeCsv?.(
      rows.flatMap((row) => (row.csv ?? [csvVerdict('', row)]).map((run) => [...row.values, ...run])),
    );
    if (interruption !== undefined) printError(interruption);
    return rows.every(({ verdict }) => verdict === 'held') ? exitCodes.passed : exitCodes.failed;
  });
}

/**
 * Runs the variants. Each process takes one whole variant at a time, because much of a search cannot be split.
 * With `--queue`, this process runs the variants one after the other.
 * @returns undefined for a variant that an interruption has left out
 */
async function runAll(
  variants: readonly Variant[],
  { processes, queue }: SweepFlags,
): Promise<readonly (VariantResult | undefined)[]> {
  const cores = processes ?? availableParallelism();
  const lanes = queue === undefined ? Math.min(cores, variants.length) : 1;
  // With spare cores and no `--processes`, each variant chooses its own number of processes.
  const own = (processes !== undefined || cores < 2 * lanes) && { processes: Math.floor(cores / lanes) };
  const results = variants.map((): VariantResult | undefined => undefined);
  const shares = variants.map(() => 0);
  const { display } = Progress;
  const draw = (i: number, share: number): void => {
    shares[i] = Math.min(share, 1);
    const text = `${results.filter(Boolean).length} of ${variants.length} variants done`;
    display?.drawBar({ share: shares.reduce((sum, each) => sum + each) / variants.length, text });
  };
  const stop = deferSignals();
  const ignoreIfStopped = (error: unknown): undefined => {
    if (!stop.aborted) throw error;
  };
  const waiting = variants.entries();
  const work = async (child: JobProcess<VariantResult> | undefined): Promise<void> => {
    for (const [i, variant] of waiting) {
      if (stop.aborted || results.some((each) => each?.error === 'usage')) break;
      const spec = Object.assign({}, variant, { flags: { ...variant.flags, ...own } });
      const onProgress = (share: number): void => draw(i, share);
      if (child !== undefined) child.onProgress = onProgress;
      results[i] = await unlessAbandoned(
        child?.run({ spec, runs: [spec.varied.join(' ')] }).then(([result]) => result, ignoreIfStopped) ??
          import('./variant.ts').then(({ runVariant }) => runVariant(spec, onProgress)),
      );
      draw(i, 1);
    }
  };
  const children = Array.from({ length: lanes }, () =>
    lanes > 1 ? new JobProcess<VariantResult>() : undefined,
  );
  // Kill the children on an interruption, because a variant would take too long to finish.
  for (const child of children) stop.addEventListener('abort', () => child?.kill());
  draw(0, 0);
  try {
    const working = children.map(work);
    await Promise.all(working).finally(() => Promise.allSettled(working));
  } finally {
    for (const child of children) child?.end();
    display?.drawBar();
  }
  return results;
}

/** @throws ScenarioFailure if a flag is wrong, no variant can run, or no variant reads a variable */
function checkResults(variants: readonly Variant[], results: readonly (VariantResult | undefined)[]): void {
  const wrong = results.find((each) => each?.error === 'usage');
  if (wrong !== undefined) throw new UsageError(wrong.problems.join('\n'));
  const errors = new Set(results.map((each) => each?.error && each.problems.join('\n')));
  const [error] = errors;
  if (errors.size === 1 && error !== undefined) throw new ScenarioFailure(error);
  const settings = variants.flatMap(({ flags: { set = [] }, varied }, i) =>
    [...set, ...varied]
      .map(settingName)
      .map((name) => ({ name, isUnread: results[i]?.unread?.includes(name) })),
  );
  const [unread] =
    groupsOf(settings, ({ name }) => name).find((all) => all.every(({ isUnread }) => isUnread)) ?? [];
  if (unread !== undefined) throw unreadVariable(unread.name);
}

/** The flags that only choose where a comparison is written. */
const outputFlags = ['--html', '--csv', '--json', '--quiet'];

/** The user's command line without some flags and their values. */
function commandOf(args: readonly string[], omitted: readonly string[]): string {
  const takesValue = (word = ''): boolean => omitted.includes(word) && !['--json', '--quiet'].includes(word);
  const kept = args.filter(
    (word, i) => !omitted.includes(word.replace(/=.*/s, '')) && !takesValue(args[i - 1]),
  );
  return ['swarmlab', ...kept].map(quoted).join(' ');
}

async function report(
  title: string,
  rows: readonly Row[],
  test: ComparedTest,
  html: { readonly file: HtmlFile; readonly command: string } | undefined,
): Promise<void> {
  const failed = rows.filter(({ verdict }) => verdict !== 'held');
  const worst = failed.find(({ verdict }) => verdict === 'violated') ?? failed[0];
  const verdict = worst?.verdict ?? 'held';
  const isUnjudged = worst === undefined && rows.some((row) => row.isUnjudged);
  const headline = `${title}: ${count(rows.length, 'variant')}${isUnjudged ? '' : `, ${rows.length - failed.length} passed`}`;
  const nameOf = ({ values }: Row): string => values.map((pair) => pair.join('=')).join(' ');
  const remarks = [
    ...new Set(rows.flatMap(({ notes = [] }) => notes)),
    ...new Set(
      rows.flatMap((row) =>
        row.problems.map((problem) =>
          rows.every(({ problems }) => problems.includes(problem)) ? problem : `${nameOf(row)}: ${problem}`,
        ),
      ),
    ),
  ];
  const caveats = groupsOf(
    rows.flatMap((row) => (row.caveats ?? []).map((caveat) => ({ row, caveat }))),
    ({ caveat }) => caveat.text,
  ).map((alike) => {
    const names = [...new Set(alike.map(({ row }) => nameOf(row)))];
    const { caveat } = alike[0];
    return names.length === rows.length
      ? caveat
      : { ...caveat, text: `with ${listOf(names, 3)}: ${caveat.text}` };
  });
  const notice = placeholderNotice(worst?.command ?? '');
  if (test.flags.json) for (const row of rows) print(JSON.stringify(recordOf(row)));
  else {
    const lines = [
      ...remarks.map((text) => `note: ${text}`),
      ...caveatLines(shownCaveats(caveats, test.flags)),
    ].map(inert);
    const last =
      worst &&
      [`For the full report of ${nameOf(worst)}:`, notice, commandForUser(worst.command)]
        .filter(Boolean)
        .join('\n  ');
    const table = comparisonText(rows, textOptionsOf(process.stdout, test.flags));
    print([headline, table, lines.join('\n'), last].filter(Boolean).join('\n\n'));
  }
  if (html === undefined) return;
  const [{ command, listSection, note, page, plate, section }, { comparisonHtml }] = await Promise.all([
    import('../../../tools/report/html/page.ts'),
    import('../../../tools/report/html/comparison.ts'),
  ]);
  // A comparison in which some variants fail and others pass is a useful result, so it is not tagged as a failure.
  const isMixed = failed.length > 0 && failed.length < rows.length;
  const tag = isUnjudged || isMixed ? { ...verdictTags.held, text: 'RESULT' } : verdictTags[verdict];
  html.file.write(
    page({ title: html.command, verdict: tag, headline }, [
      comparisonHtml(rows),
      listSection('Notes', remarks),
      listSection(
        'Caveats',
        caveats.map(({ text }) => text),
      ),
      worst &&
        section(`The full report of ${nameOf(worst)}`, plate(notice && note(notice), command(worst.command))),
    ]),
  );
}

/** The JSON object that `--json` prints for a variant. */
function recordOf(row: Row): object {
  const { values, verdict, failedProperties, data, notes = [], problems, caveats = [], command } = row;
  return {
    values: Object.fromEntries(values),
    verdict,
    failedProperties,
    ...data,
    notes,
    problems,
    ...caveatsMember(caveats),
    command,
  };
}
