// Notices a test that has forgotten `await`. The test runner would report a pass, and exit before the verdict.

import { yieldToTimers } from '../../tools/io/event-loop.ts';
import { printErrorOnce } from '../../tools/io/output.ts';
import { allowToEnd, OwedVerdict } from '../../tools/io/owed-verdicts.ts';
import { throwMasked } from './error-text.ts';

/** `await`, `catch` and `Promise.all` all call `then` on an instance of a subclass. */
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
 * Masks the hidden values in its error.
 * @param entry the function that the user has called, and `name` its name
 */
export function awaitedTest<Result>(
  entry: (...args: never[]) => unknown,
  name: string,
  run: () => Promise<Result>,
  given?: AbortSignal,
): WatchedPromise<Result> {
  // The test itself rejects a signal of the wrong type.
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
    // Without isolation, a forgotten loop of runs would go on in the next test file, and fail that file too.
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
  // If fast-check is still at work, it starts its next run before the timers fire.
  allowToEnd(running.then(yieldToTimers, yieldToTimers));
  // `fc.property` treats the returned promise as a failure without saying why, so print the reason.
  void yieldToTimers().then(
    () =>
      promise.isUsed ||
      printErrorOnce('swarmlab: nothing waits for holds(...): await it, or use fc.asyncProperty'),
  );
  return promise;
}
