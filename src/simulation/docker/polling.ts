// Polling helpers for commands that wait. They skip a request when its response cannot have changed.

import type { Fiber } from '../engine/fiber.ts';
import type { DockerHost } from './process.ts';

/**
 * Wraps a request that is polled. While the swarm is unchanged, the wrapper returns the cached response after
 * the same delay as the last real request.
 */
export function cachedPoll<R>({ changes, now, sleep }: DockerHost, request: () => Fiber<R>): () => Fiber<R> {
  let last: { readonly changes: number; readonly response: R; readonly elapsed: number } | undefined;
  return function* () {
    const count = changes?.();
    if (last !== undefined && last.changes === count) {
      yield* sleep(last.elapsed);
      return last.response;
    }
    const start = now();
    const response = yield* request();
    last = count === undefined ? undefined : { changes: count, response, elapsed: now() - start };
    return response;
  };
}

/** Returns a predicate that is true once the swarm has changed since this call, or Ctrl-C was pressed. */
export function watchForChange({ changes, interrupted }: DockerHost): () => boolean {
  const before = changes?.();
  return () => changes?.() !== before || interrupted();
}

/** Sleeps for `pause` microseconds and then, if the host tracks changes, until the next change or Ctrl-C. */
export function* sleepUntilChange(host: DockerHost, pause: number): Fiber<void> {
  const hasChanged = watchForChange(host);
  yield* host.sleep(pause);
  if (host.changes !== undefined) yield* host.sleep(Number.POSITIVE_INFINITY, hasChanged);
}

/**
 * Sleeps between two polls. Until the swarm changes, every poll would repeat the last one, so no request is
 * sent and only its time passes.
 * @param pause the polling interval, in microseconds
 * @param elapsed the duration of the last poll, in microseconds
 * @param onSkip called for each skipped poll, to print the output of the last one again
 */
export function* skipUnchangedPolls(
  { now, sleep }: DockerHost,
  hasChanged: () => boolean,
  pause: number,
  elapsed: number,
  onSkip: () => void,
): Fiber<void> {
  for (;;) {
    const start = now();
    yield* sleep(pause + elapsed, hasChanged);
    const slept = now() - start;
    if (slept < pause + elapsed) return yield* sleep(Math.max(0, pause - slept));
    onSkip();
  }
}
