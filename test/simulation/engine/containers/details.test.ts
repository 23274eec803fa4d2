// A task's container in `docker inspect` and `docker ps`. Expected values come from the moby 28.2.2 files
// that the tests cite.

import { describe, expect, test } from 'vitest';
import { freeBridgeNumber } from '../../../../src/simulation/agent/bridge.ts';
import type * as api from '../../../../src/simulation/engine/api.ts';
import { EngineHarness, statusAndMessage } from '../drive.ts';

const second = 1_000_000;

/** The container of a service's only task, once it runs. */
function details(bench: EngineHarness, spec: unknown, version = ''): api.ContainerDetails {
  const created = bench.send('manager1', 'POST', '/services/create', spec);
  expect(created.status).toBe(201);
  bench.swarm.advance(10 * second);
  const [summary] = bench.get<readonly api.ContainerSummary[]>('manager1', '/containers/json');
  return bench.get('manager1', `${version}/containers/${summary?.Id}/json`);
}

function service(container: api.ContainerSpec, task: Partial<api.TaskSpec> = {}, more = {}): unknown {
  const spec = { Image: 'nginx', ...container };
  return { Name: 'web', TaskTemplate: { ContainerSpec: spec, ...task }, Mode: { Replicated: {} }, ...more };
}

function hostPort(TargetPort: number, PublishedPort: number, Protocol = 'tcp'): api.PortConfig {
  return { TargetPort, PublishedPort, Protocol, PublishMode: 'host' };
}

// daemon/cluster/executor/container/container.go (hostConfig, resources, applyPrivileges),
// daemon/daemon_unix.go (adaptContainerSettings).
test("HostConfig reflects the service's container spec", () => {
  const bench = EngineHarness.assembled(1, 0);
  const { HostConfig } = details(
    bench,
    service(
      {
        Groups: ['g'],
        Hosts: ['10.0.0.9 db other', '10.0.0.8'],
        DNSConfig: { Nameservers: ['1.1.1.1'], Search: ['example.org'], Options: ['ndots:2'] },
        CapabilityAdd: ['CAP_NET_ADMIN'],
        ReadOnly: true,
        Init: true,
        Ulimits: [{ Name: 'nofile', Hard: 2, Soft: 1 }],
        Privileges: {
          CredentialSpec: null,
          SELinuxContext: { Disable: false, User: 'u', Role: 'r', Type: 't', Level: 'l' },
          Seccomp: { Mode: 'custom', Profile: btoa('{}') },
          AppArmor: { Mode: 'disabled' },
          NoNewPrivileges: true,
        },
      },
      {
        Resources: { Limits: { MemoryBytes: 64 * 2 ** 20, NanoCPUs: 5e8, Pids: 10 } },
        LogDriver: { Name: 'syslog', Options: { tag: 'x' } },
      },
      { EndpointSpec: { Ports: [hostPort(80, 8080)] } },
    ),
  );
  expect(HostConfig).toMatchObject({
    LogConfig: { Type: 'syslog', Config: { tag: 'x' } },
    NetworkMode: 'bridge',
    PortBindings: { '80/tcp': [{ HostIp: '', HostPort: '8080' }] },
    RestartPolicy: { Name: 'no', MaximumRetryCount: 0 },
    GroupAdd: ['g'],
    ExtraHosts: ['db:10.0.0.9'],
    Dns: ['1.1.1.1'],
    DnsSearch: ['example.org'],
    DnsOptions: ['ndots:2'],
    CapAdd: ['CAP_NET_ADMIN'],
    CapDrop: null,
    ReadonlyRootfs: true,
    Init: true,
    Ulimits: [{ Name: 'nofile', Hard: 2, Soft: 1 }],
    Memory: 67_108_864,
    MemorySwap: 134_217_728,
    NanoCpus: 500_000_000,
    PidsLimit: 10,
    ShmSize: 67_108_864,
    IpcMode: 'private',
    SecurityOpt: [
      ...['label=user:u', 'label=role:r', 'label=level:l', 'label=type:t'],
      ...['seccomp={}', 'apparmor=unconfined', 'no-new-privileges=true'],
    ],
  });
});

// container/container.go (StartLogger): only json-file reports a path.
test.each([
  [undefined, /^\/var\/lib\/docker\/containers\/(\w{64})\/\1-json\.log$/],
  ['local', /^$/],
])('LogPath for the log driver %s', (Name, path) => {
  const task = Name === undefined ? {} : { LogDriver: { Name } };
  expect(details(EngineHarness.assembled(1, 0), service({}, task)).LogPath).toMatch(path);
});

