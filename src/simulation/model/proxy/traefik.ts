// The options and labels of Traefik's provider for swarms (traefik: pkg/provider/docker, pkg/provider/configuration.go).

import { second } from '../duration.ts';
import { lookupLabel } from '../labels.ts';
import type { Labels } from '../spec.ts';
import {
  flagsIn,
  hasSection,
  intervalIn,
  isTrue,
  listIn,
  type Options,
  sectionsOf,
  variablesIn,
} from './options.ts';
import { hostsInRule, parseRule, withoutLists } from './traefik-rule.ts';
import type { EntryPoint, Exposure, ProxyInput, ProxySettings, Router } from './types.ts';

export interface TraefikVersion {
  readonly major: 2 | 3;
  /** The middle parts of `traefik.*.network` and `traefik.*.lbswarm` that it reads. */
  readonly prefixes: readonly string[];
}

export function traefikSettings({ major }: TraefikVersion, { argv, env }: ProxyInput): ProxySettings {
  const flags = flagsIn(argv);
  // It reads only one source: a file, else flags, else variables.
  const options = flags.size > 0 ? flags : variablesIn(env, 'TRAEFIK_', '.');
  const providers = sectionsOf(options, 'providers.');
  const [docker, swarm] = ['docker', 'swarm'].map((name) =>
    isTrue(providers.get(name)?.get(''), true) ? providers.get(name) : undefined,
  );
  const forServices = major === 3 ? swarm : isTrue(docker?.get('swarmmode')) ? docker : undefined;
  const provider = forServices ?? docker;
  const constraints = provider?.get('constraints') ?? '';
  const [, key, value = ''] = /^Label\([`"]([^`"]*)[`"], *[`"]([^`"]*)[`"]\)$/.exec(constraints) ?? [];
  const [, apiHost] = /^(?:tcp|https?|ssh):\/\/([^:/]+)/.exec(provider?.get('endpoint') ?? '') ?? [];
  const unread = [
    (options.size === 0 || options.has('configfile')) && 'its settings are in a file',
    [...options].some(isUnreadable) && 'the value of one of its options is not known',
    provider === undefined && 'its options do not turn on a provider for Docker',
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
    ...(docker !== undefined && docker !== forServices && { hasContainerProvider: true }),
    ...(docker !== undefined && forServices === undefined && { ignoresServices: true }),
    ...(major === 3 && { ruleSyntax: options.get('core.defaultrulesyntax') ?? 'v3' }),
    ...(key !== undefined && { constraint: [key, value] }),
    ...(apiHost !== undefined && { apiHost }),
    ...(unread && { unread }),
  };
}

/** Traefik would not start with it, so it stands for the value of a variable. */
function isUnreadable([name, value]: readonly [string, string]): boolean {
  if (/^entrypoints\.[^.]*\.address$/.test(name)) return !/:\d/.test(value);
  const isSwitch = /^providers\.(?:docker|swarm)(?:\.(?:swarmmode|exposedbydefault))?$/.test(name);
  return isSwitch && !/^(?:[01tf]|true|false)$/i.test(value);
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
    if (rejectsLists(settings, own) && withoutLists(rule) !== rule) return undefined;
    const matches = parseRule(rule);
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
  const [unknownLabel] =
    labels.find(([key]) => {
      const [, option] = /^traefik\.http\.routers\.[^.]+\.([^.[]+)/.exec(key.toLowerCase()) ?? [];
      return option !== undefined && !routerOptions[version.major].includes(option);
    }) ?? [];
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
    ...(unknownLabel !== undefined && { mistake: 'unknown label', unknownLabel }),
    ...(settings.ignoresServices && { mistake: 'no provider' }),
  };
}

/** Whether each matcher in the rule of a router must have one value. A settings file may allow the old syntax. */
export function rejectsLists({ ruleSyntax, unread }: ProxySettings, router: Options): boolean {
  return (
    ruleSyntax !== undefined && unread === undefined && (router.get('rulesyntax') ?? ruleSyntax) !== 'v2'
  );
}

const commonOptions = ['rule', 'entrypoints', 'middlewares', 'service', 'priority', 'tls'];
/** Traefik skips a service if it cannot decode one of its labels (traefik: pkg/config/dynamic/http_config.go). */
const routerOptions = {
  2: commonOptions,
  3: [...commonOptions, 'rulesyntax', 'observability', 'respondingtimeouts'],
};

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
