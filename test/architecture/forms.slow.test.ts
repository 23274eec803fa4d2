// A change to the schema of saved sessions must be deliberate (docs/dev/determinism.md).

import { expect, test } from 'vitest';
import { memoryForm } from '../../src/simulation/cluster/memory-form.ts';
import { inFullRun } from '../support/tiers.ts';
import { currentForms, nameOf, recordedForms } from './forms.ts';

test('the recorded schemas of saved sessions match the types', inFullRun, () => {
  const recorded = recordedForms();
  const current = currentForms();
  expect(
    current.lasting,
    'The durable schema of saved sessions has changed. Add a migration to src/lab/session/migrations.ts, then run `npm run regenerate -- forms`.',
  ).toBe(recorded.lasting);
  expect(
    current.memory,
    'The volatile schema has changed, so the programs of saved sessions will restart. Run `npm run regenerate -- forms`, which updates src/simulation/cluster/memory-form.ts.',
  ).toBe(recorded.memory);
  expect(memoryForm, 'Run `npm run regenerate -- forms`.').toBe(nameOf(recorded.memory));
});
