// Builds the report of a campaign or self-test.

import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import { formatTime } from '../../../lab/base/time.ts';
import { count, listOf } from '../../../lab/base/wording.ts';
import { isSameFailure } from '../../../lab/properties/failure.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import type { RunFailure } from '../../diagnosis/diagnose.ts';
import { caveatRows, footerOf, guessRows } from '../../report/caveats.ts';
import { causeKey, failureEntry, faultRows, propertyRows, titleCause } from '../../report/failure-entry.ts';
import { heldRows } from '../../report/properties.ts';
import { namedTogether } from '../../report/property-names.ts';
import { repeatRow } from '../../report/repeat.ts';
import {
  atMost,
  type Entry,
  listRows,
  numbered,
  onlyAt,
  type Report,
  type Row,
  row,
  verdictTags,
} from '../../report/report.ts';
import { type Run, withWatchableRun } from '../../report/rerun.ts';
import { causeKinds } from '../../run/cause.ts';
import { exportHint } from '../../run/command-line.ts';
import { withCaveatCount } from '../../sweep/caveat-text.ts';
import type { PropertyEvidence } from '../../sweep/evidence.ts';
import { isSaved, type SeedOutcome, violationsOf } from '../outcome.ts';
import { type CampaignSummary, ownMachineText, totalsOf } from '../summary.ts';
import { campaignAddresses } from './addresses.ts';
import { campaignSections, type ReplayOf, slowestRun, whichSeeds } from './sections.ts';

/** A counterexample: the first run that failed in one way, shrunk if that was possible. */
export interface SeedFailure extends RunFailure {
  readonly outcome: SeedOutcome;
  /** The command line that repeats the run. */
  readonly replay: string;
  readonly isShrunk?: true;
  readonly leaderNote?: string | undefined;
  readonly log?: Entry['log'];
  readonly run?: Run | undefined;
}

interface Options {
  readonly replayOf: ReplayOf;
  /** Wall-clock time in milliseconds. Absent for a merge. */
  readonly wall?: number | undefined;
  /** Further lines on what was tried. */
  readonly facts?: readonly string[];
}

/** A violation of one property in one run, before any shrinking. */
type Violation = ReturnType<typeof violationsOf>[number] & { readonly outcome: SeedOutcome };

const maxListed = 3;

export function campaignReport(
  summary: CampaignSummary,
  failures: readonly SeedFailure[],
  { replayOf, wall, facts = [] }: Options,
): Report {
  const { verdict, run, outcomes, seeds, failed, failedSeeds, properties, caveats } = summary;
  const causes = groupsOf(failures, causeKey);
  const violations = violationGroups(failed);
  const groupOf = ({ outcome, failure }: SeedFailure): Group<Violation> | undefined =>
    violations.find((group) =>
      group.some((each) => each.outcome.run === outcome.run && each.property === failure.property),
    );
  const unshown = violations.filter((group) => failures.every((found) => groupOf(found) !== group));
  const addresses = campaignAddresses(summary);
  const hasFailed = failed.length > 0;
  const extent = `${failedSeeds.length} of ${count(seeds.length + summary.furtherSeeds, 'seed')}`;
  // After `--bail`, the seeds that have run are no sample.
  const failure =
    summary.notTried === undefined
      ? `${extent}, ${count(causes.length, 'cause')}`
      : 'stopped at the first violation';
  const result = hasFailed ? failure : `${count(outcomes.length, 'run')} with faults`;
  // The headline of a failure has the counts, unless runs are missing or some seeds are saved counterexamples.
  const needsCounts = !hasFailed || summary.problems.length > 0 || seeds.some(isSaved);
  const tried = summary.bound ?? (needsCounts ? triedText(summary, wall) : undefined);
  const hasReplays = verdict === 'violated' || slowestRun(summary, replayOf).length > 0;
  return {
    verdict: verdictTags[verdict],
    headline: `${run?.file ?? 'generated swarms'}: ${result}`,
    addresses,
    entries: [
      ...numbered(causes.map((cause) => cause.map((found) => entryOf(found, groupOf(found))))),
      ...unshown.map((group) => unshrunkEntry(group, replayOf)),
    ],
    notes: [
      ...(hasFailed ? otherViolations(properties, causes) : heldRows(properties)),
      ...(hasFailed ? [] : ignoredCommandRows(outcomes)),
      ...coverageRows(summary),
      ...row('note', !hasFailed && ownMachineText(outcomes)),
      ...listRows('note', addresses?.notes ?? []),
      ...caveatRows(caveats, hasFailed),
      ...guessRows(caveats, failures),
    ],
    footer: footerOf(tried, caveats, '--verbose, --html FILE'),
    facts: [
      withCaveatCount(costText(summary, wall), caveats),
      ...runCounts(summary),
      ...summary.facts,
      ...facts,
    ],
    sections: campaignSections(summary, replayOf),
    hints: row('', hasReplays && exportHint(run?.file)),
  };
}

/**
 * Groups the violations of all runs by their kind of cause, or else by their property. Lost data comes first.
 */
function violationGroups(failed: readonly SeedOutcome[]): readonly Group<Violation>[] {
  const all = failed.flatMap((outcome) => violationsOf(outcome).map((each) => ({ ...each, outcome })));
  const rank = ({ causeKind }: Violation): number => Number(causeKind !== 'data lost');
  all.sort((a, b) => rank(a) - rank(b));
  return groupsOf(all, ({ property, causeKind = property, waitsFor }) => [causeKind, waitsFor]);
}

