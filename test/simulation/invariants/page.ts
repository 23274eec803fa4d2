// Generates the table of docs/dev/invariants.md.

import { readFileSync } from 'node:fs';
import { allInvariants } from '../../../src/simulation/invariants/all.ts';
import { tableOf, withTable } from '../../mutants/page.ts';

export function invariantsPage(page: string): string {
  const rows = allInvariants
    .toSorted((a, b) => (a.id < b.id ? -1 : 1))
    .map(({ id, name }) => [`\`${id}\``, name.replace(/^./, (first) => first.toUpperCase()), numbersOf(id)]);
  return withTable(page, '## All invariants', () => tableOf(['ID', 'Invariant', 'Numbers'], rows));
}

/** Those that the comment at the top of the invariant's file names. */
function numbersOf(id: string): string {
  const source = readFileSync(
    new URL(`../../../src/simulation/invariants/${id}.ts`, import.meta.url),
    'utf8',
  );
  const [comment = ''] = source.split('\n\n');
  return [...new Set(comment.match(/\bI-\d+|TLA\+/g))].join(', ');
}
