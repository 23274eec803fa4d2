// Plans that once broke an invariant or did not come to rest, each the shortest that did. Their files are named for what was wrong.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { tryPlan } from '../../src/campaign/run-plan.ts';
import { readPlan } from '../../src/session/plan/read.ts';
import { withProperties } from '../../src/session/properties/lines.ts';

const folder = new URL('plans/', import.meta.url);

test.each(readdirSync(folder))('%s', async (file) => {
  const plan = readPlan(readFileSync(new URL(file, folder), 'utf8'));
  const { broken } = await tryPlan(withProperties(plan, ['all at rest']));
  expect(broken).toBeUndefined();
});
