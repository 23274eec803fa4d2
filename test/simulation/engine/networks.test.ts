// Creating and inspecting networks through one machine's engine.

import { expect, test } from 'vitest';
import type * as api from '../../../src/simulation/engine/api.ts';
import { EngineHarness, statusAndMessage } from './drive.ts';

function create(bench: EngineHarness, body: object, host = 'manager1') {
  return bench.send(host, 'POST', '/networks/create', body);
}

// moby v28.2.2, api/types/network/ipam.go and internal/multierror.
test.each([
  [{}, 'invalid subnet : invalid CIDR block notation'],
  [{ Subnet: 'x' }, 'invalid subnet x: invalid CIDR block notation'],
  [{ Subnet: '10.5.0.1/24' }, 'invalid subnet 10.5.0.1/24: it should be 10.5.0.0/24'],
  [{ Subnet: '10.9.0.0/24', IPRange: 'x' }, 'invalid ip-range x: invalid CIDR block notation'],
  [
    { Subnet: '10.9.0.0/24', IPRange: '10.8.0.0/28' },
    "invalid ip-range 10.8.0.0/28: parent subnet 10.9.0.0/24 doesn't contain ip-range",
  ],
  [
    { Subnet: '10.9.0.0/24', IPRange: '10.9.1.0/16' },
    '* invalid ip-range 10.9.1.0/16: CIDR block is bigger than its parent subnet 10.9.0.0/24\n' +
      '* invalid ip-range 10.9.1.0/16: it should be 10.9.0.0/16',
  ],
  [
    { Subnet: '10.9.0.0/24', IPRange: 'fd00::/64' },
    'invalid ip-range fd00::/64: parent subnet is an IPv4 block',
  ],
  [
    { Subnet: '10.9.0.0/24', Gateway: '10.8.0.1' },
    "invalid gateway 10.8.0.1: parent subnet 10.9.0.0/24 doesn't contain this address",
  ],
  [{ Subnet: '10.9.0.0/24', Gateway: 'x' }, 'invalid gateway x: invalid address'],
])('the engine validates the IPAM config: %j', (config, message) => {
  const bench = EngineHarness.assembled(1, 0);
  for (const Driver of ['overlay', 'bridge']) {
    const answer = create(bench, { Name: 'n', Driver, IPAM: { Config: [config] } });
    expect(statusAndMessage(answer)).toEqual([400, `invalid network config:\n${message}`]);
  }
});

test('host bits of an IPv6 subnet are checked if IPv6 is enabled, and printed as in Go', () => {
  const bench = EngineHarness.bare(1, 0);
  const body = { Name: 'n', IPAM: { Config: [{ Subnet: 'FD00:0:0:1::5/64' }] } };
  expect(statusAndMessage(create(bench, { ...body, EnableIPv6: true }))).toEqual([
    400,
    'invalid network config:\ninvalid subnet fd00:0:0:1::5/64: it should be fd00:0:0:1::/64',
  ]);
  expect(create(bench, body).status).toBe(201);
});

// moby v28.2.2, libnetwork/controller.go, NewNetwork, which managers run before they create a swarm network.
test.each([
  [{ Driver: 'weave' }, 404, 'plugin "weave" not found'],
  [{ Driver: 'weave', Scope: 'swarm' }, 404, 'plugin "weave" not found'],
  [{ Driver: 'overlay', Scope: 'local' }, 403, 'cannot downgrade network scope for overlay networks'],
  [{ Driver: 'bridge', Ingress: true }, 403, 'Ingress network can only be global scope network'],
  [{ Driver: 'overlay', EnableIPv4: false }, 400, 'IPv4 cannot be disabled in a Swarm scoped network'],
])('the engine rejects a network that its driver cannot create: %j', (parts, status, message) => {
  expect(statusAndMessage(create(EngineHarness.assembled(1, 0), { Name: 'n', ...parts }))).toEqual([
    status,
    message,
  ]);
});

