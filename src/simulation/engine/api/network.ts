// The types of the `/networks` routes: Go's network.Inspect and network.CreateRequest.

import {
  bool,
  embedded,
  instant,
  int,
  labels,
  map,
  named,
  optional,
  pointer,
  slice,
  struct,
  type TypeOf,
  text,
  uint64,
} from './schema.ts';

const ipamConfig = struct('network.IPAMConfig', {
  Subnet: optional(text),
  IPRange: optional(text),
  Gateway: optional(text),
  AuxiliaryAddresses: optional(labels, 'AuxAddress'),
});
export type IpamConfig = TypeOf<typeof ipamConfig>;

const ipam = struct('network.IPAM', { Driver: text, Options: labels, Config: slice(ipamConfig) });
export type Ipam = TypeOf<typeof ipam>;

const configReference = struct('network.ConfigReference', { Network: text });

const createOptions = struct('network.CreateOptions', {
  Driver: text,
  Scope: text,
  EnableIPv4: optional(pointer(bool)),
  EnableIPv6: optional(pointer(bool)),
  IPAM: pointer(ipam),
  Internal: bool,
  Attachable: bool,
  Ingress: bool,
  ConfigOnly: bool,
  ConfigFrom: pointer(configReference),
  Options: labels,
  Labels: labels,
});

export const networkCreateRequest = struct('network.CreateRequest', {
  CreateOptions: embedded(createOptions),
  Name: text,
});
export type NetworkCreateRequest = TypeOf<typeof networkCreateRequest>;

export interface NetworkCreateResponse {
  readonly Id: string;
  readonly Warning: string;
}

const endpointResource = struct('network.EndpointResource', {
  Name: text,
  EndpointID: text,
  MacAddress: text,
  IPv4Address: text,
  IPv6Address: text,
});
export type EndpointResource = TypeOf<typeof endpointResource>;

/** Only returned with `verbose`. */
const serviceInfo = struct('network.ServiceInfo', {
  VIP: text,
  Ports: slice(text),
  LocalLBIndex: int,
  Tasks: slice(struct('network.Task', { Name: text, EndpointID: text, EndpointIP: text, Info: labels })),
});
export type NetworkServiceInfo = TypeOf<typeof serviceInfo>;

const subnetStatus = struct('network.SubnetStatus', { IPsInUse: uint64, DynamicIPsAvailable: uint64 });
const status = struct('network.Status', {
  IPAM: struct('network.IPAMStatus', { Subnets: optional(map(subnetStatus)) }),
});

export const network = struct('network.Inspect', {
  Name: text,
  Id: named('ID', text),
  Created: instant,
  Scope: text,
  Driver: text,
  EnableIPv4: bool,
  EnableIPv6: bool,
  IPAM: ipam,
  Internal: bool,
  Attachable: bool,
  Ingress: bool,
  ConfigFrom: configReference,
  ConfigOnly: bool,
  Containers: map(endpointResource),
  Options: labels,
  Labels: labels,
  Peers: optional(slice(struct('network.PeerInfo', { Name: text, IP: text }))),
  Services: optional(map(serviceInfo)),
  Status: optional(pointer(status)),
});
export type Network = TypeOf<typeof network>;
