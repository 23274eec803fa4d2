// A per-host cache of what the event loop needs at every event, to avoid lookups by name. Derived from hosts
// and links; never saved.

import { hashText } from './digest.ts';
import type { WorldTypes } from './event.ts';
import type { Host } from './host.ts';
import type { Link, Network } from './network.ts';

export interface HostEntry<T extends WorldTypes> {
  readonly host: Host<T>;
  /** Represents the host in the digest. */
  readonly nameHash: number;
  /** Keyed by the name of the other host. */
  readonly outgoing: Map<string, Route<T>>;
  readonly incoming: Map<string, Route<T>>;
}

/** A link with both of its ends. */
export interface Route<T extends WorldTypes> {
  readonly from: HostEntry<T>;
  readonly to: HostEntry<T>;
  readonly link: Link;
}

/** Hosts and links are never removed from a world, so entries never become stale. */
export class HostCache<T extends WorldTypes> {
  readonly #hosts: ReadonlyMap<string, Host<T>>;
  readonly #network: Network;
  readonly #sites = new Map<string, HostEntry<T>>();

  constructor(hosts: ReadonlyMap<string, Host<T>>, network: Network) {
    this.#hosts = hosts;
    this.#network = network;
  }

  /** Undefined if there is no such host. */
  find(name: string): HostEntry<T> | undefined {
    return this.#sites.get(name) ?? this.#add(name);
  }

  outgoing(site: HostEntry<T>, to: string): Route<T> | undefined {
    return site.outgoing.get(to) ?? this.#connect(site, this.find(to));
  }

  incoming(site: HostEntry<T>, from: string): Route<T> | undefined {
    return site.incoming.get(from) ?? this.#connect(this.find(from), site);
  }

  #add(name: string): HostEntry<T> | undefined {
    const host = this.#hosts.get(name);
    if (host === undefined) return undefined;
    const site: HostEntry<T> = { host, nameHash: hashText(name), outgoing: new Map(), incoming: new Map() };
    this.#sites.set(name, site);
    return site;
  }

  #connect(from: HostEntry<T> | undefined, to: HostEntry<T> | undefined): Route<T> | undefined {
    if (from === undefined || to === undefined) return undefined;
    const route = { from, to, link: this.#network.link(from.host.name, to.host.name) };
    from.outgoing.set(to.host.name, route);
    to.incoming.set(from.host.name, route);
    return route;
  }
}

/**
 * A route's epoch. Both counters only grow, so an unchanged sum means that the recipient has not rebooted and
 * the link was not cut.
 */
export function epochOf<T extends WorldTypes>({ to, link }: Route<T>): number {
  return to.host.boots + link.state.cuts;
}
