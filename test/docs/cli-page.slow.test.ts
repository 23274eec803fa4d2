import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cliPage } from './cli-page.ts';

test('docs/reference/cli.md is current; `npm run regenerate -- docs` writes it', () => {
  const page = cliPage();
  expect(page).toContain('## swarmlab campaign merge');
  expect(readFileSync('docs/reference/cli.md', 'utf8')).toBe(page);
});
