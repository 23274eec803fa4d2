// Data plane messages: requests to services, their responses, and the gossip with which nodes share service
// endpoints. All are plain data.

import type { ProbeMark } from './probe.ts';

/** The usual MTU between machines, in bytes. */
export const defaultMtu = 1_500;
/** Bytes that VXLAN adds to each packet of an overlay network. */
export const vxlanOverhead = 50;

/** A running container's presence on one network: libnetwork's endpoint record. */
export interface ServiceEndpoint {
  readonly taskId: string;
  /** `web.1`, as users read it. */
  readonly taskName: string;
  /** Empty for a standalone container, and for a task that is not healthy yet. */
  readonly serviceId: string;
  readonly serviceName: string;
  readonly networkId: string;
  /** The network's name. */
  readonly networkName: string;
  /** IPv4, without a prefix. */
  readonly address: string;
  /** The container's own DNS names: its name, its short ID and its hostname. */
  readonly names: readonly string[];
  /** The task is not healthy yet, or is stopping. No balancer picks it, and the container's own names do not resolve. */
  readonly disabled: boolean;
  /** The service's virtual IP on this network; empty in dnsrr mode. */
  readonly virtualIp: string;
  /** The service's aliases on this network. */
  readonly aliases: readonly string[];
  /** On the ingress network: the ports that every node publishes for the service. */
  readonly ports: readonly PublishedPort[];
}

export type Protocol = 'tcp' | 'udp' | 'sctp';

export interface PublishedPort {
  readonly protocol: Protocol;
  readonly publishedPort: number;
  readonly targetPort: number;
}

/** The endpoints that a node has announced. A higher version is newer. */
export interface NodeEndpoints {
  readonly host: string;
  /** The host's position among all hosts. */
  readonly index: number;
  readonly version: number;
  /**
   * `failed`: peers have declared the node dead. Its endpoints are ignored until it refutes this with a
   * higher version.
   */
  readonly state: 'alive' | 'failed';
  readonly endpoints: readonly ServiceEndpoint[];
  /** A key for the load balancers of the endpoints. It is equal for versions that differ only in their tasks. */
  readonly services: string;
}

/**
 * `host` did not respond to a probe by `from`. Unless it refutes this with a higher version, it is declared
 * failed after a timeout.
 */
export interface Suspicion {
  readonly host: string;
  readonly version: number;
  readonly from: string;
}

/** Gossip between nodes on port 7946. */
export type GossipMessage =
  /** Updates, relayed from node to node. */
  | {
      readonly kind: 'gossip.news';
      readonly records: readonly NodeEndpoints[];
      readonly suspicions: readonly Suspicion[];
    }
  /** A full state sync. The receiver replies with its own full state. */
  | { readonly kind: 'gossip.sync'; readonly records: readonly NodeEndpoints[] }
  | { readonly kind: 'gossip.synced'; readonly records: readonly NodeEndpoints[] }
  /**
   * A UDP probe. `for` is the originating host of an indirect probe; `suspected` is the version under
   * suspicion.
   */
  | { readonly kind: 'gossip.ping'; readonly for: string; readonly suspected?: number }
  | { readonly kind: 'gossip.pong'; readonly for: string }
  /** Asks the receiver to probe `about` on the sender's behalf (an indirect probe). */
  | { readonly kind: 'gossip.ask'; readonly about: string }
  /** The indirect probe of `about` succeeded. */
  | { readonly kind: 'gossip.alive'; readonly about: string }
  /** A fallback probe over TCP, for peers that UDP does not reach. */
  | { readonly kind: 'gossip.dial' }
  | { readonly kind: 'gossip.dialed' };

/** What `curl`, `wget` or a push asks for. Other clients only open a connection and wait for any response. */
export interface HttpRequest {
  readonly method: string;
  /** With the query. */
  readonly path: string;
  /** The `User-Agent`. A request without one is not logged. */
  readonly agent: string;
  readonly body?: string;
  /** The `Host` header and the published port, by which a proxy routes it. */
  readonly site?: { readonly host: string; readonly port: number };
  /** Identifies the client's original request, on whose behalf this request is sent. */
  readonly trace?: { readonly stream: number; readonly id: number };
}

/** The request that `lab load` and conditions such as `web responds` send. Servers do not log it. */
export const unloggedRequest: HttpRequest = { method: 'GET', path: '/', agent: '' };

