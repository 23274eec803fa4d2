// The content of a report, which each format lays out in its own way. For another language than English,
// pass its catalogue, and a result from `localizeResult`.

import type { Acceptance } from '../../project/load/settings.ts';
import type { StackService } from '../../project/services/services.ts';
import { caveatTexts } from '../../sweep/caveat-text.ts';
import type { Mark } from '../catalogue/en/report.ts';
import { type Catalogue, english } from '../catalogue/english.ts';
import { occurrences } from '../finding.ts';
import {
  type Cell,
  missingCells,
  type StackResult,
  verdictOf,
  verdictOfCells,
  wasJudged,
} from '../result.ts';

/** The verdict in one sentence, and what was simulated in another. */
export function headline(result: StackResult, t: Catalogue = english): readonly [string, string] {
  const { stack, managers, workers, tried, findings } = result;
  const number = (verdict: Cell['verdict']): number =>
    shownCells(result).filter((cell) => cell.verdict === verdict).length;
  const errors = findings.filter(({ severity }) => severity === 'error').length;
  const warnings = findings.length - errors;
  const verdicts = {
    violated: t.failed(findings.length),
    held: t.commaSeparated([t.passed(), ...limitsOf(result, t)]),
    'not tested': whyIncomplete(result, t),
  };
  return [
    t.sentence(t.about(stack, verdicts[verdictOf(result)])),
    t.sentences([
      t.simulated(tried, managers, workers),
      t.checkCounts(number('held'), number('violated'), number('not tested'), number('not applicable')),
      ...(findings.length === 0 ? [] : [t.findingCounts(errors, warnings)]),
      ...(result.caveats.length === 0 ? [] : [t.caveatCounts(result.caveats)]),
    ]),
  ];
}

/** What qualifies a pass. */
export function limitsOf(result: StackResult, t: Catalogue): readonly string[] {
  const { findings, accepted, cells } = result;
  const untested = result.services.filter(({ name }) =>
    cells.every((cell) => cell.service !== name || !wasJudged(cell)),
  );
  const excused = cells.filter((cell) => cell.verdict === 'not tested' && cell.accepted).length;
  const warnings = findings.filter(({ severity }) => severity === 'warning').length;
  const aboutData = findings.filter(({ concern }) => concern === 'data').length;
  return [
    warnings > 0 && t.withWarnings(warnings, aboutData),
    accepted.length > 0 && t.acceptedFindings(accepted.length),
    caveatTexts(result.caveats, 'condition').length > 0 && t.onConditions(),
    excused > 0 && t.excused(excused),
    untested.length > 0 &&
      t.without(
        t.list(
          untested.map(({ name }) => name),
          4,
        ),
      ),
    cells.every(({ requests }) => requests === undefined) && t.byReplicasOnly(),
  ].filter((limit) => limit !== false);
}

/** For a check that has neither passed nor failed. */
export function whyIncomplete(result: StackResult, t: Catalogue): string {
  if (verdictOfCells(result) === 'held') return t.openCaveats();
  const { length } = missingCells(result);
  return length === 0 ? t.nothingRuns() : t.incomplete(length);
}

/** The row of the swarm itself is shown only if something is wrong with it. */
export function shownCells({ cells }: StackResult): readonly Cell[] {
  const showsSwarm = cells.some(({ service, verdict }) => service === '' && verdict !== 'held');
  return showsSwarm ? cells : cells.filter(({ service }) => service !== '');
}

export interface Table {
  readonly headings: readonly (readonly [string, string])[];
  /** The first cell of each row is the name of the service. */
  readonly rows: readonly (readonly string[])[];
  /** Explains the kinds of cell that the table has. */
  readonly legend: string;
}

export function resultTable(result: StackResult, t: Catalogue = english): Table {
  const numbers = new Map(
    result.findings
      .flatMap((finding, i) =>
        occurrences([finding]).map(({ service, name }): [string, number] => [`${service} ${name}`, i + 1]),
      )
      .reverse(),
  );
  const rows = new Map<string, string[]>();
  const cells = shownCells(result);
  const marks = new Set<Mark>();
  for (const cell of cells) {
    const [mark, number = 0] = markOf(cell, numbers);
    marks.add(mark);
    rows.set(cell.service, [
      ...(rows.get(cell.service) ?? [cell.service || t.wholeSwarm()]),
      t.cell(mark, number),
    ]);
  }
  const explained = ['slow', 'waits', 'paused', 'down', 'FAIL', 'WARN', '-', 'n/a'] as const;
  return {
    headings: [...new Set(cells.map(({ group }) => group))].map((group) => t.column(group)),
    rows: [...rows.values()],
    legend: t.sentences(
      explained.filter((mark) => marks.has(mark)).map((mark) => t.sentence(t.legend(mark))),
    ),
  };
}

