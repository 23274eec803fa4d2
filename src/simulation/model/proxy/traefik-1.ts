// Parses the options and labels of Traefik 1.7 (traefik v1.7: configuration/, provider/docker, provider/label).

import { second } from '../duration.ts';
import type { Labels } from '../spec.ts';
import {
  flagsIn,
  hasSection,
  intervalIn,
  isBoolean,
  isTrue,
  listIn,
  type Options,
  sectionsOf,
} from './options.ts';
import { apiHostOf, optionsIn } from './traefik.ts';
import { middlewareOf } from './traefik-middlewares.ts';
import { hostsInRule, newerRule, parseRule } from './traefik-rule.ts';
import type { Correction, EntryPoint, Exposure, Pool, ProxyInput, ProxySettings, Router } from './types.ts';

export const virtualIpLabel = 'traefik.backend.loadbalancer.swarm';
const tagsLabel = 'traefik.tags';

/**
 * Reads the settings of Traefik 1. Flags override its file. It reads no environment variables, and ignores a space
 * before a flag.
 */
export function traefik1Settings({ argv, settings = [] }: ProxyInput): ProxySettings {
  const words = argv.map((word) => word.trim());
  const options = new Map([...optionsIn(settings), ...flagsIn(words)]);
  const constraints = ['constraints', 'docker.constraints'].flatMap((key) => listIn(options.get(key)));
  const [, tag] = /^tag==([\w.-]+)$/.exec(constraints.join()) ?? [];
  const apiHost = apiHostOf(options.get('docker.endpoint'));
  const domain = options.get('docker.domain');
  const switches = ['docker', 'docker.swarmmode', 'docker.exposedbydefault'].map((key) => options.get(key));
  const unread = [
    options.size === 0 && 'its settings are in a file',
    switches.some((value) => value !== undefined && !isBoolean(value)) &&
      'the value of one of its options is not known',
    !hasSection(options, 'docker') && 'its options do not turn on a provider for Docker',
  ].find(Boolean);
  const doubt = [
    options.has('unread') && 'a line of its settings is not understood',
    constraints.length > 0 && tag === undefined && 'its constraints are not read',
    !isTrue(options.get('docker.watch'), true) && 'it does not watch the swarm',
    ['consul', 'etcd', 'zookeeper'].some((store) => hasSection(options, store)) &&
      'it takes further settings from a key-value store',
    [...options.keys(), ...words].some((each) => /auth\.forward/i.test(each)) &&
      'the server that its entry point asks is not simulated',
  ].find(Boolean);
  return {
    interval: intervalIn(options.get('docker.swarmmoderefreshseconds'), 15 * second),
    entryPoints: entryPointsOf(words, options),
    exposesByDefault: isTrue(options.get('docker.exposedbydefault'), true),
    networks: listIn(options.get('docker.network')),
    usesVirtualIps: false,
    ...(!unread &&
      !isTrue(options.get('docker.swarmmode')) && { hasContainerProvider: true, ignoresServices: true }),
    ...(tag !== undefined && { constraint: [tagsLabel, tag] }),
    ...(apiHost !== undefined && { apiHost }),
    ...(domain && { domain }),
    ...(unread && { unread }),
    ...(doubt && { doubt }),
  };
}

function entryPointsOf(words: readonly string[], options: Options): readonly EntryPoint[] {
  const inFlags = words.flatMap(entryPointInFlag).map((own) => [own.get('name') ?? '', own] as const);
  const sections = inFlags.length > 0 ? inFlags : [...sectionsOf(options, 'entrypoints.')];
  if (sections.length === 0) return [{ name: 'http', port: 80, isTls: false, isDefault: true }];
  const defaults = listIn(options.get('defaultentrypoints')?.toLowerCase() ?? 'http');
  return sections.flatMap(([name, own]) => {
    const [, port] = /:(\d+)$/.exec(own.get('address') ?? '') ?? [];
    const redirectsTo = own.get('redirect.entrypoint')?.toLowerCase();
    if (port === undefined) return [];
    return {
      name,
      port: Number(port),
      isTls: [...own.keys()].some((key) => /^tls\b/.test(key)),
      isDefault: defaults.includes(name),
      ...(redirectsTo !== undefined && { redirectsTo }),
    };
  });
}