// moby v28.2.2, libnetwork/network.go, ipamAllocateVersion, and libnetwork/ipams/defaultipam.
test('a local network gets the requested subnet unless it overlaps another', () => {
  const bench = EngineHarness.bare(1, 0);
  const plan = (name: string, ...Config: object[]) => create(bench, { Name: name, IPAM: { Config } });
  const configOf = (name: string) => bench.get<api.Network>('manager1', `/networks/${name}`).IPAM.Config;
  expect(plan('two', { Subnet: '10.50.0.0/24' }).status).toBe(201);
  expect(configOf('two')).toEqual([{ Subnet: '10.50.0.0/24' }]);
  for (const Subnet of ['10.50.0.0/24', '10.0.0.0/8', '172.17.5.0/24']) {
    expect(statusAndMessage(plan('three', { Subnet }))).toEqual([
      403,
      'invalid pool request: Pool overlaps with other one on this address space',
    ]);
  }
  expect(statusAndMessage(plan('three', { Subnet: '10.51.0.0/24', Gateway: '10.51.0.0' }))).toEqual([
    500,
    'failed to allocate gateway (10.51.0.0): Address already in use',
  ]);
  expect(statusAndMessage(plan('three', { Subnet: '10.51.0.0/24' }, { Subnet: '10.52.0.0/24' }))).toEqual([
    403,
    "bridge driver doesn't support multiple subnets",
  ]);
  // Without a requested subnet, the first free one in the daemon's pools is used.
  plan('free');
  expect(configOf('free')).toEqual([{ Subnet: '172.18.0.0/16', Gateway: '172.18.0.1' }]);
  bench.swarm.advance(1_000_000);
  bench.swarm.fault({ kind: 'crash', host: 'manager1' });
  bench.swarm.fault({ kind: 'restart', host: 'manager1' });
  expect(configOf('two')).toEqual([{ Subnet: '10.50.0.0/24', Gateway: '10.50.0.1' }]);
});

// moby v28.2.2, libnetwork/network.go, ipamAllocateVersion: the gateway first, then the auxiliary addresses.
test('a local network keeps its IP range and auxiliary addresses', () => {
  const bench = EngineHarness.bare(1, 0);
  const plan = (name: string, config: object) => create(bench, { Name: name, IPAM: { Config: [config] } });
  const config = {
    Subnet: '10.50.0.0/16',
    IPRange: '10.50.8.0/24',
    AuxiliaryAddresses: { router: '10.50.0.1', printer: '10.50.8.1' },
  };
  const configOf = (name: string) => bench.get<api.Network>('manager1', `/networks/${name}`).IPAM.Config;
  expect(plan('office', config).status).toBe(201);
  expect(configOf('office')).toEqual([config]);
  const taken = (AuxiliaryAddresses: object) =>
    statusAndMessage(plan('other', { Subnet: '10.51.0.0/16', AuxiliaryAddresses }));
  expect(taken({ a: '10.51.0.1' })).toEqual([
    500,
    'failed to allocate secondary ip address (a:10.51.0.1): Address already in use',
  ]);
  expect(taken({ a: '10.51.0.7', b: '10.51.0.7' })[0]).toBe(500);
  bench.swarm.advance(1_000_000);
  bench.swarm.fault({ kind: 'crash', host: 'manager1' });
  bench.swarm.fault({ kind: 'restart', host: 'manager1' });
  expect(configOf('office')).toEqual([{ ...config, Gateway: '10.50.8.0' }]);
});

