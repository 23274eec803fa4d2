// Predicts from the nodes' routing tables how a probe (a request that measures a service) would end, without
// sending it. Only simple cases are predicted. If the outcome depends on chance or on a change in progress,
// the forecast is undefined, and the probe has to be sent.
// If you add a kind of request failure, handle it here, and add a case to test/lab/properties/polling-cases.ts.

import { servesPort } from '../../simulation/agent/commands/listening.ts';
import { type Container, ownerOf } from '../../simulation/agent/container.ts';
import {
  backendsOf,
  balancerOfAddress,
  balancerOfPort,
  isVirtualIp,
  probedTask,
} from '../../simulation/agent/network/balancers.ts';
import { membersOf } from '../../simulation/agent/network/dependencies.ts';
import { findByAddress, hostOf, isShadowed, targetPort } from '../../simulation/agent/network/forward.ts';
import { networkOfPort } from '../../simulation/agent/network/mesh-ports.ts';
import { networkOfAddress, resolveName } from '../../simulation/agent/network/names.ts';
import { fixedAddressOf } from '../../simulation/agent/network/outgoing.ts';
import { maxCallDepth } from '../../simulation/agent/network/query-ids.ts';
import { defaultServeTime, hangs, refusalReason } from '../../simulation/agent/network/serve.ts';
import type { Balancer, NetworkState } from '../../simulation/agent/network/state.ts';
import { findByHostPort } from '../../simulation/agent/ports.ts';
import { healthyBackends } from '../../simulation/agent/proxy/health.ts';
import { routeFor } from '../../simulation/agent/proxy/requests.ts';
import type { AgentState } from '../../simulation/agent/state.ts';
import { peerContextOf } from '../../simulation/cluster/agent-context.ts';
import { espPort, overlayPortOf, receivesEsp } from '../../simulation/cluster/ports.ts';
import type { Target } from '../../simulation/cluster/traffic/requests.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { millisecond } from '../../simulation/model/duration.ts';
import type { Need } from '../../simulation/model/images/needs.ts';
import { type ProbeMark, probedAmong, sharedAmong } from '../../simulation/model/networking/probe.ts';
import type { HttpRequest } from '../../simulation/model/networking/traffic.ts';
import { byName, type ProxyRoute } from '../../simulation/model/proxy/table.ts';
import { readClock } from '../../simulation/sim/clock.ts';
import { isSteady } from '../../simulation/sim/network.ts';

/** Probes with equal forecasts end in the same way. */
export type Forecast =
  | { readonly kind: 'served' | 'refused' | 'no container' | 'unknown name' }
  /** The probe times out. It is sent to a machine that is off or cut off, or to an address that no machine has. */
  | { readonly kind: 'lost' | 'no machine' }
  /** A proxy has no backend for the request. `hasPolled`: its last poll of the swarm did not fail. */
  | { readonly kind: 'no backend'; readonly hasPolled: boolean }
  /** A call from one service to another fails. */
  | { readonly kind: 'call fails'; readonly from: string; readonly to: string; readonly cause: Forecast };

/** A request that may take longer gets no forecast, because too much can change in the meantime. */
const maxDuration = 50 * millisecond;

export function forecastOf(
  world: SwarmWorld,
  from: string,
  target: Target,
  probe: ProbeMark,
): Forecast | undefined {
  const walk = new RouteWalk(world);
  const request = { probe, port: target.port, depth: 0, http: target.http };
  const forecast =
    target.kind === 'port' ? walk.toPort(from, target, request) : walk.fromTask(from, target, request);
  return walk.duration <= maxDuration ? forecast : undefined;
}

interface Node {
  readonly host: string;
  readonly agent: AgentState;
}

interface Request {
  readonly probe: ProbeMark;
  /** The destination port at the next hop. */
  readonly port: number;
  /** How many services the request has passed through. */
  readonly depth: number;
  readonly http: HttpRequest | undefined;
}

interface MachinePort {
  readonly host: string;
  readonly port: number;
}

/** Follows a probe hop by hop. A step forecasts the rest of the way, or returns undefined if unsure. */
class RouteWalk {
  readonly #world: SwarmWorld;
  /** The longest time that the steps so far can take, in microseconds. */
  duration = 0;

  constructor(world: SwarmWorld) {
    this.#world = world;
  }

