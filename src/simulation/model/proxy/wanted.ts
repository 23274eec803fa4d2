// The routes that the labels of a service ask for, even if the proxy does not create them.

import { equalData } from '../equal.ts';
import { tryParseImage } from '../images/image.ts';
import { makeLabels } from '../labels.ts';
import { anyHost } from '../networking/web-address.ts';
import type { Labels, ServiceSpec } from '../spec.ts';
import type { Product } from './products.ts';
import { Definitions } from './references.ts';
import { findRoute, fits, type ProxyRoute, type RouteRule, ruleOf } from './table.ts';
import type { Correction, Exposure, Match, ProxySettings } from './types.ts';

type Spec = Pick<ServiceSpec, 'name' | 'labels' | 'task'>;

export interface WantedExposure extends Exposure {
  readonly isOnContainers: boolean;
  /** The label changes that the routes need. The other fields describe the service with these changes applied. */
  readonly corrections: readonly Correction[];
}

export function wantedExposure(
  product: Product,
  settings: ProxySettings,
  { name, labels, task: { container } }: Spec,
): WantedExposure | undefined {
  const read = (own: Labels, isOnContainers: boolean): WantedExposure | undefined => {
    const corrections = (settings.unread === undefined && product.corrections?.(settings, own)) || [];
    const corrected = makeLabels([...own, ...corrections.map(({ key, value }) => [key, value] as const)]);
    const exposure = product.exposure(settings, name, corrected);
    return exposure && { ...exposure, isOnContainers, corrections };
  };
  const own = read(labels, false);
  if (container.labels.length === 0 || (own !== undefined && isAccepted(own))) return own;
  const local = settings.hasContainerProvider && read(container.labels, true);
  return local ?? own ?? read(makeLabels([...container.labels, ...labels]), true);
}

/** The pools and middlewares that the labels of these services would define if all of the services were running. */
export function wantedDefinitions(
  product: Product,
  settings: ProxySettings,
  services: readonly Spec[],
  proxy: Spec,
): Definitions {
  const definitions = new Definitions(
    settings,
    services,
    proxy.task.networks.map(({ target }) => target),
  );
  for (const spec of services) {
    const exposure = wantedExposure(product, settings, spec);
    if (exposure !== undefined) definitions.add(spec.name, exposure);
  }
  return definitions;
}

/** Whether the labels have no mistake and need no correction, be they on the service or on its containers. */
export function isAccepted({ mistake, corrections }: WantedExposure): boolean {
  return mistake === undefined && corrections.length === 0;
}

/**
 * The rules of the routers that got no route in a poll. Hosts and paths are left out if another service has a route for
 * them and can answer instead (`canAnswerFor`).
 */
export function missingRules(
  product: Product,
  settings: ProxySettings,
  services: readonly ServiceSpec[],
  routes: readonly ProxyRoute[],
): readonly RouteRule[] {
  const routed = new Set(routes.map(({ name }) => name));
  return services.flatMap((spec) => {
    const hasAlternative = (match: Match): boolean =>
      routes.some(
        ({ service, matches }) =>
          matches.some((other) => equalData(match, other)) &&
          services.some((other) => other.name === service && canAnswerFor(other, spec)),
      );
    return (wantedExposure(product, settings, spec)?.routers ?? [])
      .filter(({ name }) => !routed.has(name))
      .map((router) => ({
        ...ruleOf(router, settings),
        matches: router.matches.filter((each) => !hasAlternative(each)),
      }));
  });
}

/**
 * Whether `other` can answer a service's requests: it runs another release of the same image, or the service is scaled
 * to 0. A fallback page cannot answer for a service that should run.
 */
function canAnswerFor(other: ServiceSpec, { mode, task }: ServiceSpec): boolean {
  const isOff = mode.kind === 'replicated' && mode.replicas === 0;
  return (
    isOff || tryParseImage(other.task.container.image)?.path === tryParseImage(task.container.image)?.path
  );
}

/**
 * The route of a request. Returns undefined if a missing rule would have taken precedence: the real proxy then sends
 * `/api` to the service of `/`, or a site to a fallback page, so the client does not get the answer that it asked for.
 */
export function findWantedRoute(
  routes: readonly ProxyRoute[],
  missing: readonly RouteRule[],
  host: string,
  path: string,
  port: number | undefined,
): ProxyRoute | undefined {
  const route = findRoute(routes, host, path, port);
  if (route === undefined || missing.length === 0) return route;
  const fitting = ({ matches }: RouteRule) => matches.filter((match) => fits(match, host, path));
  const narrower = missing.filter(
    (rule) =>
      rule.priority > route.priority &&
      fitting(rule).some((one) => fitting(route).every((other) => isAsNarrow(one, other))),
  );
  return findRoute(narrower, host, path, port) === undefined ? route : undefined;
}

/** Whether `one` is at least as specific as `other` in both host and path. Both must match the same request. */
function isAsNarrow(one: Match, other: Match): boolean {
  const hostRank = ({ host }: Match): number => (host.startsWith(anyHost) ? host.length : 2 ** 16);
  const pathRank = ({ path, isPrefix }: Match): number => path.length + Number(!isPrefix);
  const [byHost, byPath] = [hostRank(one) - hostRank(other), pathRank(one) - pathRank(other)];
  return byHost >= 0 && byPath >= 0;
}
