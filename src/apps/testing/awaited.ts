// Notices a test that has forgotten `await`. The test runner would report a pass, and exit before the verdict.

import { yieldToTimers } from '../../tools/io/event-loop.ts';
import { printErrorOnce } from '../../tools/io/output.ts';
import { allowToEnd, OwedVerdict } from '../../tools/io/owed-verdicts.ts';
import { throwMasked } from './error-text.ts';

/** A promise that notices its use: `await`, `catch` and `Promise.all` all call `then` on an instance of a subclass. */
class WatchedPromise<Result> extends Promise<Result> {
  isUsed = false;
  onUse = (): void => {};

  // biome-ignore lint/suspicious/noThenProperty: it is a promise
  override then<Fulfilled = Result, Rejected = never>(
    onFulfilled?: ((value: Result) => Fulfilled | PromiseLike<Fulfilled>) | null,
    onRejected?: ((reason: unknown) => Rejected | PromiseLike<Rejected>) | null,
  ): Promise<Fulfilled | Rejected> {
    this.isUsed = true;
    this.onUse();
    return super.then(onFulfilled, onRejected);
  }
}

/**
 * Runs a test of the public API. The test file fails unless the result is awaited or the signal is aborted.
 * Private values in the test's error are masked.
 * @param entry the function that the user has called, and `name` its name
 */
export function awaitedTest<Result>(
  entry: (...args: never[]) => unknown,
  name: string,
  run: () => Promise<Result>,
  given?: AbortSignal,
): WatchedPromise<Result> {
  // Ignore a signal of the wrong type here. The test reports that mistake when it checks its options.
  const signal = given instanceof AbortSignal ? given : undefined;
  const owed = new OwedVerdict(entry, `there was no verdict from ${name}: add await`);
  let hasEnded = false;
  const update = (): void => owed.set(!(hasEnded && promise.isUsed) && signal?.aborted !== true);
  const verdict = run().finally(() => {
    hasEnded = true;
    signal?.removeEventListener('abort', update);
    if (promise.isUsed) update();
  });
  const promise = new WatchedPromise<Result>((resolve) => {
    const result = verdict.catch(throwMasked);
    // If the test file has ended already, never settle. Otherwise, in a runner that does not isolate files, a loop of
    // runs that nobody awaits would continue in the next test file, and fail that file too.
    const settle = (): void => void (owed.isOverdue || resolve(result));
    result.then(settle, settle);
  });
  promise.onUse = () => hasEnded && update();
  signal?.addEventListener('abort', update);
  update();
  return promise;
}

/** As `awaitedTest`, for one call of a predicate of fast-check. */
export function awaitedRun(entry: (...args: never[]) => unknown, run: () => Promise<void>): Promise<void> {
  const running = run();
  const promise = awaitedTest(entry, 'holds(...)', () => running);
  // Let the test file wait for this run and one more turn of the timers, within which fast-check starts any next run.
  allowToEnd(running.then(yieldToTimers, yieldToTimers));
  // `fc.property` treats the returned promise as a failure without saying why, so print the reason.
  void yieldToTimers().then(
    () =>
      promise.isUsed ||
      printErrorOnce('swarmlab: nothing waits for holds(...): await it, or use fc.asyncProperty'),
  );
  return promise;
}