/** Parses a flag such as `--entrypoints=Name:https Address::443 TLS`. The value may be a word of its own. */
function entryPointInFlag(word: string): readonly Options[] {
  const text = word.toLowerCase().replace(/^--entrypoints[= ]['"]?|['"]$/g, '');
  if (!/(?:^| )name:/.test(text)) return [];
  const fields = text.split(/\s+/).map((field) => field.split(/:(.*)/s));
  return [new Map(fields.map(([key = '', value = '']) => [key, value]))];
}

/**
 * The labels of each frontend, without their prefix. A named segment, as in `traefik.SEGMENT.port`, inherits the labels
 * that name no segment.
 */
function segmentsOf(labels: Labels): ReadonlyMap<string, Options> {
  const common = new Map<string, string>();
  const named = new Map<string, Map<string, string>>();
  for (const [key, value] of labels) {
    const [, segment, property = ''] = segmentLabel.exec(key) ?? [];
    if (segment !== undefined) named.set(segment, (named.get(segment) ?? new Map()).set(property, value));
    else if (key.startsWith('traefik.')) common.set(key.slice('traefik.'.length), value);
  }
  if (named.size === 0) return new Map([['', common]]);
  return new Map([...named].map(([segment, own]) => [segment, new Map([...common, ...own])]));
}

/** Matches a segment's label. Excludes the labels of later versions, which would become segments without a rule. */
const segmentLabel =
  /^traefik\.(?!(?:frontend|backend|http|tcp|udp)\..*\.|frontend\.|backend\.)(.+?)\.(port|weight|protocol|backend|frontend\..+)$/;

/** Parses a service's labels into routes. Returns undefined if they ask for no route. */
export function traefik1Exposure(
  settings: ProxySettings,
  service: string,
  labels: Labels,
): Exposure | undefined {
  const all = new Map(labels);
  const [, tag] = settings.constraint ?? [];
  // A value that is no boolean counts as absent (label.GetBoolValue).
  const enable = all.get('traefik.enable') ?? '';
  const isEnabled = isBoolean(enable) ? isTrue(enable) : settings.exposesByDefault;
  if (!isEnabled) return undefined;
  if (tag !== undefined && !listIn(all.get(tagsLabel)).includes(tag)) return undefined;
  const frontends = [...segmentsOf(labels)].flatMap(([segment, own]) => {
    const rule = own.get('frontend.rule') || defaultRule(service, own, settings);
    const backend = own.get('backend');
    const name = `${service}/${segment}`;
    return rule === undefined ? [] : { name, own, rule, pool: segment === '' && backend ? backend : name };
  });
  if (frontends.length === 0) return undefined;
  return {
    routers: frontends.map((frontend) => routerOf(frontend, settings)),
    pools: frontends.map(poolOf),
    middlewares: frontends.flatMap(({ name, own }) => {
      const address = own.get(authKey);
      return (address && middlewareOf(name, new Map([['forwardauth.address', address]]), String)) || [];
    }),
    networks: all.get('traefik.docker.network')
      ? listIn(all.get('traefik.docker.network'))
      : settings.networks,
    usesVirtualIp: isTrue(all.get(virtualIpLabel)),
    ...(frontends.every(({ own }) => !own.has('port')) && { mistake: 'no port' }),
    ...(settings.ignoresServices && { mistake: 'no provider' }),
  };
}

const authKey = 'frontend.auth.forward.address';

interface Frontend {
  readonly name: string;
  readonly own: Options;
  readonly rule: string;
  readonly pool: string;
}

/** The rule for a frontend that has none. Undefined without a domain, or if no port label asks for a route. */
function defaultRule(service: string, own: Options, settings: ProxySettings): string | undefined {
  const domain = own.get('domain') || settings.domain;
  return domain && own.has('port') ? `Host:${service.replaceAll('_', '-')}.${domain}` : undefined;
}

function routerOf({ name, own, rule, pool }: Frontend, { entryPoints }: ProxySettings): Router {
  const matches = parseRule(newerRule(rule));
  const hosts = matches ?? hostsInRule(newerRule(rule));
  const named = listIn(own.get('frontend.entryPoints')?.toLowerCase());
  const standIn = { host: name.replace(/[^a-z\d]+/gi, '-').replace(/-$/, ''), path: '/', isPrefix: true };
  return {
    name,
    label: 'traefik.frontend.rule',
    matches: hosts.length > 0 ? hosts : [standIn],
    entryPoints: entryPoints.filter((each) =>
      named.length === 0 ? each.isDefault : named.includes(each.name),
    ),
    priority:
      matches === undefined ? 0 : Number.parseInt(own.get('frontend.priority') ?? '', 10) || rule.length,
    pool,
    ...(own.get(authKey) && { middlewares: [name] }),
    ...(matches === undefined && { unread: 'its rule' }),
  };
}

function poolOf({ own, pool: name }: Frontend): Pool {
  const port = Number.parseInt(own.get('port') ?? '', 10) || 80;
  if (!own.get('backend.healthcheck.path')) return { name, port };
  const interval = intervalIn(own.get('backend.healthcheck.interval'), 30 * second);
  return { name, port, check: { interval, timeout: 5 * second } };
}

/** The labels that a service with a rule lacks. */
export function traefik1Corrections(
  { exposesByDefault, constraint }: ProxySettings,
  labels: Labels,
): readonly Correction[] {
  const all = new Map(labels);
  const corrections: Correction[] = [];
  if (frontendRules(labels).length === 0) return corrections;
  if (!exposesByDefault && !all.has('traefik.enable'))
    corrections.push({ key: 'traefik.enable', value: 'true', reason: 'not enabled' });
  if (constraint !== undefined && !all.has(tagsLabel))
    corrections.push({ key: tagsLabel, value: constraint[1], reason: 'constraint' });
  return corrections;
}

export function frontendRules(labels: Labels): Labels {
  return labels.filter(([key]) => /^traefik\.(?:.+\.)?frontend\.rule$/.test(key));
}
