// The ports of a machine that containers publish, and their conflicts (moby: libnetwork/portallocator and
// libnetwork/drivers/bridge/port_mapping_linux.go).

import { defaultDataPathPort } from '../model/defaults.ts';
import { hexOf } from '../model/encoding/hex.ts';
import { isLoopback } from '../model/networking/ip.ts';
import type { Task } from '../model/objects.ts';
import type { PortConfig } from '../model/spec.ts';
import { isTerminal } from '../model/state.ts';
import { bridgeOf } from './bridge.ts';
import type { PortBinding } from './config.ts';
import { type Container, isStandalone, isUp } from './container.ts';
import type { AgentContext } from './context.ts';
import type { PeerContext } from './network/informed-peers.ts';
import { meshBalancer } from './network/mesh-ports.ts';
import type { AgentState } from './state.ts';

/** The range from which the daemon picks a port for a container that asks for any. */
const firstEphemeralPort = 32_768;
const lastEphemeralPort = 60_999;
const gossipPort = 7946;
const anyAddress = '0.0.0.0';

/**
 * Chooses the ports of a container that is about to start. A task's requests for any port are left to its task
 * manager.
 * @returns the ports, or the daemon's error
 */
export function bindPorts(
  context: AgentContext,
  state: AgentState,
  container: Container,
  bridgeNumber: number | undefined,
): readonly PortBinding[] | string {
  const { config, networks } = container;
  if (config.ports.length === 0 || networks.some(({ name }) => name === 'host' || name === 'none')) return [];
  const held = heldPorts(state.containers.values());
  const isListening = (port: PortBinding): boolean => daemonListensOn(context, state, port);
  const bound: PortBinding[] = [];
  for (const wanted of config.ports) {
    if (wanted.publishedPort === 0 && !isStandalone(container)) continue;
    const last = wanted.lastPort ?? (wanted.publishedPort || lastEphemeralPort);
    const { lastPort: _, ...port } = { ...wanted, publishedPort: wanted.publishedPort || firstEphemeralPort };
    const errorOfPort = () =>
      bindError(context, [...held, ...bound], port, addressOf(container, bridgeNumber), isListening);
    while (port.publishedPort < last && isOwnAddress(context, port) && errorOfPort() !== undefined) {
      port.publishedPort += 1;
    }
    const error = errorOfPort();
    if (error !== undefined) return endpointError(container, error);
    bound.push(port);
  }
  return bound;
}

/** The host-mode ports of a task. A task that asks for any port gets the lowest free one. */
export function hostPortsOfTask(state: AgentState, task: Task): readonly PortConfig[] {
  const hostPorts = task.endpoint?.ports.filter(({ publishMode }) => publishMode === 'host') ?? [];
  if (hostPorts.length === 0) return hostPorts;
  const taken = new Set(heldPorts(state.containers.values()).map(({ publishedPort }) => publishedPort));
  for (const { task: other } of state.tasks.values()) {
    if (isTerminal(other.status.state)) continue;
    for (const { publishedPort } of other.status.ports ?? []) taken.add(publishedPort);
  }
  return hostPorts.map((port) => {
    let { publishedPort } = port;
    if (publishedPort === 0) {
      publishedPort = firstEphemeralPort;
      while (taken.has(publishedPort)) publishedPort += 1;
      taken.add(publishedPort);
    }
    return { ...port, publishedPort };
  });
}

/** Whether a container has bound a TCP port of the machine. @param hostIp undefined for all addresses */
export function isPortBound(state: AgentState, hostIp: string | undefined, publishedPort: number): boolean {
  const wanted = { protocol: 'tcp', publishedPort, ...(hostIp !== undefined && { hostIp }) } as const;
  return heldPorts(state.containers.values()).some((held) => collides(held, wanted));
}

/** The ports of those containers that are up. */
function heldPorts(containers: Iterable<Container>): readonly PortBinding[] {
  return [...containers].flatMap((container) => (isUp(container) ? container.ports : []));
}

