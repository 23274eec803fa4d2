// The auditor must not learn the truth from the observers that it checks.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test.each([
  'polling.ts',
  'experiments.ts',
  'program.ts',
  'truth.ts',
  'checks/advice.ts',
  'checks/blame.ts',
  'checks/causes.ts',
  'checks/completeness.ts',
  'checks/data.ts',
  'checks/fixes.ts',
  'checks/forecast.ts',
  'checks/harm.ts',
  'checks/mentions.ts',
  'checks/subjects.ts',
])('%s imports only types from observers and explanations', (file) => {
  const source = readFileSync(new URL(file, import.meta.url), 'utf8');
  const imports = source.match(/^import [^;]+;/gm) ?? [];
  expect(imports.length).toBeGreaterThan(0);
  expect(
    imports.filter(
      (each) => /\/(observe|explain|properties|diagnosis)\//.test(each) && !each.startsWith('import type'),
    ),
  ).toEqual([]);
});
