// The in-memory state of a reverse proxy. It is lost with the container.

import type { ProxyRoute, RouteRule } from '../../model/proxy/table.ts';
import type { ProxySettings } from '../../model/proxy/types.ts';

export interface ProxyState {
  /** Undefined if the proxy reads no labels. */
  readonly settings: ProxySettings | undefined;
  routes: readonly ProxyRoute[];
  /** The rules that service labels ask for, but that are missing from `routes`. */
  missing: readonly RouteRule[];
  /** How many requests each route has had, by its name. */
  readonly turns: Map<string, number>;
  /** When the ARP entry of each backend that has answered expires, by this host's clock. */
  readonly neighbours: Map<string, number>;
  /** Whether each backend with a health check has passed its last one, by its address. */
  health?: Map<string, boolean>;
  /** The timer of the next check of each such backend. */
  checkTimers?: Map<string, number>;
  /** Until when the proxy avoids each address at which a request has failed, by this host's clock. */
  failedUntil?: Map<string, number>;
  /** When the last poll ended, or the lookup at startup succeeded, by this host's clock. */
  polledAt: number | undefined;
  /** How many polls in a row have failed. */
  failures: number;
  /** The poll in flight, and its timeout. */
  pending: { readonly call: number; readonly timer: number } | undefined;
  /** Microseconds from the next timer to the next poll. */
  waitLeft: number;
  /** A checksum that changes with each event of the engine, as of the last poll. */
  events: number;
}
