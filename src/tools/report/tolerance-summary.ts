// Shortens the long report of a tolerance search for a terminal. Every cause and every answer stays.

import { groupsOf } from '../../lab/base/groups.ts';
import type { RunEntry, Section } from './content.ts';
import { sectionLines } from './text.ts';

/** A report with more lines is shortened. */
const maxLines = 60;
const maxListItems = 3;

interface Content {
  readonly facts: readonly string[];
  readonly sections: readonly Section[];
  /** The entries of the sections that are causes, each with the names of the properties that it breaks. */
  readonly causes: readonly (RunEntry & { readonly names: readonly string[] })[];
}

export function withinLimit(content: Content): Omit<Content, 'causes'> {
  const { facts, sections, causes } = content;
  const lines = sections.flatMap((section) =>
    section.items.length === 0 ? [] : ['', ...sectionLines(section)],
  );
  if (facts.length + lines.length <= maxLines) return content;
  return {
    facts: [...facts, 'This report is shortened: --verbose has a replay command for each cause.'],
    sections: sections.map((section) => shortened(section, causes)),
  };
}

function shortened(section: Section, causes: Content['causes']): Section {
  switch (section.kind) {
    case 'runs': {
      // Only the worst cause keeps its example. The slowest run stays only if nothing breaks.
      const own = causes.filter((cause) => section.items.includes(cause));
      const items = own.map((cause) => {
        const { title, names, lines } = cause;
        return cause === causes[0]
          ? { ...cause, lines: [names.join('; '), ...lines.slice(names.length)] }
          : { title, lines: [names.join('; ')], command: undefined };
      });
      return causes.length === 0 ? section : { ...section, items };
    }
    case 'addresses': {
      const alike = groupsOf(section.items, ({ faults, dataLost }) => [
        faults.state === 'down' ? faults.at.map((each) => each.with) : faults,
        dataLost,
      ]);
      const items = alike.map((answers) => {
        const [first] = answers;
        const at = answers.flatMap(({ faults }) => (faults.state === 'down' ? faults.at : []));
        const merged = groupsOf(at, (each) => each.with).map((same) => ({
          with: same[0].with,
          hop: [...new Set(same.map(({ hop }) => hop))].join(', '),
        }));
        return {
          ...first,
          address: answers.map(({ address }) => address).join(', '),
          faults: first.faults.state === 'down' ? { ...first.faults, at: merged } : first.faults,
        };
      });
      return { ...section, items };
    }
    case 'list': {
      const more = section.items.length - maxListItems;
      return more > 1
        ? { ...section, items: [...section.items.slice(0, maxListItems), `and ${more} more`] }
        : section;
    }
    default:
      return section;
  }
}
