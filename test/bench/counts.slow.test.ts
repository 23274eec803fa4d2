import { expect, test } from 'vitest';
import { captured } from '../apps/cli/captured.ts';
import { searches, workOf } from './counts.ts';

test.each(Object.entries(searches))('%s makes no run twice', async (_, search) => {
  await captured(async () => {
    const { runs, repeatedRuns } = await workOf(search);
    expect([runs > 2, repeatedRuns]).toEqual([true, 0]);
    return 0;
  });
});
