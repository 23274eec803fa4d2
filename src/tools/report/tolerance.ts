// The HTML report of a tolerance search.

import { count } from '../../lab/base/wording.ts';
import { timeText } from '../../lab/session/faults/schedule.ts';
import { second } from '../../simulation/model/duration.ts';
import type { Subject } from '../run/check-test.ts';
import { exportHint } from '../run/command-line.ts';
import { notSimulatedText } from '../run/not-simulated.ts';
import { verdictOf } from '../tolerance/answer.ts';
import type {
  Counterexample,
  FailureSet,
  FileTolerance,
  PropertyTolerance,
  SearchScope,
  SetResult,
  ToleranceReport,
} from '../tolerance/result.ts';
import {
  brokenFiles,
  certaintyText,
  comparisonRows,
  conditionText,
  evidenceText,
  type FailureGroup,
  failureGroups,
  scopeText,
  slowestText,
  toleratesText,
  unitOf,
} from '../tolerance/text.ts';
import { histogram } from './histogram.ts';
import { type Content, type Html, html } from './html.ts';
import {
  badge,
  command,
  folded,
  list,
  note,
  notMeasured,
  page,
  plate,
  rows,
  section,
  table,
} from './page.ts';
import { type PairCell, pairGrid } from './pair-grid.ts';
import { rerun, underSchedule } from './rerun.ts';

export interface ToleranceContext {
  /** The test of each file; none after a merge. */
  readonly subjects: readonly Subject[];
  /** The value of `--require`. */
  readonly required: number | undefined;
}

/** For each property. */
const maxTimelines = 6;
/** For each file, though each property that breaks gets one. */
const maxTimelinesOfFile = 24;

export async function toleranceHtml(
  report: ToleranceReport,
  { subjects, required }: ToleranceContext,
): Promise<string> {
  const { files } = report;
  const [only] = files.length === 1 ? files : [];
  const body: Content[] = [];
  if (only === undefined) {
    const [headings = [], ...answers] = comparisonRows(files);
    body.push(section('Comparison', plate(table(headings, answers))));
  }
  for (const [i, file] of files.entries())
    body.push(await fileSections(file, subjects[i], only === undefined));
  const hint = exportHint(...brokenFiles(report));
  if (hint !== undefined) body.push(note(hint));
  const answer =
    only === undefined
      ? `${files.length} files compared`
      : `${only.file}: ${toleratesText(only, only.search)}`;
  const verdict = verdictOf(report, required);
  // Without `--require`, a complete search has an answer, and neither passes nor fails.
  const hasVerdict = required !== undefined || verdict !== 'held';
  return page(
    {
      title: ['swarmlab tolerance', ...files.map(({ file }) => file)].join(' '),
      ...(hasVerdict && { verdict }),
      headline: `${answer}${report.complete ? '' : '; the search is incomplete'}`,
      facts: [
        ...(required === undefined ? [] : [`Required: a tolerance of ${required}.`]),
        ...(only === undefined ? [] : scopeLines(only)),
      ],
    },
    body,
  );
}

function scopeLines({ search }: FileTolerance): readonly string[] {
  return [scopeText(search), certaintyText(search)];
}

