// docs/first-evening.md is a story that a newcomer types along with: every command in it prints what the page says.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { replayed } from './replay.ts';

test('the first evening goes as it is told; `npm run docs` writes what its commands print now', async () => {
  const page = readFileSync(new URL('../../../docs/first-evening.md', import.meta.url), 'utf8');
  expect(page.match(/^\$ .*lab explain /gm)?.length).toBeGreaterThan(7);
  expect(await replayed(page)).toBe(page);
});
