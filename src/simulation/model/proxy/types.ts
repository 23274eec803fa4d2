// What a reverse proxy reads from its own options and from the labels of services, as plain data. Entry
// points, routers and middlewares are as in Traefik. A *pool* is a list of backends (a "service" in Traefik).

import type { WebAddress } from '../networking/web-address.ts';

/** `traefik-3.0` is Traefik 3 before 3.2.2, which lacks the labels `traefik.swarm.*`. */
export const productNames = [
  'traefik-1',
  'traefik-2',
  'traefik-3.0',
  'traefik-3',
  'caddy-docker-proxy',
] as const;
export type ProductName = (typeof productNames)[number];

/** The proxies that take their routes from files, and read no labels. */
export const serverNames = ['nginx', 'caddy'] as const;
export type ServerName = (typeof serverNames)[number];

/**
 * A route that does not come from labels, but for example from the proxy's settings files. By default it
 * matches a path prefix on any port.
 */
export interface FixedRoute extends Pick<Match, 'pattern' | 'isCaseless'> {
  readonly address: WebAddress;
  /** The proxy answers itself if this is its own service. */
  readonly service: string;
  /** Routes with an order come after the others, and the lowest that matches applies. */
  readonly order?: number;
  /** In the proxy's container. */
  readonly port?: number;
  readonly isExact?: true;
  /** The proxy answers with this status, whatever the service. 444 closes the connection, as in nginx. */
  readonly status?: number;
  /** Clients are sent to the same host and path on this port of the container. */
  readonly redirectsTo?: number;
  /** In microseconds. Default: that of the product. */
  readonly connectTimeout?: number;
  /** Its address is not one of the sites of the swarm. */
  readonly isHidden?: true;
  /** The real proxy may route these requests differently. */
  readonly isUnknown?: true;
}

/** The part of a service's program that makes it a proxy. */
export interface ProxyProgram {
  /** Which label-reading proxy it is. Absent if it reads no labels. */
  readonly product?: ProductName;
  readonly server?: ServerName;
  readonly routes: readonly FixedRoute[];
  /** The addresses whose route is a guess, because some settings on the way are not known. */
  readonly presumed?: readonly WebAddress[];
  /** The names that it looks up only at its start: services of `routes`, with or without `tasks.`. */
  readonly resolvesOnce?: readonly string[];
  /** What its settings files say about routes, as `KEY=VALUE`. */
  readonly settings?: readonly string[];
  /** The version of the Engine API that it insists on, or `none` if it has no access. Default: it negotiates one. */
  readonly api?: string;
}

export interface EntryPoint {
  readonly name: string;
  /** In the proxy's container. */
  readonly port: number;
  readonly isTls: boolean;
  /** Routes that name no entry point use it. */
  readonly isDefault: boolean;
  /** The entry point to which all requests are redirected: its name, or `:PORT`. */
  readonly redirectsTo?: string;
  /** The middlewares that apply to all routers of this entry point. */
  readonly middlewares?: readonly string[];
}

export interface ProxySettings {
  /** Microseconds between two polls. */
  readonly interval: number;
  readonly entryPoints: readonly EntryPoint[];
  readonly exposesByDefault: boolean;
  /** A label that services must have. */
  readonly constraint?: readonly [key: string, value: string];
  /** The names of the networks to use, unless a label names one. */
  readonly networks: readonly string[];
  readonly usesVirtualIps: boolean;
  /** A provider that is not simulated reads the labels of the containers on its machine. */
  readonly hasContainerProvider?: true;
  /** The proxy has only the container provider, and reads no service labels. */
  readonly ignoresServices?: true;
  /** The default rule syntax of Traefik 3. A router may name another. */
  readonly ruleSyntax?: string;
  /** The host name of the Engine API, if that is not the local socket. */
  readonly apiHost?: string;
  /** Why these may not be the proxy's real settings, as a clause: `its settings are in a file`. */
  readonly unread?: string;
  /** A clause about an unsimulated setting that may remove routes. The other settings still apply. */
  readonly doubt?: string;
  /** Traefik 1 gives a service without a rule a host in this domain. */
  readonly domain?: string;
  /** The proxy has a custom default rule for routers that have no rule. */
  readonly hasDefaultRule?: true;
  /** The providers whose definitions are not known, such as `file`. Absent: any. */
  readonly unreadProviders?: readonly string[];
  /** The middlewares that the proxy's files define. */
  readonly middlewares?: readonly Middleware[];
  /** The TLS options and transports that its files define, such as `modern@file`. */
  readonly fileObjects?: readonly string[];
}

