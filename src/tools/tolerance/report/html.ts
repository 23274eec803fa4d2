// The HTML report of a tolerance search. For each property, it adds a grid of the pairs of machines, and a
// histogram of the recovery times.

import { timeText } from '../../../lab/base/time.ts';
import { count } from '../../../lab/base/wording.ts';
import { second } from '../../../simulation/model/duration.ts';
import { comparisonHtml } from '../../report/html/comparison.ts';
import { histogram } from '../../report/html/histogram.ts';
import { type Content, html } from '../../report/html/html.ts';
import {
  folded,
  list,
  listSection,
  note,
  notMeasured,
  page,
  plate,
  section,
} from '../../report/html/page.ts';
import { type PairCell, pairGrid } from '../../report/html/pair-grid.ts';
import { reportParts } from '../../report/html/report.ts';
import type { Report } from '../../report/report.ts';
import type { FailureSet, PropertyTolerance, SearchScope, SetResult, ToleranceReport } from '../result.ts';
import { memberNames, unitOf } from '../text.ts';
import { type SearchContext, tagOf, toleranceRow } from './report.ts';

/** @param reports one for each file */
export async function toleranceHtml(
  result: ToleranceReport,
  context: SearchContext,
  reports: readonly Report[],
): Promise<string> {
  const { files } = result;
  const [only] = reports.length === 1 ? reports : [];
  const body: Content[] = [
    listSection('Why this search cannot pass', context.problems ?? []),
    only === undefined && comparisonHtml(files.map((file) => toleranceRow(file, context))),
  ];
  for (const [i, { file, properties, search }] of files.entries()) {
    const report = reports[i];
    if (report === undefined) continue;
    const prefix = only === undefined ? `${file}: ` : '';
    const worstFirst = properties.toSorted((a, b) => a.tolerates - b.tolerates);
    body.push(
      only === undefined && section(report.headline, note(report.facts?.join(' '))),
      await reportParts(report, prefix),
      section(
        `${prefix}Charts`,
        plate(worstFirst.map((each) => folded(each.property, charts(each, search)))),
      ),
    );
  }
  const title = ['swarmlab tolerance', ...files.map(({ file }) => file)].join(' ');
  const header = only ?? { verdict: tagOf(result, context), headline: `${files.length} files compared` };
  return page({ ...header, title }, body);
}

function charts(property: PropertyTolerance, search: SearchScope): Content {
  const { tolerates, moments = [] } = property;
  return [
    tolerates >= 0 &&
      html`<div class="columns"><div>${pairs(property, search)}</div><div>${recoveries(property)}</div></div>`,
    moments.length > 0 && [
      html`<h3>The moments that break it, counted from lab faults begin</h3>`,
      list(
        moments.map(
          ({ set, start, seed, after }) =>
            `${memberNames(set, search)} at ${timeText(start)} with seed ${seed}: ${after}`,
        ),
      ),
    ],
  ];
}

function keyOf(set: FailureSet): string {
  return JSON.stringify([...new Set(set)].sort((one, other) => (one < other ? -1 : 1)));
}

function pairs({ sets, counterexamples, minimalFailures }: PropertyTolerance, search: SearchScope): Content {
  // A sequence of two failures shares its cell with the reverse sequence.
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
      // Each failing set adds to the rank of its members, and a smaller set adds much more.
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
    histogram({ times, limit: within }, sets.flatMap(({ failingSeeds }) => failingSeeds).length),
    note(
      `The longest outage of each run. Of the ${runs}, ${survived.length - times.length} had none. The limit is ${timeText(within)}.`,
    ),
  ];
}