// moby v28.2.2, libnetwork/cnmallocator/networkallocator.go, allocatePools;
// daemon/cluster/convert/network.go, BasicNetworkCreateToGRPC, which leaves auxiliary addresses out.
test('a swarm network allocates all addresses from its IP range', () => {
  const bench = EngineHarness.assembled(1, 0);
  const range = { Subnet: '10.60.0.0/24', IPRange: '10.60.0.128/29' };
  const config = { ...range, AuxiliaryAddresses: { router: '10.60.0.129' } };
  create(bench, { Name: 'shop', Driver: 'overlay', IPAM: { Config: [config] } });
  bench.send('manager1', 'POST', '/services/create', attached('shop', 'manager1'));
  bench.swarm.advance(10_000_000);
  expect(bench.get<api.Network>('manager1', '/networks/shop').IPAM.Config).toEqual([
    { ...range, Gateway: '10.60.0.128' },
  ]);
  const [service] = bench.get<readonly api.Service[]>('manager1', '/services');
  const [task] = bench.get<readonly api.Task[]>('manager1', '/tasks');
  const given = [service?.Endpoint.VirtualIPs?.[0]?.Addr, task?.NetworksAttachments?.[0]?.Addresses?.[0]];
  expect(given).toEqual(['10.60.0.129/24', '10.60.0.130/24']);
});

// moby v28.2.2, daemon/network.go, createNetwork, and libnetwork/controller.go, NewNetwork.
test('creating a swarm network requires a manager', () => {
  const bench = EngineHarness.assembled(1, 1);
  expect(statusAndMessage(create(bench, { Name: 'n', Driver: 'overlay' }, 'worker1'))).toEqual([
    403,
    'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.',
  ]);
  expect(statusAndMessage(create(bench, { Name: 'n', Scope: 'swarm' }, 'worker1'))).toEqual([
    403,
    'Cannot create a multi-host network from a worker node. Please create the network from a manager node.',
  ]);
  expect(statusAndMessage(create(EngineHarness.bare(1, 0), { Name: 'n', Scope: 'swarm' }))).toEqual([
    403,
    'cannot create a swarm scoped network when swarm is not active',
  ]);
});

// moby v28.2.2, daemon/cluster/convert/network.go, BasicNetworkFromGRPC.
test('a swarm network whose subnet cannot be allocated shows no driver', () => {
  const bench = EngineHarness.assembled(1, 0);
  create(bench, { Name: 'proxy', Driver: 'overlay', IPAM: { Config: [{ Subnet: '10.0.0.0/16' }] } });
  bench.swarm.advance(1_000_000);
  expect(bench.get<api.Network>('manager1', '/networks/proxy')).toMatchObject({
    Driver: '',
    IPAM: { Config: null },
  });
});

const attached = (target: string, node: string) => ({
  Name: 's',
  TaskTemplate: {
    ContainerSpec: { Image: 'nginx' },
    Networks: [{ Target: target }],
    Placement: { Constraints: [`node.hostname==${node}`] },
    ForceUpdate: 0,
  },
  Mode: {},
});

// moby v28.2.2, daemon/cluster/executor/container/adapter.go, createNetworks and removeNetworks, and
// libnetwork/network.go, lbSandboxName.
test('an overlay network is on a node from when a task needs it until its last container there has stopped', () => {
  const bench = EngineHarness.assembled(1, 1);
  const { swarm } = bench;
  swarm.scriptImage('nginx', { stop: { kind: 'exit', after: 5_000_000, code: 0 } });
  const names = (host: string) =>
    bench.get<readonly api.Network[]>(host, '/networks').map(({ Name }) => Name);
  const own = ['bridge', 'host', 'none', 'docker_gwbridge', 'ingress'];
  create(bench, { Name: 'shop', Driver: 'overlay' });
  swarm.advance(1_000_000);
  expect([names('manager1'), names('worker1')]).toEqual([[...own, 'shop'], own]);
  bench.send('manager1', 'POST', '/services/create', attached('shop', 'worker1'));
  swarm.advance(10_000_000);
  expect(names('worker1')).toEqual([...own, 'shop']);
  const shop = bench.get<api.Network>('worker1', '/networks/shop');
  expect(shop.Containers?.['lb-shop']).toMatchObject({
    Name: 'shop-endpoint',
    IPv4Address: expect.stringMatching(/^10\.0\.1\.\d+\/24$/),
  });
  expect(Object.keys(shop.Containers ?? {})).toHaveLength(2);
  expect(shop.Peers?.map(({ IP }) => IP)).toEqual(['192.168.99.101']);

  // The network is removed from the swarm, but a container is still stopping.
  bench.send('manager1', 'DELETE', '/services/s');
  expect(bench.send('manager1', 'DELETE', '/networks/shop').status).toBe(204);
  swarm.advance(3_000_000);
  expect([names('manager1'), names('worker1')]).toEqual([own, [...own, 'shop']]);
  swarm.advance(7_000_000);
  expect(names('worker1')).toEqual(own);
});

