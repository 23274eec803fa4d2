// Parses the options of Traefik 2 and 3 (traefik: pkg/provider/docker, pkg/provider/configuration.go).

import { second } from '../duration.ts';
import {
  flagsIn,
  hasSection,
  intervalIn,
  isBoolean,
  isTrue,
  listIn,
  type Options,
  sectionsOf,
  variablesIn,
} from './options.ts';
import { middlewareOf } from './traefik-middlewares.ts';
import type { EntryPoint, ProxyInput, ProxySettings } from './types.ts';

export interface TraefikVersion {
  readonly major: 2 | 3;
  /** The middle parts of `traefik.*.network` and `traefik.*.lbswarm` that this version reads. */
  readonly prefixes: readonly string[];
}

/** Marks `ProxyInput.settings` as read from Traefik's main file, even if that file says nothing about routes. */
export const mainFileMark = 'source=file';

/** Traefik's options. It reads only one source: its main file, or else flags, or else environment variables. */
export function traefikOptions({ argv, env, settings = [] }: ProxyInput): Options {
  if (settings.includes(mainFileMark)) return optionsIn(settings);
  const flags = flagsIn(argv);
  return flags.size > 0 ? flags : variablesIn(env, 'TRAEFIK_', '.');
}

export function optionsIn(settings: readonly string[]): Options {
  return new Map(
    settings.map((setting) => {
      const [key = '', value = 'true'] = setting.split(/=(.*)/s);
      return [key, value];
    }),
  );
}

export function traefikSettings({ major }: TraefikVersion, input: ProxyInput): ProxySettings {
  const options = traefikOptions(input);
  const providers = sectionsOf(options, 'providers.');
  const [docker, swarm] = ['docker', 'swarm'].map((name) =>
    isTrue(providers.get(name)?.get(''), true) ? providers.get(name) : undefined,
  );
  const inSwarmMode = isTrue(docker?.get('swarmmode')) ? docker : undefined;
  // Traefik does not start if Swarm is enabled with the option of the other major version.
  const [own, foreign] = major === 3 ? [swarm, inSwarmMode] : [inSwarmMode, swarm];
  const forServices = foreign === undefined ? own : undefined;
  const provider = forServices ?? docker ?? swarm;
  const constraints = provider?.get('constraints') ?? '';
  const [, key, value = ''] = /^Label\([`"]([^`"]*)[`"], *[`"]([^`"]*)[`"]\)$/.exec(constraints) ?? [];
  const apiHost = apiHostOf(provider?.get('endpoint'));
  const isForVersion1 = provider === undefined && hasSection(options, 'docker');
  const unread = [
    (options.size === 0 || options.has('configfile')) && 'its settings are in a file',
    [...options].some(isUnreadable) && 'the value of one of its options is not known',
    provider === undefined && !isForVersion1 && 'its options do not turn on a provider for Docker',
  ].find(Boolean);
  const doubt = [
    options.has('unread') && 'a line of its settings is not understood',
    constraints !== '' && key === undefined && 'its constraints are not read',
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
    ...((provider !== undefined || isForVersion1) && forServices === undefined && { ignoresServices: true }),
    ...(major === 3 && { ruleSyntax: options.get('core.defaultrulesyntax') ?? 'v3' }),
    ...(key !== undefined && { constraint: [key, value] }),
    ...(apiHost !== undefined && { apiHost }),
    ...(unread && { unread }),
    ...(doubt && { doubt }),
    ...(provider?.has('defaultrule') && { hasDefaultRule: true }),
    ...(!unread && { unreadProviders: [...providers.keys()].filter((name) => name !== providerOf(major)) }),
    ...(providers.has('file') && fileDefinitions(major, optionsIn(input.settings ?? []))),
  };
}

export function apiHostOf(endpoint = ''): string | undefined {
  return /^(?:tcp|https?|ssh):\/\/([^:/]+)/.exec(endpoint)?.[1];
}

function providerOf(major: TraefikVersion['major']): string {
  return major === 2 ? 'docker' : 'swarm';
}

/** Removes the Swarm provider's suffix from a reference, because definitions from labels are stored without it. */
export function withoutProvider(major: TraefikVersion['major'], reference: string): string {
  const suffix = `@${providerOf(major)}`;
  return reference.endsWith(suffix) ? reference.slice(0, -suffix.length) : reference;
}

function fileDefinitions(
  major: TraefikVersion['major'],
  options: Options,
): Pick<ProxySettings, 'middlewares' | 'fileObjects'> {
  const qualified = (name: string): string =>
    name.includes('@') ? withoutProvider(major, name) : `${name}@file`;
  return {
    middlewares: [...sectionsOf(options, 'http.middlewares.')].flatMap(
      ([name, own]) => middlewareOf(qualified(name), own, qualified) ?? [],
    ),
    fileObjects: ['tls.options.', 'http.serverstransports.'].flatMap((prefix) =>
      [...sectionsOf(options, prefix).keys()].map(qualified),
    ),
  };
}

/** Whether an option's value is so invalid that Traefik would not start. It is taken for a variable's placeholder. */
function isUnreadable([name, value]: readonly [string, string]): boolean {
  if (/^entrypoints\.[^.]*\.address$/.test(name)) return !/:\d/.test(value);
  const isSwitch = /^providers\.(?:docker|swarm)(?:\.(?:swarmmode|exposedbydefault))?$/.test(name);
  return isSwitch && !isBoolean(value);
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
      ...(own.has('http.middlewares') && { middlewares: listIn(own.get('http.middlewares')) }),
    };
  });
}

/** Whether each matcher in the rule of a router must have one value. A settings file may allow the old syntax. */
export function rejectsLists({ ruleSyntax, unread }: ProxySettings, router: Options): boolean {
  return (
    ruleSyntax !== undefined && unread === undefined && (router.get('rulesyntax') ?? ruleSyntax) !== 'v2'
  );
}
