// A proxy's own health checks: it asks each backend at an interval, and sends no requests to one that did not answer
// (traefik: pkg/healthcheck). What a path answers is not known, so any response passes.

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

/** A new backend counts as healthy until its first check has failed. */
export function startHealthChecks(context: AgentContext, { key }: Container, proxy: ProxyState): void {
  for (const { to } of checkedBackends(proxy)) {
    proxy.health ??= new Map();
    if (proxy.health.has(to)) continue;
    proxy.health.set(to, true);
    context.later(0, { kind: 'agent.network', what: 'check', taskId: key, to });
  }
}

/** Checks one backend. The checks of a backend end when no route has it any more. */
export function checkBackend(context: AgentContext, state: AgentState, taskId: string, to: string): void {
  const container = state.containers.get(taskId);
  if (container?.phase !== 'running' || container.proxy === undefined) return;
  const backend = checkedBackends(container.proxy).find((each) => each.to === to);
  if (backend?.check === undefined) {
    container.proxy.health?.delete(to);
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
  context.later(backend.check.interval, { kind: 'agent.network', what: 'check', taskId, to });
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

function checkedBackends({ routes }: ProxyState): readonly ProxyBackend[] {
  return routes.flatMap(({ backends = [] }) => backends.filter(({ check }) => check !== undefined));
}