/** @returns the mark, with the number of its finding or its seconds */
function markOf(cell: Cell, numbers: ReadonlyMap<string, number>): readonly [Mark, number?] {
  const { service, group, verdict, findings, requests, downtime = 0 } = cell;
  if (verdict === 'not tested') return ['-'];
  if (verdict === 'not applicable') return ['n/a'];
  if (cell.accepted) return ['accepted'];
  if (verdict === 'violated')
    return [
      cell.severity === 'warning' ? 'WARN' : 'FAIL',
      Math.min(...findings.flatMap((name) => numbers.get(`${service} ${name}`) ?? [])),
    ];
  if (cell.waitsForMachine) return ['waits'];
  if (group === 'bad image' && cell.staysSilent) return ['down'];
  if (cell.update === 'paused') return ['paused'];
  const lost = Math.ceil(requests?.lostSeconds ?? downtime);
  return lost === 0 || group === 'deploy' ? ['ok'] : ['slow', lost];
}

export interface Section {
  readonly title: string;
  readonly lines: readonly string[];
  /** The verdict can be understood without it. */
  readonly isBackground?: true;
  readonly isCaveat?: true;
  /** Its title says how the command takes corrections. */
  readonly isGuess?: true;
}

/** The sections after the table. Empty ones are left out. */
export function sections(result: StackResult, t: Catalogue = english): readonly Section[] {
  const { services, facts, accepted, caveats, made } = result;
  const reasons = (verdict: Cell['verdict']): readonly string[] =>
    unjudged(
      result.cells.filter((cell) => cell.verdict === verdict),
      t,
    ).map(({ what, why }) => t.about(what, why));
  const all: readonly Section[] = [
    { title: t.section('condition'), lines: caveatTexts(caveats, 'condition'), isCaveat: true },
    { title: t.section('not tested'), lines: reasons('not tested') },
    { title: t.section('not applicable'), lines: reasons('not applicable'), isBackground: true },
    {
      title: t.section('accepted'),
      lines: accepted.map(({ finding: { breaks, when }, reason }) => t.acceptedLine(breaks, when, reason)),
    },
    { title: t.section('notes'), lines: facts.map(({ text }) => text) },
    { title: t.section('made'), lines: made, isBackground: true },
    {
      title: t.section('roles'),
      isBackground: true,
      lines: grouped(services, (service) => roleText(service, t)).map(([text, same]) =>
        t.about(t.commaSeparated(same.map(({ name }) => name)), text),
      ),
    },
    { title: t.section('not simulated'), lines: caveatTexts(caveats, 'not simulated'), isCaveat: true },
    { title: t.section('guess'), lines: caveatTexts(caveats, 'guess'), isCaveat: true, isGuess: true },
  ];
  return all.filter(({ lines }) => lines.length > 0);
}

function roleText({ role, roleReason, probe, routing }: StackService, t: Catalogue): string {
  const observed =
    probe?.kind === 'proxy' && routing?.link
      ? t.probedThrough(routing.link.proxy)
      : t.observedBy(probe?.kind ?? 'none');
  return t.commaSeparated([t.withDetail(t.role(role), roleReason), ...(role === 'job' ? [] : [observed])]);
}

export function unusedAcceptanceText({ finding, service }: Acceptance): string {
  return `the entry for ${finding}${service === undefined ? '' : ` of ${service}`} under accept: in swarmlab.yml matches nothing here: remove it, unless another stack needs it`;
}

/** The cells without a verdict, with those of the same reason in one entry. */
export function unjudged(
  cells: readonly Cell[],
  t: Catalogue = english,
): readonly { readonly what: string; readonly why: string }[] {
  const untested = cells.filter((cell) => !wasJudged(cell));
  return grouped(untested, ({ reason = '' }) => reason).map(([why, same]) => {
    const services = t.list([...new Set(same.map(({ service }) => service))], 8);
    const groups = [...new Set(same.map(({ group }) => group))];
    const names = t.commaSeparated(groups.map((group) => t.columnName(group)));
    return {
      what: groups.length > 3 || groups[0] === 'deploy' ? services : t.withDetail(services, names),
      why,
    };
  });
}

function grouped<T>(
  items: readonly T[],
  keyOf: (item: T) => string,
): readonly (readonly [string, readonly T[]])[] {
  const groups = new Map<string, T[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return [...groups];
}