function bindError(
  context: AgentContext,
  held: readonly PortBinding[],
  port: PortBinding,
  containerAddress: string,
  isListening: (port: PortBinding) => boolean,
): string | undefined {
  const { hostIp = anyAddress, publishedPort, targetPort, protocol } = port;
  if (held.some((other) => collides(other, port))) {
    return `Bind for ${hostIp}:${publishedPort} failed: port is already allocated`;
  }
  const failure = `failed to bind host port for ${hostIp}:${publishedPort}:${containerAddress}:${targetPort}/${protocol}`;
  if (!isOwnAddress(context, port)) return `${failure}: cannot assign requested address`;
  return isListening(port) ? `${failure}: address already in use` : undefined;
}

function collides(a: PortBinding, b: Pick<PortBinding, 'hostIp' | 'protocol' | 'publishedPort'>): boolean {
  const sameAddress = a.hostIp === undefined || b.hostIp === undefined || a.hostIp === b.hostIp;
  return a.protocol === b.protocol && a.publishedPort === b.publishedPort && sameAddress;
}

function isOwnAddress({ addr }: AgentContext, { hostIp }: PortBinding): boolean {
  return hostIp === undefined || hostIp === addr || isLoopback(hostIp);
}

/** Whether the daemon has the socket of a port, for itself or for the routing mesh (R-N28). */
function daemonListensOn(
  context: AgentContext,
  state: AgentState,
  { publishedPort, protocol }: PortBinding,
): boolean {
  if (context.nodeId === '') return false;
  const { dataPathPort = defaultDataPathPort, socketless } = state.network;
  const own = [
    `${gossipPort}/tcp`,
    `${gossipPort}/udp`,
    `${dataPathPort}/udp`,
    ...(context.runsManager() ? [`${context.managerPort()}/tcp`] : []),
  ];
  const port = `${publishedPort}/${protocol}`;
  if (own.includes(port)) return true;
  const balancer = meshBalancer(context, state, publishedPort, protocol);
  return balancer !== undefined && socketless?.get(port) !== balancer.key;
}

/** Call it when a container has exited. Records the ports that the mesh took while the container had their sockets. */
export function releasePorts(context: AgentContext, state: AgentState, { ports }: Container): void {
  for (const { publishedPort, protocol } of ports) {
    const balancer = meshBalancer(context, state, publishedPort, protocol);
    if (balancer === undefined) continue;
    state.network.socketless ??= new Map();
    state.network.socketless.set(`${publishedPort}/${protocol}`, balancer.key);
  }
}

/** The address that a published port leads to, on the default subnet of its bridge. */
function addressOf(container: Container, bridgeNumber: number | undefined): string {
  if (bridgeNumber === undefined) return container.networks[0]?.addresses[0]?.split('/')[0] ?? '';
  const subnet = bridgeOf(container) === 'bridge' ? '172.17' : '172.18';
  return `${subnet}.${Math.floor(bridgeNumber / 256)}.${bridgeNumber % 256}`;
}

function endpointError(container: Container, reason: string): string {
  const { id, config } = container;
  const name =
    bridgeOf(container) === 'docker_gwbridge'
      ? `gateway_${hexOf(`${id}/sandbox`, 64).slice(0, 12)}`
      : config.name;
  return `driver failed programming external connectivity on endpoint ${name} (${hexOf(`${id}/ports`, 64)}): ${reason}`;
}

/**
 * The running container that gets the requests for a port of the machine. A container on a loopback address serves
 * only local clients. No container gets the requests for a port that the routing mesh holds (R-N28).
 */
export function findByHostPort(
  context: PeerContext,
  state: AgentState,
  port: number,
  protocol: PortBinding['protocol'],
  isLocalClient: boolean,
): Container | undefined {
  for (const container of state.containers.values()) {
    if (container.phase !== 'running') continue;
    for (const { publishedPort, protocol: own, hostIp } of container.ports) {
      const isVisible = isLocalClient || hostIp === undefined || !isLoopback(hostIp);
      if (publishedPort === port && own === protocol && isVisible)
        return meshBalancer(context, state, port, protocol) === undefined ? container : undefined;
    }
  }
  return undefined;
}
