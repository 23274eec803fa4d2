// Builds the page of `swarmlab run --html`. It starts with the same report of failures as in other commands. Below
// that come the figures and chapters of a single seed, or the measurements of many seeds.

import { quoted } from '../../../lab/base/shell-words.ts';
import { count } from '../../../lab/base/wording.ts';
import { chaptersHtml } from '../../../tools/chapters/html.ts';
import type { RecordedChapter } from '../../../tools/chapters/record.ts';
import type { RunFigures } from '../../../tools/report/figures.ts';
import type { Content } from '../../../tools/report/html/html.ts';
import { figuresHtml, measurementSection } from '../../../tools/report/html/measurements.ts';
import { listSection, plate, section } from '../../../tools/report/html/page.ts';
import { reportHtml } from '../../../tools/report/html/report.ts';
import { rerunChart } from '../../../tools/report/html/rerun-chart.ts';
import { shortReplay } from '../../../tools/report/repeat.ts';
import { type Entry, type Report, row, verdictTags } from '../../../tools/report/report.ts';
import type { Verdict } from '../../../tools/sweep/evidence.ts';
import { seedsText } from '../../../tools/sweep/shard.ts';
import { textsFor, titleOf } from './chapters.ts';
import type { RunFlags } from './flags.ts';
import { checkProgram, type RunRequest, replayOf } from './program.ts';

/** What the page shows of the run of a script, or of one scenario of a file. */
export interface ShownRun {
  readonly request: RunRequest;
  readonly verdict: Verdict;
  /** The outcome in one line. */
  readonly summary: string;
  /** Undefined if nothing has failed. */
  readonly report: Report | undefined;
  readonly figures: readonly RunFigures[];
  readonly chapters: readonly RecordedChapter[];
  readonly caveats: readonly string[];
}

/** The page of one seed. */
export async function runPage(
  [first, ...others]: readonly [ShownRun, ...ShownRun[]],
  flags: RunFlags,
): Promise<string> {
  const runs = [first, ...others];
  const isAlone = others.length === 0;
  const { program } = first.request;
  const name = (program.title === undefined && first.report?.headline) || titleOf(program, flags);
  const reports = runs.flatMap(({ report }) => report ?? []);
  const report: Report = {
    verdict: verdictTags[runs.find(({ verdict }) => verdict !== 'held')?.verdict ?? 'held'],
    headline: isAlone ? name : count(runs.length, 'scenario'),
    facts: runs.map(({ summary }) => summary),
    entries: runs.flatMap((run) => (isAlone ? (run.report?.entries ?? []) : namedEntries(run, flags))),
    sections: reports.flatMap(({ sections = [] }) => sections),
    hints: reports[0]?.hints ?? [],
  };
  const stories: Content[] = [];
  for (const run of runs) stories.push(await storyOf(run, isAlone, flags));
  return await reportHtml(shortReplay(replayOf(first.request, flags)), report, { after: stories });
}

/** The entries of one of several scenarios. */
function namedEntries({ request, report }: ShownRun, flags: RunFlags): readonly Entry[] {
  const scenario = row('scenario', titleOf(request.program, flags));
  return (report?.entries ?? []).map((entry) => ({ ...entry, rows: [...scenario, ...entry.rows] }));
}

/** A run's figures, chapters and caveats. Only a run without a failure gets a timeline: a failure's entry has one. */
async function storyOf(run: ShownRun, isAlone: boolean, flags: RunFlags): Promise<Content> {
  const { request, report, figures, chapters, caveats } = run;
  const t = textsFor(flags);
  const prefix = isAlone ? '' : `${titleOf(request.program, flags)}: `;
  const timeline =
    report === undefined &&
    (await rerunChart(
      { run: (options) => checkProgram(request, flags, options), isExpected: () => false },
      /* isWhole */ true,
    ));
  const measured = figures.flatMap(figuresHtml);
  return [
    timeline && section(prefix + t.headings.timeline, plate(timeline)),
    measured.length > 0 && plate(measured),
    section(prefix + t.headings.chapters, chaptersHtml(chapters, t)),
    listSection(prefix + t.headings.caveats, caveats),
  ];
}

/** The page of many seeds. @param figures the figures of each scenario */
export function seedsPage(
  request: RunRequest,
  flags: RunFlags,
  report: Report,
  figures: readonly RunFigures[],
  caveats: readonly string[],
): Promise<string> {
  const seeds = seedsText(flags.seeds ?? []).replaceAll(' ', '');
  const command = replayOf({ ...request, seed: '1' }, flags).replace(
    ' --seed 1',
    () => ` --seeds ${quoted(seeds)}`,
  );
  return reportHtml(command, report, {
    after: [figures.map(measurementSection), listSection('Caveats', caveats)],
  });
}