test('a network that still exists on a node can be neither recreated nor used there', () => {
  const bench = EngineHarness.assembled(1, 0);
  bench.swarm.scriptImage('nginx', { stop: { kind: 'exit', after: 5_000_000, code: 0 } });
  create(bench, { Name: 'shop', Driver: 'overlay' });
  bench.send('manager1', 'POST', '/services/create', attached('shop', 'manager1'));
  bench.swarm.advance(10_000_000);
  bench.send('manager1', 'DELETE', '/services/s');
  bench.send('manager1', 'DELETE', '/networks/shop');
  expect(statusAndMessage(create(bench, { Name: 'shop', Driver: 'overlay' }))).toEqual([
    409,
    'network with name shop already exists',
  ]);
  const again = bench.send('manager1', 'POST', '/services/create', attached('shop', 'manager1'));
  expect(statusAndMessage(again)[1]).toBe('network shop not found');
  bench.swarm.advance(10_000_000);
  expect(create(bench, { Name: 'shop', Driver: 'overlay' }).status).toBe(201);
});

// moby v28.2.2, daemon/cluster/executor/container/container.go, getEndpointConfig.
test('a container lists its networks by name and can be filtered by them', () => {
  const bench = EngineHarness.assembled(1, 0);
  create(bench, { Name: 'shop', Driver: 'overlay' });
  bench.send('manager1', 'POST', '/services/create', attached('shop', 'manager1'));
  bench.swarm.advance(10_000_000);
  const filters = encodeURIComponent(JSON.stringify({ network: { shop: true } }));
  const [container] = bench.get<readonly api.ContainerSummary[]>(
    'manager1',
    `/containers/json?filters=${filters}`,
  );
  const { shop } = container?.NetworkSettings.Networks ?? {};
  expect(shop).toMatchObject({
    IPAddress: expect.stringMatching(/^10\.0\.1\.\d+$/),
    IPPrefixLen: 24,
    Gateway: '',
  });
  expect(shop?.IPAMConfig).toEqual({ IPv4Address: shop?.IPAddress });
});

// moby v28.2.2, libnetwork/default_gateway.go, setupDefaultGW and needDefaultGW.
test('docker_gwbridge lists the containers that use it as a gateway, and the routing mesh', () => {
  const bench = EngineHarness.assembled(1, 0);
  const gateways = () =>
    Object.values(bench.get<api.Network>('manager1', '/networks/docker_gwbridge').Containers ?? {}).map(
      ({ Name, IPv4Address }) => [Name, IPv4Address],
    );
  const mesh = ['gateway_ingress-sbox', '172.18.0.2/16'];
  expect(gateways()).toEqual([mesh]);
  create(bench, { Name: 'shop', Driver: 'overlay' });
  create(bench, { Name: 'closed', Driver: 'overlay', Internal: true });
  bench.send('manager1', 'POST', '/services/create', attached('shop', 'manager1'));
  bench.send('manager1', 'POST', '/services/create', { ...attached('closed', 'manager1'), Name: 'inner' });
  bench.swarm.advance(10_000_000);
  const [container] = bench.get<readonly api.ContainerSummary[]>(
    'manager1',
    `/containers/json?filters=${encodeURIComponent('{"network":{"shop":true}}')}`,
  );
  const { NetworkSettings } = bench.get<api.ContainerDetails>(
    'manager1',
    `/containers/${container?.Id}/json`,
  );
  const name = `gateway_${NetworkSettings?.SandboxID.slice(0, 12)}`;
  expect(gateways()).toEqual([[name, expect.stringMatching(/^172\.18\.0\.[34]\/16$/)], mesh]);
});

