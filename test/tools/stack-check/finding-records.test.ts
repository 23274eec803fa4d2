// The manual has a copy of the list of findings.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findingNames } from '../../../src/tools/project/load/finding-records.ts';

test('the reference lists every finding, in the order of reports', () => {
  const page = readFileSync('docs/reference/stack-check.md', 'utf8');
  const table = page.split('| Finding | Reported when |')[1]?.split('\n\n')[0] ?? '';
  expect([...table.matchAll(/^\| `([a-z-]+)` \|/gm)].map(([, name]) => name)).toEqual(findingNames);
});
