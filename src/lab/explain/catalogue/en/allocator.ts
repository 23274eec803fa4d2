// English messages for addresses and ports.

export const allocator = {
  notAllocatedYet: (task: string) => `${task} is new: the allocator has not processed it yet.`,
  ruleAllocator: () => 'Every task passes through the allocator, even if it has no networks.',
  allocationBlocked: (task: string, shortage: string) => `${task} is new: the allocator has ${shortage}.`,
  ruleAllocatorRetry: () =>
    'The allocator retries when an address or port is released, or after five minutes.',
  noIngress: (service: string) => `no ingress network for ${service}`,
  needsIngress: (service: string) =>
    `The allocator needs an ingress network for the ports of ${service}, and has allocated none.`,
  noAddress: (networks: string) => `no address for it on ${networks}`,
  needsAddress: (task: string, networks: string) =>
    `The allocator needs an address for ${task} on ${networks}, and has none.`,
  portTaken: (port: string, service: string, holder: string) =>
    `no port ${port} for ${service}, since ${holder} has it`,
  needsPorts: (ports: string, service: string, holder: string, port: string) =>
    `The allocator needs ${ports} for ${service}, and ${holder} has ${port}.`,
  noDynamicPort: (service: string) => `no dynamic port left for ${service}`,
  needsDynamicPort: (first: number, last: number, service: string) =>
    `The allocator needs a port from ${first} to ${last} for ${service}, and all are taken.`,
  noVirtualIp: (service: string) => `no virtual IP for ${service}`,
  needsVirtualIp: (service: string, networks: string) =>
    `The allocator needs a virtual IP for ${service} on ${networks}, and has none.`,
  subnetOverlaps: (other: string) => `its subnet overlaps that of ${other}`,
  waitsForAttachment: (task: string, node: string, network: string) =>
    `${task} is preparing: ${node} waits for an address on ${network}`,
  networkFull: (network: string, subnet: string, holders: string) =>
    `The allocator has no address left on ${network} (${subnet}): ${holders} have them.`,
  noAddressLeft: (clause: string) => `${clause}, where none is left.`,
  ruleNodeAttachment: () => 'A node needs its own address on each overlay network of its tasks.',
  gateway: () => 'the gateway',
};