/** @param similar the violations in all runs that have the same cause as this counterexample */
function entryOf(found: SeedFailure, similar: Group<Violation> | undefined): Entry {
  const { checked, failure, outcome, replay, run, isShrunk, leaderNote } = found;
  const entry = failureEntry(found, replay, checked === undefined ? recordedRows(found) : undefined);
  const details = [
    ...(similar === undefined ? [] : row('found as', violationText(similar))),
    ...(similar?.some(({ property }) => property !== failure.property) ? violatedRows(similar) : []),
    ...row('leader', leaderNote),
    ...row('note', !isShrunk && outcome.schedule && 'The faults were not shrunk.'),
  ];
  const name = `${isSaved(outcome) ? 'saved counterexample, ' : ''}seed ${outcome.seed}`;
  const log = (): string => `${name}: ${found.log?.() ?? `${failure.property}: ${failure.found}`}`;
  return withWatchableRun(
    { ...entry, rows: [...entry.rows, ...onlyAt('full', details)], log },
    {
      run,
      isExpected: (each) => isSameFailure(each, failure),
      name: `Seed ${outcome.seed}`,
      command: replay,
      cause: titleCause(found),
    },
  );
}

/** Describes a failure from its recorded outcome, for a run that was not repeated here. */
function recordedRows({ failure, outcome }: SeedFailure): readonly Row[] {
  const { cause } = violationsOf(outcome).find((each) => each.property === failure.property) ?? {};
  return [
    ...propertyRows({ failure }),
    ...faultRows(parseSchedule('schedule', outcome.schedule ?? 'none'), outcome.zones),
    ...row('why', cause !== failure.found && cause),
  ];
}

/**
 * Describes violations that no counterexample stands for. Shrinking could change their cause, so they keep
 * all faults.
 */
function unshrunkEntry(group: Group<Violation>, replayOf: ReplayOf): Entry {
  return {
    only: 'full',
    tag: { text: 'also', tone: 'bad' },
    title: violationText(group),
    rows: [...violatedRows(group), ...repeatRow(replayOf(group[0].outcome))],
  };
}

/** Such as `a task waits, and may only run on worker1 (3 seeds, first seed 2)`. */
function violationText(group: Group<Violation>): string {
  const [{ cause, causeKind, waitsFor = [] }] = group;
  const kind =
    waitsFor.length > 0
      ? `a task waits, and may only run on ${listOf(waitsFor)}`
      : causeKind && causeKinds[causeKind];
  return `${kind ?? (group.length > 1 ? `for example, ${cause}` : cause)} (${whichSeeds(group)})`;
}

function violatedRows(group: Group<Violation>): readonly Row[] {
  return listRows(
    'violates',
    namedTogether(group).map(({ name }) => name),
  );
}

/** Names the violated properties that no entry of the short level shows. */
function otherViolations(
  properties: readonly PropertyEvidence[],
  causes: readonly Group<SeedFailure>[],
): readonly Row[] {
  const shown = causes.map(([{ failure }]) => failure.property);
  const others = properties.filter((each) => each.verdict === 'violated' && !shown.includes(each.property));
  const names = namedTogether(others).map(({ name }) => name);
  return row('also violated', atMost(maxListed, names).join('; '));
}

/** Only a complete campaign that has passed has these rows. */
function coverageRows({ coverage }: CampaignSummary): readonly Row[] {
  return [...row('lost', coverage?.lost), ...listRows('not tried', coverage?.untried ?? [])];
}

function ignoredCommandRows(outcomes: readonly SeedOutcome[]): readonly Row[] {
  const commands = [...new Set(outcomes.flatMap(({ failedCommands = [] }) => failedCommands))];
  return row('note', commands.length > 0 && `${listOf(commands, maxListed)} failed, and the script went on`);
}

/** Such as `20 seeds and 1 saved counterexample: 19 passed, 2 failed (69 faults, 11.8 s)`. */
function countsText({ seeds, furtherSeeds, counts }: CampaignSummary, figures: readonly string[]): string {
  const saved = seeds.filter(isSaved).length;
  const runs = listOf([
    count(seeds.length - saved, 'seed'),
    ...(furtherSeeds > 0 ? [`${furtherSeeds} more from the search`] : []),
    ...(saved > 0 ? [count(saved, 'saved counterexample')] : []),
  ]);
  return `${runs}: ${counts}${figures.length === 0 ? '' : ` (${figures.join(', ')})`}`;
}

function triedText(summary: CampaignSummary, wall: number | undefined): string {
  const faults = summary.outcomes.flatMap(
    ({ schedule = 'none' }) => parseSchedule('schedule', schedule).faults,
  );
  return countsText(summary, [
    ...(faults.length === 0 ? [] : [count(faults.length, 'fault')]),
    ...(wall === undefined ? [] : [`${(wall / 1000).toFixed(1)} s`]),
  ]);
}

/** The table of properties counts runs, of which there are more than seeds. A pass states its runs in its headline. */
function runCounts({ outcomes, failed, cases }: CampaignSummary): readonly string[] {
  if (failed.length === 0 || cases.length === 0) return [];
  return [
    `${count(outcomes.length, 'run')}: ${outcomes.length - failed.length} passed, ${failed.length} failed (one for each seed, and ${cases.length} more with chosen faults)`,
  ];
}

function costText(summary: CampaignSummary, wall: number | undefined): string {
  const { events, time } = totalsOf(summary);
  const speed =
    wall === undefined
      ? []
      : [
          `${(wall / 1000).toFixed(1)} s`,
          `${((summary.seeds.length * 1000) / wall).toFixed(1)} seeds a second`,
        ];
  return countsText(summary, [...speed, `${formatTime(time)} virtual`, `${events} events`]);
}
