// Follows the references of a router to middlewares and pools, which the labels of other services may define.

import { equalData } from '../equal.ts';
import type { ServiceSpec } from '../spec.ts';
import type { Exposure, Match, Middleware, ProxySettings, Router, RouterMistake } from './types.ts';

type Spec = Pick<ServiceSpec, 'name' | 'task'>;

/** The result of following a router's references. Services are identified by their names in the swarm. */
export interface Resolution {
  mistake?: RouterMistake | undefined;
  /** The part of the router, or of an object that it refers to, that is not simulated (see `Router.unread`). */
  unread?: string | undefined;
  /** The services that are the only source of a pool or middleware that the router needs. */
  readonly definers: string[];
  /** The services that have to allow each request, in order. */
  readonly authServices: string[];
  attempts: number;
}

/** The service that a host name stands for. If several services have that alias, returns the first of them. */
export function serviceAtHost<S extends Spec>(host: string, services: readonly S[]): S | undefined {
  const wanted = host.replace(/^tasks\./, '');
  return (
    services.find(({ name }) => name === wanted) ??
    services.find(({ task }) => task.networks.some(({ aliases }) => aliases.includes(wanted)))
  );
}

/** A service whose tasks are in a pool. */
interface PoolMember {
  readonly name: string;
  readonly service: string;
  /** The hosts and paths that the service's routers match. */
  readonly matches: readonly Match[];
}

/**
 * Whether a pool contains services of different sites. Traefik merges pools with the same name. That is intended if
 * their services answer the same requests, as two releases do. Otherwise some requests for one site reach another.
 */
function mixesSites(members: readonly PoolMember[], wanted: readonly Match[]): boolean {
  const isMeant = ({ matches }: PoolMember): boolean =>
    matches.some((one) => wanted.some((other) => equalData(one, other)));
  return members.some(isMeant) && members.some((each) => each.matches.length > 0 && !isMeant(each));
}

export class Definitions {
  readonly #settings: ProxySettings;
  readonly #services: readonly Spec[];
  readonly #middlewares: { readonly middleware: Middleware; readonly service?: string }[];
  readonly #pools: PoolMember[] = [];

  /** @param networkIds the proxy's networks */
  constructor(settings: ProxySettings, services: readonly Spec[], networkIds: readonly string[]) {
    const isNear = ({ task }: Spec): boolean =>
      task.networks.some(({ target }) => networkIds.includes(target));
    this.#settings = settings;
    this.#services = [...services.filter(isNear), ...services];
    this.#middlewares = (settings.middlewares ?? []).map((middleware) => ({ middleware }));
  }

  add(service: string, { middlewares = [], pools, routers }: Exposure): void {
    for (const middleware of middlewares) this.#middlewares.push({ middleware, service });
    const matches = routers.flatMap((router) => router.matches);
    for (const { name } of pools) this.#pools.push({ name, service, matches });
  }

  resolve({ mistake, unread, middlewares = [], pool, matches }: Router): Resolution {
    const found: Resolution = { mistake, unread, definers: [], authServices: [], attempts: 1 };
    if (pool !== undefined) this.#followPool(pool, found);
    const members = this.#pools.filter(({ name }) => name === pool);
    if (pool !== undefined && mixesSites(members, matches))
      found.mistake ??= { kind: 'shared service', name: pool };
    for (const name of middlewares) this.#followMiddleware(name, found, []);
    return found;
  }

  #followPool(name: string, found: Resolution): void {
    if (name.endsWith('@internal')) return;
    const [first, second] = this.#pools.filter((each) => each.name === name);
    if (first === undefined) this.#noteMissing({ kind: 'no service', name }, found);
    else if (second === undefined) found.definers.push(first.service);
  }

  /** @param chains the chain middlewares that lead to this middleware, to detect a cycle */
  #followMiddleware(name: string, found: Resolution, chains: readonly string[]): void {
    if (found.mistake !== undefined) return;
    const [first, ...others] = this.#middlewares.filter(({ middleware }) => middleware.name === name);
    if (first === undefined || chains.includes(name)) {
      this.#noteMissing({ kind: 'no middleware', name }, found);
      return;
    }
    const { definition, chain, pool, authHost, attempts = 1, unread, outlivesTasks } = first.middleware;
    if (others.some(({ middleware }) => middleware.definition !== definition))
      found.mistake = { kind: 'conflict', name };
    if (others.length === 0 && first.service !== undefined && !outlivesTasks)
      found.definers.push(first.service);
    found.unread ??= unread;
    if (pool !== undefined) this.#followPool(pool, found);
    if (authHost !== undefined) {
      const service = serviceAtHost(authHost, this.#services);
      if (service === undefined) found.unread ??= `the server that ${name} asks`;
      else found.authServices.push(service.name);
    }
    found.attempts = Math.max(found.attempts, attempts);
    for (const member of chain) this.#followMiddleware(member, found, [...chains, name]);
  }

  #noteMissing(mistake: RouterMistake, found: Resolution): void {
    const [, provider] = mistake.name.split('@');
    const { unreadProviders = [provider] } = this.#settings;
    if (provider !== undefined && [...unreadProviders, 'internal'].includes(provider))
      found.unread ??= mistake.name;
    else found.mistake ??= mistake;
  }
}
