// The report of a stack check as plain text.

import type { Paint } from '../base/screen.ts';
import { alignColumns } from '../docker/table.ts';
import { count, listOf } from '../explain/explanation.ts';
import { changedParts } from './fix-text.ts';
import type { FindingWithFix, ResultWithFixes } from './fixed-result.ts';
import type { ServiceSummary, TrialGroup } from './result.ts';

/** The column headings of the summary table. */
const columns: ReadonlyMap<TrialGroup, string> = new Map([
  ['new image', 'new image'],
  ['bad image', 'bad image'],
  ['machine drained', 'machine drained'],
  ['machine lost', 'machine off'],
  ['leader lost during an update', 'leader off in an update'],
  ['power cut', 'all off and on'],
  ['asked for', 'asked for'],
]);

/** @param file the stack file as given on the command line */
export function reportText(result: ResultWithFixes, file: string, paint: Paint): string {
  const { weaknesses, held } = result;
  const rows = summaryRows(held).map((cells) => cells.join('\t'));
  return [
    headline(result),
    ...weaknesses.map((finding, i) => findingText(finding, i + 1, result.mended, paint)),
    ...(held.length === 0
      ? []
      : [`${summaryTitle}:\n${alignColumns(rows.join('\n'), { minWidth: 0, padding: 2 })}`]),
    ...otherParts(result).map(({ title, lines }) =>
      lines.length === 1 && title.length < 20
        ? `${title}: ${lines[0]}`
        : `${title}:\n${lines.map((line) => `  ${line}`).join('\n')}`,
    ),
    ...(weaknesses.length === 0
      ? []
      : [
          `See the first one happen: swarmlab check ${file} --show 1\nIn brackets: its name for \`accept:\` in swarmlab.yml`,
        ]),
  ].join('\n\n');
}

/** The sections after the findings: notes, assumptions and what was not tested. Empty ones are left out. */
export function otherParts({
  facts,
  accepted,
  assumed,
  made,
  untried,
}: ResultWithFixes): readonly { readonly title: string; readonly lines: readonly string[] }[] {
  return [
    { title: 'Good to know', lines: facts.map(({ text }) => text) },
    {
      title: 'Accepted',
      lines: accepted.map(
        ({ weakness: finding, reason }) => `${finding.breaks} when ${finding.when}: ${reason}`,
      ),
    },
    {
      title: 'Assumed (to say otherwise, put such a line below images: in swarmlab.yml)',
      lines: assumed.map(({ entry }) => entry),
    },
    { title: 'Made for the check', lines: made },
    { title: 'Not tried', lines: untried.map(({ what, why }) => `${what}: ${why}`) },
  ].filter(({ lines }) => lines.length > 0);
}

export function headline({ stack, managers, workers, tried, comesUp, weaknesses }: ResultWithFixes): string {
  const swarm = `${stack}, simulated on ${count(managers, 'manager')} and ${count(workers, 'worker')}; nothing of yours was touched.`;
  if ('not' in comesUp)
    return `${swarm}\nIt does not come up, even without a failure. After ${Math.round(comesUp.waited)} s: ${comesUp.not}`;
  const found =
    weaknesses.length === 0
      ? 'every promise held.'
      : `${weaknesses.length === 1 ? '1 weakness,' : `${weaknesses.length} weaknesses, each`} with the smallest failure that shows it:`;
  return `${swarm}\n${count(tried, 'failure')} tried, ${found}`;
}

function findingText(
  { name, breaks, when, why, also, mend, holds }: FindingWithFix,
  number: number,
  mended: string,
  paint: Paint,
): string {
  const rows: (readonly [string, string])[] = [
    ['when', when],
    ['why', why],
  ];
  if (also.length > 0) rows.push(['also', `when ${listOf(also, 3)}`]);
  if (mend === undefined) rows.push(['mend', 'the check has found none']);
  if (mend !== undefined) {
    const parts = changedParts(mended, mend);
    const isFirst = parts.length > 0 && mend.commands.length > 0;
    const lines = [
      ...(isFirst ? ['before the file is deployed again:'] : []),
      ...mend.commands.map((line) => (isFirst ? `  ${line}` : line)),
      ...parts.flatMap((part) => [
        ...(part.lines.length > 0 ? [`below ${part.name} in the file, in the place of the same keys:`] : []),
        ...part.lines.map((line) => `  ${line}`),
        ...part.dropped.map((key) => `below ${part.name} in the file, remove ${key}`),
      ]),
    ];
    rows.push(...lines.map((line, i) => [i === 0 ? 'mend' : '', paint('cyan', line)] as const));
    if (holds !== undefined) rows.push(['then', holds]);
    if (mend.price !== undefined) rows.push(['but', mend.price]);
  }
  const title = `${number}  ${paint('bold', breaks)}  ${paint('dim', `(${name})`)}`;
  return [title, ...rows.map(([key, text]) => `   ${key.padEnd(6)}${text}`)].join('\n');
}

export const summaryTitle =
  'For how long requests failed; where nobody outside asks, after how long all of it ran again';

/** A row for each service, and a column for each trial group. */
export function summaryRows(held: readonly ServiceSummary[]): readonly (readonly string[])[] {
  const shown = [...columns].filter(([group]) => held.some((each) => each.group === group));
  const services = [...new Set(held.map(({ service }) => service))];
  const rows = services.map((service) => [
    service,
    ...shown.map(([group]) => {
      const found = held.find((each) => each.service === service && each.group === group);
      return found === undefined ? '-' : cell(found);
    }),
  ]);
  return rows.length === 0 ? [] : [['', ...shown.map(([, column]) => column)], ...rows];
}

/** The worst thing that happened: lost data, then failed requests, then the time to recover. */
function cell({ requests, staysSilent, backAfter, data, update }: ServiceSummary): string {
  if (data === 'lost') return 'data lost';
  if (update === 'never ended') return 'update stuck';
  if (staysSilent) return 'not back';
  if (requests !== undefined) return requests.lost === 0 ? '0 s' : seconds(requests.lostSeconds);
  return backAfter === undefined ? 'not back' : `ran after ${seconds(backAfter)}`;
}

export function seconds(time: number): string {
  return `${time < 10 ? Math.round(time * 10) / 10 : Math.round(time)} s`;
}
