// The options and labels of Traefik's provider for swarms (traefik: pkg/provider/docker, pkg/provider/configuration.go).

import { second } from '../duration.ts';
import { lookupLabel } from '../labels.ts';
import type { Labels } from '../spec.ts';
import { flagsIn, intervalIn, isTrue, listIn, variablesIn } from './options.ts';
import { hostsInRule, parseRule } from './traefik-rule.ts';
import type { EntryPoint, Exposure, ProxyInput, ProxySettings, Router } from './types.ts';

type Options = ReadonlyMap<string, string>;

export interface TraefikVersion {
  readonly major: 2 | 3;
  /** The middle parts of `traefik.*.network` and `traefik.*.lbswarm` that it reads. */
  readonly prefixes: readonly string[];
}

export function traefikSettings({ major }: TraefikVersion, { argv, env }: ProxyInput): ProxySettings {
  const flags = flagsIn(argv);
  // It reads only one source: a file, else flags, else variables.
  const options = flags.size > 0 ? flags : variablesIn(env, 'TRAEFIK_', '.');
  const provider = sectionsOf(options, 'providers.').get(major === 2 ? 'docker' : 'swarm');
  const isOn = provider !== undefined && isTrue(provider.get(major === 2 ? 'swarmmode' : ''), major === 3);
  const constraints = provider?.get('constraints') ?? '';
  const [, key, value = ''] = /^Label\([`"]([^`"]*)[`"], *[`"]([^`"]*)[`"]\)$/.exec(constraints) ?? [];
  const [, apiHost] = /^(?:tcp|https?|ssh):\/\/([^:/]+)/.exec(provider?.get('endpoint') ?? '') ?? [];
  const unread = [
    (options.size === 0 || options.has('configfile')) && 'its settings are in a file',
    !isOn && 'its options do not turn on the provider for swarms',
    constraints !== '' && key === undefined && 'its constraints are not read',
    provider?.has('defaultrule') && 'its default rule is not read',
    !isTrue(provider?.get('watch'), true) && 'it does not watch the swarm',
  ].find(Boolean);
  return {
    interval: intervalIn(
      provider?.get(major === 2 ? 'swarmmoderefreshseconds' : 'refreshseconds'),
      15 * second,
    ),
    entryPoints: entryPointsOf(options),
    exposesByDefault: isTrue(provider?.get('exposedbydefault'), true),
    networks: listIn(provider?.get('network')),
    usesVirtualIps: false,
    ...(major === 3 && sectionsOf(options, 'providers.').has('docker') && { hasContainerProvider: true }),
    ...(key !== undefined && { constraint: [key, value] }),
    ...(apiHost !== undefined && { apiHost }),
    ...(unread && { unread }),
  };
}

function entryPointsOf(options: Options): readonly EntryPoint[] {
  const sections = [...sectionsOf(options, 'entrypoints.')];
  if (sections.length === 0) return [{ name: 'http', port: 80, isTls: false, isDefault: true }];
  const hasDefault = sections.some(([, own]) => isTrue(own.get('asdefault')));
  return sections.flatMap(([name, own]) => {
    const [, port] = /:(\d+)(?:\/tcp)?$/.exec(own.get('address') ?? '') ?? [];
    const redirectsTo = own.get('http.redirections.entrypoint.to')?.toLowerCase();
    if (port === undefined) return [];
    return {
      name,
      port: Number(port),
      isTls: hasSection(own, 'http.tls'),
      isDefault: hasDefault ? isTrue(own.get('asdefault')) : name !== 'traefik',
      ...(redirectsTo !== undefined && { redirectsTo }),
    };
  });
}

