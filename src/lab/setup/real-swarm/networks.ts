// Imports the networks of a real swarm. Services refer to networks only by ID, so the name and subnet of a
// network that is missing from the file are inferred from the services that use it.

import type * as api from '../../../simulation/engine/api.ts';
import { formatSubnet, parseSubnet } from '../../../simulation/model/networking/ip.ts';
import type { ApiObject } from '../cluster.ts';

const stackLabel = 'com.docker.stack.namespace';
/** The prefix of the simulated ingress subnet, which does not depend on the real one. */
const ingressSubnet = '10.0.0.';

export interface RealNetworks {
  /** By ID. */
  readonly names: ReadonlyMap<string, string>;
  /** The bodies of the requests that create the networks. */
  readonly requests: readonly ApiObject[];
  /** The names that were inferred. */
  readonly guessed: readonly string[];
}

export function networksOf(saved: readonly api.Network[], services: readonly api.Service[]): RealNetworks {
  const own = saved.filter(
    ({ Scope, Ingress, Driver }) => Scope === 'swarm' && !Ingress && Driver === 'overlay',
  );
  const names = new Map(own.map(({ Id, Name }) => [Id, Name]));
  const requests = own.map(requestOf);
  const guessed: string[] = [];
  for (const service of services) {
    for (const { Target: id = '' } of attachmentsOf(service)) {
      if (names.has(id)) continue;
      if (!isOverlay(service, id)) {
        names.set(id, 'host');
        continue;
      }
      const name = freeName(service, new Set(names.values()));
      names.set(id, name);
      guessed.push(name);
      const subnet = subnetOf(service, id);
      const ipam = {
        Driver: 'default',
        Options: null,
        Config: subnet === undefined ? [] : [{ Subnet: subnet }],
      };
      requests.push({ Name: name, Driver: 'overlay', Attachable: true, IPAM: ipam });
    }
  }
  return { names, requests, guessed };
}

function attachmentsOf({ Spec }: api.Service): readonly api.NetworkAttachmentConfig[] {
  return Spec.TaskTemplate.Networks ?? Spec.Networks ?? [];
}

function requestOf({
  Name,
  Driver,
  Attachable,
  Internal,
  EnableIPv6,
  IPAM,
  Options,
  Labels,
}: api.Network): ApiObject {
  const options = Object.entries(Options ?? {}).filter(([key]) => !key.endsWith('vxlanid_list'));
  const config = (IPAM.Config ?? []).filter(({ Subnet = '' }) => !isTaken(Subnet));
  return {
    Name,
    Driver,
    ...(Attachable && { Attachable }),
    ...(Internal && { Internal }),
    ...(EnableIPv6 && { EnableIPv6 }),
    IPAM: { Driver: IPAM.Driver, Options: IPAM.Options, Config: config },
    ...(options.length > 0 && { Options: Object.fromEntries(options) }),
    ...(Labels !== null && Object.keys(Labels).length > 0 && { Labels }),
  };
}

function isTaken(subnet: string): boolean {
  return subnet.startsWith(ingressSubnet);
}

/** A service has a virtual IP on each overlay network, except in dnsrr mode. It has none on `host`. */
function isOverlay({ Spec, Endpoint }: api.Service, id: string): boolean {
  if (Spec.EndpointSpec?.Mode === 'dnsrr') return true;
  return (Endpoint.VirtualIPs ?? []).some(({ NetworkID, Addr = '' }) => NetworkID === id && Addr !== '');
}

function subnetOf({ Endpoint }: api.Service, id: string): string | undefined {
  const address = (Endpoint.VirtualIPs ?? []).find(({ NetworkID }) => NetworkID === id)?.Addr;
  const subnet = address === undefined ? undefined : parseSubnet(address);
  const text = subnet && formatSubnet(subnet);
  return text === undefined || isTaken(text) ? undefined : text;
}

function freeName({ Spec }: api.Service, taken: ReadonlySet<string>): string {
  const stack = Spec.Labels?.[stackLabel];
  const first = stack === undefined ? 'network1' : `${stack}_default`;
  if (!taken.has(first)) return first;
  for (let i = 2; ; i++) {
    const name = stack === undefined ? `network${i}` : `${stack}_network${i}`;
    if (!taken.has(name)) return name;
  }
}
