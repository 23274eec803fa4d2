// The view model of the network view: the overlay networks, and the paths that requests have taken through them.
// Times are virtual, in microseconds. Addresses are IPv4, without a prefix length.

import type { StopReason } from '../../../../simulation/agent/network/path-note.ts';

export interface NetworkViewModel extends NetworkMap {
  /** The latest ones, oldest first. */
  readonly requests: readonly RequestTrace[];
}

export interface NetworkMap {
  readonly machines: readonly MachineAddress[];
  /** `ingress` first, if a service uses it, and the others by name. */
  readonly overlays: readonly OverlayViewModel[];
  /** The containers that run, once for each of their overlay networks, or once without one. */
  readonly containers: readonly ContainerStop[];
  /** The address of each node on each overlay network that it has set up. */
  readonly balancers: readonly BalancerStop[];
}

export interface MachineAddress extends HostStop {
  /** Its port for VXLAN, such as `4789/udp`, if a firewall closes it. */
  readonly closedPort?: string;
}

export interface OverlayName {
  readonly id: string;
  readonly name: string;
}

export interface OverlayViewModel extends OverlayName {
  readonly isIngress: boolean;
  /** Its place among the swarm's overlay networks in the order of their creation, from 0. */
  readonly index: number;
  /** The machines that have set it up. */
  readonly hosts: readonly string[];
  /** With its prefix length; absent until it is allocated. */
  readonly subnet?: string;
  readonly services: readonly OverlayService[];
}

export interface OverlayService {
  readonly name: string;
  /** Absent in dnsrr mode. */
  readonly virtualIp?: string;
  /** On `ingress`: its ports in the routing mesh. */
  readonly ports: readonly number[];
}

/** A place that a request can pass. */
export type PathStop = HostStop | BalancerStop | ContainerStop;

/** The interface of a host on the network between the machines. */
export interface HostStop {
  readonly kind: 'host';
  readonly host: string;
  readonly address: string;
  /** Clients and external load balancers are no nodes. */
  readonly isNode: boolean;
}

/** A node's own interface on an overlay network, from which it forwards the connections that it balances. */
export interface BalancerStop {
  readonly kind: 'balancer';
  readonly host: string;
  readonly network: OverlayName;
  readonly address: string;
}

export interface ContainerStop {
  readonly kind: 'container';
  readonly host: string;
  /** The ID of its task, or its own if it has none. */
  readonly id: string;
  readonly name: string;
  /** Empty for a plain container. */
  readonly serviceId: string;
  /** Both are absent if it is on no overlay network. */
  readonly network?: OverlayName;
  readonly address?: string;
}

/** A request that a client has sent, with those that proxies and services have made for it. */
export interface RequestTrace {
  /** The client's host and the request's number there. */
  readonly id: string;
  readonly at: number;
  /** When its source has last sent a request that took the same path. */
  readonly lastAt: number;
  /** How many of those there were, with this one; absent if its source was too fast for all to be followed. */
  readonly count?: number;
  /** Equal for the requests of one stream, or of one session in a container. */
  readonly source: string;
  readonly client: string;
  /** What the client has asked for, such as `api:80`. */
  readonly target: string;
  readonly steps: readonly TraceStep[];
  /** Absent while its client waits. */
  readonly outcome?: TraceOutcome;
}

/** An HTTP status, or how a connection has ended without one. */
export type ReplyStatus = number | 'refused' | 'closed';

export type TraceOutcome = ReplyStatus | 'timeout' | 'unresolved' | 'unreachable';

export function isSuccess(outcome: TraceOutcome): boolean {
  return typeof outcome === 'number' && outcome < 400;
}

/** `from` and `to` are the same for a step that does not move the request. */
export type TraceStep = { readonly from: PathStop; readonly to: PathStop } & StepFacts;

export type StepFacts =
  | {
      readonly kind: 'connect';
      readonly role: ClientRole;
      /** A name or an address. */
      readonly name: string;
      readonly port: number;
    }
  | { readonly kind: 'dns'; readonly name: string; readonly address: string; readonly isVirtual: boolean }
  /** To a port of a host. */
  | { readonly kind: 'packet'; readonly port: number }
  | { readonly kind: 'virtual-ip'; readonly service: string; readonly address: string }
  | { readonly kind: 'mesh'; readonly service: string; readonly port: number }
  | {
      readonly kind: 'choice';
      readonly task: ContainerStop;
      /** How many tasks take new connections, as far as this node knows. */
      readonly tasks: number;
      /** The container of the chosen task does not run. */
      readonly isStale: boolean;
    }
  | { readonly kind: 'tunnel'; readonly isReply: boolean; readonly packet: TunnelPacket }
  /** The container accepts the connection. */
  | { readonly kind: 'accept'; readonly isUnwrapped: boolean }
  | { readonly kind: 'reply'; readonly status: ReplyStatus }
  /** TCP retransmits, and the packet goes another way than before. */
  | { readonly kind: 'resend' }
  | { readonly kind: 'failure'; readonly failure: PathFailure }
  | { readonly kind: 'timeout' };

/** `proxy` also stands for an external load balancer. A `service` calls another one that it needs. */
export type ClientRole = 'client' | 'proxy' | 'service';

/** A packet of a container inside its VXLAN packet. */
export interface TunnelPacket {
  /** The addresses of two machines, and a port such as `4789/udp`. */
  readonly outer: { readonly from: string; readonly to: string; readonly port: string };
  readonly network: string;
  /** Addresses on the overlay network. `port` is the server's. */
  readonly inner: { readonly from: string; readonly to: string; readonly port: number };
}

/** Why a request gets no further than the `to` of its step, or is lost between `from` and `to`. */
export type PathFailure =
  | { readonly why: 'unresolved'; readonly name: string }
  /** The networks of the client, and those of the containers that have the name. */
  | {
      readonly why: 'no shared network';
      readonly name: string;
      readonly own: readonly string[];
      readonly theirs: readonly string[];
    }
  | { readonly why: 'closed port'; readonly port: string }
  | { readonly why: LinkFailure | 'off' | 'frozen' | 'no overlay' }
  | { readonly why: Exclude<StopReason, 'unknown address'> }
  /** `no container`: its machine has none with the address. */
  | { readonly why: 'unknown address' | 'no container'; readonly address: string }
  /** The address is in no subnet of the client. `no machine`: so the packet has left by the client's gateway. */
  | { readonly why: 'other network' | 'no machine'; readonly address: string }
  /** A proxy has the address of a task that has stopped. */
  | { readonly why: 'stale address'; readonly address: string; readonly service: string }
  | { readonly why: 'not listening'; readonly port: number }
  /** A proxy has no backend for the request. */
  | { readonly why: 'no route' | 'no manager' };

const linkFailures = ['cut', 'too large', 'dropped'] as const;

type LinkFailure = (typeof linkFailures)[number];

/** Whether the packet is lost on its way, and does not reach the other machine. */
export function isOnLink({ why }: PathFailure): boolean {
  return linkFailures.some((each) => each === why);
}
