// The in-memory state of a reverse proxy, which is lost with its container. A proxy such as Traefik polls a manager for
// the services, and builds its routes from their labels (poll.ts).

import type { ProxyRoute, RouteRule } from '../../model/proxy/table.ts';
import type { ProxySettings } from '../../model/proxy/types.ts';

export interface ProxyState {
  /** Undefined if the proxy reads no labels. */
  readonly settings: ProxySettings | undefined;
  routes: readonly ProxyRoute[];
  /** The rules that service labels ask for, but that are missing from `routes`. */
  missing: readonly RouteRule[];
  /** The number of requests so far, by route name. */
  readonly turns: Map<string, number>;
  /** When the ARP entry of each backend that has answered expires, by this host's clock. */
  readonly neighbours: Map<string, number>;
  /** By backend address, whether the last health check passed. Only for backends that have a health check. */
  health?: Map<string, boolean>;
  /** By backend address, the timer of the next health check. */
  checkTimers?: Map<string, number>;
  /** Until when the proxy avoids each address at which a request has failed, by this host's clock. */
  failedUntil?: Map<string, number>;
  /** When the last poll ended, or the lookup at startup succeeded, by this host's clock. */
  polledAt: number | undefined;
  /** How many polls in a row have failed. */
  failures: number;
  /** The poll in flight, and its timeout. */
  pending: { readonly call: number; readonly timer: number } | undefined;
  /** Microseconds from the next timer to the next poll. A proxy that watches events wakes up between polls. */
  waitLeft: number;
  /** The checksum of the services and local containers at the last poll. A change stands for an engine event. */
  events: number;
}
