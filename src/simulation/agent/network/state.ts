// A node's data plane state: the endpoints it knows, its balancers, and requests in flight. Plain data, lost
// in a crash.

import type {
  NodeEndpoints,
  PortRequest,
  Protocol,
  PublishedPort,
  Suspicion,
} from '../../model/networking/traffic.ts';
import type { Network } from '../../model/objects.ts';

/** A swarm with more gossip members than this is large: see `contactsAmong` and `NetworkState.tables`. */
export const largeSwarm = 64;

export interface NetworkState {
  /** Set if the engine lets several balancers have one virtual IP (R-N8). */
  sharesVirtualIps?: true;
  /** Set if the node's program was replaced when a session was loaded. Its engine has not restarted, and keeps its keys. */
  hasKeptKeys?: true;
  /** The index in `records` of each gossip member, by host. Includes this node once it has joined. */
  readonly members: Map<string, number>;
  /** The members' records. They are immutable, and shared by all nodes that know the same version. */
  readonly records: (NodeEndpoints | undefined)[];
  /** The other members that have not failed, sorted. */
  readonly liveMembers: string[];
  /** The indexes of the records to gossip, in the order in which they were queued. */
  readonly news: number[];
  /** For how many more rounds each record is gossiped, by index. */
  readonly roundsLeft: number[];
  /** Suspicions to gossip, the latest for each host. */
  readonly suspicions: Map<string, { readonly suspicion: Suspicion; readonly rounds: number }>;
  /** The timer of the next gossip round. */
  newsTimer: number | undefined;
  /** The timer of the next join attempt; undefined once a peer has replied. */
  joinTimer: number | undefined;
  /** The failure detector; undefined while no peer has endpoints. */
  watch: Watch | undefined;
  /** The load balancers in this node's kernel (IPVS), in creation order. */
  readonly balancers: Map<string, Balancer>;
  /**
   * By balancer key, its backends by task ID in the order in which they were added. An idle balancer in a large
   * swarm has no table, so observers use `backendsOf`.
   */
  readonly tables: Map<string, Map<string, Backend>>;
  /** By balancer key, how many hosts have an endpoint for it. */
  readonly hostCounts: Map<string, number>;
  /** The IPVS connection table, by client and ID, least recently used first. */
  readonly connections: Map<string, Connection>;
  /** This node's address on each network, as assigned by the managers (R-A50), by network ID. */
  readonly addresses: Map<string, string>;
  /** The networks that this node has an address on, or that a local task still needs, by ID. */
  readonly known: Map<string, Network>;
  /** Requests that local containers have accepted and not answered, by client and ID. */
  readonly serving: Map<string, Serving>;
  /** Pending calls of local programs to their dependencies, by ID; undefined before the first. */
  queries: { last: number; readonly pending: Map<number, Query> } | undefined;
  /** The swarm's UDP port for VXLAN; undefined if it is the default. */
  dataPathPort: number | undefined;
  /** This node's address on the ingress network, with its prefix length. */
  ingressAddress: string | undefined;
  /**
   * When this node last sent its endpoints or was probed, by its own clock; undefined without endpoints. Peers
   * that know of an endpoint probe.
   */
  unprobedSince: number | undefined;
  /**
   * Set if the engine has restarted, and so has a new name in the gossip: when its first session began, and whether a
   * worker misses that name (R-N26).
   */
  newName?: { announcedAt?: number; isUnheard?: boolean };
  /**
   * The ports, such as `80/tcp`, whose socket a container had when the routing mesh took them, with the key of the
   * balancer. That balancer gets the requests, but does not keep containers from binding the port (R-N28).
   */
  socketless?: Map<string, string>;
  /** When the machine last exchanged encrypted traffic with each peer, by its own clock (R-N29). */
  espPeers?: Map<string, number>;
  /** The latest race in joining each overlay, by network ID. */
  joinRaces?: Map<string, JoinRace>;
}

/** A bulk sync whose reply could be lost. */
export interface JoinRace {
  /** By this host's clock. */
  readonly at: number;
  /** Its name. */
  readonly overlay: string;
  readonly peer: string;
  readonly cause: 'new name' | 'collision';
  readonly isLost: boolean;
  /** Set if its sync with the next peer is lost too, so that it waits twice. */
  readonly isLostAgain?: true;
}

/** A program's call to one of its dependencies, or a proxy's to a backend. */
export interface Query {
  readonly taskId: string;
  /** The index of the dependency in `needs.services`. For a proxy, the number of its earlier calls for the request. */
  readonly place: number;
  /** The request that the call is for; undefined at startup. */
  readonly key: string | undefined;
  /** The destination: a name at first, then the address that it resolved to. */
  readonly to: string;
  readonly port: number;
  /** When it was first sent, by this host's clock. */
  readonly sentAt: number;
  readonly timer: number;
  readonly http?: PortRequest['http'];
  readonly probe?: PortRequest['probe'];
  /** Set if it is one of several calls, of which `missing` more must succeed. */
  readonly group?: { readonly id: number; readonly missing: number };
  /** Set for a proxy: for how many microseconds it waits, and its status afterwards. */
  readonly upstream?: { readonly timeout: number; readonly status: number };
  /**
   * Set for a proxy: it asks whether the request is allowed, may try another backend afterwards, or checks
   * its health.
   */
  readonly purpose?: 'authorize' | 'attempt' | 'check';
}

