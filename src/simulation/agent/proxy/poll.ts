// A reverse proxy such as Traefik polls a manager for the services and their tasks, and builds its routes
// from the reply. It keeps those routes until its next poll (R-N23).

import type { ControlReply, RecordTables } from '../../model/calls.ts';
import { second } from '../../model/duration.ts';
import { isOlder, releaseOf } from '../../model/engine-versions.ts';
import { equalData } from '../../model/equal.ts';
import { type Product, products } from '../../model/proxy/products.ts';
import { buildRoutes, fixedRoute, type ProxyRoute } from '../../model/proxy/table.ts';
import { missingRules } from '../../model/proxy/wanted.ts';
import { argvOf, type Container, ownerOf } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { hostOf } from '../network/forward.ts';
import { type AgentState, nextCallId } from '../state.ts';
import { forgetHealth, startHealthChecks } from './health.ts';
import type { ProxyState } from './state.ts';
import { resolveFor, resolveUpstreams } from './upstreams.ts';

/** The daemon's timeout for a request that needs a manager (R-R207). */
const pollTimeout = 20 * second;
/** Swarm's default restart delay, used between the lookups of `lookUpOnce`. */
const restartDelay = 5 * second;
/** How soon a proxy that watches events notices one. */
const eventDelay = second / 2;
/** Traefik's delay after a failed poll grows by half each time, and starts again after 30 s (traefik: pkg/job). */
const backoff = { first: second / 2, steps: 9 };

export function productOf({ behaviour: { proxy } }: Container): Product | undefined {
  return proxy?.product && products[proxy.product];
}

export function proxyStateOf(container: Container): ProxyState {
  container.proxy ??= {
    settings: productOf(container)?.settings({
      argv: argvOf(container),
      env: container.env,
      settings: container.behaviour.proxy?.settings,
    }),
    routes: container.behaviour.proxy?.resolvesOnce
      ? withoutBackends(fixedRoutes(container))
      : fixedRoutes(container),
    missing: [],
    turns: new Map(),
    neighbours: new Map(),
    polledAt: undefined,
    failures: 0,
    pending: undefined,
    waitLeft: 0,
    events: 0,
  };
  return container.proxy;
}

function fixedRoutes(container: Container): readonly ProxyRoute[] {
  return (container.behaviour.proxy?.routes ?? []).map((route) => fixedRoute(route, ownerOf(container)));
}

function withoutBackends(routes: readonly ProxyRoute[]): readonly ProxyRoute[] {
  return routes.map(({ status: _, ...route }) => ({ ...route, backends: [] }));
}

/**
 * Resolves the upstreams of a proxy that does so only at startup. Real nginx exits if a name does not
 * resolve. The simulated proxy keeps running and retries, and serves nothing until all names resolve.
 */
function lookUpOnce(context: AgentContext, state: AgentState, container: Container): void {
  const proxy = proxyStateOf(container);
  const routes = resolveUpstreams(state, container, fixedRoutes(container));
  if (routes === undefined) setTimer(context, container, restartDelay);
  else {
    proxy.routes = routes;
    proxy.polledAt = context.now();
  }
}

/**
 * The longest time until a proxy has retried the backends that it could not resolve, or found unhealthy.
 * Zero if it has no such backend, or if the container is not a proxy.
 */
export function backendRetryTime({ behaviour, proxy }: Container): number {
  if (behaviour.proxy?.resolvesOnce !== undefined && proxy?.polledAt === undefined) return restartDelay;
  const times = (proxy?.routes ?? [])
    .flatMap(({ backends = [] }) => backends)
    .flatMap(({ to, check }) =>
      check && proxy?.health?.get(to) === false ? check.interval + check.timeout : [],
    );
  return Math.max(0, ...times);
}

/** Handles the proxy's only timer: for its next poll, its next check for events, or a poll's timeout. */
export function handlePollTimer(context: AgentContext, state: AgentState, key: string): void {
  const container = state.containers.get(key);
  if (container?.phase !== 'running') return;
  const proxy = proxyStateOf(container);
  const events = productOf(container)?.watchesEvents ? eventChecksum(context, state) : 0;
  if (productOf(container) === undefined) lookUpOnce(context, state, container);
  else if (proxy.pending !== undefined) endPoll(context, container, undefined);
  else if (proxy.waitLeft > 0 && events === proxy.events) wait(context, container, proxy.waitLeft);
  else {
    proxy.events = events;
    poll(context, state, container);
  }
}

