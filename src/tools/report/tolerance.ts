// The HTML report of a tolerance search.

import { count } from '../../lab/base/wording.ts';
import { timeText } from '../../lab/session/faults/schedule.ts';
import { second } from '../../simulation/model/duration.ts';
import type { Subject } from '../run/check-test.ts';
import { playCommandLine } from '../run/command-line.ts';
import { verdictOf } from '../tolerance/answer.ts';
import type {
  FailureSet,
  FileTolerance,
  PropertyTolerance,
  SearchScope,
  SetResult,
  ToleranceReport,
} from '../tolerance/result.ts';
import { toleratesText, unitOf } from '../tolerance/text.ts';
import { briefHtml } from './brief-html.ts';
import type { RunEntry } from './content.ts';
import { histogram } from './histogram.ts';
import { type Content, html } from './html.ts';
import { folded, list, listSection, note, notMeasured, page, plate, rows, section } from './page.ts';
import { type PairCell, pairGrid } from './pair-grid.ts';
import type { CauseLink } from './playground-link.ts';
import { rerun, underSchedule } from './rerun.ts';
import { entryHtml, type RunExtras, sectionHtml } from './sections.ts';
import { type SearchContext, toleranceBrief } from './tolerance-brief.ts';
import { comparison, detailsOf, fileContent, toleranceHints } from './tolerance-content.ts';
import { watchRow } from './watch.ts';

export interface ToleranceContext extends SearchContext {
  /** The test of each file; none after a merge. */
  readonly subjects: readonly Subject[];
  readonly links?: readonly CauseLink[];
}

/** For each file. */
const maxTimelines = 24;

export async function toleranceHtml(report: ToleranceReport, context: ToleranceContext): Promise<string> {
  const { subjects, required, problems = [], links = [] } = context;
  const { files } = report;
  const [only] = files.length === 1 ? files : [];
  const body: Content[] = [
    listSection('Why this search cannot pass', problems),
    only === undefined ? sectionHtml(comparison(files)) : briefHtml(toleranceBrief(only, context)),
  ];
  for (const [i, file] of files.entries())
    body.push(await fileSections(file, subjects[i], only === undefined, links));
  body.push(toleranceHints(report).map(note));
  const answer =
    only === undefined
      ? `${files.length} files compared`
      : `${only.file}: ${toleratesText(only, only.search)}`;
  const shown = verdictOf(report, required);
  const verdict = shown === 'held' && problems.length > 0 ? 'not tested' : shown;
  // Without `--require`, a complete search has an answer, and neither passes nor fails.
  const hasVerdict = required !== undefined || verdict !== 'held';
  return page(
    {
      title: ['swarmlab tolerance', ...files.map(({ file }) => file)].join(' '),
      ...(hasVerdict && { verdict }),
      headline: `${answer}${report.complete ? '' : '; the search is incomplete'}`,
      facts: [
        ...(required === undefined ? [] : [`Required: a tolerance of ${required}.`]),
        ...(only === undefined ? [] : fileContent(only).facts),
      ],
    },
    body,
  );
}

async function fileSections(
  file: FileTolerance,
  subject: Subject | undefined,
  isOneOfSeveral: boolean,
  links: readonly CauseLink[],
): Promise<Content> {
  const { search, properties } = file;
  const heading = (text: string) => (isOneOfSeveral ? `${file.file}: ${text}` : text);
  const { facts, sections, causes } = fileContent(file);
  const extras = new Map<RunEntry, RunExtras>();
  for (const cause of causes) {
    const { replay } = cause.shown.example;
    const link = links.find((each) => each.replay === replay)?.link;
    extras.set(cause, { ending: rows([watchRow(playCommandLine(replay), link)]) });
  }
  for (const cause of causes.slice(0, maxTimelines)) {
    const { answer, example } = cause.shown;
    const { chart } = await rerun(
      subject && underSchedule(subject, example.seed, example.faults),
      ({ property, at }) => property === answer.property && at === example.at,
    );
    extras.set(cause, {
      ...extras.get(cause),
      chart: cause === causes[0] ? chart : folded('Timeline', chart),
    });
  }
  const sorted = properties.toSorted((one, other) => one.tolerates - other.tolerates);
  return [
    isOneOfSeveral && section(file.file, note(facts.join(' '))),
    sections.map((each) => sectionHtml({ ...each, heading: heading(each.heading) }, extras)),
    section(heading('Outside this search'), plate(list(limitsOf(search)))),
    section(heading('Details'), plate(sorted.map((each) => folded(each.property, details(each, search))))),
  ];
}