/** `OPTIONS *` is about the server itself, so the server responds without calling its dependencies. */
export const serverPing: HttpRequest = { method: 'OPTIONS', path: '*', agent: '' };

/** A step on the route of a request, and what is wrong if the request ends there. */
export interface Hop {
  /** The service that sends the request. Absent if `service` has the request already, or gets it from the client. */
  readonly from?: string;
  readonly service: string;
  readonly problem:
    | 'no answer'
    /** Too few containers of `service` and its peers respond (`Need.atLeast`). */
    | 'too few members'
    /** The proxy has the address of a task that has stopped. */
    | 'stale address'
    /** The proxy has an address on a network that it is not on. */
    | 'other network'
    /** The last poll of the proxy gave no backend for the request. */
    | 'no route'
    /** The proxy has no backend for the request, because its last poll failed. */
    | 'no manager';
}

/** A request in transit. */
interface Request {
  /** Unique among the requests of its client. */
  readonly id: number;
  /** The hosts that the response returns through, starting with the client's. */
  readonly route: readonly string[];
  /**
   * For a keep-alive connection, the ID of its first request. Absent: the request has its own connection,
   * which closes after the response.
   */
  readonly connection?: number | undefined;
  /** The destination port at the next hop. */
  readonly port: number;
  /** The source IPv4 address as the next hop sees it. */
  readonly client: string;
  /** The sender wants to be notified when the connection is established, before the response. */
  readonly confirm?: boolean | undefined;
  readonly http?: HttpRequest | undefined;
  readonly probe?: ProbeMark | undefined;
}

/** A request to a port of a machine. */
export interface PortRequest extends Request {
  readonly kind: 'request';
  readonly protocol: Protocol;
}

/** A request to a container on another node, through the overlay network (VXLAN). */
export interface OverlayRequest extends Request {
  readonly kind: 'overlay.request';
  readonly networkId: string;
  readonly address: string;
}

/** The outcome of a request that did not time out. */
export type Answer =
  /**
   * `status` is the HTTP status. `took` is the responder's processing time in microseconds, and `packet` the
   * size of its largest packet in bytes.
   */
  | {
      readonly kind: 'response';
      readonly status: number;
      readonly took: number;
      readonly packet: number;
      readonly by: Responder;
      /** Absent unless the program's response is simulated. */
      readonly body?: string;
    }
  /** Connection refused: nothing listens on the port. */
  | { readonly kind: 'refused' }
  /** The connection was closed before a response was sent. `took` is how long the responder had the request. Default: 0. */
  | { readonly kind: 'closed'; readonly took?: number };

/** The container or machine that responded. */
interface Responder {
  /** Empty unless it is a container. */
  readonly taskId: string;
  /** `web.1`; the machine's name if the responder is not a container. */
  readonly name: string;
  readonly host: string;
  /** Where the request came from, as the responder saw it. */
  readonly client: string;
}

/** A message that returns along a request's route. */
interface ReturnMessage {
  readonly id: number;
  readonly probe?: ProbeMark | undefined;
  /** The hosts it still has to pass. */
  readonly route: readonly string[];
}

/** The request's connection is established. Sent only if the request has `confirm`. */
export interface PortConnected extends ReturnMessage {
  readonly kind: 'request.connected';
}

/** Like `PortConnected`, for the node that sent the request over the overlay network. */
interface OverlayConnected extends ReturnMessage {
  readonly kind: 'overlay.connected';
}

interface AnswerMessage extends ReturnMessage {
  readonly answer: Answer;
}

/** The response, for the client of a request. */
export interface PortAnswer extends AnswerMessage {
  readonly kind: 'request.answered';
}

/** The response, for the node that sent the request over the overlay network. */
export interface OverlayAnswer extends AnswerMessage {
  readonly kind: 'overlay.answered';
}

export type TrafficMessage =
  | PortRequest
  | PortConnected
  | PortAnswer
  | OverlayRequest
  | OverlayConnected
  | OverlayAnswer;

export type HttpResponse = Extract<Answer, { readonly kind: 'response' }>;

/** The body of a response. Unless it is simulated, it names who answered: `web.2 on worker1`. */
export function bodyOf({ body, by: { taskId, name, host } }: HttpResponse): string {
  return body ?? `${taskId === '' ? host : `${name} on ${host}`}\n`;
}