/** Undefined if the labels ask for no HTTP route. */
export function traefikExposure(
  version: TraefikVersion,
  settings: ProxySettings,
  service: string,
  labels: Labels,
): Exposure | undefined {
  const options = new Map(labels.map(([key, value]) => [key.toLowerCase(), value]));
  const { constraint, exposesByDefault } = settings;
  if (!isTrue(options.get('traefik.enable'), exposesByDefault)) return undefined;
  if (constraint !== undefined && lookupLabel(labels, constraint[0]) !== constraint[1]) return undefined;
  const routers = sectionsOf(options, 'traefik.http.routers.');
  const pools = sectionsOf(options, 'traefik.http.services.');
  if (routers.size + pools.size === 0) return undefined;
  const defaultName = service.replace(/[^a-z\d]+/gi, '-').toLowerCase();
  if (pools.size === 0) pools.set(defaultName, new Map());
  if (routers.size === 0) routers.set(defaultName, new Map());

  const routerOf = (name: string, own: Options): Router | undefined => {
    const [only, another] = pools.keys();
    const target = own.get('service')?.toLowerCase() ?? (another === undefined ? only : undefined);
    if (target === undefined) return undefined;
    const pool = target.replace(/@(?:docker|swarm)$/, '');
    const rule = own.get('rule') || `Host(\`${defaultName}\`)`;
    const matches = parseRule(rule, version.major === 2);
    const isInternal = pool.endsWith('@internal');
    const unread =
      matches === undefined ? 'its rule' : !isInternal && unreadPart(own, pool, pools.get(pool), options);
    const hosts = matches ?? hostsInRule(rule);
    // Such a router only redirects every host to HTTPS.
    const redirects = isInternal || /redirect|https/i.test(own.get('middlewares') ?? '');
    if (pool === 'noop@internal' || (hosts.length === 0 && redirects)) return undefined;
    const named = listIn(own.get('entrypoints')?.toLowerCase());
    return {
      name,
      label: labels.find(([key]) => key.toLowerCase() === `traefik.http.routers.${name}.rule`)?.[0] ?? '',
      matches: hosts.length > 0 ? hosts : [{ host: defaultName, path: '/', isPrefix: true }],
      entryPoints: settings.entryPoints
        .filter((each) => (named.length === 0 ? each.isDefault : named.includes(each.name)))
        .map((each) => ({ ...each, isTls: each.isTls || hasSection(own, 'tls') })),
      // A rule that is read only in part must not take the requests of one that is understood.
      priority: matches === undefined ? 0 : Number.parseInt(own.get('priority') ?? '', 10) || rule.length,
      pool: isInternal ? undefined : pool,
      ...(unread && { unread }),
    };
  };

  const sections = sectionsOf(options, 'traefik.');
  const [specific, conflicting] = version.prefixes.flatMap((prefix) => sections.get(prefix) ?? []);
  const lacksPort = [...pools.values()].some((own) => !own.has(portKey) && !own.has(urlKey));
  return {
    routers: [...routers].flatMap(([name, own]) => routerOf(name, own) ?? []),
    pools: [...pools].map(([name, own]) => ({
      name,
      port: Number.parseInt(own.get(portKey) ?? '', 10) || 80,
    })),
    networks: specific?.has('network') ? listIn(specific.get('network')) : settings.networks,
    usesVirtualIp: isTrue(specific?.get('lbswarm')),
    ...(lacksPort && { mistake: 'no port' }),
    ...(conflicting !== undefined && { mistake: 'both prefixes' }),
  };
}

const portKey = 'loadbalancer.server.port';
const urlKey = 'loadbalancer.server.url';

/** What changes the backend that a request gets, and is not simulated. */
function unreadPart(
  router: Options,
  name: string,
  pool: Options | undefined,
  all: Options,
): string | undefined {
  if (name.includes('@') || pool?.has(urlKey)) return 'its backend';
  if (pool !== undefined && hasSection(pool, 'loadbalancer.healthcheck')) return "the proxy's health check";
  const retries = listIn(router.get('middlewares')?.toLowerCase()).some(
    (each) =>
      each.includes('retry') || hasSection(all, `traefik.http.middlewares.${each.split('@')[0]}.retry`),
  );
  return retries ? 'its retry middleware' : undefined;
}

/** Groups the keys `PREFIX.NAME.REST` by NAME. */
function sectionsOf(options: Options, prefix: string): Map<string, Map<string, string>> {
  const sections = new Map<string, Map<string, string>>();
  for (const [key, value] of options) {
    if (!key.startsWith(prefix)) continue;
    const [name = '', rest = ''] = key.slice(prefix.length).split(/\.(.*)/s);
    sections.set(name, (sections.get(name) ?? new Map<string, string>()).set(rest, value));
  }
  return sections;
}

function hasSection(options: Options, name: string): boolean {
  return isTrue(
    options.get(name),
    [...options.keys()].some((key) => key.startsWith(`${name}.`)),
  );
}
