// The content of a report, which each format lays out in its own way.

import { count, listOf } from '../../../lab/base/wording.ts';
import type { Acceptance } from '../../project/load/settings.ts';
import type { StackService } from '../../project/services/services.ts';
import { caveatCount, caveatHeadings, caveatTexts } from '../../sweep/caveat-text.ts';
import { occurrences } from '../finding.ts';
import {
  type Cell,
  missingCells,
  type StackResult,
  type TrialGroup,
  verdictOf,
  verdictOfCells,
  wasJudged,
} from '../result.ts';

/** The verdict in one sentence, and what was simulated in another. */
export function headline(result: StackResult): readonly [string, string] {
  const { stack, managers, workers, tried, weaknesses, accepted, cells } = result;
  const number = (verdict: Cell['verdict']): number =>
    shownCells(result).filter((cell) => cell.verdict === verdict).length;
  const untested = result.services.filter(({ name }) =>
    cells.every((cell) => cell.service !== name || !wasJudged(cell)),
  );
  const missing = missingCells(result);
  const excused = number('not tested') - missing.length;
  const errors = weaknesses.filter(({ severity }) => severity === 'error').length;
  const warnings = weaknesses.length - errors;
  const aboutData = weaknesses.filter(({ promise }) => promise === 'data').length;
  const limits = [
    warnings > 0 &&
      `with ${count(warnings, 'warning')}${aboutData === 0 ? '' : ` (${aboutData} about lost or split data)`}`,
    accepted.length > 0 && count(accepted.length, 'accepted finding'),
    caveatTexts(result.caveats, 'condition').length > 0 && 'on the conditions below',
    excused > 0 && `${count(excused, 'check')} accepted as not tested`,
    untested.length > 0 && `without ${listOf(untested.map(({ name }) => name))}`,
    cells.every(({ requests }) => requests === undefined) &&
      'by replica counts only: no service gets requests',
  ].filter((limit) => limit !== false);
  const caveats = caveatCount(result.caveats);
  const verdicts = {
    violated: `failed with ${count(weaknesses.length, 'finding')}`,
    held: ['passed', ...limits].join(', '),
    'not tested':
      verdictOfCells(result) === 'held'
        ? 'incomplete, because not every caveat is accepted'
        : missing.length === 0
          ? 'not tested, because no service keeps running'
          : `incomplete, because ${count(missing.length, 'check')} could not be run`,
  };
  return [
    `${stack}: ${verdicts[verdictOf(result)]}.`,
    `Simulated ${count(tried, 'failure')} on ${count(managers, 'manager')} and ${count(workers, 'worker')}. ` +
      `Checks: ${number('held')} held, ${number('violated')} violated, ${number('not tested')} not tested` +
      `${number('not applicable') > 0 ? `, ${number('not applicable')} not applicable` : ''}.` +
      (weaknesses.length === 0
        ? ''
        : ` Findings: ${count(errors, 'error')}, ${count(warnings, 'warning')}.`) +
      (caveats === undefined ? '' : ` It has ${caveats}.`),
  ];
}

/** The row of the swarm itself is shown only if something is wrong with it. */
export function shownCells({ cells }: StackResult): readonly Cell[] {
  const showsSwarm = cells.some(({ service, verdict }) => service === '' && verdict !== 'held');
  return showsSwarm ? cells : cells.filter(({ service }) => service !== '');
}

/** The column headings, in two lines each. */
const columns: ReadonlyMap<TrialGroup, readonly [string, string]> = new Map([
  ['deploy', ['', 'deploy']],
  ['new image', ['new', 'image']],
  ['bad image', ['bad', 'image']],
  ['machine drained', ['machine', 'drained']],
  ['machine lost', ['machine', 'lost']],
  ['leader lost during an update', ['leader', 'lost']],
  ['engine restart', ['engine', 'restart']],
  ['power cut', ['power', 'cut']],
  ['rebooted', ['after', 'reboots']],
  ['asked for', ['your', 'failures']],
]);

export function columnName(group: TrialGroup): string {
  return columns.get(group)?.join(' ').trim() ?? group;
}

export interface Table {
  readonly headings: readonly (readonly [string, string])[];
  /** The first cell of each row is the name of the service. */
  readonly rows: readonly (readonly string[])[];
  /** Explains the kinds of cell that the table has. */
  readonly legend: string;
}