  toPort(from: string, { host, port }: MachinePort, request: Request): Forecast | undefined {
    const world = this.#world;
    const sender = world.configOf(from);
    if (sender.role === 'registry' || !this.#isAwake(from) || !this.#isAwake(host)) return undefined;
    if (world.isClosed(host, `${port}/tcp`, from) || !this.#roundTrip(from, host)) return undefined;
    const node = this.#nodeOf(host);
    if (node === undefined) return this.#throughLoadBalancer(host, request);

    const { agent } = node;
    // If an overlay's subnet contains the sender's address, the response is routed into it and lost (R-N20).
    const hidesSender = (attachment: string | undefined): boolean =>
      isShadowed(node, { client: sender.addr, route: [from] }, attachment);
    const mesh = peerContextOf(world, host);
    const container = findByHostPort(mesh, agent, port, 'tcp', /* isLocalClient */ false);
    if (container !== undefined) {
      const isHidden = container.networks.some(({ addresses }) => hidesSender(addresses[0]));
      return isHidden
        ? undefined
        : this.#serve(node, container, { ...request, port: targetPort(container, port, 'tcp') });
    }
    if (hidesSender(agent.network.ingressAddress)) return undefined;
    const network = networkOfPort(mesh, agent, port, 'tcp');
    if (network === undefined) return { kind: 'refused' };
    const balancer = balancerOfPort(network, port, 'tcp');
    return this.#balance(node, network, balancer, {
      ...request,
      port: balancer ? targetPort(balancer, port, 'tcp') : port,
    });
  }

  fromTask(
    host: string,
    target: Extract<Target, { kind: 'container' }>,
    request: Request,
  ): Forecast | undefined {
    const node = this.#nodeOf(host);
    const container = node?.agent.containers.get(target.taskId);
    return node && container && this.#call(node, container, target.to, request);
  }

  /** Forecasts only success, because a failure makes the load balancer retry or avoid a backend. */
  #throughLoadBalancer(host: string, request: Request): Forecast | undefined {
    const [config, memory] = [this.#world.configOf(host), this.#world.stateOf(host)];
    if (config.role !== 'load-balancer' || memory?.role !== 'load-balancer') return undefined;
    const { timeout, connectTimeout = timeout } = config;
    if (Math.min(timeout, connectTimeout) <= maxDuration) return undefined;
    if (memory.backends.some(({ failure }) => failure !== undefined)) return undefined;
    const up = config.backends.filter((_, index) => memory.backends[index]?.up);
    const backend = probedAmong(up, request.probe, 0);
    if (backend === undefined) return undefined;
    const forecast = this.toPort(host, backend, { ...request, probe: sharedAmong(up.length, request.probe) });
    return forecast?.kind === 'served' ? forecast : undefined;
  }

