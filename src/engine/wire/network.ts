// Converts swarm networks: to the `/networks` type, to the type embedded in tasks, and from create requests.

import { networkSpec } from '../../model/defaults.ts';
import type { Network } from '../../model/objects.ts';
import type { NetworkSpec } from '../../model/spec.ts';
import { network as networkType } from '../api/network.ts';
import type * as api from '../api.ts';
import { formatInstant } from '../time.ts';
import type { View } from '../view.ts';
import { fromMap, fromOptionalMap, toMap, toMapOrNull, toMeta } from './common.ts';

const vxlanOption = 'com.docker.network.driver.overlay.vxlanid_list';

export function driverOf({ driver }: NetworkSpec): string {
  return driver === '' ? 'overlay' : driver;
}

/** Drivers that need no allocation by the managers. */
const nodeLocalDrivers: readonly string[] = ['bridge', 'host', 'ipvlan', 'macvlan'];

/** The requested driver options, plus the VXLAN ID once the network is allocated. */
function driverOptions({ spec, ipam }: Network): api.StringMap {
  const vxlan = ipam === undefined ? [] : [[vxlanOption, String(ipam.vxlanId)] as const];
  return toMap(fromMap(Object.fromEntries([...(spec.options ?? []), ...vxlan])));
}

export function toNetwork(network: Network, view: View): api.Network {
  const { id, meta, spec, ipam } = network;
  const [wanted] = spec.subnets;
  const driver = driverOf(spec);
  const config = ipam && {
    Subnet: ipam.subnet,
    IPRange: wanted?.range,
    Gateway: ipam.gateway,
  };
  return {
    ...networkType.zero(),
    Name: spec.name,
    Id: id,
    Created: formatInstant(view.calendar.dateOf(meta.createdAt)),
    Scope: 'swarm',
    // An unallocated network has no driver (moby: daemon/cluster/convert/network.go).
    Driver: ipam === undefined && !nodeLocalDrivers.includes(driver) ? '' : driver,
    EnableIPv4: true,
    EnableIPv6: spec.ipv6 ?? false,
    IPAM: {
      Driver: spec.ipam?.name || 'default',
      Options: toMapOrNull(spec.ipam?.options),
      Config: config === undefined ? null : [config],
    },
    Internal: spec.internal,
    Attachable: spec.attachable,
    Ingress: spec.ingress,
    Options: driverOptions(network),
    Labels: toMapOrNull(spec.labels),
  };
}

export function toSwarmNetwork(network: Network, view: View): api.SwarmNetwork {
  const { spec, ipam } = network;
  const options: api.IpamOptions = { Driver: { Name: spec.ipam?.name } };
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
        ...options,
        Configs: spec.subnets.map(({ subnet, gateway, range }) => ({
          Subnet: subnet,
          Range: range,
          Gateway: gateway,
        })),
      },
      Scope: 'swarm',
    },
    DriverState: { Name: driverOf(spec), Options: driverOptions(network) },
    IPAMOptions: {
      Driver: { Name: 'default' },
      Configs: ipam && [{ Subnet: ipam.subnet, Range: spec.subnets[0]?.range, Gateway: ipam.gateway }],
    },
  };
}

export function fromNetworkRequest(request: api.NetworkCreateRequest): NetworkSpec {
  const { IPAM } = request;
  const options = fromOptionalMap(request.Options ?? undefined);
  const ipamOptions = fromMap(IPAM?.Options);
  const named = IPAM !== null && IPAM.Driver !== '' && IPAM.Driver !== 'default';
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
    ...((named || ipamOptions.length > 0) && { ipam: { name: IPAM?.Driver ?? '', options: ipamOptions } }),
  });
}
