// The sections of a report, for a terminal.

import { aligned } from '../../lab/base/wording.ts';
import { addressRows, tableNotes } from '../project/routes/answers.ts';
import { printable } from '../stack-check/report/format.ts';
import type { Section } from './content.ts';

const maxProperties = 20;

export function sectionLines(section: Section): readonly string[] {
  if (section.items.length === 0) return [];
  return [`${section.heading}:`, ...indented(bodyLines(section))].map(printable);
}

function bodyLines(section: Section): readonly string[] {
  switch (section.kind) {
    case 'list':
      return section.items;
    case 'verdicts':
      return shortened(section.items.map(({ property, observed }) => `${property}: ${observed}`));
    case 'runs':
      return section.items.flatMap(({ title, lines, command }) => [
        title,
        ...indented(lines.concat(command ?? [])),
      ]);
    case 'addresses':
      return [...aligned(addressRows(section.items, section.faults), 2), ...tableNotes(section.items)];
    case 'table':
    case 'counts':
      return aligned([section.columns, ...section.items], 2);
  }
}

function shortened(lines: readonly string[]): readonly string[] {
  return lines.length > maxProperties
    ? [...lines.slice(0, maxProperties), `and ${lines.length - maxProperties} more`]
    : lines;
}

function indented(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `  ${line}`);
}