// moby v28.2.2, libnetwork/default_gateway_linux.go, createGWNetwork: it names no subnet, so it gets the
// first that is free.
test('docker_gwbridge avoids subnets that were in use before the machine joined', () => {
  const bench = EngineHarness.bare(1, 0);
  const subnetOf = (name: string) =>
    bench.get<api.Network>('manager1', `/networks/${name}`).IPAM.Config?.[0]?.Subnet;
  create(bench, { Name: 'one' });
  expect(subnetOf('one')).toBe('172.18.0.0/16');
  bench.swarm.init('manager1');
  create(bench, { Name: 'two' });
  expect(['docker_gwbridge', 'two'].map(subnetOf)).toEqual(['172.19.0.0/16', '172.20.0.0/16']);
});

test('a container on a node-local network is shown without an address', () => {
  const bench = EngineHarness.assembled(1, 0);
  bench.send('manager1', 'POST', '/services/create', attached('host', 'manager1'));
  bench.swarm.advance(10_000_000);
  const [container] = bench.get<readonly api.ContainerSummary[]>('manager1', '/containers/json');
  expect(container?.NetworkSettings.Networks.host).toMatchObject({ IPAddress: '', IPPrefixLen: 0 });
});

test('a docker_gwbridge that the user created before joining is the only one', () => {
  const bench = EngineHarness.bare(1, 0);
  create(bench, { Name: 'docker_gwbridge', IPAM: { Config: [{ Subnet: '10.9.8.0/24' }] } });
  bench.swarm.init('manager1');
  bench.send('manager1', 'POST', '/networks/prune');
  const { Containers } = bench.get<api.Network>('manager1', '/networks/docker_gwbridge');
  expect(Containers?.['ingress-sbox']?.IPv4Address).toBe('10.9.8.2/24');
});

// moby v28.2.2, daemon/network.go, buildIPAMResources.
test('a local network keeps all its subnets, those of IPv4 first', () => {
  const bench = EngineHarness.bare(1, 0);
  const subnetsOf = (Name: string, body: object, ...subnets: string[]) => {
    create(bench, {
      Name,
      EnableIPv6: true,
      IPAM: { Config: subnets.map((Subnet) => ({ Subnet })) },
      ...body,
    });
    return bench.get<api.Network>('manager1', `/networks/${Name}`).IPAM.Config?.map(({ Subnet }) => Subnet);
  };
  expect(subnetsOf('a', { Driver: 'macvlan' }, 'fd00::/64', '10.1.0.0/24', '10.2.0.0/24')).toEqual([
    '10.1.0.0/24',
    '10.2.0.0/24',
    'fd00::/64',
  ]);
  expect(subnetsOf('b', {})).toEqual(['172.18.0.0/16', expect.stringMatching(/^fd\w\w:\w+:\w+::\/64$/)]);
  expect(subnetsOf('c', {})).toEqual(['172.19.0.0/16', expect.stringMatching(/^fd\w\w:\w+:\w+:1::\/64$/)]);
  expect(create(bench, { Name: 'd', IPAM: { Config: [{ Subnet: '10.2.0.0/16' }] } }).status).toBe(403);
});

test.each([
  [{ EnableIPv4: false }, 400],
  [{ EnableIPv4: false, EnableIPv6: true }, 501],
  [{ Driver: 'macvlan', IPAM: { Driver: 'null' } }, 501],
])('a local network without IPv4 addresses is refused: %j', (body, status) => {
  const bench = EngineHarness.bare(1, 0);
  expect(create(bench, { Name: 'n', ...body }).status).toBe(status);
  expect(bench.send('manager1', 'GET', '/networks/n').status).toBe(404);
});