function details(property: PropertyTolerance, search: SearchScope): Content {
  const { tolerates, moments = [] } = property;
  return [
    detailsOf(property, search).map((entry) => entryHtml(entry)),
    tolerates >= 0 &&
      html`<div class="columns"><div>${pairs(property, search)}</div><div>${recoveries(property)}</div></div>`,
    moments.length > 0 && [
      html`<h3>The moments that break it, counted from lab faults begin</h3>`,
      list(
        moments.map(
          ({ set, start, seed, after }) => `${set} at ${timeText(start)} with seed ${seed}: ${after}`,
        ),
      ),
    ],
  ];
}

function limitsOf(search: SearchScope): readonly string[] {
  const { upTo, candidates, fault, inTurn, seeds, placementSeeds = [], moments } = search;
  return [
    ...(upTo < candidates.length
      ? [`more than ${count(upTo, unitOf(search))} ${inTurn ? 'in turn' : 'at once'} (--up-to)`]
      : []),
    `other faults than "${fault}" (--fault), and ${inTurn ? 'several at once (without --in-turn)' : 'one after the other (--in-turn)'}`,
    `other placements and message timings than those of ${count(seeds.length + placementSeeds.length, 'seed')} (--seeds)`,
    moments === undefined
      ? 'failures at other moments, such as during an update (`lab faults begin`)'
      : `more than one ${unitOf(search)} at a later moment than \`lab faults begin\``,
  ];
}

function keyOf(set: FailureSet): string {
  return JSON.stringify([...new Set(set)].sort((one, other) => (one < other ? -1 : 1)));
}

function pairs({ sets, counterexamples, minimalFailures }: PropertyTolerance, search: SearchScope): Content {
  // A sequence shares its cell with the reverse one.
  const results = new Map<string, SetResult[]>();
  for (const result of sets)
    results.set(keyOf(result.set), [...(results.get(keyOf(result.set)) ?? []), result]);
  const examples = new Map(counterexamples.map((example) => [keyOf(example.set), example]));
  const cellOf = (one: string, other: string): PairCell => {
    const [own = [], example] = [results.get(keyOf([one, other])), examples.get(keyOf([one, other]))];
    if (example !== undefined)
      return {
        tone:
          example.dependsOnPlacement || example.dependsOnLeader || example.dependsOnMoment
            ? 'partial'
            : 'bad',
      };
    if (minimalFailures.some((set) => set.length < 2 && set.every((name) => name === one || name === other)))
      return { tone: 'implied' };
    if (own.length === 0 || own.some(({ verdict }) => verdict !== 'held')) return { tone: 'unknown' };
    const slowest = Math.max(0, ...own.flatMap((each) => each.recoveries));
    return { tone: 'good', ...(slowest > 0 && { figure: `${Math.ceil(slowest / second)}s` }) };
  };
  const unit = unitOf(search);
  return [
    html`<h3>Each pair of ${unit}s${search.inTurn && ', in either order'}</h3>`,
    pairGrid({
      names: search.candidates,
      noun: `${unit}s`,
      cellOf,
      meanings: {
        good: 'survived',
        partial: 'breaks it with some placements, leaders or moments',
        bad: 'breaks it',
        implied: 'skipped: one of the two breaks it alone',
        unknown: 'not tested',
      },
      rankOf: (name) =>
        minimalFailures.reduce(
          (rank, set) => rank + (set.includes(name) ? 1 / search.candidates.length ** set.length : 0),
          0,
        ),
    }),
    note(`The diagonal is one ${unit} alone. A time is the slowest recovery, rounded up.`),
  ];
}

function recoveries({ sets, within }: PropertyTolerance): Content {
  const survived = sets.flatMap((result) => (result.verdict === 'held' ? result.recoveries : []));
  const times = survived.filter((time) => time > 0);
  const heading = html`<h3>Recovery times</h3>`;
  if (survived.length === 0) return [heading, notMeasured('no set was shown to be survived')];
  const runs = `${count(survived.length, 'run')} of the sets that are survived`;
  if (times.length === 0) return [heading, html`<p>No outage in the ${runs}.</p>`];
  return [
    heading,
    histogram({ times, limit: within, violated: 0 }),
    note(
      `The longest outage of each run. Of the ${runs}, ${survived.length - times.length} had none. The limit is ${timeText(within)}.`,
    ),
  ];
}