/** The state of the failure detector. */
export interface Watch {
  /** Peers that have not been probed in this pass. */
  readonly turns: string[];
  /** The target of the pending probe, and the timer that triggers indirect probes. */
  probed: { readonly host: string; readonly timer: number } | undefined;
  /** Probes so far. */
  count: number;
  /** Nodes that are suspected, by host. */
  readonly suspected: Map<string, Suspected>;
  /** When each failed node was declared failed, by this host's clock. */
  readonly failed: Map<string, number>;
}

/** A suspected node, which may still refute the suspicion. */
export interface Suspected {
  /** The suspected version. A later version refutes the suspicion. */
  readonly version: number;
  /** This host's clock. */
  readonly since: number;
  /** The nodes whose probes it has not answered. */
  readonly by: Set<string>;
  /** How many confirmations reduce the timeout to its minimum. */
  readonly wanted: number;
  /** The timer that declares it failed. */
  timer: number;
}

/** The load balancer of one service on one network. */
export interface Balancer {
  /** Its key in `NetworkState.balancers`. */
  readonly key: string;
  readonly networkId: string;
  readonly serviceId: string;
  readonly serviceName: string;
  /** Empty in mode dnsrr. */
  readonly virtualIp: string;
  /** The aliases of the task that it was created for. */
  readonly aliases: readonly string[];
  readonly ports: readonly PublishedPort[];
  /** Whether it is programmed into the kernel. */
  programmed: boolean;
  /** Whether it needs its table in a swarm of any size: it has had a request, or could not be programmed. */
  needsTable: boolean;
  /** The task that was chosen last; undefined when the newest has the next turn. */
  turn: string | undefined;
  /** When each client's allowance of ICMP errors is full again, by address; absent before the first error. */
  icmpRefilledAt?: Map<string, number>;
}

export interface Backend {
  readonly host: string;
  readonly address: string;
  /** 1 if the kernel gives it new connections. */
  weight: 0 | 1;
}

interface Connection {
  readonly balancer: string;
  readonly taskId: string;
  /** When something was last sent on it, this host's clock. */
  readonly since: number;
  /** Whether it is a keep-alive connection. */
  readonly kept: boolean;
}

/** A request to a service, before a backend is chosen. */
export type ServiceRequest = Pick<
  PortRequest,
  'id' | 'connection' | 'route' | 'client' | 'confirm' | 'http' | 'probe'
> &
  (
    | { readonly to: 'port'; readonly port: number; readonly protocol: Protocol }
    | {
        readonly to: 'service';
        readonly networkId: string;
        readonly virtualIp: string;
        readonly port: number;
      }
  );

/** A request that a local container is processing. */
export interface Serving {
  readonly taskId: string;
  readonly id: number;
  readonly route: readonly string[];
  /** It came over the overlay network. */
  readonly overlay: boolean;
  readonly client: string;
  /** The MTU option of the network that it arrived on; undefined: the default. */
  readonly mtu: number | undefined;
  readonly http?: PortRequest['http'];
  readonly probe?: PortRequest['probe'];
  /** The processing timer; undefined if the program hangs or is waiting for its dependencies. */
  readonly timer: number | undefined;
  /** When the program accepted it, by this host's clock. A loaded session may lack it. */
  readonly acceptedAt?: number;
  /** When the program started calling its dependencies, by this host's clock; absent if it has none. */
  readonly askedAt?: number;
}

/** The record that a node has of a host; undefined if that host is no gossip member. */
export function recordOf({ members, records }: NetworkState, host: string): NodeEndpoints | undefined {
  const index = members.get(host);
  return index === undefined ? undefined : records[index];
}

/** The records of all members, in the order in which the node learned of them. */
export function recordsOf({ members, records }: NetworkState): readonly NodeEndpoints[] {
  const found: NodeEndpoints[] = [];
  for (const index of members.values()) {
    const record = records[index];
    if (record !== undefined) found.push(record);
  }
  return found;
}

export function createNetworkState(): NetworkState {
  return {
    members: new Map(),
    records: [],
    liveMembers: [],
    news: [],
    roundsLeft: [],
    suspicions: new Map(),
    newsTimer: undefined,
    joinTimer: undefined,
    watch: undefined,
    balancers: new Map(),
    tables: new Map(),
    hostCounts: new Map(),
    connections: new Map(),
    addresses: new Map(),
    known: new Map(),
    serving: new Map(),
    queries: undefined,
    dataPathPort: undefined,
    ingressAddress: undefined,
    unprobedSince: undefined,
  };
}