describe('networks', () => {
  // daemon/container_operations.go (buildEndpointDNSNames, updateJoinInfo),
  // libnetwork/drivers/overlay/ov_endpoint.go (the hardware address).
  test('an overlay network gives an address and names, and no gateway', () => {
    const bench = EngineHarness.assembled(1, 0);
    bench.send('manager1', 'POST', '/networks/create', { Name: 'back', Driver: 'overlay' });
    const container = details(
      bench,
      service(
        { Hostname: 'h' },
        { Networks: [{ Target: 'back', Aliases: ['www'], DriverOpts: { a: 'b' } }] },
      ),
    );
    const { back } = container.NetworkSettings?.Networks ?? {};
    const ip = back?.IPAddress ?? '';
    const mac = ip.split('.').map((part) => Number(part).toString(16).padStart(2, '0'));
    expect(ip).toMatch(/^10\.0\.1\.\d+$/);
    expect(back).toMatchObject({
      IPAMConfig: { IPv4Address: ip },
      Aliases: null,
      DriverOpts: { a: 'b' },
      MacAddress: `02:42:${mac.join(':')}`,
      Gateway: '',
      IPPrefixLen: 24,
      DNSNames: [container.Name.slice(1), container.Id.slice(0, 12), 'h'],
    });
    expect(container.NetworkSettings).toMatchObject({ IPAddress: '', Gateway: '' });
    expect(container.Config?.Hostname).toBe('h');
  });

  // api/server/router/container/inspect.go
  test('up to API 1.44 DNS names are listed as aliases, except on predefined networks', () => {
    const bench = EngineHarness.assembled(1, 0);
    bench.send('manager1', 'POST', '/networks/create', { Name: 'back', Driver: 'overlay' });
    const old = details(bench, service({ Hostname: 'h' }, { Networks: [{ Target: 'back' }] }), '/v1.44');
    expect(old.NetworkSettings?.Networks?.back?.Aliases).toEqual([old.Id.slice(0, 12), 'h']);
    const plain = details(EngineHarness.assembled(1, 0), service({}), '/v1.44');
    expect(plain.NetworkSettings?.Networks?.bridge?.Aliases).toBeNull();
  });

  // daemon/container_operations.go (updateContainerNetworkSettings), daemon/inspect.go
  // (getDefaultNetworkSettings)
  test('a container without a network gets the lowest free address on bridge and is listed there', () => {
    const bench = EngineHarness.assembled(1, 0);
    const first = details(bench, service({}));
    const place = { Gateway: '172.17.0.1', IPAddress: '172.17.0.2', IPPrefixLen: 16 };
    expect(first.NetworkSettings).toMatchObject({
      ...place,
      Networks: { bridge: { ...place, IPAMConfig: null, DNSNames: null } },
    });
    const onBridge = () =>
      Object.values(bench.get<api.Network>('manager1', '/networks/bridge').Containers ?? {}).map(
        ({ IPv4Address }) => IPv4Address,
      );
    expect(onBridge()).toEqual(['172.17.0.2/16']);
    bench.send('manager1', 'POST', '/services/create', { ...Object(service({})), Name: 'other' });
    bench.swarm.advance(10 * second);
    expect(onBridge().sort()).toEqual(['172.17.0.2/16', '172.17.0.3/16']);
    bench.send('manager1', 'POST', `/containers/${first.Id}/kill`);
    const ended = bench.get<api.ContainerDetails>('manager1', `/containers/${first.Id}/json`);
    expect(ended.NetworkSettings).toMatchObject({ IPAddress: '', SandboxID: '', Ports: {} });
    bench.swarm.advance(20 * second);
    expect(onBridge().sort()).toEqual(['172.17.0.2/16', '172.17.0.3/16']);
  });

  // daemon/start.go (Cleanup): the addresses of a container are released when it has exited.
  test('a container keeps its address while it stops, even if its task is gone', () => {
    const bench = EngineHarness.assembled(1, 0);
    details(bench, service({}));
    const agent = bench.swarm.memoryOf('manager1')?.agent;
    const [container] = agent?.containers.values() ?? [];
    expect(agent && container && freeBridgeNumber({ ...agent, tasks: new Map() }, container)).toBe(3);
  });

  test("on the `host` network a container has the machine's hostname", () => {
    const host = details(EngineHarness.assembled(1, 0), service({}, { Networks: [{ Target: 'host' }] }));
    expect(host.HostConfig?.NetworkMode).toBe('host');
    expect(host.Config?.Hostname).toBe('manager1');
    expect(host.NetworkSettings).toMatchObject({
      SandboxKey: '/var/run/docker/netns/default',
      Networks: { host: { IPAMConfig: {}, IPAddress: '', DNSNames: null } },
    });
  });

  // libnetwork/drivers_linux.go: every engine has the driver, so the scheduler finds it.
  test('a task on a macvlan network gets its address from its node', () => {
    const bench = EngineHarness.assembled(1, 0);
    bench.send('manager1', 'POST', '/networks/create', { Name: 'lan', Driver: 'macvlan', Scope: 'swarm' });
    const container = details(bench, service({}, { Networks: [{ Target: 'lan' }] }));
    expect(container.NetworkSettings?.Networks?.lan).toMatchObject({
      IPAddress: '172.19.0.2',
      Gateway: '172.19.0.1',
    });
  });
});

