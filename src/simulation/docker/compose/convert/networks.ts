// Converts a stack's networks to create requests.

import type { Ipam, NetworkCreateRequest } from '../../../engine/api.ts';
import { sortedMap } from '../../maps.ts';
import { compareText } from '../../output/format.ts';
import type { Config } from '../config.ts';
import { booleanAt, mappingAt, mappingsAt, pairsAt, stringAt } from '../read.ts';
import type { Mapping } from '../value.ts';
import { isExternal, scopedName, stackLabels } from './namespace.ts';

/** The network of services that name none. */
export const defaultNetwork = 'default';
const defaultDriver = 'overlay';

export interface StackNetworks {
  /** The networks to create, sorted by name. */
  readonly toCreate: readonly NetworkCreateRequest[];
  /** The names of the networks that must already exist, sorted. */
  readonly external: readonly string[];
}

/**
 * Converts the networks that services use and skips the rest. A network that is used but not declared gets
 * default settings.
 */
export function convertNetworks(stack: string, config: Config): StackNetworks {
  const used = new Set([...config.services.values()].flatMap(networksOf));
  const own: NetworkCreateRequest[] = [];
  const external: string[] = [];
  for (const key of used) {
    const network: Mapping = config.networks.get(key) ?? new Map();
    if (isExternal(network)) external.push(stringAt(network, 'name'));
    else own.push(convertNetwork(stack, key, network));
  }
  return {
    toCreate: own.sort((a, b) => compareText(a.Name, b.Name)),
    external: external.sort(compareText),
  };
}

function networksOf(service: Mapping): readonly string[] {
  const networks = mappingAt(service, 'networks');
  return networks === undefined || networks.size === 0 ? [defaultNetwork] : [...networks.keys()];
}

function convertNetwork(stack: string, key: string, network: Mapping): NetworkCreateRequest {
  const options = pairsAt(network, 'driver_opts');
  return {
    Driver: stringAt(network, 'driver') || defaultDriver,
    Scope: '',
    IPAM: convertIpam(mappingAt(network, 'ipam') ?? new Map()),
    Internal: booleanAt(network, 'internal'),
    Attachable: booleanAt(network, 'attachable'),
    Ingress: false,
    ConfigOnly: false,
    ConfigFrom: null,
    Options: options.length === 0 ? null : sortedMap(options),
    Labels: stackLabels(stack, pairsAt(network, 'labels')),
    Name: scopedName(stack, key, network),
  };
}

function convertIpam(ipam: Mapping): Ipam | null {
  const driver = stringAt(ipam, 'driver');
  const pools = mappingsAt(ipam, 'config').map((pool) => ({ Subnet: stringAt(pool, 'subnet') || undefined }));
  if (driver === '' && pools.length === 0) return null;
  return { Driver: driver, Options: null, Config: pools.length === 0 ? null : pools };
}
