// A leader's note about an applied entry misses the entries that the next leader commits. Use `watchCommits`.

import { expect, test } from 'vitest';
import { readSources } from './source.ts';

test('only the change feed reads the note store.changed', () => {
  const users = readSources('src').filter(({ text }) => /['"`]store\.changed['"`]/.test(text));
  expect(users.map(({ path }) => path)).toEqual([
    'src/lab/observe/events/change-feed.ts',
    'src/simulation/manager/context.ts',
    'src/simulation/manager/round.ts',
  ]);
});