/** Names have the suffix of their provider, such as `@file`, unless the labels of a service define them. */
export interface Middleware {
  readonly name: string;
  /** Equal for equal options. Two services that define one name differently both lose it. */
  readonly definition: string;
  /** The middlewares that it consists of. */
  readonly chain: readonly string[];
  /** The pool with its error pages. */
  readonly pool?: string;
  /** The host that has to allow each request. */
  readonly authHost?: string;
  /** How many backends a request may try. */
  readonly attempts?: number;
  /** The part of the middleware that is not simulated, as a noun phrase. */
  readonly unread?: string;
  /** It is defined even while its service has no running task. */
  readonly outlivesTasks?: true;
}

/** Why a proxy disables a router, or sends some of its requests to the wrong service. */
export interface RouterMistake {
  readonly kind:
    | 'invalid rule'
    | 'several services'
    | 'no middleware'
    | 'no service'
    | 'conflict'
    | 'shared service';
  /** The name of the router, or of the object that it refers to. */
  readonly name: string;
}

export interface Match {
  /** It may be `anyHost`, or start with `*.`. */
  readonly host: string;
  readonly path: string;
  readonly isPrefix: boolean;
  /** A regular expression that the path has to match too. */
  readonly pattern?: string;
  readonly isCaseless?: true;
}

export interface Router {
  /** If two services define a router of this name differently, the proxy drops both definitions. */
  readonly name: string;
  /** The label with its rule. */
  readonly label: string;
  readonly matches: readonly Match[];
  readonly entryPoints: readonly EntryPoint[];
  /** The highest wins. */
  readonly priority: number;
  /** The name of the router's pool; undefined if the proxy answers itself. */
  readonly pool: string | undefined;
  readonly middlewares?: readonly string[];
  /** Its requests go to the name of its service, and not to its pool. */
  readonly isByName?: true;
  /**
   * The part of the router that is not simulated, as a noun phrase: `its rule`. The rest is simulated, so a
   * request can still fail, but a successful request proves nothing.
   */
  readonly unread?: string;
  readonly mistake?: RouterMistake;
}

/** How a proxy checks its backends, in microseconds. */
export interface BackendCheck {
  readonly interval: number;
  readonly timeout: number;
}

export interface Pool {
  readonly name: string;
  readonly port: number;
  readonly check?: BackendCheck;
}

/** What the labels of one service ask for. */
export interface Exposure {
  readonly routers: readonly Router[];
  /** The pools that its tasks join. */
  readonly pools: readonly Pool[];
  readonly middlewares?: readonly Middleware[];
  /** The proxy checks the health of its tasks in a way that is not simulated. */
  readonly hasHealthCheck?: true;
  readonly networks: readonly string[];
  readonly usesVirtualIp: boolean;
  /** Why the proxy skips the service. */
  readonly mistake?:
    | 'no port'
    | 'both prefixes'
    | 'no provider'
    | 'unknown label'
    | 'invalid template'
    | 'other version';
  readonly unknownLabel?: string;
}

/** A label without which a service does not get the route that it asks for. */
export interface Correction {
  readonly key: string;
  readonly value: string;
  readonly reason: 'not enabled' | 'constraint' | 'entry point' | 'list in a rule';
}

/** The command line and the variables of a proxy's container. */
export interface ProxyInput {
  readonly argv: readonly string[];
  readonly env: readonly string[];
  /** What the proxy's settings files say about routes, as `KEY=VALUE`. */
  readonly settings?: readonly string[] | undefined;
}
