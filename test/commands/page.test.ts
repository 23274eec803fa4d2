import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { commandsPage } from './reference-page.ts';

test('docs/commands.md matches the output of `npm run docs`', () => {
  const page = readFileSync(new URL('../../docs/commands.md', import.meta.url), 'utf8');
  expect(page).toBe(commandsPage());
});
