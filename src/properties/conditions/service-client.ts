// The client of the conditions `responds` and `success`: it sends requests to a service through each machine in turn.

import { clientName } from '../../cluster/shape.ts';
import type { Swarm } from '../../cluster/swarm.ts';
import type { PortConfig } from '../../model/spec.ts';
import { cachedUntilChange } from '../../observe/blockers.ts';
import { type Batch, Client, publishedRoute, type Route } from '../../observe/client.ts';
import { ContainerTracker } from '../../observe/running.ts';

/** How a batch was spread over the swarm. */
export interface Spread {
  /** The number of machines that take requests. */
  readonly machines: number;
  readonly containers: number;
}

export type Listener = (batch: Batch, spread: Spread) => void;

export interface Pace {
  /** Microseconds between two batches. */
  readonly interval: number;
  /** The most requests in a batch, each through another machine. */
  readonly width: number;
}

const shared = new WeakMap<Swarm, Map<string, ServiceClient>>();

/**
 * Sends requests to the first published TCP port of a service. Listeners with the same pace share the requests:
 * two clients in step could each be given the same container every time.
 * @returns a function that unsubscribes
 */
export function listenToRequests(swarm: Swarm, service: string, pace: Pace, listener: Listener): () => void {
  const clients = shared.get(swarm) ?? new Map<string, ServiceClient>();
  const key = `${service} ${pace.interval} ${pace.width}`;
  const client = clients.get(key) ?? new ServiceClient(swarm, service, pace);
  shared.set(swarm, clients.set(key, client));
  client.listeners.add(listener);
  return () => {
    if (!client.listeners.delete(listener) || client.listeners.size > 0) return;
    client.close();
    clients.delete(key);
  };
}

class ServiceClient {
  readonly listeners = new Set<Listener>();
  readonly #swarm: Swarm;
  readonly #service: string;
  readonly #client: Client;
  readonly #usableMachines: () => readonly string[];
  /** The last ports and down nodes that the managers knew. A service responds without managers. */
  #ports: readonly PortConfig[] | undefined;
  #downNodes = new Set<string>();
  #spread: Spread = { machines: 0, containers: 0 };
  #turn = 0;

  constructor(swarm: Swarm, service: string, { interval, width }: Pace) {
    this.#swarm = swarm;
    this.#service = service;
    this.#usableMachines = cachedUntilChange(swarm, () =>
      swarm.machines.map(({ name }) => name).filter((name) => this.#isUsable(name)),
    );
    this.#client = new Client(swarm, (batch) => {
      for (const listener of this.listeners) listener(batch, this.#spread);
    });
    this.#client.poll(interval, () => this.#nextRoutes(width));
  }

  close(): void {
    this.#client.close();
  }

  /** An ingress port is open on every machine, a host-mode port only where a container runs. */
  #nextRoutes(width: number): readonly Route[] {
    const swarm = this.#swarm;
    const containers = ContainerTracker.of(swarm).list(this.#service);
    const state = swarm.state();
    if (state !== undefined) this.#ports = state.findByName('service', this.#service)?.endpoint?.ports ?? [];
    const ports = this.#ports ?? containers[0]?.task.endpoint?.ports ?? [];
    const port = ports.find(({ protocol, publishedPort }) => protocol === 'tcp' && publishedPort > 0);
    if (port === undefined) return [];
    const usable = this.#usableMachines().filter(
      (name) => port.publishMode !== 'host' || containers.some(({ machine }) => machine === name),
    );
    this.#spread = { machines: usable.length, containers: containers.length };
    const hosts = usable.length > 0 ? usable : swarm.machines.map(({ name }) => name);
    return Array.from({ length: Math.min(width, hosts.length) }, () =>
      publishedRoute(hosts[this.#turn++ % hosts.length] ?? '', port),
    );
  }

  /** Leaves out the machines that the swarm has lost, as a load balancer in front of it would. */
  #isUsable(name: string): boolean {
    const { world } = this.#swarm;
    const nodeId = this.#swarm.memoryOf(name)?.identity?.nodeId;
    if (nodeId === undefined || world.isPaused(name)) return false;
    const state = this.#swarm.state();
    if (state !== undefined) {
      if ((state.get('node', nodeId)?.status.state ?? 'down') === 'down') this.#downNodes.add(nodeId);
      else this.#downNodes.delete(nodeId);
    }
    return !this.#downNodes.has(nodeId) && !world.isCut(clientName, name) && !world.isCut(name, clientName);
  }
}
