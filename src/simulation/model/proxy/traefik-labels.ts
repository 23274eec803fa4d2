// Parses the Traefik labels of a service into routers, pools and middlewares (see types.ts). Follows Traefik's
// pkg/provider/docker/config.go.

import { second } from '../duration.ts';
import { lookupLabel } from '../labels.ts';
import type { Labels } from '../spec.ts';
import { hasSection, intervalIn, isTrue, listIn, type Options, sectionsOf } from './options.ts';
import { rejectsLists, type TraefikVersion, withoutProvider } from './traefik.ts';
import { middlewareOf } from './traefik-middlewares.ts';
import { hostsInRule, isInvalidRule, parseRule, withoutLists } from './traefik-rule.ts';
import { findUnknownLabel, findUnreadableLabel } from './traefik-schema.ts';
import type { EntryPoint, Exposure, Pool, ProxySettings, Router } from './types.ts';

const portKey = 'loadbalancer.server.port';
const checkKey = 'loadbalancer.healthcheck';
const urlKey = 'loadbalancer.server.url';

/** What the routers of one service have in common. */
interface RouterContext {
  readonly major: TraefikVersion['major'];
  readonly settings: ProxySettings;
  readonly labels: Labels;
  readonly defaultName: string;
  readonly pools: ReadonlyMap<string, Options>;
}

/** Parses a service's labels into routes. Returns undefined if they ask for no HTTP route. */
export function traefikExposure(
  { major, prefixes }: TraefikVersion,
  settings: ProxySettings,
  service: string,
  labels: Labels,
): Exposure | undefined {
  const options = new Map(labels.map(([key, value]) => [key.toLowerCase(), value]));
  const { constraint, exposesByDefault } = settings;
  if (!isTrue(options.get('traefik.enable'), exposesByDefault)) return undefined;
  if (constraint !== undefined && lookupLabel(labels, constraint[0]) !== constraint[1]) return undefined;
  const routers = sectionsOf(options, 'traefik.http.routers.');
  const pools = definitionsIn(labels, options, 'traefik.http.services.');
  if (routers.size + pools.size === 0) return undefined;
  const defaultName = service.replace(/[^a-z\d]+/gi, '-').toLowerCase();
  if (pools.size === 0) pools.set(defaultName, new Map());
  if (routers.size === 0 && pools.size === 1) routers.set(defaultName, new Map());

  const context = { major, settings, labels, defaultName, pools };
  const sections = sectionsOf(options, 'traefik.');
  const [specific, conflicting] = prefixes.flatMap((prefix) => sections.get(prefix) ?? []);
  const lacksPort = [...pools.values()].some((own) => !own.has(portKey) && !own.has(urlKey));
  const unknownLabel = findUnknownLabel(major, labels);
  return {
    routers: [...routers].flatMap(([name, own]) => routerOf(name, own, context) ?? []),
    pools: [...pools].map(([name, own]) => poolOf(name, own)),
    middlewares: [...definitionsIn(labels, options, 'traefik.http.middlewares.')].flatMap(
      ([name, own]) => middlewareOf(name, own, (each) => withoutProvider(major, each)) ?? [],
    ),
    networks: specific?.has('network') ? listIn(specific.get('network')) : settings.networks,
    usesVirtualIp: isTrue(specific?.get('lbswarm')),
    ...(lacksPort && { mistake: 'no port' }),
    ...(conflicting !== undefined && { mistake: 'both prefixes' }),
    ...(unknownLabel !== undefined && { mistake: 'unknown label', unknownLabel }),
    ...(settings.ignoresServices && { mistake: 'no provider' }),
  };
}

/** The defaults of a health check are those of pkg/config/dynamic. */
function poolOf(name: string, own: Options): Pool {
  const port = Number.parseInt(own.get(portKey) ?? '', 10) || 80;
  if (!own.get(`${checkKey}.path`)) return { name, port };
  const interval = intervalIn(own.get(`${checkKey}.interval`), 30 * second);
  const timeout = intervalIn(own.get(`${checkKey}.timeout`), 5 * second);
  return { name, port, check: { interval, timeout } };
}

