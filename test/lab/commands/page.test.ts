import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { commandsPage } from './reference-page.ts';

test('docs/reference/commands.md matches the output of `npm run regenerate -- docs`', () => {
  const page = readFileSync(new URL('../../../docs/reference/commands.md', import.meta.url), 'utf8');
  expect(page).toBe(commandsPage());
});
