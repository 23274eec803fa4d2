// Sends simulated HTTP requests from a script to services, and finds their source and target.

import { machineNamed } from '../../simulation/cluster/machine-named.ts';
import { clientName } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Target } from '../../simulation/cluster/traffic/requests.ts';
import { millisecond, second } from '../../simulation/model/duration.ts';
import type { HttpRequest } from '../../simulation/model/networking/traffic.ts';
import { isWebAddress } from '../../simulation/model/networking/web-address.ts';
import { withFact } from '../base/error-fact.ts';
import { failureWith, ScenarioFailure } from '../base/failure.ts';
import { boolean, duration, number, options, type Shape, text, time, webAddress } from '../base/validate.ts';
import { containersOn } from '../observe/views.ts';
import { unknownAddressText } from './addresses.ts';
import { openRoute } from './default-balancer.ts';
import { entranceOf, requestTo, routesOf } from './request-routes.ts';
import { defaultPort, type EndedRequest, type Reply, replyOf, Traffic } from './traffic.ts';

export interface RequestOptions {
  /**
   * The source: a machine, the container of a task (`web.1`), or the first container of a service (`web`).
   * Default: `client`, a machine outside the swarm.
   */
  readonly from?: string;
  /** How long to wait for a response. Default: `1s`. */
  readonly timeout?: string;
}

export interface TrafficOptions extends RequestOptions {
  /**
   * A port of a machine, such as `worker2:8080`, or an address, such as `https://shop.example`.
   * From a container, also a name or address in its networks:
   * `db`, `tasks.db:5432`, `10.0.1.2`.
   */
  readonly to: string;
  /** The interval between requests, such as `10ms`. */
  readonly every?: string;
  /** The request rate, if `every` is not given. Default: 10. */
  readonly perSecond?: number;
  /** Reuse one connection, as a connection pool does, until a request fails. */
  readonly keepAlive?: boolean;
}

const requestShape: Shape<RequestOptions> = { from: text, timeout: time };
const checkRequest = options(requestShape);
const checkTraffic = options<TrafficOptions>({
  ...requestShape,
  to: text,
  every: time,
  perSecond: number,
  keepAlive: boolean,
});

const defaultTimeout = '1s';
const defaultPerSecond = 10;
/** The request count of a stream that runs until it is stopped. */
const unlimited = Number.MAX_SAFE_INTEGER;

type Until = (what: string, condition: () => boolean, limit: string) => void;

/** Called when a scenario starts a request or a stream. Returns a function to call when the sending stops. */
type OnSend = (options: TrafficOptions) => (() => void) | undefined;

/** Sends single requests and streams of requests. */
export class RequestSender {
  readonly #swarm: Swarm;
  readonly #onLine: (who: string, text: string) => void;
  readonly #until: Until;
  readonly #onSend: OnSend | undefined;

  constructor(swarm: Swarm, onLine: (who: string, text: string) => void, until: Until, onSend?: OnSend) {
    this.#swarm = swarm;
    this.#onLine = onLine;
    this.#until = until;
    this.#onSend = onSend;
  }

  /** @param onLost called with the sending machine if that machine fails while the stream runs */
  traffic(given: TrafficOptions, onLost?: (host: string) => void): Traffic {
    checkTraffic('traffic', given);
    const { to, from, timeout = defaultTimeout, every, perSecond, keepAlive = false } = given;
    const interval = intervalOf(every, perSecond);
    const limit = timeoutOf(timeout);
    const origin = this.#origin(from, to);
    const onStop = this.#onSend?.(given);
    const traffic = new Traffic(
      to,
      () => {
        onStop?.();
        this.#swarm.stopRequests(origin.host, started);
      },
      () => this.#swarm.hasRequestsInFlight(origin.host, started),
      () => {
        this.#until(`the requests to ${to} to end`, () => traffic.ended, '1h');
        this.#onLine(from ?? clientName, traffic.summary());
      },
      () => this.#swarm.world.now,
    );
    this.#onLine(from ?? clientName, `sends a request to ${to} every ${interval / millisecond} ms`);
    const stream = { target: origin.target, every: interval, timeout: limit, keepAlive };
    const started = this.#swarm.startRequests(origin.host, stream, unlimited, (note) => traffic.hear(note));
    if (onLost !== undefined && origin.host !== clientName) this.#watchSender(origin.host, traffic, onLost);
    return traffic;
  }