async function fileSections(
  file: FileTolerance,
  subject: Subject | undefined,
  isOneOfSeveral: boolean,
): Promise<Content> {
  const { search, properties } = file;
  const heading = (text: string) => (isOneOfSeveral ? `${file.file}: ${text}` : text);
  const breaking = properties.filter(({ counterexamples }) => counterexamples.length > 0).length;
  const timelines = Math.max(1, Math.min(maxTimelines, Math.floor(maxTimelinesOfFile / breaking)));
  const details: Html[] = [];
  for (const property of properties.toSorted((one, other) => one.tolerates - other.tolerates)) {
    const groups = groupsOf(property, search);
    const plates: Html[] = [];
    for (const group of groups.slice(0, timelines))
      plates.push(await counterexample(property, group, subject));
    const drawn = groups.slice(0, timelines).map(({ example }) => example);
    const others = property.counterexamples.filter((each) => !drawn.includes(each));
    details.push(
      section(
        heading(property.property),
        property.tolerates >= 0 &&
          plate(
            html`<div class="columns"><div>${pairs(property, search)}</div><div>${recoveries(property)}</div></div>`,
          ),
        plates,
        others.length > 0 &&
          plate(
            folded(
              `${count(others.length, 'more set')} that ${others.length === 1 ? 'breaks' : 'break'} it`,
              list(others.map(otherSet)),
            ),
          ),
      ),
    );
  }
  return [
    section(
      heading('Properties'),
      isOneOfSeveral && note(scopeLines(file).join(' ')),
      search.hasDefaultProperties && note('No property was given, so these are the default ones.'),
      plate(
        table(
          ['Property', 'Answer', 'Breaks with', 'Slowest recovery', 'Evidence'],
          properties.map((each) => propertyRow(each, search)),
        ),
      ),
    ),
    section(heading('Not tested'), plate(list([...file.notes, ...limitsOf(search)]))),
    file.notSimulated &&
      section(heading('Not simulated'), plate(list(file.notSimulated.map(notSimulatedText)))),
    details,
  ];
}

function limitsOf(search: SearchScope): readonly string[] {
  const { upTo, candidates, fault, inTurn, seeds, moments } = search;
  return [
    ...(upTo < candidates.length
      ? [`more than ${count(upTo, unitOf(search))} ${inTurn ? 'in turn' : 'at once'} (--up-to)`]
      : []),
    `other faults than "${fault}" (--fault), and ${inTurn ? 'several at once (without --in-turn)' : 'one after the other (--in-turn)'}`,
    `other placements and message timings than those of ${count(seeds.length, 'seed')} (--seeds)`,
    moments === undefined
      ? 'failures at other moments, such as during an update (`lab faults begin`)'
      : `more than one ${unitOf(search)} at a later moment than \`lab faults begin\``,
  ];
}

function groupsOf(property: PropertyTolerance, search: SearchScope): readonly FailureGroup[] {
  const [example] = property.counterexamples;
  return example?.set.length === 0
    ? [{ text: 'no fault at all', sets: [[]], example }]
    : failureGroups(property, search);
}

function propertyRow(property: PropertyTolerance, search: SearchScope): readonly Content[] {
  const { slowestRecovery: slowest, complete, sets } = property;
  const groups = groupsOf(property, search).map(({ text, example }) =>
    example.verdict === 'violated' ? text + conditionText(example) : `not tested: ${example.cause}`,
  );
  const noRecovery = sets.some(({ verdict }) => verdict === 'held') ? 'no outage' : 'not measured';
  return [
    html`<code>${property.property}</code>`,
    [toleratesText(property, search), !complete && ' (incomplete)'],
    groups.length > 1 ? list(groups, maxTimelines) : (groups[0] ?? 'no set that was tried'),
    slowest === undefined ? noRecovery : slowestText(slowest),
    evidenceText(property),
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

async function counterexample(
  tolerance: PropertyTolerance,
  { text, sets, example }: FailureGroup,
  subject: Subject | undefined,
): Promise<Html> {
  const { set, verdict, cause, seed, faults, at, replay } = example;
  const { chart } = await rerun(
    subject && underSchedule(subject, seed, faults),
    (failure) => failure.promise === tolerance.property && failure.at === at,
  );
  const moments = (tolerance.moments ?? []).filter((moment) => keyOf(moment.set) === keyOf(set));
  return plate(
    html`<h3>${badge(verdict)} with ${text}${conditionText(example)}</h3>
      <p>${sets.length > 1 ? `For example ${set.join(', ')} with seed` : 'Seed'} ${seed}: ${cause}</p>`,
    chart,
    moments.length > 0 &&
      folded(
        `The ${count(moments.length, 'moment')} at which ${set.join(', ')} breaks it, counted from lab faults begin`,
        list(moments.map((moment) => `${timeText(moment.start)} with seed ${moment.seed}: ${moment.after}`)),
      ),
    rows([['Run it again', command(replay)]]),
  );
}

function otherSet(example: Counterexample): Html {
  return html`<p><b>${example.set.join(', ')}</b>${conditionText(example)}: ${example.cause}</p>${command(example.replay)}`;
}
