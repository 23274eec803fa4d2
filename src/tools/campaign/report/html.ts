// The HTML report of a campaign. It adds two charts: the machines that had faults together, and the recovery
// times.

import { timeText } from '../../../lab/base/time.ts';
import { count } from '../../../lab/base/wording.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import { histogram } from '../../report/html/histogram.ts';
import { type Content, type Html, html } from '../../report/html/html.ts';
import { listSection, note, notMeasured, plate, section } from '../../report/html/page.ts';
import { type PairCell, pairGrid, pairKey } from '../../report/html/pair-grid.ts';
import { reportHtml } from '../../report/html/report.ts';
import type { Report } from '../../report/report.ts';
import type { PropertyEvidence } from '../../sweep/evidence.ts';
import { outageTexts } from '../../sweep/evidence-text.ts';
import { hitTogether } from '../gaps.ts';
import type { SeedOutcome } from '../outcome.ts';
import { type CampaignSummary, conclusiveRuns } from '../summary.ts';

export function campaignHtml(report: Report, summary: CampaignSummary): Promise<string> {
  const { run, problems, gaps } = summary;
  const command = run?.file === undefined ? 'swarmlab self-test' : `swarmlab campaign ${run.file}`;
  const shard = run !== undefined && 'shard' in run && run.shard.of > 1 ? run.shard : undefined;
  return reportHtml(shard ? `${command} --shard ${shard.number}/${shard.of}` : command, report, {
    before: listSection(
      'Why this campaign cannot pass',
      problems.map(({ message }) => message),
    ),
    after: [
      note(
        `A campaign is a sample: other faults, times and placements than those of these runs are not tested. ${gaps ? 'A long loss is a crash that outlasts every limit.' : 'What its faults have left out is not recorded.'}`,
      ),
      pairSection(summary),
      recoverySection(summary),
    ],
  });
}

interface PairCount {
  readonly names: readonly [string, string];
  runs: number;
  failed: number;
}

/**
 * Counts for each pair of machines the runs in which both had a fault at once. A machine also pairs with
 * itself.
 */
export function countPairs(
  outcomes: readonly Pick<SeedOutcome, 'schedule' | 'passed'>[],
): ReadonlyMap<string, Readonly<PairCount>> {
  // `last` is the index of the latest run that counted for the pair, so that no run counts twice.
  const rowsByName = new Map<string, Map<string, PairCount & { last: number }>>();
  for (const [index, { schedule = 'none', passed }] of outcomes.entries()) {
    for (const together of hitTogether(parseSchedule('schedule', schedule))) {
      for (const one of together) {
        const row = rowsByName.get(one) ?? new Map<string, PairCount & { last: number }>();
        rowsByName.set(one, row);
        for (const other of together) {
          if (other < one) continue;
          const pair = row.get(other) ?? { names: [one, other], runs: 0, failed: 0, last: -1 };
          if (pair.last === index) continue;
          pair.last = index;
          pair.runs += 1;
          if (!passed) pair.failed += 1;
          row.set(other, pair);
        }
      }
    }
  }
  return new Map(
    [...rowsByName.values()].flatMap((row) =>
      Array.from(row.values(), (pair) => [pairKey(...pair.names), pair] as const),
    ),
  );
}

function pairSection(summary: CampaignSummary): Html {
  const heading = 'Machines that had faults together';
  const names = summary.run?.test?.inventory?.machines;
  if (names === undefined)
    return section(heading, plate(notMeasured('the seeds share no swarm, or its machines are not recorded')));
  const counted = conclusiveRuns(summary);
  const omitted = summary.outcomes.length - counted.length;
  const pairs = countPairs(counted);
  const cellOf = (one: string, other: string): PairCell => {
    const { runs = 0, failed = 0 } = pairs.get(pairKey(one, other)) ?? {};
    if (runs === 0) return { tone: 'unknown' };
    return failed > 0
      ? { tone: failed === runs ? 'bad' : 'partial', figure: `${failed}/${runs}` }
      : { tone: 'good', figure: `${runs}` };
  };
  const tried = [...pairs.values()].filter(({ names: [one, other] }) => one !== other);
  const failing = tried.filter(({ failed }) => failed > 0);
  const total = (names.length * (names.length - 1)) / 2;
  return section(
    heading,
    note(
      'A cell counts the runs in which both machines had a fault of any kind at the same time; on the diagonal, in which one machine had a fault. A run counts for all its pairs, whichever fault made it fail. 2/8 means that 2 of 8 runs failed.',
    ),
    omitted > 0 &&
      note(`The grid omits ${count(omitted, 'run')} that skipped a property which had already failed.`),
    plate(
      html`<h3>${tried.length} of ${count(total, 'pair')} had faults together, ${failing.length} in a run that failed</h3>`,
      pairGrid({
        names,
        noun: 'machines',
        cellOf,
        meanings: {
          good: 'no run failed',
          partial: 'some failed',
          bad: 'all failed',
          unknown: 'not tested',
        },
        rankOf: (name) => pairs.get(pairKey(name, name))?.failed ?? 0,
      }),
    ),
  );
}

function recoverySection({ properties, outcomes }: CampaignSummary): Html {
  const limited = properties.filter(({ operator }) => operator !== 'sometimes');
  if (limited.length === 0)
    return section('Recovery times', plate(notMeasured('no property with a time limit was recorded')));
  return section(
    'Recovery times',
    note(
      'How long each outage lasted. A run stops when an outage exceeds its limit, so those outages share one bar.',
    ),
    html`<div class="columns">${limited.map((each) => plate(html`<h3>${each.property}</h3>`, recoveries(each, outcomes)))}</div>`,
  );
}

function recoveries(evidence: PropertyEvidence, outcomes: readonly SeedOutcome[]): Content {
  const { property, within, sawFault, overLimit = 0 } = evidence;
  const own = ({ properties }: SeedOutcome) => properties.filter((each) => each.property === property);
  const times = outcomes.flatMap(own).flatMap(({ outages }) => outages);
  const passed = outcomes.filter((outcome) => outcome.passed && own(outcome).length > 0).length;
  if (times.length + overLimit > 0)
    return [
      histogram({ times, limit: within }, overLimit),
      note(`${outageTexts(evidence, 'run', 'seed').join()}. The limit is ${timeText(within)}.`),
    ];
  if (passed === 0) return notMeasured('no run passed with it');
  if (!sawFault) return notMeasured('no fault came while it applied');
  return html`<p>No outage in the ${count(passed, 'run')} that passed.</p>`;
}