/** A checksum that changes when a service changes, or a container on this machine starts or ends. */
function eventChecksum(context: AgentContext, { containers }: AgentState): number {
  let sum = context.serviceVersions();
  for (const { pid } of containers.values()) sum += pid;
  return sum;
}

function poll(context: AgentContext, state: AgentState, container: Container): void {
  const manager = engineOf(context, state, container);
  if (
    manager === undefined ||
    isApiRefused(container.behaviour.proxy?.api, context.description().engineVersion)
  ) {
    endPoll(context, container, undefined);
    return;
  }
  const call = nextCallId(state);
  proxyStateOf(container).pending = { call, timer: setTimer(context, container, pollTimeout) };
  context.callResourceApi(manager, { id: call, method: 'list', kind: 'service', also: ['task', 'network'] });
}

/** @param api the Engine API version that the proxy insists on; `none` if it has no access */
export function isApiRefused(api: string | undefined, engineVersion: string): boolean {
  return api !== undefined && (api === 'none' || isOlder(api, releaseOf(engineVersion).api.oldest));
}

/** The machine whose engine the proxy polls: its own, or a socket proxy's. Undefined if none can answer. */
function engineOf(context: AgentContext, state: AgentState, container: Container): string | undefined {
  const apiHost = proxyStateOf(container).settings?.apiHost;
  if (apiHost === undefined) return context.runsManager() ? context.host : undefined;
  const found = resolveFor(state, container, `tasks.${apiHost.replace(/^tasks\./, '')}`);
  if (found === undefined) return context.hostAt(apiHost);
  const address = found.addresses[context.random(`proxy/${context.host}`, found.addresses.length)];
  return hostOf(state, found.networkId, address ?? '');
}

export function findPoller({ containers }: AgentState, call: number): Container | undefined {
  for (const container of containers.values()) if (container.proxy?.pending?.call === call) return container;
  return undefined;
}

export function pollAnswered(context: AgentContext, container: Container, reply: ControlReply): void {
  const result = reply.method === 'control.done' ? reply.result : undefined;
  endPoll(context, container, result?.kind === 'records' ? result.tables : undefined);
}

/** @param tables undefined if the poll has failed */
function endPoll(context: AgentContext, container: Container, tables: RecordTables | undefined): void {
  const [proxy, product] = [proxyStateOf(container), productOf(container)];
  const { settings, pending } = proxy;
  if (product === undefined || settings === undefined) return;
  if (pending !== undefined) context.cancel(pending.timer);
  proxy.pending = undefined;
  proxy.polledAt = context.now();
  for (const [address, until] of proxy.neighbours)
    if (until < context.now()) proxy.neighbours.delete(address);
  proxy.failures = tables === undefined ? proxy.failures + 1 : 0;
  const random = (bound: number): number => context.random(`proxy/${context.host}`, bound);
  if (tables === undefined && product.keepsRoutes) {
    let delay = backoff.first;
    for (let step = (proxy.failures - 1) % backoff.steps; step > 0; step--) delay += delay >> 1;
    wait(context, container, (delay >> 1) + random(delay));
    return;
  }
  const networkIds = container.networks.map(({ networkId }) => networkId);
  const poller = { product, settings, nodeId: context.nodeId, networkIds, random };
  const routes = [...fixedRoutes(container), ...buildRoutes(poller, tables ?? {})];
  if (product.checksLate && proxy.health !== undefined && !equalData(routes, proxy.routes))
    forgetHealth(context, proxy);
  proxy.routes = routes;
  proxy.missing = missingRules(
    product,
    settings,
    tables?.service?.map(({ spec }) => spec) ?? [],
    proxy.routes,
  );
  startHealthChecks(context, container, proxy, product.checksLate === true);
  wait(context, container, settings.interval);
}

/** Schedules the next poll. A proxy that watches events wakes up in between, to check for them. */
function wait(context: AgentContext, container: Container, time: number): void {
  const step = productOf(container)?.watchesEvents ? Math.min(time, eventDelay) : time;
  proxyStateOf(container).waitLeft = time - step;
  setTimer(context, container, step);
}

function setTimer(context: AgentContext, { key }: Container, delay: number): number {
  return context.later(delay, { kind: 'agent.network', what: 'poll', taskId: key });
}
