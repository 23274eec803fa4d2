// The health checks that a reverse proxy runs on its backends (traefik: pkg/healthcheck), as opposed to
// Docker's container health checks. The proxy sends a request to each backend at an interval, and routes no
// traffic to a backend that failed its last check. The simulator does not know which status the checked path
// would return, so any response passes.

import type { Answer } from '../../model/networking/traffic.ts';
import type { ProxyBackend, ProxyRoute } from '../../model/proxy/table.ts';
import type { Container } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { nextQueryId, sendQuery } from '../network/queries.ts';
import type { Query } from '../network/state.ts';
import type { AgentState } from '../state.ts';
import type { ProxyState } from './state.ts';

/** The status when no backend of a route is healthy. */
export const unavailable = 503;

/**
 * Starts checking the backends that are new in the routes. A backend counts as healthy until a check fails.
 * @param isLate whether the first check comes after a whole interval, instead of at once
 */
export function startHealthChecks(
  context: AgentContext,
  { key }: Container,
  proxy: ProxyState,
  isLate: boolean,
): void {
  for (const { to, check } of checkedBackends(proxy)) {
    proxy.health ??= new Map();
    if (proxy.health.has(to)) continue;
    proxy.health.set(to, true);
    scheduleCheck(context, proxy, key, to, isLate ? (check?.interval ?? 0) : 0);
  }
}

export function forgetHealth(context: AgentContext, { health, checkTimers }: ProxyState): void {
  for (const timer of checkTimers?.values() ?? []) context.cancel(timer);
  checkTimers?.clear();
  health?.clear();
}

function scheduleCheck(
  context: AgentContext,
  proxy: ProxyState,
  taskId: string,
  to: string,
  delay: number,
): void {
  proxy.checkTimers ??= new Map();
  proxy.checkTimers.set(to, context.later(delay, { kind: 'agent.network', what: 'check', taskId, to }));
}

/** Checks the backend at address `to` and schedules its next check, unless no route checks it any more. */
export function checkBackend(context: AgentContext, state: AgentState, taskId: string, to: string): void {
  const container = state.containers.get(taskId);
  if (container?.phase !== 'running' || container.proxy === undefined) return;
  const backend = checkedBackends(container.proxy).find((each) => each.to === to);
  if (backend?.check === undefined) {
    container.proxy.health?.delete(to);
    container.proxy.checkTimers?.delete(to);
    return;
  }
  sendQuery(context, state, nextQueryId(context, state, undefined), {
    taskId,
    place: 0,
    key: undefined,
    to,
    port: backend.port,
    sentAt: context.now(),
    upstream: { timeout: backend.check.timeout, status: unavailable },
    purpose: 'check',
  });
  scheduleCheck(context, container.proxy, taskId, to, backend.check.interval);
}

/** @param answer undefined if the check has timed out */
export function checkAnswered(state: AgentState, { taskId, to }: Query, answer: Answer | undefined): void {
  const health = state.containers.get(taskId)?.proxy?.health;
  if (health?.has(to)) health.set(to, answer?.kind === 'response');
}

export function healthyBackends(
  { health }: ProxyState,
  route: ProxyRoute | undefined,
): readonly ProxyBackend[] {
  const { backends = [] } = route ?? {};
  if (health === undefined) return backends;
  return backends.filter(({ check, to }) => check === undefined || health.get(to) !== false);
}

/** The longest time until the proxy has checked each of its backends once more. */
export function longestCheckTime(proxy: ProxyState): number {
  return Math.max(
    0,
    ...checkedBackends(proxy).flatMap(({ check }) => (check ? check.interval + check.timeout : [])),
  );
}

function checkedBackends({ routes }: ProxyState): readonly ProxyBackend[] {
  return routes.flatMap(({ backends = [] }) => backends.filter(({ check }) => check !== undefined));
}