export function resultTable(result: StackResult): Table {
  const numbers = new Map(
    result.weaknesses
      .flatMap((finding, i) =>
        occurrences([finding]).map(({ service, name }): [string, number] => [`${service} ${name}`, i + 1]),
      )
      .reverse(),
  );
  const rows = new Map<string, string[]>();
  const cells = shownCells(result);
  for (const cell of cells)
    rows.set(cell.service, [
      ...(rows.get(cell.service) ?? [cell.service || '(swarm)']),
      cellText(cell, numbers),
    ]);
  const texts = [...rows.values()].flatMap((row) => row.slice(1));
  const legend = [
    [/^ok \d/, 'ok 5s: held, with 5 s of failed requests or downtime'],
    [/^waits/, 'waits: held, but down until its machine is back'],
    [/^paused/, 'paused: the update stops, and good replicas remain'],
    [/^down/, 'down: until you roll back; see the notes'],
    [/^FAIL/, 'FAIL 1: an error; see finding 1'],
    [/^WARN/, 'WARN 1: a warning; see finding 1'],
    [/^-/, '-: not tested'],
    [/^n\/a/, 'n/a: does not apply'],
  ] as const;
  return {
    headings: [...new Set(cells.map(({ group }) => group))].map((group) => columns.get(group) ?? ['', group]),
    rows: [...rows.values()],
    legend: legend
      .flatMap(([pattern, text]) => (texts.some((each) => pattern.test(each)) ? [`${text}.`] : []))
      .join(' '),
  };
}

function cellText(cell: Cell, numbers: ReadonlyMap<string, number>): string {
  const { service, group, verdict, findings, requests, downtime = 0 } = cell;
  if (verdict === 'not tested') return '-';
  if (verdict === 'not applicable') return 'n/a';
  if (cell.accepted) return 'accepted';
  if (verdict === 'violated')
    return `${cell.severity === 'warning' ? 'WARN' : 'FAIL'} ${Math.min(...findings.flatMap((name) => numbers.get(`${service} ${name}`) ?? []))}`;
  if (cell.waitsForMachine) return 'waits';
  if (group === 'bad image' && cell.staysSilent) return 'down';
  if (cell.update === 'paused') return 'paused';
  const lost = Math.ceil(requests?.lostSeconds ?? downtime);
  return lost === 0 || group === 'deploy' ? 'ok' : `ok ${lost}s`;
}

export interface Section {
  readonly title: string;
  readonly lines: readonly string[];
  /** The verdict can be understood without it. */
  readonly isBackground?: true;
}

/** The sections after the table. Empty ones are left out. */
export function sections(result: StackResult): readonly Section[] {
  const { services, facts, accepted, caveats, made } = result;
  const reasons = (verdict: Cell['verdict']): readonly string[] =>
    unjudged(result.cells.filter((cell) => cell.verdict === verdict)).map(
      ({ what, why }) => `${what}: ${why}`,
    );
  const all: readonly Section[] = [
    { title: caveatHeadings.condition, lines: caveatTexts(caveats, 'condition') },
    { title: 'Not tested', lines: reasons('not tested') },
    { title: 'Not applicable', lines: reasons('not applicable'), isBackground: true },
    {
      title: 'Accepted',
      lines: accepted.map(({ weakness: { breaks, when }, reason }) => `${breaks} when ${when}: ${reason}`),
    },
    { title: 'Notes', lines: facts.map(({ text }) => text) },
    { title: 'Created for the simulation', lines: made, isBackground: true },
    {
      title: 'Roles',
      isBackground: true,
      lines: grouped(services, roleText).map(
        ([text, same]) => `${same.map(({ name }) => name).join(', ')}: ${text}`,
      ),
    },
    { title: caveatHeadings['not simulated'], lines: caveatTexts(caveats, 'not simulated') },
    { title: caveatHeadings.guess, lines: caveatTexts(caveats, 'guess') },
  ];
  return all.filter(({ lines }) => lines.length > 0);
}

function roleText({ role, roleReason, probe, routing }: StackService): string {
  const observed = {
    'published port': 'probed at its published port',
    proxy: routing?.link
      ? `probed by name and through ${routing.link.proxy}`
      : 'probed by name, because no proxy here has an address for it',
    dependency: 'probed by name',
    none: 'replicas counted',
  };
  return `${role} (${roleReason})${role === 'job' ? '' : `, ${observed[probe?.kind ?? 'none']}`}`;
}

export function unusedAcceptanceText({ finding, service }: Acceptance): string {
  return `the entry for ${finding}${service === undefined ? '' : ` of ${service}`} under accept: in swarmlab.yml matches nothing here: remove it, unless another stack needs it`;
}

/** The cells without a verdict, with those of the same reason in one entry. */
export function unjudged(cells: readonly Cell[]): readonly { readonly what: string; readonly why: string }[] {
  const untested = cells.filter((cell) => !wasJudged(cell));
  return grouped(untested, ({ reason = '' }) => reason).map(([why, same]) => {
    const services = listOf([...new Set(same.map(({ service }) => service))], 8);
    const groups = [...new Set(same.map(({ group }) => columnName(group)))];
    return {
      what: groups.length > 3 || groups[0] === 'deploy' ? services : `${services} (${groups.join(', ')})`,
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
