// Simulated clients that send requests to a service, and count the failures.

import {
  type Batch,
  publishedRoute,
  RequestClient,
  type Route,
  recordedRequest,
} from '../../../lab/observe/client.ts';
import { openRoute } from '../../../lab/observe/default-balancer.ts';
import { maxFailureGap, OutageRecorder } from '../../../lab/observe/outages/recorder.ts';
import { ContainerTracker, type RunningContainer } from '../../../lab/observe/running.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { second } from '../../../simulation/model/duration.ts';
import { serverPing } from '../../../simulation/model/networking/traffic.ts';
import { sampleInterval } from '../../project/deploy/settle.ts';
import type { Probe, StackService } from '../../project/services/services.ts';
import type { RequestStats } from '../result.ts';

/** Once a service has been stable for this long, it gets only one request per interval, until it becomes unstable. */
const idleInterval = 5 * second;
const maxRequestsPerSample = 20;
/** Between containers, this port reaches a program wherever it listens. */
const defaultPort = 80;

export class Clients {
  readonly #swarm: Swarm;
  readonly #service: StackService;
  readonly #probe: Probe;
  readonly #neighbours: readonly StackService[];
  readonly #client: RequestClient;
  #turn = 0;
  #sent = 0;
  #lost = 0;
  /** Whether the latest counted request failed. */
  isFailing = false;
  readonly #outages = new OutageRecorder();
  /** When the service was last unstable, or a request failed. */
  #disturbedAt: number;
  #sentAt = 0;

  /** @param neighbours the services that share a network with it, including itself */
  constructor(swarm: Swarm, service: StackService, probe: Probe, neighbours: readonly StackService[]) {
    this.#swarm = swarm;
    this.#service = service;
    this.#probe = probe;
    this.#neighbours = neighbours;
    this.#disturbedAt = swarm.world.now;
    this.#client = new RequestClient(swarm, (batch) => this.#count(batch));
  }

  /**
   * Sends the next request.
   * @param spared machines that the trial does not affect, or all if it affects every one
   * @param isStable whether all replicas are ready, and no update is in progress
   */
  send(spared: readonly string[], isStable: boolean): void {
    const { now } = this.#swarm.world;
    if (!isStable) this.#disturbedAt = now;
    if (now - this.#disturbedAt > idleInterval && now - this.#sentAt < idleInterval) return;
    this.#sentAt = now;
    // The failures of one replica must follow each other closely enough to count as one outage.
    const count = Math.min(
      Math.ceil((this.#service.replicas * sampleInterval) / maxFailureGap),
      maxRequestsPerSample,
    );
    for (let i = 0; i < Math.max(count, 1); i++) this.#sendTo(this.#route(spared));
  }

  #sendTo(route: Route | undefined): void {
    this.#turn += 1;
    // Ask only the service itself. An outage of a dependency is judged for that dependency and at the addresses.
    const ping = this.#service.routing?.needs.length ? { http: { ...serverPing } } : {};
    this.#client.send(route === undefined ? [] : [{ ...route, target: { ...route.target, ...ping } }]);
  }

  #count(batch: Batch): void {
    this.#outages.recordRequest(recordedRequest(batch));
    this.#sent += 1;
    this.isFailing = batch.failure !== undefined;
    if (!this.isFailing) return;
    this.#lost += 1;
    this.#disturbedAt = this.#swarm.world.now;
  }

  /** @returns undefined if the request cannot succeed, because the service has no container */
  #route(spared: readonly string[]): Route | undefined {
    const own = ContainerTracker.of(this.#swarm).list(this.#service.fullName);
    const probe = this.#probe;
    if (own.length === 0) return undefined;
    if (probe.kind === 'published port') {
      // Requests rotate over the machines that have a host-mode port, as they would behind an external load balancer.
      // Every machine serves an ingress port, so the first one is enough.
      const isHostMode = probe.port.publishMode === 'host';
      const hosts = isHostMode
        ? own.map(({ machine }) => machine)
        : spared.filter((name) => this.#swarm.world.isUp(name));
      const routes = hosts.map((host) => publishedRoute(host, probe.port));
      return openRoute(this.#swarm, this.#service.fullName, routes, isHostMode ? this.#turn % own.length : 0);
    }
    const source = this.#sparedNeighbour(spared) ?? own[0];
    const to = { kind: 'container', to: this.#service.fullName, port: probe.port ?? defaultPort } as const;
    return source && { from: source.machine, target: { ...to, taskId: source.task.id } };
  }

  /** A container that can reach the service, on a machine that the trial does not affect. */
  #sparedNeighbour(spared: readonly string[]): RunningContainer | undefined {
    const tracker = ContainerTracker.of(this.#swarm);
    for (const { fullName } of this.#neighbours) {
      const found = tracker.list(fullName).find(({ machine }) => spared.includes(machine));
      if (found !== undefined) return found;
    }
    return undefined;
  }

  get measured(): RequestStats {
    const lengths = this.#outages
      .lengths(this.#swarm.world.now)
      .map((length) => (Math.ceil(length / sampleInterval) * sampleInterval) / second);
    const lostSeconds = lengths.reduce((sum, length) => sum + length, 0);
    return { sent: this.#sent, lost: this.#lost, silence: Math.max(0, ...lengths), lostSeconds };
  }
}
