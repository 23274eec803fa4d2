// The progress of a stack check in a pipe.

import { expect, onTestFinished, test, vi } from 'vitest';
import { TrialProgress } from '../../../../src/apps/cli/check/progress.ts';
import { captured } from '../captured.ts';

test('a log gets one line a minute', async () => {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  const { err } = await captured(async () => {
    const onTrial = new TrialProgress().start('Checking');
    for (let trial = 1; trial <= 20; trial++) {
      clock.mockReturnValue(trial * 5_000);
      onTrial('a trial', trial, 20);
    }
    return 0;
  });
  expect(err).toBe('Checking: failure 12 of 20\n');
});
