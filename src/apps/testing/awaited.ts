// Notices a test that has forgotten `await`. The test runner would report a pass, and exit before the verdict.

import { yieldToTimers } from '../../tools/io/event-loop.ts';
import { printError } from '../../tools/io/output.ts';
import { throwMasked } from './error-text.ts';

/** `await`, `catch` and `Promise.all` all call `then` on an instance of a subclass. */
class WatchedPromise<Result> extends Promise<Result> {
  isUsed = false;

  // biome-ignore lint/suspicious/noThenProperty: it is a promise
  override then<Fulfilled = Result, Rejected = never>(
    onFulfilled?: ((value: Result) => Fulfilled | PromiseLike<Fulfilled>) | null,
    onRejected?: ((reason: unknown) => Rejected | PromiseLike<Rejected>) | null,
  ): Promise<Fulfilled | Rejected> {
    this.isUsed = true;
    return super.then(onFulfilled, onRejected);
  }
}

/**
 * Runs a test of the public API. Warns if nothing waits for its result, and masks the hidden values in its error.
 * @param name the function that the user has called
 */
export function awaitedTest<Result>(name: string, run: () => Promise<Result>): Promise<Result> {
  // This is queued before the test's first step, because a runner may exit soon.
  void yieldToTimers().then(() => {
    if (!promise.isUsed)
      printError(
        `swarmlab: warning: nothing waits for ${name}, so the test can pass without its verdict: add await`,
      );
  });
  const promise = new WatchedPromise<Result>((resolve) => resolve(run().catch(throwMasked)));
  return promise;
}
