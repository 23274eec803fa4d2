// Renders the full level of a report as Markdown, for a merge request or a ticket.

import { printable } from './printable.ts';
import { type Entry, entriesAt, type Report, type Row, type Section, type Table } from './report.ts';

export function reportMarkdown(report: Report): string {
  const { verdict, headline, addresses, entries, facts = [], sections = [], hints = [] } = report;
  return [
    `## ${escaped(`${verdict.text} ${headline}`)}`,
    ...facts.map(escaped),
    ...(addresses === undefined ? [] : [tableText(addresses.full), ...addresses.notes.map(escaped)]),
    ...entriesAt('full', entries).flatMap(entryBlocks),
    ...hints.map(rowText),
    ...sections.flatMap((section) =>
      section.items.length === 0 ? [] : [`### ${escaped(section.heading)}`, ...sectionBlocks(section)],
    ),
  ]
    .filter((block) => block !== '')
    .join('\n\n');
}

function entryBlocks({ tag, title, rows }: Entry): readonly string[] {
  return [
    `### ${escaped(tag === undefined ? title : `${tag.text}: ${title}`)}`,
    rows.map((row) => `- ${rowText(row).trimStart().replaceAll('\n', '\n  ')}`).join('\n'),
  ];
}

function sectionBlocks(section: Section): readonly string[] {
  switch (section.kind) {
    case 'list':
    case 'bullets':
      return [section.items.map((line) => `- ${escaped(line)}`).join('\n')];
    case 'entries':
      return section.items.flatMap(entryBlocks);
    case 'verdicts':
      return section.items.map(({ property, observed }) => escaped(`${property}: ${observed}`));
    case 'table':
      return [tableText([section.columns, ...section.items])];
    case 'grid': {
      const headings = ['', ...section.columns.map((lines) => lines.join(' ').trim())];
      const rows = section.items.map(({ name, cells }) => [name, ...cells.map(({ text }) => text)]);
      return [tableText([headings, ...rows]), escaped(section.legend ?? '')];
    }
  }
}

function rowText({ label, text, code }: Row): string {
  const block = code === undefined ? '' : `\n${fenced(code.language, code.lines.map(printable).join('\n'))}`;
  return `${label === '' ? '' : `**${label}:** `}${escaped(text)}${block}`;
}

function tableText([heading = [], ...rows]: Table): string {
  return [heading, heading.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map(escaped).join(' | ')} |`)
    .join('\n');
}

/** Escapes Markdown syntax in names and messages. */
function escaped(text: string): string {
  return printable(text).replace(/[\\`*_[\]<>|#&~$]/g, '\\$&');
}

/** Returns a code block, with a fence that the text cannot close. */
export function fenced(language: string, text: string): string {
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map((run) => run.length)) + 1);
  return `${fence}${language}\n${text}\n${fence}`;
}