  #watchSender(host: string, traffic: Traffic, onLost: (host: string) => void): void {
    const swarm = this.#swarm;
    const sender = swarm.memoryOf(host);
    let isLost = false;
    swarm.watch({
      handled: () => {
        if (isLost || !traffic.isSending) return;
        isLost = swarm.memoryOf(host) !== sender || swarm.world.isPaused(host);
        if (isLost) onLost(host);
      },
    });
  }

  request(to: string, options: RequestOptions): Reply {
    const replyTo = this.send(to, options);
    this.#onSend?.({ ...options, to })?.();
    this.#until(`a request to ${to} to end`, () => replyTo() !== undefined, '1h');
    const reply = replyTo();
    if (reply === undefined) throw new Error('a request that has ended has a reply');
    const answered = `is answered by ${reply.task === '' ? reply.node : `${reply.task} on ${reply.node}`}`;
    const text = reply.error === '' ? answered : reply.error;
    this.#onLine(options.from ?? clientName, `asks ${to}: ${text}`);
    return reply;
  }

  /**
   * Sends one request without waiting. The returned function gives the reply, or undefined until there is
   * one.
   */
  send(to: string, given: RequestOptions): () => Reply | undefined {
    const ended = this.sendHttp(to, given);
    return () => {
      const note = ended();
      return note && replyOf(note, to);
    };
  }

  /** Like `send`, but returns the raw outcome. @param http the HTTP request to send to a machine's port */
  sendHttp(to: string, given: RequestOptions, http?: HttpRequest): () => EndedRequest | undefined {
    checkRequest('request', given);
    const { from, timeout = defaultTimeout } = given;
    const { host, target } = this.#origin(from, to);
    const stream = {
      target: { ...target, ...(http && { http }) },
      every: second,
      timeout: timeoutOf(timeout),
    };
    const { world } = this.#swarm;
    const [sentAt, sender] = [world.now, this.#swarm.memoryOf(host)];
    let ended: EndedRequest | undefined;
    this.#swarm.startRequests(host, stream, 1, (note) => {
      if (note.kind === 'request.ended') ended = note;
    });
    // The request is lost if its sender goes down.
    const isLost = (): boolean => sender !== undefined && this.#swarm.memoryOf(host) !== sender;
    return () => ended ?? (isLost() ? { ending: { kind: 'closed' }, time: world.now - sentAt } : undefined);
  }

  #origin(from: string | undefined, to: string): { readonly host: string; readonly target: Target } {
    if (isWebAddress(to)) return this.#originOfAddress(from, to);
    const [, name = '', port = String(defaultPort), protocol] =
      /^([A-Za-z0-9_.-]+)(?::(\d+)(?:\/(tcp|udp|sctp))?)?$/.exec(to) ?? [];
    if (name === '') {
      throw failureWith(
        { kind: 'invalid value', value: to, expected: { example: 'worker2:8080' } },
        `requests go to something like worker2:8080 or db, not ${JSON.stringify(to)}`,
      );
    }
    const hosts = this.#swarm.world.hostNames();
    const origin = from ?? clientName;
    const container = hosts.includes(origin) || from === undefined ? undefined : this.#container(origin);
    // A container's own networks come first, so it resolves an address itself.
    const machine = hosts.includes(name)
      ? name
      : container
        ? undefined
        : machineNamed(this.#swarm.world, name);
    if (machine !== undefined) {
      const target = {
        kind: 'port',
        host: machine,
        port: Number(port),
        protocol: protocol === 'udp' || protocol === 'sctp' ? protocol : 'tcp',
      } as const;
      // A machine's clients are simulated by its engine, so the external client stands in while that is stopped.
      const isExternal = from === undefined || (hosts.includes(from) && this.#swarm.world.hasExited(from));
      if (isExternal && !hosts.includes(clientName)) this.#swarm.addClient(clientName);
      return { host: this.#running(isExternal ? clientName : (container?.host ?? origin)), target };
    }
    if (container !== undefined) {
      const { host, taskId } = container;
      return { host, target: { kind: 'container', taskId, to: name, port: Number(port) } };
    }
    throw new ScenarioFailure(
      `there is no machine ${name}; there are ${hosts.join(', ')}. Service names resolve only inside containers: name one as the source (from: 'web.1')`,
    );
  }

  /**
   * Resolves a web address to one machine, as a DNS server would: a load balancer, or else the first machine that
   * accepts requests now. The client keeps using that machine.
   */
  #originOfAddress(from: string | undefined, to: string): { readonly host: string; readonly target: Target } {
    const [swarm, address, path] = [this.#swarm, webAddress(to), { service: to }];
    if (!swarm.world.hostNames().includes(clientName)) swarm.addClient(clientName);
    const entrance = entranceOf(path, swarm);
    const isMachine =
      swarm.world.hasHost(address.host) ||
      (entrance === undefined && machineNamed(swarm.world, address.host) !== undefined);
    if (entrance === undefined && !isMachine)
      throw withFact(new ScenarioFailure(unknownAddressText(swarm, to)), { kind: 'no route', name: to });
    const routes = isMachine ? [] : routesOf(path, entrance, swarm).routes;
    const first = entrance && openRoute(swarm, entrance.entry, routes, 0)?.target;
    const { host, port } =
      first?.kind === 'port'
        ? first
        : { ...address, host: isMachine ? address.host : swarm.machines[0]?.name };
    const origin = this.#origin(from, `${host}:${port}`);
    return { ...origin, target: { ...origin.target, http: requestTo(address) } };
  }

  #running(host: string): string {
    if (!this.#swarm.world.isUp(host))
      throw withFact(new ScenarioFailure(`${host} is down and sends nothing`), {
        kind: 'machine down',
        name: host,
      });
    return host;
  }

  /** The container of a task, or the first of a service. */
  #container(name: string): { readonly host: string; readonly taskId: string } {
    for (const { name: host } of this.#swarm.machines) {
      const found = containersOn(this.#swarm, host).find(
        (each) => each.name === name || each.name.startsWith(`${name}.`),
      );
      if (found !== undefined) return { host, taskId: found.taskId };
    }
    throw withFact(new ScenarioFailure(`no machine and no container is called ${name}`), {
      kind: 'no sender',
      name,
    });
  }
}

function intervalOf(every: string | undefined, perSecond = defaultPerSecond): number {
  if (every !== undefined) {
    const interval = duration('traffic.every', every);
    if (interval <= 0) throw new ScenarioFailure(`traffic.every must be greater than 0, not ${every}`);
    return interval;
  }
  if (!Number.isSafeInteger(perSecond) || perSecond < 1 || perSecond > second) {
    throw new ScenarioFailure(`traffic.perSecond must be a whole number from 1, not ${perSecond}`);
  }
  return Math.floor(second / perSecond);
}

function timeoutOf(text: string): number {
  const timeout = duration('timeout', text);
  if (timeout <= 0) throw new ScenarioFailure(`a timeout must be greater than 0, not ${text}`);
  return timeout;
}
