import { getEventListeners } from 'node:events';
import { expect, test } from 'vitest';
import { aborted } from '../../../src/tools/jobs/queue/link.ts';

test('the phases of a search share one listener for its stop signal', async () => {
  const stop = new AbortController();
  const waits = Array.from({ length: 20 }, () => aborted(stop.signal));
  expect(getEventListeners(stop.signal, 'abort')).toHaveLength(1);
  stop.abort();
  await Promise.all(waits);
});
