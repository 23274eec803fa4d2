// Follows one request from its client to a server and back, and records the steps for the network view. It follows one
// packet at a time, and ignores duplicates, and retransmissions while the packet is still in flight or being served.

import { backendsOf, isVirtualIp } from '../../../../simulation/agent/network/balancers.ts';
import type { PathNote } from '../../../../simulation/agent/network/path-note.ts';
import { recordOf } from '../../../../simulation/agent/network/state.ts';
import { overlayPortOf } from '../../../../simulation/cluster/ports.ts';
import type { SwarmWorld } from '../../../../simulation/cluster/types.ts';
import type {
  Hop,
  OverlayAnswer,
  OverlayRequest,
  PortAnswer,
  PortRequest,
} from '../../../../simulation/model/networking/traffic.ts';
import { addressFailure, lossOf, nameFailure, type SentMessage } from './failures.ts';
import {
  type ClientRole,
  type ContainerStop,
  isOnLink,
  type PathFailure,
  type PathStop,
  type StepFacts,
  type TraceStep,
  type TunnelPacket,
} from './network-view.ts';
import { balancerStop, daemonOf, hostStop, stopOn } from './stops.ts';

export type PathMessage = PortRequest | OverlayRequest | OverlayAnswer | PortAnswer;

export interface Opening {
  /** The client's host and the request's number there. */
  readonly key: string;
  readonly client: PathStop;
  readonly role: ClientRole;
  /** What the client asks for: a name or an address. */
  readonly name: string;
  readonly port: number;
  /** Undefined if the name does not resolve. */
  readonly address: string | undefined;
  /** The client's network that has the address. */
  readonly networkId: string | undefined;
}

export class Exchange {
  readonly opening: Opening;
  readonly #world: SwarmWorld;
  /** The steps before the first packet. */
  readonly #head: TraceStep[] = [];
  /** The steps of each transmission, with the requests that its server has made for it. */
  readonly #attempts: (TraceStep | Exchange)[][] = [[]];
  /** The last place that the packet has reached. */
  #at: PathStop;
  #phase: 'request' | 'served' | 'reply' | 'lost' | 'done' = 'request';
  /** The message in flight, and its destination. `loss` is set once the message is overdue. */
  #flight: { readonly message: SentMessage; readonly end: PathStop; loss?: TraceStep } | undefined;
  /** The destination of the packet, which a balancer replaces. */
  #destination: Pick<Opening, 'address' | 'networkId' | 'port'>;
  #tunnel: TunnelPacket | undefined;
  /** The hop that the server has reported for its next outgoing request. `#hop` is the hop of this request itself. */
  #nextHop: Hop | undefined;
  #hop: Hop | undefined;

  constructor(world: SwarmWorld, opening: Opening) {
    const { client, role, name, port, address, networkId } = opening;
    this.opening = opening;
    this.#world = world;
    this.#at = client;
    this.#destination = opening;
    const add = (facts: StepFacts) => this.#head.push({ from: client, to: client, ...facts });
    add({ kind: 'connect', role, name, port });
    if (client.kind !== 'container') return;
    const network = daemonOf(world, client.host)?.network;
    if (address === undefined) add({ kind: 'failure', failure: nameFailure(world, client, name) });
    else if (address !== name && networkId !== undefined && network !== undefined)
      add({ kind: 'dns', name, address, isVirtual: isVirtualIp(network, networkId, address) });
  }

  /** The steps so far. A retransmission that only repeats the steps of the previous transmission is left out. */
  get steps(): readonly TraceStep[] {
    const { client } = this.opening;
    const attempts = this.#attempts.map((items) =>
      items.flatMap((item) => (item instanceof Exchange ? item.steps : [item])),
    );
    const later = attempts.flatMap((steps, i): readonly TraceStep[] => {
      if (i === 0) return steps;
      const isRepeat = JSON.stringify(steps) === JSON.stringify(attempts[i - 1]?.slice(0, steps.length));
      return isRepeat ? [] : [{ from: client, to: client, kind: 'resend' }, ...steps];
    });
    return [...this.#head, ...later];
  }