/** Groups options by the name after `prefix`. Names keep their case, which matters in references but not in options. */
function definitionsIn(labels: Labels, options: Options, prefix: string): Map<string, Options> {
  return new Map(
    [...sectionsOf(options, prefix)].map(([name, own]) => {
      const [key] = labels.find(([each]) => each.toLowerCase().startsWith(`${prefix}${name}.`)) ?? [];
      return [key?.slice(prefix.length, prefix.length + name.length) ?? name, own];
    }),
  );
}

function routerOf(name: string, own: Options, context: RouterContext): Router | undefined {
  const { major, settings, labels, defaultName, pools } = context;
  const [firstPool = ''] = pools.keys();
  const pool = withoutProvider(major, own.get('service') || firstPool);
  const rule = own.get('rule') || `Host(\`${defaultName}\`)`;
  if (rejectsLists(settings, own) && withoutLists(rule) !== rule) return undefined;
  const matches = parseRule(rule);
  const hosts = matches ?? hostsInRule(rule);
  const isInternal = pool.endsWith('@internal');
  // Two kinds of router without a host are ignored. The first redirects every host to HTTPS.
  const redirects = isInternal || /redirect|https/i.test(own.get('middlewares') ?? '');
  // The second shows an error page for the hosts that no other router has.
  const isLastResort = own.get('priority') === '1' && /error/i.test(own.get('middlewares') ?? '');
  if (pool === 'noop@internal' || (hosts.length === 0 && (redirects || isLastResort))) return undefined;

  const entryPoints = entryPointsOf(own, settings);
  const middlewares = [
    ...entryPoints.flatMap((each) => each.middlewares ?? []),
    ...listIn(own.get('middlewares')),
    ...listIn(pools.get(pool)?.get('middlewares')),
  ];
  const isRuleRead = matches !== undefined && (own.has('rule') || !settings.hasDefaultRule);
  const isInvalid = isInvalidRule(rule);
  const unread = isRuleRead ? unreadPart(own, pools.get(pool), context) : 'its rule';
  return {
    name,
    label: labels.find(([key]) => key.toLowerCase() === `traefik.http.routers.${name}.rule`)?.[0] ?? '',
    matches: hosts.length > 0 ? hosts : [{ host: defaultName, path: '/', isPrefix: true }],
    entryPoints,
    // A rule that is read only in part must not take the requests of one that is understood.
    priority: matches === undefined ? 0 : Number.parseInt(own.get('priority') ?? '', 10) || rule.length,
    pool: isInternal ? undefined : pool,
    middlewares: middlewares.map((each) => withoutProvider(major, each)),
    ...((pool.includes('@') || pools.get(pool)?.has(urlKey)) && { isByName: true }),
    ...(unread && !isInvalid && { unread }),
    ...(!own.get('service') && pools.size > 1 && { mistake: { kind: 'several services', name } }),
    ...(isInvalid && { mistake: { kind: 'invalid rule', name } }),
  };
}

function entryPointsOf(router: Options, { entryPoints }: ProxySettings): readonly EntryPoint[] {
  const named = listIn(router.get('entrypoints')?.toLowerCase());
  return entryPoints
    .filter((each) => (named.length === 0 ? each.isDefault : named.includes(each.name)))
    .map((each) => ({ ...each, isTls: each.isTls || hasSection(router, 'tls') }));
}

/** Names a setting that is not simulated and may keep a request from its backend. Undefined if there is none. */
function unreadPart(
  router: Options,
  pool: Options | undefined,
  { major, settings, labels }: RouterContext,
): string | undefined {
  if (pool?.has(urlKey)) return 'its backend';
  // Traefik distinguishes `WEB` from `web`, but its options are read here in lower case.
  if (/[A-Z]/.test(router.get('entrypoints') ?? '')) return 'the case of its entry point';
  const unreadable = findUnreadableLabel(major, labels);
  if (unreadable !== undefined) return `the value of ${unreadable}`;
  const known = ['default', 'default@internal', ...(settings.fileObjects ?? [])];
  return [router.get('tls.options'), pool?.get('loadbalancer.serverstransport')].find(
    (name) => name && !known.includes(name),
  );
}
