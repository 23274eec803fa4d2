import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { commandsPage } from './reference-page.ts';

test('docs/commands.md is what `npm run docs` makes of the tables', () => {
  const page = readFileSync(new URL('../../docs/commands.md', import.meta.url), 'utf8');
  expect(page).toBe(commandsPage());
});
