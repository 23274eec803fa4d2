// The retry behaviour of HAProxy and nginx, according to their sources.

import { expect, test } from 'vitest';
import {
  type BackendFailure,
  decideRetry,
  type Retries,
  statusOf,
} from '../../../../src/simulation/cluster/traffic/retries.ts';
import { millisecond, second } from '../../../../src/simulation/model/duration.ts';

const failings: readonly BackendFailure[] = ['refused', 'unreachable', 'closed', 'silent'];
const outcomes = (retries: Retries, tries: number, connectTimeout = 5 * second) =>
  failings.map((failing) => decideRetry(retries, failing, tries, connectTimeout));
const statuses = (retries: Retries) => [undefined, ...failings].map((failing) => statusOf(retries, failing));
const giveUp = { kind: 'give-up' };

// HAProxy 3.2.0. include/haproxy/defaults.h: `CONN_RETRIES` is 3. src/proxy.c, `init_new_proxy`:
// `PR_RE_CONN_FAILED` alone is tried again. src/backend.c, `back_handle_st_cer`: after an error, which a
// time-out is not, it waits for a second, or for `timeout connect` if that is less.
test('HAProxy tries to connect four times, and never resends a request', () => {
  const again = (pause: number) => ({ kind: 'again', pause });
  expect(outcomes('same', 1)).toEqual([again(second), again(0), giveUp, giveUp]);
  expect(outcomes('same', 3, 250 * millisecond)).toEqual([
    again(250 * millisecond),
    again(0),
    giveUp,
    giveUp,
  ]);
  expect(outcomes('same', 4)).toEqual([giveUp, giveUp, giveUp, giveUp]);
  expect(outcomes('none', 1)).toEqual([giveUp, giveUp, giveUp, giveUp]);
});

// HAProxy 3.2.0, src/http_ana.c: `http_return_srv_error` for connections, `http_wait_for_response` for
// answers.
test('HAProxy returns 503 without a connection, 502 for a closed one, and 504 without a response', () => {
  expect(statuses('same')).toEqual([503, 503, 503, 502, 504]);
  expect(statuses('none')).toEqual(statuses('same'));
});

// nginx 1.28.0. src/http/modules/ngx_http_proxy_module.c: `next_upstream` is error and timeout.
// src/http/ngx_http_upstream.c, `ngx_http_upstream_next`: 504 for a time-out, connecting or answering,
// otherwise 502.
test('nginx tries the next backend after any failure, and returns 504 for timeouts and 502 otherwise', () => {
  expect(outcomes('next', 9)).toEqual(failings.map(() => ({ kind: 'next' })));
  expect(statuses('next')).toEqual([502, 502, 504, 502, 504]);
});
