// `--network`, `--network-alias`, `--ip` and `--mac-address` of a container.

import { endpointSettings } from '../../engine/api/container.ts';
import type { ContainerEndpoint } from '../../engine/api.ts';
import { quote } from '../../model/encoding/quote.ts';
import { ParseFailure } from '../../model/failure.ts';
import { isMacAddress } from '../../model/networking/ip.ts';
import type { Flags } from '../command-line/flags.ts';
import { type DockerHost, omit } from '../process.ts';
import { type NetworkOption, parseNetworkOption } from '../service/attachments.ts';

export interface ContainerNetworks {
  /** The first network, or `default`. */
  readonly mode: string;
  readonly endpoints: ReadonlyMap<string, ContainerEndpoint>;
}

const unsupportedKeys: readonly string[] = ['ip6', 'link-local-ip'];

/** @throws ParseFailure with docker's message */
export function parseNetworks(flags: Flags, host: DockerHost): ContainerNetworks {
  const given = [...flags.list('network'), ...flags.list('net')];
  const options = (given.length > 0 ? given : ['default']).map(parseNetworkOption);
  const names = options.map(({ attachment }) => attachment.Target ?? '');
  const endpoints = new Map<string, ContainerEndpoint>();
  for (const [i, option] of options.entries()) {
    const name = names[i] ?? '';
    const endpoint = endpointOf(name, i === 0 ? withFlags(option, flags) : option, host);
    if (endpoints.has(name)) throw new ParseFailure(`network ${quote(name)} is specified multiple times`);
    // A single network without settings is sent as the network mode only.
    const { Aliases, DriverOpts, IPAMConfig, GwPriority, MacAddress } = endpoint;
    if (given.length !== 1 || Aliases || DriverOpts || IPAMConfig || GwPriority || MacAddress)
      endpoints.set(name, endpoint);
  }
  if (new Set(names.map(isUserDefined)).size > 1) {
    throw new ParseFailure(
      'conflicting options: cannot attach both user-defined and non-user-defined network-modes',
    );
  }
  return { mode: names[0] ?? '', endpoints };
}

const settingNames = new Map([
  ['ip', 'IPv4 address'],
  ['mac-address', 'MAC address'],
]);

/** The flags apply to the first network. */
function withFlags({ attachment, settings }: NetworkOption, flags: Flags): NetworkOption {
  const aliases = [...flags.list('network-alias'), ...flags.list('net-alias')];
  if (aliases.length > 0 && attachment.Aliases !== undefined) {
    throw new ParseFailure('conflicting options: cannot specify both --network-alias and per-network alias');
  }
  const merged = new Map(settings);
  for (const [name, what] of settingNames) {
    if (flags.text(name) === '') continue;
    if (settings.get(name))
      throw new ParseFailure(`conflicting options: cannot specify both --${name} and per-network ${what}`);
    merged.set(name, flags.text(name));
  }
  return {
    attachment: aliases.length > 0 ? { ...attachment, Aliases: aliases } : attachment,
    settings: merged,
  };
}

function endpointOf(
  name: string,
  { attachment, settings }: NetworkOption,
  host: DockerHost,
): ContainerEndpoint {
  if (name.trim() === '') throw new ParseFailure('no name set for network');
  if (attachment.Aliases !== undefined && !isUserDefined(name)) {
    throw new ParseFailure('network-scoped aliases are only supported for user-defined networks');
  }
  const unsupported = unsupportedKeys.find((key) => settings.has(key));
  if (unsupported !== undefined) {
    throw new ParseFailure(
      omit(host, `the ${unsupported} option of --network is not simulated`, 'run the command without it'),
    );
  }
  const ip = settings.get('ip');
  const mac = settings.get('mac-address') ?? '';
  if (mac !== '' && !isMacAddress(mac)) throw new ParseFailure(`${mac} is not a valid mac address`);
  return {
    ...endpointSettings.zero(),
    IPAMConfig: ip ? { IPv4Address: ip } : null,
    Aliases: attachment.Aliases ?? null,
    MacAddress: mac,
    DriverOpts: attachment.DriverOpts ?? null,
    GwPriority: Number(settings.get('gw-priority') ?? 0),
  };
}

function isUserDefined(name: string): boolean {
  return !/^(?:default$|bridge$|host$|none$|container:)/.test(name);
}
