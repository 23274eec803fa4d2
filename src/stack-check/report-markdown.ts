// The report of a check as Markdown, for a merge request or a ticket.

import { changedParts } from './fix-text.ts';
import type { FindingWithFix, ResultWithFixes } from './fixed-result.ts';
import { headline, otherParts, summaryRows, summaryTitle } from './report-text.ts';

export function reportMarkdown(result: ResultWithFixes): string {
  const [heading, ...rows] = summaryRows(result.held);
  return [
    `## ${headline(result).split('\n').map(escaped).join('\n\n')}`,
    ...result.weaknesses.map((finding, i) => findingText(finding, i + 1, result.mended)),
    heading && `${summaryTitle}:`,
    heading &&
      [heading, heading.map(() => '---'), ...rows]
        .map((cells) => `| ${cells.map(escaped).join(' | ')} |`)
        .join('\n'),
    ...otherParts(result).map(
      ({ title, lines }) => `**${title}**\n\n${lines.map((line) => `- ${escaped(line)}`).join('\n')}`,
    ),
  ]
    .filter((part) => part !== undefined)
    .join('\n\n');
}

function findingText(
  { name, breaks, when, why, mend, holds }: FindingWithFix,
  number: number,
  mended: string,
): string {
  const parts = mend === undefined ? [] : changedParts(mended, mend);
  return [
    `### ${number}. ${escaped(breaks)}`,
    `When ${escaped(when)}: ${escaped(why)}. (\`${name}\`)`,
    ...(mend === undefined ? ['The check has found no mend.'] : []),
    ...(mend !== undefined && mend.commands.length > 0 ? [fenced('sh', mend.commands)] : []),
    ...parts.flatMap(({ name: part, lines, dropped }) => [
      ...(lines.length > 0
        ? [`Below \`${part}\` in the file, in the place of the same keys:`, fenced('yaml', lines)]
        : []),
      ...dropped.map((key) => `Below \`${part}\` in the file, remove \`${key}\`.`),
    ]),
    ...(holds === undefined
      ? []
      : [`Then ${escaped(holds)}.${mend?.price === undefined ? '' : ` But ${escaped(mend.price)}.`}`]),
  ].join('\n\n');
}

function fenced(language: string, lines: readonly string[]): string {
  return [`\`\`\`${language}`, ...lines, '```'].join('\n');
}

/** Escapes Markdown syntax in names and messages. */
function escaped(text: string): string {
  return text.replace(/[\\`*_[\]<>|#]/g, '\\$&').replace(/\n/g, ' ');
}
