// Follows the references of a router to middlewares and pools, which the labels of other services may define.

import { equalData } from '../equal.ts';
import type { ServiceSpec } from '../spec.ts';
import type { Exposure, Match, Middleware, ProxySettings, Router, RouterMistake } from './types.ts';

type Spec = Pick<ServiceSpec, 'name' | 'task'>;

/** A router with all that it refers to. Services have their names in the swarm. */
export interface Resolution {
  mistake?: RouterMistake | undefined;
  /** As in `Router`. */
  unread?: string | undefined;
  /** The services whose labels alone define something that it needs. */
  readonly definers: string[];
  /** The services that have to allow each request, in order. */
  readonly authServices: string[];
  attempts: number;
}

/** The service that a host name stands for. A short name may be that of several, so the given order decides. */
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
  /** Those of all its routers. */
  readonly matches: readonly Match[];
}

/**
 * Traefik merges the pools of one name. That is meant if their services answer the same requests, as two releases do.
 * Otherwise a part of the requests for one site reaches another.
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

  /** @param networkIds those of the proxy */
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

  /** @param chains those that lead to it */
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
