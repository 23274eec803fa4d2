// The sections of a campaign's report: the evidence for each property, and what the faults have left out.

import { groupsOf } from '../../../lab/base/groups.ts';
import { count, listOf } from '../../../lab/base/wording.ts';
import { caveatSections } from '../../report/caveats.ts';
import { propertySection } from '../../report/properties.ts';
import { codeRow, type Entry, listed, type Section } from '../../report/report.ts';
import { rounded } from '../../sweep/evidence-text.ts';
import type { CoverageTable } from '../coverage-table.ts';
import type { SeedOutcome } from '../outcome.ts';
import { type CampaignSummary, conclusiveRuns } from '../summary.ts';

/** Returns the command line that repeats a run. */
export type ReplayOf = (outcome: SeedOutcome) => string | undefined;

export function campaignSections(summary: CampaignSummary, replayOf: ReplayOf): readonly Section[] {
  const { outcomes, failed, properties, gaps, scope, caveats } = summary;
  // These runs failed in the workload itself, for example in an assertion.
  const others = failed.filter(
    ({ broken }) =>
      properties.length > 0 && !properties.some(({ property }) => property === broken?.property),
  );
  const unreachable = others.filter(({ broken }) => broken?.ownMachine !== undefined);
  const reachable = others.filter((each) => !unreachable.includes(each));
  const placeOf = ({ broken }: SeedOutcome) => (broken ? [broken.location ?? broken.property] : []);
  return [
    propertySection(properties, 'seed'),
    { heading: 'The slowest run that passed', kind: 'entries', items: slowestRun(summary, replayOf) },
    listed('Other failures', tally(reachable, placeOf)),
    listed(
      `Failures while the script's own machine was unreachable (--spare ${unreachable[0]?.broken?.ownMachine} leaves it out)`,
      tally(unreachable, placeOf),
    ),
    listed(
      'Commands that failed without stopping the workload',
      tally(outcomes, ({ failedCommands = [] }) => failedCommands, replayOf),
    ),
    ...caveatSections(caveats),
    ...(gaps ? [faultGrid(gaps.table)] : []),
    listed('Outside this campaign', scope),
  ];
}

function faultGrid({ columns, rows }: CoverageTable): Section {
  return {
    heading: 'Faults by machine and kind',
    kind: 'grid',
    columns: columns.map((name) => [name]),
    items: rows.map(({ machines, faults }) => ({
      name: listOf(machines, 2),
      cells: faults.map((n) => (n === 0 ? { text: '-', tone: 'unknown' } : { text: `${n}`, tone: 'good' })),
    })),
  };
}

export function slowestRun(summary: CampaignSummary, replayOf: ReplayOf): readonly Entry[] {
  return conclusiveRuns(summary)
    .filter(({ passed }) => passed)
    .flatMap((outcome) =>
      outcome.properties.flatMap((each) =>
        each.verdict === 'held' && each.recovery > 0 ? { ...each, outcome } : [],
      ),
    )
    .sort((one, other) => other.recovery - one.recovery)
    .slice(0, 1)
    .map(({ property, recovery, outcome }) => ({
      title: `${property}: recovery in ${rounded(recovery)} (seed ${outcome.seed})`,
      rows: codeRow('', replayOf(outcome)),
    }));
}

/** Lists each distinct text, with the number of seeds that have it and the first of those seeds. */
function tally(
  outcomes: readonly SeedOutcome[],
  textsOf: (outcome: SeedOutcome) => readonly string[],
  replayOf?: ReplayOf,
): readonly string[] {
  const all = outcomes.flatMap((outcome) => textsOf(outcome).map((text) => ({ text, outcome })));
  return groupsOf(all, ({ text }) => text).map((alike) =>
    [`${alike[0].text} (${whichSeeds(alike)})`].concat(replayOf?.(alike[0].outcome) ?? []).join(': '),
  );
}

/** Such as `seed 4` or `3 seeds, first seed 4`. */
export function whichSeeds(items: readonly { readonly outcome: SeedOutcome }[]): string {
  const { size } = new Set(items.map(({ outcome }) => outcome.seed));
  return `${size === 1 ? '' : `${count(size, 'seed')}, first `}seed ${items[0]?.outcome.seed}`;
}
