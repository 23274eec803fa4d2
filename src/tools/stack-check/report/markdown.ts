// The report of a stack check as Markdown, for a merge request or a ticket.

import type { Row } from '../../brief/brief.ts';
import { addressRows, oneMachineLost } from '../../project/routes/answers.ts';
import type { ResultWithFixes } from '../fixes/fixed-result.ts';
import { headline, resultTable, sections } from './content.ts';
import { acceptRow, findingRows } from './finding-rows.ts';
import { escapeMarkdown, fenced, printable } from './format.ts';

/** @param file the path of the stack file */
export function reportMarkdown(result: ResultWithFixes, file: string): string {
  const [verdict, summary] = headline(result);
  const { headings, rows, legend } = resultTable(result);
  const heading = ['service', ...headings.map((lines) => lines.join(' ').trim())];
  const accept = acceptRow(result);
  return [
    `## ${escapeMarkdown(verdict)}`,
    summary,
    result.addresses.length === 0 ? '' : tableText(addressRows(result.addresses, oneMachineLost)),
    ...result.findings.flatMap((finding, i) => [
      `### ${i + 1}. ${finding.severity}: ${escapeMarkdown(finding.breaks)} (\`${finding.name}\`)`,
      findingRows(finding, result, file)
        .map((row) => `- ${rowText(row).replaceAll('\n', '\n  ')}`)
        .join('\n'),
    ]),
    accept === undefined ? '' : rowText(accept),
    '### Results',
    tableText([heading, ...rows]),
    escapeMarkdown(legend),
    ...sections(result).map(
      ({ title, lines }) => `**${title}**\n\n${lines.map((line) => `- ${escapeMarkdown(line)}`).join('\n')}`,
    ),
  ]
    .filter((part) => part !== '')
    .join('\n\n');
}

function rowText({ label, text, code }: Row): string {
  const block = code === undefined ? '' : `\n${fenced(code.language, code.lines.map(printable).join('\n'))}`;
  return `${label === '' ? '' : `**${label}:** `}${escapeMarkdown(text)}${block}`;
}

function tableText([heading = [], ...rows]: readonly (readonly string[])[]): string {
  return [heading, heading.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map(escapeMarkdown).join(' | ')} |`)
    .join('\n');
}