  /** The client transmits the request, for the first time or again. */
  transmit(): void {
    const isOnItsWay = this.#flight !== undefined && this.#flight.loss === undefined;
    if (this.#items.length === 0 || isOnItsWay || this.#phase === 'done' || this.#isBeingServed) return;
    this.#attempts.push([]);
    this.#at = this.opening.client;
    this.#phase = 'request';
    this.#flight = undefined;
    this.#destination = this.opening;
    this.#tunnel = undefined;
  }

  /** Adds a request that the server makes for this one. @returns false unless `host` is serving this request now */
  adopt(host: string, call: Exchange): boolean {
    if (!this.#isAt(host) || this.#phase !== 'served') return false;
    call.#hop = this.#nextHop;
    this.#items.push(call);
    return true;
  }

  takeHop(host: string, hop: Hop): void {
    if (!this.#isAt(host)) return;
    this.#nextHop = hop;
    if (hop.problem === 'no route' || hop.problem === 'no manager') this.#fail({ why: hop.problem });
  }

  takeNote(host: string, note: PathNote): void {
    if (note.step === 'sent') this.transmit();
    if (!this.#isAt(host) || this.#phase !== 'request') return;
    switch (note.step) {
      case 'sent':
        if (note.address !== undefined && (note.networkId ?? note.machine) === undefined) this.#failAddress();
        return;
      case 'balanced':
        this.#balance(host, note.balancer, note.taskId);
        return;
      case 'delivered':
        this.#deliver(host, note.container, note.isAccepted);
        return;
      case 'stopped':
        if (note.reason === 'unknown address') this.#failAddress();
        else this.#fail({ why: note.reason });
    }
  }

  takeMessage(message: SentMessage & { readonly body: PathMessage }): void {
    const { from, to, body } = message;
    if (body.kind === 'request') this.transmit();
    if (!this.#isAt(from) || ('answer' in body ? this.#phase === 'done' : this.#phase !== 'request')) return;
    if ('answer' in body) this.#beginReply(body);
    const isHome = body.kind === 'request.answered' && body.route.length === 0;
    const end = isHome ? this.opening.client : hostStop(this.#world, to);
    this.#items.push({ from: this.#at, to: end, ...this.#factsOf(from, to, body) });
    this.#flight = { message, end };
    if (message.due === undefined) this.#lose();
  }

  /** Marks the message in flight as lost if it is overdue. Call it before each event. */
  advance(now: number): void {
    if ((this.#flight?.message.due ?? now) < now && this.#flight?.loss === undefined) this.#lose();
  }

  /** Records the arrival of the message in flight. Call it before the host handles the message. */
  arrive(body: PathMessage): void {
    if (this.#flight?.message.body !== body) return;
    const { end, loss } = this.#flight;
    // The message was not lost after all, but has waited for a frozen machine.
    if (loss !== undefined) this.#items.pop();
    this.#flight = undefined;
    this.#at = end;
    const state = this.#world.stateOf(end.host);
    if (body.kind === 'request') {
      if (state?.role === 'load-balancer') this.#phase = 'served';
    } else if (body.kind === 'request.answered') this.#phase = 'done';
    else if (state?.role !== 'node' || state.agent === undefined) {
      this.#fail({ why: 'no overlay' });
      this.#phase = 'lost';
    }
  }

  get #items(): (TraceStep | Exchange)[] {
    return this.#attempts.at(-1) ?? [];
  }

  get #isBeingServed(): boolean {
    const [{ key }, at] = [this.opening, this.#at];
    const state = this.#phase === 'served' ? this.#world.stateOf(at.host) : undefined;
    if (state?.role === 'load-balancer') return state.taken.has(key);
    return state?.role === 'node' && state.daemon.network.serving.has(key);
  }

  #isAt(host: string): boolean {
    return this.#flight === undefined && this.#phase !== 'lost' && this.#at.host === host;
  }

  #move(to: PathStop, facts: StepFacts): void {
    this.#items.push({ from: this.#at, to, ...facts });
    this.#at = to;
  }

  #fail(failure: PathFailure, at = this.#at): void {
    this.#move(at, { kind: 'failure', failure });
  }

  #failAddress(): void {
    const { client, address = '' } = this.opening;
    if (this.#hop?.problem === 'stale address')
      this.#fail({ why: 'stale address', address, service: this.#hop.service });
    else if (client.kind === 'container') this.#fail(addressFailure(this.#world, client, address));
  }

  #lose(): void {
    if (this.#flight === undefined) return;
    const { message } = this.#flight;
    const failure = lossOf(this.#world, message);
    const to = hostStop(this.#world, message.to);
    const from = isOnLink(failure) ? hostStop(this.#world, message.from) : to;
    this.#flight.loss = { from, to, kind: 'failure', failure };
    this.#items.push(this.#flight.loss);
  }

  #balance(host: string, key: string, taskId: string): void {
    const daemon = daemonOf(this.#world, host);
    const balancer = daemon?.network.balancers.get(key);
    if (daemon === undefined || balancer === undefined) return;
    const { networkId, serviceId, serviceName: service, virtualIp, ports } = balancer;
    const backends = backendsOf(daemon.network, balancer);
    const backend = backends.get(taskId);
    if (backend === undefined) return;
    const { port } = this.#destination;
    const isMesh = this.#at.kind === 'host';
    this.#move(
      balancerStop(host, daemon, networkId) ?? this.#at,
      isMesh ? { kind: 'mesh', service, port } : { kind: 'virtual-ip', service, address: virtualIp },
    );
    // If the task's container is gone, describe the task from this node's gossip record.
    const known = recordOf(daemon.network, backend.host)?.endpoints.find(
      (each) => each.taskId === taskId && each.networkId === networkId,
    );
    const task: ContainerStop = stopOn(this.#world, backend.host, taskId, networkId) ?? {
      kind: 'container',
      host: backend.host,
      id: taskId,
      name: known?.taskName ?? service,
      serviceId,
      network: { id: networkId, name: known?.networkName ?? '' },
      address: backend.address,
    };
    this.#move(this.#at, {
      kind: 'choice',
      task,
      tasks: [...backends.values()].filter(({ weight }) => weight > 0).length,
      isStale: daemonOf(this.#world, backend.host)?.containers.get(taskId)?.phase !== 'running',
    });
    const published = isMesh ? ports.find(({ publishedPort }) => publishedPort === port) : undefined;
    this.#destination = { address: backend.address, networkId, port: published?.targetPort ?? port };
  }

  #deliver(host: string, container: string | undefined, isAccepted: boolean): void {
    const { address = '', networkId, port } = this.#destination;
    const stop = container === undefined ? undefined : stopOn(this.#world, host, container, networkId);
    if (stop === undefined) this.#fail({ why: 'no container', address });
    else if (isAccepted) this.#move(stop, { kind: 'accept', isUnwrapped: this.#tunnel !== undefined });
    else this.#fail({ why: 'not listening', port }, stop);
    this.#phase = isAccepted ? 'served' : 'reply';
  }

  /** Starts the reply. If no container got the request, records why: nothing listens, or a balancer has no backend. */
  #beginReply({ answer }: OverlayAnswer | PortAnswer): void {
    const last = this.#items.at(-1);
    if (!(last instanceof Exchange) && last?.kind === 'packet')
      this.#fail(answer.kind === 'refused' ? { why: 'not listening', port: last.port } : { why: 'no route' });
    this.#phase = 'reply';
  }

  #factsOf(from: string, to: string, body: PathMessage): StepFacts {
    if (body.kind === 'request') return { kind: 'packet', port: body.port };
    const outer = {
      from: hostStop(this.#world, from).address,
      to: hostStop(this.#world, to).address,
      // Read the sender's port, because the receiver may be off. All nodes of a swarm use the same port.
      port: overlayPortOf(this.#world.stateOf(from)),
    };
    if (body.kind === 'overlay.request') {
      const known = daemonOf(this.#world, from)?.network.known.get(body.networkId);
      const inner = { from: body.client, to: body.address, port: body.port };
      this.#tunnel = { outer, network: known?.spec.name ?? '', inner };
      return { kind: 'tunnel', isReply: false, packet: this.#tunnel };
    }
    if (body.kind === 'overlay.answered' && this.#tunnel !== undefined) {
      const { inner } = this.#tunnel;
      const packet = { ...this.#tunnel, outer, inner: { ...inner, from: inner.to, to: inner.from } };
      return { kind: 'tunnel', isReply: true, packet };
    }
    const { answer } = body;
    return { kind: 'reply', status: answer.kind === 'response' ? answer.status : answer.kind };
  }
}
