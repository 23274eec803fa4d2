// For each recipe of docs/guides/recipes.md, a mutant that the recipe must catch.

import type { Mutant } from './mutant.ts';
import { raftMutants } from './raft.ts';
import { serviceMutants } from './services.ts';

const recipeOf: Readonly<Record<string, string>> = {
  'M-7': 'committed-writes',
  'M-11': 'one-leader',
  'M-13': 'quorum',
  'S-23': 'constraints',
  'S-41': 'global-service',
  'S-47': 'parallelism',
  'S-48': 'rollback',
};

export const recipeMutants: readonly Mutant[] = [...raftMutants, ...serviceMutants]
  .filter(({ id }) => id in recipeOf)
  .map((mutant) => ({
    ...mutant,
    caughtIn: `test/apps/testing/recipes/${recipeOf[mutant.id]}.slow.test.ts`,
  }));