  #balance(
    node: Node,
    network: NetworkState,
    balancer: Balancer | undefined,
    request: Request,
  ): Forecast | undefined {
    if (balancer === undefined) return { kind: 'refused' };
    const table = backendsOf(network, balancer);
    const backend = table.get(probedTask(table, request.probe, request.depth) ?? '');
    return backend && this.#forward(node, backend.host, balancer.networkId, backend.address, request);
  }

  #forward(
    from: Node,
    host: string,
    networkId: string,
    address: string,
    request: Request,
  ): Forecast | undefined {
    if (host !== from.host && this.#isOutOfReach(host, from.host)) return { kind: 'lost' };
    const node = this.#nodeOf(host);
    if (node === undefined) return undefined;
    if (host !== from.host) {
      const isOpen = this.#takesOverlay(host, from.host) && this.#takesOverlay(from.host, host);
      if (!isOpen || !this.#roundTrip(from.host, host)) return undefined;
    }
    const container = findByAddress(node.agent, networkId, address)?.container;
    return container ? this.#serve(node, container, request) : { kind: 'no container' };
  }

  #serve(node: Node, container: Container, request: Request): Forecast | undefined {
    const { serves, needs, proxy } = container.behaviour;
    const now = readClock(this.#world.hostOf(node.host).clock, this.#world.now);
    const isPortOpen = servesPort(node.agent, container, request.port);
    const refusal = refusalReason(now, container, /* client */ '', isPortOpen);
    if (container.stopping !== undefined || hangs(now + maxDuration, container)) return undefined;
    // Give no forecast if the answer changes during the request, as when the program finishes starting.
    if (refusal !== refusalReason(now + maxDuration, container, '', isPortOpen)) return undefined;
    if (refusal !== undefined) return { kind: 'refused' };
    if ((serves?.fails?.num ?? 0) > 0 || request.depth >= maxCallDepth) return undefined;

    const next = { probe: request.probe, port: request.port, depth: request.depth + 1, http: undefined };
    if (proxy !== undefined && request.http?.site !== undefined) {
      if (container.proxy === undefined) return undefined;
      const route = routeFor(node.agent, container, request.http);
      // `own`: the proxy answers the request itself. A route with a `status` has a fixed response.
      if (route !== 'own') return route?.status ? undefined : this.#pass(node, container, route, next);
    }
    for (const need of needs?.services ?? []) {
      const forecast = this.#callNeed(node, container, need, next);
      if (forecast?.kind !== 'served') return callResult(container, need.name, forecast);
    }
    this.duration += serves?.time ?? defaultServeTime;
    return { kind: 'served' };
  }

  /** Forecasts the way from a proxy to its auth services, and then to a backend. */
  #pass(node: Node, proxy: Container, route: ProxyRoute | undefined, request: Request): Forecast | undefined {
    const { authServices = [], backends = [], attempts = 1 } = route ?? {};
    for (const service of authServices) {
      const forecast = this.#call(node, proxy, service, { ...request, port: byName(service).port });
      if (forecast?.kind !== 'served') return callResult(proxy, service, forecast);
    }
    if (proxy.proxy !== undefined && healthyBackends(proxy.proxy, route).length < backends.length)
      return undefined;
    const backend = probedAmong(backends, request.probe, request.depth);
    if (backend === undefined) return { kind: 'no backend', hasPolled: proxy.proxy?.failures === 0 };
    const forecast = this.#call(node, proxy, backend.to, { ...request, port: backend.port });
    const mayRetry = attempts > 1 && forecast?.kind !== 'served' && !timesOut(forecast);
    return mayRetry ? undefined : callResult(proxy, backend.service, forecast);
  }

  /** Forecasts a dependency, of which `atLeast` members must answer. A timeout outranks other failures. */
  #callNeed(node: Node, container: Container, need: Need, request: Request): Forecast | undefined {
    let { atLeast: missing = 1 } = need;
    if (missing === 0) return { kind: 'served' };
    let failure: Forecast = { kind: 'unknown name' };
    for (const { name, port } of membersOf(node.agent, container, need)) {
      const forecast = this.#call(node, container, name, { ...request, port });
      if (forecast === undefined) return undefined;
      if (forecast.kind === 'served') missing -= 1;
      else if (!timesOut(failure)) failure = forecast;
    }
    return missing > 0 ? failure : { kind: 'served' };
  }

  /** @param to a name or an address */
  #call(node: Node, container: Container, to: string, request: Request): Forecast | undefined {
    const { agent } = node;
    const task = agent.tasks.get(container.taskId)?.task;
    if (task === undefined) return undefined;
    const fixed = fixedAddressOf(container, to);
    const found = fixed === undefined ? resolveName(agent, task, to) : undefined;
    const address = fixed ?? probedAmong(found?.addresses ?? [], request.probe, request.depth);
    if (address === undefined) return { kind: 'unknown name' };
    const networkId = found?.networkId ?? networkOfAddress(agent, task, address);
    if (networkId === undefined)
      return this.#world.addresses.hostBehind(address) === undefined ? { kind: 'no machine' } : undefined;
    if (isVirtualIp(agent.network, networkId, address))
      return this.#balance(
        node,
        agent.network,
        balancerOfAddress(agent.network, networkId, address),
        request,
      );
    const host = hostOf(agent, networkId, address);
    if (host !== undefined) return this.#forward(node, host, networkId, address, request);
    return findByAddress(agent, networkId, address) === undefined ? { kind: 'no machine' } : undefined;
  }

  /** Undefined unless the machine is a swarm node that is up, and is neither frozen nor shutting down. */
  #nodeOf(host: string): Node | undefined {
    const memory = this.#world.stateOf(host);
    if (memory?.role !== 'node' || memory.shutdown !== undefined || !this.#isAwake(host)) return undefined;
    return memory.agent && { host, agent: memory.agent };
  }

  #isAwake(host: string): boolean {
    return this.#world.isUp(host) && !this.#world.isPaused(host);
  }

  #isOutOfReach(host: string, from: string): boolean {
    const world = this.#world;
    const isOff = !world.isUp(host) && !world.hasExited(host);
    return world.isCut(from, host) || (isOff && isSteady(world.linkOf(from, host)));
  }

  #takesOverlay(host: string, from: string): boolean {
    const world = this.#world;
    const state = world.stateOf(host);
    if (world.isClosed(host, espPort, from) && receivesEsp(state)) return false;
    return !world.isClosed(host, overlayPortOf(state), from);
  }

  /** Adds the time of a message and its answer. False if one of them may not arrive. */
  #roundTrip(one: string, other: string): boolean {
    return this.#cross(one, other) && this.#cross(other, one);
  }

  #cross(from: string, to: string): boolean {
    const link = this.#world.linkOf(from, to);
    this.duration += link.latency + link.jitter;
    return isSteady(link) && link.mtu === undefined && !this.#world.isCut(from, to);
  }
}

function timesOut(forecast: Forecast | undefined): boolean {
  if (forecast?.kind === 'call fails') return timesOut(forecast.cause);
  return forecast?.kind === 'lost' || forecast?.kind === 'no machine';
}

function callResult(caller: Container, to: string, cause: Forecast | undefined): Forecast | undefined {
  if (cause === undefined || cause.kind === 'served') return cause;
  return { kind: 'call fails', from: ownerOf(caller), to, cause };
}
