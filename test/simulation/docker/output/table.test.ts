// Column alignment, compared with Go's tabwriter.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { alignColumns, listStyle } from '../../../../src/simulation/docker/output/table.ts';
import { inBothTiers } from '../../../support/tiers.ts';

test('a column is as wide as its widest cell plus three spaces, and at least ten', () => {
  expect(alignColumns('ID\tNAME\nabcdefghijk\tx\n', listStyle)).toBe('ID            NAME\nabcdefghijk   x\n');
  expect(alignColumns('ID\tNAME\na\tx\n', listStyle)).toBe('ID        NAME\na         x\n');
});

test('D-E7 an empty last cell leaves the padding of the previous cell', () => {
  expect(alignColumns('NAME\tPORTS\nweb\t\n', listStyle)).toBe('NAME      PORTS\nweb       \n');
});

test('lines with fewer cells end a column', () => {
  const text = 'a very long first cell\tx\nno cells here\nb\ty\n';
  expect(alignColumns(text, listStyle)).toBe('a very long first cell   x\nno cells here\nb         y\n');
});

test('wide characters take two columns', () => {
  expect(alignColumns('ab\tx\n日本語日本\ty\n', listStyle)).toBe('ab           x\n日本語日本   y\n');
});

// The docker CLI measures a cell with go-runewidth.
test.each([
  ['日本', 4],
  ['🚀', 2],
  ['✅', 2],
  ['e\u0301', 1],
])('the cell %s has a width of %d', (text, width) => {
  expect(alignColumns(`${text}\tx`, listStyle)).toBe(`${text}${' '.repeat(10 - width)}x`);
});

const cell = fc.string({ unit: fc.constantFrom('a', 'b', ' ', '-'), maxLength: 15 });

test('every row of a table has its columns at the same offsets', inBothTiers, () => {
  fc.assert(
    fc.property(
      fc
        .integer({ min: 1, max: 4 })
        .chain((width) => fc.array(fc.array(cell, { minLength: width, maxLength: width }), { minLength: 1 })),
      (rows) => {
        const lines = alignColumns(rows.map((row) => row.join('\t')).join('\n'), listStyle).split('\n');
        const [first = []] = rows;
        let at = 0;
        for (let column = 0; column < first.length; column++) {
          for (const [index, row] of rows.entries()) {
            expect(lines[index]?.slice(at).startsWith(row[column] ?? '')).toBe(true);
          }
          at += Math.max(10, ...rows.map((row) => (row[column] ?? '').length + 3));
        }
      },
    ),
  );
});
