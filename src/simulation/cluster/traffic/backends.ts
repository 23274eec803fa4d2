// Backend selection of an external load balancer: round robin, active health checks, and passive avoidance
// after a failure.

import { second } from '../../model/duration.ts';
import { type ProbeMark, probedAmong } from '../../model/networking/probe.ts';
import { assert } from '../../sim/assert.ts';

/** The health of one backend, as plain data. */
interface Backend {
  up: boolean;
  /** How many consecutive health checks have contradicted `up`. */
  against: number;
  /** Its last failure, until a request sent after it succeeds. Set only with the `next` retry policy. */
  failure: Failure | undefined;
}

/** A backend's last failure. Times are by the load balancer's clock. */
interface Failure {
  readonly at: number;
  /** When the backend failed, or was last sent a request to test whether it has recovered. */
  readonly triedAt: number;
}

/** The backends, in config order. */
export interface Backends {
  readonly backends: Backend[];
  /** The index of the backend that got the last request. */
  turn: number;
}

/** nginx: `fail_timeout`. `max_fails` is 1. */
const failTimeout = 10 * second;

export function createBackends(count: number): Backends {
  const backends = Array.from({ length: count }, () => ({ up: true, against: 0, failure: undefined }));
  return { backends, turn: -1 };
}

/**
 * Picks the next backend in round-robin order.
 * @param failed the backends that have already failed this request
 * @returns its index; `avoided` if the only ones left failed another request recently; `none` if none is left
 */
export function nextBackend(
  memory: Backends,
  failed: readonly number[],
  now: number,
  probe?: ProbeMark,
): number | 'avoided' | 'none' {
  const count = memory.backends.length;
  let fallback: 'avoided' | 'none' = 'none';
  const first = (probe && probedAmong(backendsUp(memory), probe, 0)) ?? memory.turn + 1;
  for (let step = 0; step < count; step++) {
    const index = (first + step) % count;
    const backend = memory.backends[index];
    if (!backend?.up || failed.includes(index)) continue;
    if (backend.failure !== undefined) {
      fallback = 'avoided';
      if (now - backend.failure.triedAt <= failTimeout) continue;
      // This request tests whether the backend has recovered. Until that is known, the backend gets no other request.
      if (probe === undefined) backend.failure = { ...backend.failure, triedAt: now };
    }
    if (probe === undefined) memory.turn = index;
    return index;
  }
  return fallback;
}

/** The indexes of the backends that pass their health checks. */
export function backendsUp({ backends }: Backends): readonly number[] {
  return backends.flatMap(({ up }, index) => (up ? index : []));
}

/** Avoids a backend for `failTimeout`. A sole backend is never avoided. */
export function avoidBackend({ backends }: Backends, index: number, now: number): void {
  if (backends.length > 1) backendAt(backends, index).failure = { at: now, triedAt: now };
}

/** Records a response. A request that was already in flight at the failure does not clear it. */
export function recordSuccess({ backends }: Backends, index: number): void {
  const backend = backendAt(backends, index);
  if (backend.failure !== undefined && backend.failure.triedAt > backend.failure.at) {
    backend.failure = undefined;
  }
}

/**
 * Applies a health check result. `rise` consecutive passes mark a backend up, and `fall` consecutive failures
 * mark it down.
 */
export function applyCheckResult(
  { rise, fall }: { readonly rise: number; readonly fall: number },
  { backends }: Backends,
  index: number,
  passed: boolean,
): void {
  const backend = backendAt(backends, index);
  backend.against = passed === backend.up ? 0 : backend.against + 1;
  if (backend.against < (backend.up ? fall : rise)) return;
  backend.up = !backend.up;
  backend.against = 0;
}

function backendAt(backends: readonly Backend[], index: number): Backend {
  const backend = backends[index];
  assert(backend !== undefined, 'the balancer knows its backends');
  return backend;
}
