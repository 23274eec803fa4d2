// Retry policies of an external load balancer, modelled on the defaults of HAProxy 3.2 and nginx 1.28.

import { second } from '../../model/duration.ts';
import { unreachable } from '../../sim/assert.ts';

/**
 * Where a failed request is retried.
 * - `same`: on the same backend, up to three more times, if no connection was established. This is HAProxy's
 *   `retries 3` without `option redispatch`.
 * - `next`: on the next backend, after any failure. A failed backend gets no requests for 10 s. This is
 *   nginx's `proxy_next_upstream error timeout` and `fail_timeout`.
 * - `none`: nowhere. This is HAProxy's `retries 0`.
 */
export type Retries = (typeof retryPolicies)[number];
export const retryPolicies = ['same', 'next', 'none'] as const;

/** How a backend fails a request. */
export type BackendFailure =
  /** It refuses the connection. */
  | 'refused'
  /** The connection attempt times out. */
  | 'unreachable'
  /** It closes the connection before responding. */
  | 'closed'
  /** It accepts the connection, and the response times out. */
  | 'silent';

/** Retry on the same backend after `pause` microseconds, retry on the next one, or give up. */
export type Decision =
  | { readonly kind: 'again'; readonly pause: number }
  | { readonly kind: 'next' }
  | { readonly kind: 'give-up' };

/** HAProxy: `CONN_RETRIES`. */
export const maxRetries = 3;
/** HAProxy's delay before it retries a server that has refused, unless `timeout connect` is shorter. */
const maxRetryDelay = second;

/**
 * Applies a retry policy to a failure.
 * @param attempts the number of attempts so far
 */
export function decideRetry(
  retries: Retries,
  failure: BackendFailure,
  attempts: number,
  connectTimeout: number,
): Decision {
  switch (retries) {
    case 'same':
      if (attempts > maxRetries) return { kind: 'give-up' };
      if (failure === 'refused') return { kind: 'again', pause: Math.min(connectTimeout, maxRetryDelay) };
      return failure === 'unreachable' ? { kind: 'again', pause: 0 } : { kind: 'give-up' };
    case 'next':
      return { kind: 'next' };
    case 'none':
      return { kind: 'give-up' };
    default:
      return unreachable(retries);
  }
}

const badGateway = 502;
const serviceUnavailable = 503;
const gatewayTimeout = 504;

const haproxy: Readonly<Record<BackendFailure, number>> = {
  refused: serviceUnavailable,
  unreachable: serviceUnavailable,
  closed: badGateway,
  silent: gatewayTimeout,
};
const nginx: Readonly<Record<BackendFailure, number>> = {
  refused: badGateway,
  unreachable: gatewayTimeout,
  closed: badGateway,
  silent: gatewayTimeout,
};

/**
 * The HTTP status for a client whose request has failed.
 * @param failure the last failure; undefined if no backend was available
 */
export function statusOf(retries: Retries, failure: BackendFailure | undefined): number {
  if (retries === 'next') return failure === undefined ? badGateway : nginx[failure];
  return failure === undefined ? serviceUnavailable : haproxy[failure];
}
