// The one rule for outages of requests.

import { expect, test } from 'vitest';
import { OutageRecorder } from '../../../src/lab/observe/outages/recorder.ts';
import { millisecond } from '../../../src/simulation/model/duration.ts';

/** Each character is a request, 500 ms after the one before: `.` succeeds, `x` is refused, and `T` takes 1 s to fail. */
function outagesOf(pattern: string) {
  const recorder = new OutageRecorder();
  const failedAfter = { x: millisecond, T: 1_000 * millisecond };
  for (const [i, sign] of [...pattern].entries()) {
    const time = sign === 'x' || sign === 'T' ? failedAfter[sign] : undefined;
    recorder.recordRequest({ sentAt: i * 500 * millisecond, failedAfter: time });
  }
  const lengths = recorder.lengths(Number.POSITIVE_INFINITY);
  return recorder.outages.map(
    ({ from, to, requests }, i) =>
      `${Number(lengths[i]) / millisecond} ms from ${from / millisecond}, ${requests?.failed} of ${requests?.sent}${to === undefined ? ', open' : ''}`,
  );
}

test.each([
  ['........', []],
  ['.x.......', ['1 ms from 500, 1 of 1']],
  ['.x..x..x.......', ['3001 ms from 500, 3 of 7']],
  ['x.....x.......', ['3001 ms from 0, 2 of 7']],
  ['x......x', ['1 ms from 0, 1 of 1', '1 ms from 3500, 1 of 1, open']],
  ['T.......x..', ['4001 ms from 0, 2 of 9, open']],
  ['Tx........', ['1000 ms from 0, 2 of 2']],
])('the requests %s', (pattern, outages) => {
  expect(outagesOf(pattern)).toEqual(outages);
});