// libnetwork/drivers/bridge/port_mapping_linux.go: one binding each for IPv4 and IPv6.
test('host ports appear in inspect and in lists', () => {
  const bench = EngineHarness.assembled(1, 0);
  const EndpointSpec = { Ports: [hostPort(80, 8080), hostPort(53, 0, 'udp')] };
  const { NetworkSettings, Config } = details(bench, service({}, {}, { EndpointSpec }));
  expect(NetworkSettings?.Ports).toEqual({
    '80/tcp': [
      { HostIp: '0.0.0.0', HostPort: '8080' },
      { HostIp: '::', HostPort: '8080' },
    ],
    '53/udp': [
      { HostIp: '0.0.0.0', HostPort: '32768' },
      { HostIp: '::', HostPort: '32768' },
    ],
  });
  expect(Config?.ExposedPorts).toEqual({ '80/tcp': {}, '53/udp': {} });
  const [summary] = bench.get<readonly api.ContainerSummary[]>('manager1', '/containers/json');
  expect(summary?.Ports).toContainEqual({ IP: '::', PrivatePort: 80, PublicPort: 8080, Type: 'tcp' });
});

// daemon/commit.go (merge)
test("the health check is the service's, with defaults from the image's, exact to the nanosecond", () => {
  const bench = EngineHarness.assembled(1, 0);
  const ofImage = { interval: 7 * second, timeout: 0, retries: 4, startPeriod: 0, startInterval: 0 };
  bench.swarm.scriptImage('nginx', { healthCheck: { ...ofImage, test: ['CMD', 'image'] } });
  const Healthcheck = { Test: ['CMD', 'own'], Timeout: 1_000_001 };
  expect(details(bench, service({ Healthcheck })).Config?.Healthcheck).toEqual({
    Test: ['CMD', 'own'],
    Interval: 7_000_000_000,
    Timeout: 1_000_001,
    Retries: 4,
  });
});

// volume/mounts/linux_parser.go, daemon/volumes_unix.go
test("mounts are the service's, with the daemon's defaults", () => {
  const bench = EngineHarness.assembled(1, 0);
  const Mounts = [
    { Type: 'volume', Source: 'data', Target: '/v' },
    {
      Type: 'bind',
      Source: '/etc/localtime',
      Target: '/b',
      ReadOnly: true,
      BindOptions: { Propagation: 'rslave' },
    },
    { Type: 'tmpfs', Target: '/t' },
  ];
  const container = details(bench, service({ Mounts }));
  expect(container.HostConfig?.Mounts).toMatchObject(Mounts);
  const source = '/var/lib/docker/volumes/data/_data';
  expect(container.Mounts).toEqual([
    {
      Type: 'volume',
      Name: 'data',
      Source: source,
      Destination: '/v',
      Driver: 'local',
      Mode: 'z',
      RW: true,
      Propagation: '',
    },
    { Type: 'bind', Source: '/etc/localtime', Destination: '/b', Mode: '', RW: false, Propagation: 'rslave' },
    { Type: 'tmpfs', Source: '', Destination: '/t', Mode: '', RW: true, Propagation: '' },
  ]);
});

test('sizes are included on request', () => {
  const bench = EngineHarness.assembled(1, 0);
  const { Id, SizeRw } = details(bench, service({}));
  expect(SizeRw).toBeUndefined();
  const sized = bench.get<api.ContainerDetails>('manager1', `/containers/${Id}/json?size=1`);
  expect([sized.SizeRw, sized.SizeRootFs]).toEqual([0, 0]);
  expect(statusAndMessage(bench.send('manager1', 'GET', '/containers/nope/json?size=1'))[0]).toBe(404);
});
