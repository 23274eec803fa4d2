// Converts swarm networks: to the `/networks` type, to the type embedded in tasks, and from create requests.

import { networkSpec } from '../../model/defaults.ts';
import { lookupLabel } from '../../model/labels.ts';
import {
  driverOf,
  isNodeLocal,
  serialOption,
  subnetsOf,
  vxlanOption,
} from '../../model/networking/network.ts';
import type { Network } from '../../model/objects.ts';
import type { Labels, NetworkSpec } from '../../model/spec.ts';
import { type Ipam, network as networkType } from '../api/network.ts';
import type * as api from '../api.ts';
import { formatInstant } from '../encoding/time.ts';
import type { View } from '../view.ts';
import { fromMap, fromOptionalMap, toMap, toMapOrNull, toMeta } from './common.ts';

/** The driver name and options that the allocator has stored. A node-local network has no options (R-A10). */
function driverState(network: Network): { readonly Name: string; readonly Options: api.StringMap | null } {
  const { spec, ipam } = network;
  if (ipam === undefined) return { Name: isNodeLocal(spec) ? spec.driver : '', Options: null };
  const vxlanIds = subnetsOf(network).map(({ vxlanId }) => vxlanId);
  return { Name: driverOf(spec), Options: withOption(spec.options, vxlanOption, vxlanIds.join()) };
}

function withOption(options: Labels | undefined, key: string, value: string): api.StringMap {
  return toMap(fromMap({ ...toMap(options), [key]: value }));
}

/** The IPAM state that the allocator has stored. It adds `serialOption` only if the spec has IPAM options. */
function ipamState(network: Network): Ipam {
  const { spec, ipam } = network;
  if (ipam === undefined) return { Driver: '', Options: null, Config: isNodeLocal(spec) ? [] : null };
  const { name = '', options = [] } = spec.ipam ?? {};
  return {
    Driver: name || 'default',
    Options:
      options.length === 0
        ? null
        : withOption(options, serialOption, lookupLabel(options, serialOption) ?? 'true'),
    Config: subnetsOf(network).map(({ subnet, gateway }, index) => ({
      Subnet: subnet,
      IPRange: spec.subnets[index]?.range,
      Gateway: gateway,
    })),
  };
}

export function toNetwork(network: Network, view: View): api.Network {
  const { id, meta, spec } = network;
  const { Name: Driver, Options } = driverState(network);
  return {
    ...networkType.zero(),
    Name: spec.name,
    Id: id,
    Created: formatInstant(view.calendar.dateOf(meta.createdAt)),
    Scope: 'swarm',
    Driver,
    EnableIPv4: true,
    EnableIPv6: spec.ipv6 ?? false,
    IPAM: ipamState(network),
    Internal: spec.internal,
    Attachable: spec.attachable,
    Ingress: spec.ingress,
    ConfigFrom: { Network: spec.configFrom ?? '' },
    Options,
    Labels: toMapOrNull(spec.labels),
  };
}

export function toSwarmNetwork(network: Network, view: View): api.SwarmNetwork {
  const { spec } = network;
  const { Driver, Options, Config } = ipamState(network);
  const driver = driverState(network);
  return {
    ...toMeta(network, view),
    Spec: {
      Name: spec.name,
      Labels: toMap(spec.labels),
      DriverConfiguration: { Name: driverOf(spec), Options: toMap(spec.options) },
      IPv6Enabled: spec.ipv6,
      Internal: spec.internal,
      Attachable: spec.attachable,
      Ingress: spec.ingress,
      IPAMOptions: {
        Driver: { Name: spec.ipam?.name, Options: toMap(spec.ipam?.options) },
        Configs: spec.subnets.map(({ subnet, gateway, range }) => ({
          Subnet: subnet,
          Range: range,
          Gateway: gateway,
        })),
      },
      ConfigFrom: spec.configFrom === undefined ? undefined : { Network: spec.configFrom },
      Scope: 'swarm',
    },
    DriverState: { Name: driver.Name, Options: driver.Options ?? undefined },
    IPAMOptions: {
      Driver: { Name: Driver, Options: Options ?? undefined },
      Configs: Config?.map(({ Subnet, IPRange, Gateway }) => ({ Subnet, Range: IPRange, Gateway })),
    },
  };
}

export function fromNetworkRequest(request: api.NetworkCreateRequest): NetworkSpec {
  const { IPAM } = request;
  const options = fromOptionalMap(request.Options ?? undefined);
  return networkSpec({
    name: request.Name,
    labels: fromMap(request.Labels),
    driver: request.Driver,
    ingress: request.Ingress,
    attachable: request.Attachable,
    internal: request.Internal,
    subnets: (IPAM?.Config ?? []).map(({ Subnet = '', Gateway = '', IPRange = '' }) => ({
      subnet: Subnet,
      gateway: Gateway,
      ...(IPRange !== '' && { range: IPRange }),
    })),
    ...(options && { options }),
    ...(request.EnableIPv6 && { ipv6: true }),
    ...(IPAM && { ipam: { name: IPAM.Driver || 'default', options: fromMap(IPAM.Options) } }),
    ...(request.ConfigFrom?.Network && { configFrom: request.ConfigFrom.Network }),
  });
}
