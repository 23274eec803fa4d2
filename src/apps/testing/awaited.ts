// Notices a test that has forgotten `await`. The test runner would report a pass, and exit before the verdict.

import { yieldToTimers } from '../../tools/io/event-loop.ts';
import { printError } from '../../tools/io/output.ts';
import { atTestEnd, checkAtFileEnd, withdrawCheck } from '../../tools/io/test-runner.ts';
import { placeOf } from '../library/unfinished.ts';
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

/** The frame in which `fc.property` calls its predicate, as the caller of the first frame. */
const calledBySyncProperty = /^.*\n.*\n\s+at Property\.predicate \(.*fast-check/;
/** The frames of fast-check's time limits, which end a test without waiting for its last run. */
const calledWithTimeLimit = /at (?:SkipAfterProperty|TimeoutProperty|timeLimitRunner|timeoutRunner)\b/;

let rejections = 0;

/**
 * Runs a test of the public API. Warns if nothing waits for its result, fails the test file if that ends first, and
 * masks the hidden values in its error.
 * @param name the function that the user has called
 */
export function awaitedTest<Result>(
  name: string,
  run: () => Promise<Result>,
  signal?: AbortSignal,
): Promise<Result> {
  const call = new Error();
  Error.captureStackTrace(call, awaitedTest);
  const { stack = '' } = call;
  if (calledBySyncProperty.test(stack))
    throw new Error(`fc.property cannot wait for ${name}: use fc.asyncProperty, or holds(...).assert(plans)`);
  const remedy = /at Property\.run /.test(stack) ? 'use fc.asyncProperty, and await it' : 'add await';
  const key = Symbol(name);
  const problem = `${placeOf(call, 1)}: the test file has ended before the verdict of ${name}: ${remedy}`;
  const earlierRejections = rejections;
  // `Promise.all` stops waiting for the other searches when one rejects.
  const isGivenUp = (): boolean => signal?.aborted || (promise.isUsed && rejections > earlierRejections);
  if (!calledWithTimeLimit.test(stack)) checkAtFileEnd(key, () => (isGivenUp() ? undefined : problem));
  // A test that has timed out leaves its search behind.
  atTestEnd((hasPassed) => hasPassed || withdrawCheck(key));
  // This is queued before the test's first step, because a runner may exit soon.
  void yieldToTimers().then(() => {
    if (!promise.isUsed)
      printError(
        `swarmlab: warning: nothing waits for ${name}, so the test can pass without its verdict: ${remedy}`,
      );
  });
  const verdict = run().finally(() => withdrawCheck(key));
  verdict.catch(() => rejections++);
  const promise = new WatchedPromise<Result>((resolve) => resolve(verdict.catch(throwMasked)));
  return promise;
}
