// Regression tests: shrunk plans that once violated an invariant or did not settle. Each file is named after
// its bug.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPlan } from '../../../src/lab/session/plan/read.ts';
import { withProperties } from '../../../src/lab/session/plan/with-properties.ts';
import { runAndCheck } from '../../../src/tools/self-test/run-plan.ts';
import { selfTestProperty } from '../../../src/tools/self-test/self-test.ts';

const folder = new URL('plans/', import.meta.url);

test.each(readdirSync(folder))('%s', async (file) => {
  const plan = readPlan(readFileSync(new URL(file, folder), 'utf8'));
  const { broken } = await runAndCheck(withProperties(plan, [selfTestProperty]));
  expect(broken).toBeUndefined();
});
