// Parses the options and labels of caddy-docker-proxy (caddy-docker-proxy: cmd.go, generator/).

import { second } from '../duration.ts';
import { lookupLabel } from '../labels.ts';
import { anyHost, isWebAddress, parseWebAddress, type WebAddress } from '../networking/web-address.ts';
import type { Labels } from '../spec.ts';
import { caddyMiddlewares, middlewaresIn } from './caddy-imports.ts';
import { flagsIn, intervalIn, isTrue, listIn, variablesIn } from './options.ts';
import type { Exposure, ProxyInput, ProxySettings, Router } from './types.ts';

export function caddySettings({ argv, env }: ProxyInput): ProxySettings {
  const options = new Map([
    ...flagsIn(argv),
    ...variablesIn(env, 'CADDY_', '-'),
    ...variablesIn(env, 'CADDY_DOCKER_', '-'),
  ]);
  const unread = [
    (options.get('mode') ?? 'standalone') !== 'standalone' && 'a controller configures it',
    options.has('docker-sockets') && 'it watches another engine',
    (options.get('label-prefix') ?? 'caddy') !== 'caddy' && 'its labels have another prefix',
    options.has('envfile') && 'its settings are in a file',
  ].find(Boolean);
  const apiHost = env.map((entry) => /^DOCKER_HOST=tcp:\/\/([^:/]+)/.exec(entry)?.[1]).find(Boolean);
  return {
    ...(apiHost !== undefined && { apiHost }),
    interval: intervalIn(options.get('polling-interval'), 30 * second),
    entryPoints: [],
    exposesByDefault: true,
    networks: listIn(options.get('ingress-networks')),
    usesVirtualIps: !isTrue(options.get('proxy-service-tasks'), true),
    ...(unread && { unread }),
  };
}

/** Parses a service's labels into routes. Returns undefined if they have no `reverse_proxy` and no middleware. */
export function caddyExposure(
  settings: ProxySettings,
  service: string,
  labels: Labels,
): Exposure | undefined {
  const directives = labels.filter(([key]) =>
    /^caddy(?:_\d+)?\.(?:.*\.)?(?:\d+_)?reverse_proxy(?:_\d+)?$/.test(key),
  );
  const middlewares = caddyMiddlewares(service, labels);
  if (directives.length + middlewares.length === 0) return undefined;
  const network = lookupLabel(labels, 'caddy_ingress_network');
  const [misspelled] = directives.find(([, value]) => /\{\{-?\s*(?!upstreams\b)[uU]p\w+/.test(value)) ?? [];
  return {
    routers: directives.flatMap(([key, value]) => routersOf(service, key, value, labels)),
    pools: directives.map(([key, value]) => ({
      name: `${service}/${key}`,
      port: Number(/upstreams (?:\w+ )?(\d+)/.exec(value)?.[1] ?? 80),
    })),
    middlewares,
    networks: network === undefined ? settings.networks : [network],
    usesVirtualIp: settings.usesVirtualIps,
    ...(labels.some(([key]) => /^caddy.*\.(?:health_|fail_duration)/.test(key)) && { hasHealthCheck: true }),
    ...(misspelled !== undefined && { mistake: 'invalid template', unknownLabel: misspelled }),
  };
}

function routersOf(service: string, key: string, value: string, labels: Labels): readonly Router[] {
  const pool = `${service}/${key}`;
  const isByName = !/\{\{-?\s*upstreams\b/.test(value);
  const host = value.replace(/^[/@]\S*\s+/, '').replace(/^\w+:\/\/|:\d+$/g, '');
  const namesItself = /^\{\{\s*\.Spec\.Name\s*\}\}$/.test(host) || host === service;
  const [label = ''] = key.split('.');
  const parent = key.slice(0, key.lastIndexOf('.'));
  // The matcher of the directive, or of the `handle` or `route` around it.
  const matcher = /^[/@]\S*/.exec(value)?.[0] ?? ((parent !== label && lookupLabel(labels, parent)) || '/*');
  const parts = matcherParts(matcher, label, labels);
  const paths = (parts.get('path') ?? '/*').split(/\s+/).map((each) => /^(\/[^*]*)?(\*?)$/.exec(each));
  const unread = [
    (paths.includes(null) ||
      parts.size === 0 ||
      [...parts.keys()].some((each) => !/^(?:host|path)$/.test(each))) &&
      'its matcher',
    isByName && !namesItself && 'its backend',
    labels.some(([each]) => each.startsWith(`${key}.`) && /lb_try|lb_retries/.test(each)) && 'its retry',
  ].find(Boolean);
  const sites = (parts.get('host') ?? lookupLabel(labels, label) ?? '')
    .split(/[,\s]+/)
    .flatMap((each) => siteOf(each) ?? []);
  const places = sites.flatMap((site) =>
    paths.map((found) => ({ ...site, path: found?.[1] ?? '/', isPrefix: found?.[2] !== '' })),
  );
  return places.map(({ host, port, isTls, path, isPrefix }, i) => ({
    name: `${pool}/${host}:${port}/${i}`,
    label,
    matches: [{ host, path, isPrefix }],
    // Caddy redirects HTTP to HTTPS.
    entryPoints: [
      { name: 'site', port, isTls, isDefault: true },
      ...(isTls ? [{ name: 'http', port: 80, isTls: false, isDefault: true, redirectsTo: 'site' }] : []),
    ],
    priority: (host.startsWith(anyHost) ? 0 : namedHostPriority) + path.length,
    pool,
    middlewares: middlewaresIn(service, labels, label),
    ...(isByName && { isByName: true }),
    ...(unread && { unread }),
  }));
}

/** The conditions of a path or of a named matcher, such as `path` and `host`. Empty if no label defines the name. */
function matcherParts(matcher: string, site: string, labels: Labels): ReadonlyMap<string, string> {
  if (!matcher.startsWith('@')) return new Map([['path', matcher]]);
  const name = `${site}.${matcher}`;
  return new Map(
    labels.flatMap(([key, value]): [string, string][] => {
      if (key.startsWith(`${name}.`)) return [[key.slice(name.length + 1), value]];
      const [part = '', rest = ''] = value.split(/\s+(.*)/s);
      return key === name && value !== '' ? [[part, rest]] : [];
    }),
  );
}

/** Added to the priority of a site with a host name, so that it outranks a wildcard site with a path of any length. */
const namedHostPriority = 10_000;

/** Parses a site address. A site with a host name has HTTPS, unless its scheme or port says otherwise. */
export function siteOf(text: string): WebAddress | undefined {
  if (isWebAddress(text)) return parseWebAddress(text);
  if (text.startsWith(':')) return parseWebAddress(`http://${anyHost}${text}`);
  return parseWebAddress(`${text.endsWith(':80') ? 'http' : 'https'}://${text}`);
}
