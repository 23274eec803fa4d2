// Edge cases of docs/rules/docker.md (D-E): the swarm and its nodes.

import { expect, test } from 'vitest';
import type * as api from '../../../../src/simulation/engine/api.ts';
import { EngineHarness, statusAndMessage } from '../drive.ts';

const listen = { ListenAddr: '0.0.0.0:2377' };
const autolock = { AutoLockManagers: true, Spec: { EncryptionConfig: { AutoLockManagers: true } } };

test('D-E56, D-E57 init returns a JSON string, and the node is immediately a manager with an address', () => {
  const bench = EngineHarness.bare(1, 0);
  const { status, text } = bench.send('manager1', 'POST', '/swarm/init', listen);
  expect([status, /^"[0-9a-z]{25}"\n$/.test(text)]).toEqual([200, true]);
  const id: string = JSON.parse(text);
  const node = bench.get<api.Node>('manager1', `/nodes/${id}`);
  expect(node.ManagerStatus).toEqual({
    Leader: true,
    Reachability: 'reachable',
    Addr: '192.168.99.100:2377',
  });
  expect(bench.send('manager1', 'HEAD', '/_ping').headers.get('swarm')).toBe('active/manager');
});

test('init applies the given settings, with zero meaning the default', () => {
  const bench = EngineHarness.bare(1, 0);
  bench.send('manager1', 'POST', '/swarm/init', {
    ...listen,
    AdvertiseAddr: 'eth0',
    DataPathPort: 7_789,
    AutoLockManagers: true,
    Availability: 'drain',
    DefaultAddrPool: ['10.10.0.0/16', '10.20.0.0/16'],
    SubnetSize: 26,
    Spec: {
      Labels: null,
      Orchestration: { TaskHistoryRetentionLimit: 3 },
      Raft: { SnapshotInterval: 500, KeepOldSnapshots: 2, ElectionTick: 0, HeartbeatTick: 0 },
      Dispatcher: { HeartbeatPeriod: 7_000_000_000 },
      CAConfig: { NodeCertExpiry: 172_800_000_000_000 },
      EncryptionConfig: { AutoLockManagers: true },
    },
  });
  const swarm = bench.get<api.Swarm>('manager1', '/swarm');
  expect(swarm.Spec).toEqual({
    Name: 'default',
    Labels: {},
    Orchestration: { TaskHistoryRetentionLimit: 3 },
    Raft: {
      SnapshotInterval: 500,
      KeepOldSnapshots: 2,
      LogEntriesForSlowFollowers: 500,
      ElectionTick: 10,
      HeartbeatTick: 1,
    },
    Dispatcher: { HeartbeatPeriod: 7_000_000_000 },
    CAConfig: { NodeCertExpiry: 172_800_000_000_000 },
    TaskDefaults: {},
    EncryptionConfig: { AutoLockManagers: true },
  });
  expect(swarm).toMatchObject({
    DefaultAddrPool: ['10.10.0.0/16', '10.20.0.0/16'],
    SubnetSize: 26,
    DataPathPort: 7_789,
  });
  expect(bench.get<api.UnlockKey>('manager1', '/swarm/unlockkey').UnlockKey).toMatch(/^SWMKEY-1-.{43}$/);
  const [node] = bench.get<readonly api.Node[]>('manager1', '/nodes');
  expect(node?.Spec.Availability).toBe('drain');
  expect(
    bench.get<readonly api.Network[]>('manager1', '/networks?filters={"driver":["overlay"]}')[0]?.IPAM.Config,
  ).toEqual([{ Subnet: '10.10.0.0/26', Gateway: '10.10.0.1' }]);
});

// moby/daemon/cluster/listen_addr.go, `resolveAdvertiseAddr`: an IP or an interface name. The IP need not
// belong to the machine.
test.each([
  ['127.0.0.1', '127.0.0.1:2377'],
  ['203.0.113.7', '203.0.113.7:2377'],
  ['203.0.113.7:4567', '203.0.113.7:4567'],
  ['lo', '127.0.0.1:2377'],
  ['docker0', '172.17.0.1:2377'],
  ['eth0:2377', '192.168.99.100:2377'],
])('a manager advertises %s', (AdvertiseAddr, shown) => {
  const bench = EngineHarness.bare(1, 1);
  expect(bench.send('manager1', 'POST', '/swarm/init', { ...listen, AdvertiseAddr }).status).toBe(200);
  const [node] = bench.get<readonly api.Node[]>('manager1', '/nodes');
  expect([node?.ManagerStatus?.Addr, node?.Status.Addr]).toEqual([shown, shown.replace(/:.*/, '')]);
  const { RemoteManagers, NodeAddr } = bench.get<api.Info>('manager1', '/info').Swarm;
  expect([RemoteManagers?.[0]?.Addr, NodeAddr]).toEqual([shown, shown.replace(/:.*/, '')]);

  // The address survives a restart.
  bench.swarm.fault({ kind: 'crash', host: 'manager1' });
  bench.swarm.fault({ kind: 'restart', host: 'manager1' });
  bench.swarm.advance(20_000_000);
  expect(bench.get<readonly api.Node[]>('manager1', '/nodes')[0]?.ManagerStatus?.Addr).toBe(shown);
});

test("nodes join at a manager's external address, and lose a manager that advertises loopback", () => {
  const bench = EngineHarness.bare(1, 1);
  const join = (address: string) =>
    bench.send('worker1', 'POST', '/swarm/join', {
      ...listen,
      RemoteAddrs: [address],
      JoinToken: bench.get<api.Swarm>('manager1', '/swarm').JoinTokens.Worker,
    }).status;
  const state = () =>
    bench
      .get<readonly api.Node[]>('manager1', '/nodes')
      .find(({ Description }) => Description.Hostname === 'worker1')?.Status.State;
  const restart = () => {
    bench.swarm.fault({ kind: 'crash', host: 'manager1' });
    bench.swarm.fault({ kind: 'restart', host: 'manager1' });
    bench.swarm.advance(60_000_000);
  };
  bench.send('manager1', 'POST', '/swarm/init', { ...listen, AdvertiseAddr: '203.0.113.7' });
  expect(join('203.0.113.7:2377')).toBe(200);
  restart();
  expect(state()).toBe('ready');
  for (const host of ['worker1', 'manager1']) bench.send(host, 'POST', '/swarm/leave?force=1');

  bench.send('manager1', 'POST', '/swarm/init', { ...listen, AdvertiseAddr: '127.0.0.1' });
  expect(join('192.168.99.100')).toBe(200);
  expect(state()).toBe('ready');
  restart();
  expect(state()).toBe('down');
});

test.each([
  [
    { ...listen, AdvertiseAddr: '0.0.0.0' },
    400,
    'advertise address must be a non-zero IP address or network interface (with optional port number)',
  ],
  [
    { ListenAddr: 'bogus:2377' },
    400,
    'listen address must be an IP address or network interface (with optional port number)',
  ],
  [
    { ...listen, DataPathAddr: 'x' },
    400,
    'data path address must be a non-zero IP address or network interface (without a port number)',
  ],
  [{ ...listen, DataPathPort: 80 }, 500, 'Datapath port number is not in valid range (1024-49151) : 80'],
  [{ ...listen, DefaultAddrPool: [], SubnetSize: 30 }, 500, 'subnet size is out of range: 30'],
  [
    { ...listen, DefaultAddrPool: ['10.0.0.0/28'] },
    500,
    'invalid CIDR: "10.0.0.0/28". Subnet size is too small for pool: 24',
  ],
  [{ ...listen, Spec: { Name: 'mine' } }, 400, 'swarm spec must be named "default"'],
  [{ ListenAddr: '' }, 400, 'invalid ListenAddr "": invalid empty address'],
])('init rejects %j', (body, status, message) => {
  const bench = EngineHarness.bare(1, 0);
  expect(statusAndMessage(bench.send('manager1', 'POST', '/swarm/init', body))).toEqual([status, message]);
  expect(bench.send('manager1', 'HEAD', '/_ping').headers.get('swarm')).toBe('inactive');
});

// moby/daemon/cluster/listen_addr.go, `validateDefaultAddrPool`; api/server/router/swarm/cluster_routes.go,
// `initCluster`.
test.each([
  ['/swarm/init', { SubnetSize: 30 }],
  ['/v1.38/swarm/init', { DefaultAddrPool: ['nonsense'], SubnetSize: 99, DataPathPort: 80 }],
  ['/v1.39/swarm/init', { DataPathPort: 80 }],
])('POST %s ignores fields that do not apply: %j', (path, body) => {
  const bench = EngineHarness.bare(1, 0);
  expect(bench.send('manager1', 'POST', path, { ...listen, ...body }).status).toBe(200);
  expect(bench.get<api.Swarm>('manager1', '/swarm')).toMatchObject({
    DefaultAddrPool: ['10.0.0.0/8'],
    SubnetSize: 24,
    DataPathPort: 4_789,
  });
});

test('join is rejected for a wrong token, address or node state', () => {
  const bench = EngineHarness.assembled(1, 2);
  const again = bench.send('worker1', 'POST', '/swarm/join', {
    ...listen,
    RemoteAddrs: ['manager1'],
    JoinToken: 'x',
  });
  expect(statusAndMessage(again)[0]).toBe(503);
  bench.send('worker2', 'POST', '/swarm/leave');
  const join = (remote: readonly string[], JoinToken: string) =>
    statusAndMessage(
      bench.send('worker2', 'POST', '/swarm/join', { ...listen, RemoteAddrs: remote, JoinToken }),
    );
  expect(join(['192.168.99.100:2377'], 'SWMTKN-1-a-b')).toEqual([500, 'invalid join token']);
  expect(join([], 'x')).toEqual([400, 'at least 1 RemoteAddr is required to join']);
  const { Worker } = bench.get<api.Swarm>('manager1', '/swarm').JoinTokens;
  const wrong = Worker.slice(0, -25) + '0'.repeat(25);
  expect(join(['192.168.99.100:2377'], wrong)).toEqual([
    400,
    'rpc error: code = InvalidArgument desc = A valid join token is necessary to join this cluster',
  ]);
  const from = bench.swarm.world.now;
  expect(join(['10.1.1.1'], Worker)[1]).toMatch(/^Timeout was reached before node joined\./);
  expect(bench.swarm.world.now - from).toBe(20_000_000);
});

// swarmkit/ca/config.go, `DownloadRootCA`: five tries, and 2 s after each.
test.each([
  ['worker1', '192.168.99.101:2377'],
  ['192.168.99.102:2377', '192.168.99.102:2377'],
  ['manager1:2378', '192.168.99.100:2378'],
])('a join to %s, where no manager listens, fails after 10 s', (remote, dialled) => {
  const bench = EngineHarness.assembled(1, 2);
  const JoinToken = bench.get<api.Swarm>('manager1', '/swarm').JoinTokens.Worker;
  bench.send('worker2', 'POST', '/swarm/leave');
  const from = bench.swarm.world.now;
  const join = { ...listen, RemoteAddrs: [remote], JoinToken };
  expect(statusAndMessage(bench.send('worker2', 'POST', '/swarm/join', join))).toEqual([
    503,
    `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp ${dialled}: connect: connection refused"`,
  ]);
  expect(Math.round((bench.swarm.world.now - from) / 1_000_000)).toBe(10);
  expect(bench.get<api.Info>('worker2', '/info').Swarm.LocalNodeState).toBe('inactive');
});

test('D-E58 all nodes converge after a root CA rotation', () => {
  const bench = EngineHarness.assembled(1, 1);
  const before = bench.get<api.Swarm>('manager1', '/swarm');
  const spec = { ...before.Spec, CAConfig: { ...before.Spec.CAConfig, ForceRotate: 1 } };
  expect(bench.send('manager1', 'POST', `/swarm/update?version=${before.Version.Index}`, spec).status).toBe(
    200,
  );
  expect(bench.get<api.Swarm>('manager1', '/swarm').RootRotationInProgress).toBe(true);
  bench.swarm.world.runUntil(bench.swarm.world.now + 4_000_000);
  const after = bench.get<api.Swarm>('manager1', '/swarm');
  expect(after.TLSInfo.TrustRoot).not.toBe(before.TLSInfo.TrustRoot);
  expect(after.RootRotationInProgress).toBe(false);
  for (const node of bench.get<readonly api.Node[]>('manager1', '/nodes')) {
    expect(node.Description.TLSInfo).toEqual(after.TLSInfo);
  }
  expect(after.JoinTokens.Worker.split('-')[2]).not.toBe(before.JoinTokens.Worker.split('-')[2]);
  expect(after.JoinTokens.Worker.split('-')[2]).toBe(after.JoinTokens.Manager.split('-')[2]);
});

test('tokens and keys rotate independently, and the version is checked', () => {
  const bench = EngineHarness.assembled(1, 0);
  const before = bench.get<api.Swarm>('manager1', '/swarm');
  const update = (query: string) => bench.send('manager1', 'POST', `/swarm/update?${query}`, before.Spec);
  expect(statusAndMessage(update('version=x'))[1]).toBe(
    `invalid swarm version 'x': strconv.ParseUint: parsing "x": invalid syntax`,
  );
  expect(statusAndMessage(update('version=1&rotateWorkerToken=x'))).toEqual([
    400,
    'invalid value for rotateWorkerToken: x',
  ]);
  expect(statusAndMessage(update('version=1'))).toEqual([
    500,
    'rpc error: code = Unknown desc = update out of sequence',
  ]);
  expect(update(`version=${before.Version.Index}&rotateWorkerToken=true`).status).toBe(200);
  const { JoinTokens } = bench.get<api.Swarm>('manager1', '/swarm');
  expect(JoinTokens.Worker).not.toBe(before.JoinTokens.Worker);
  expect(JoinTokens.Manager).toBe(before.JoinTokens.Manager);
  const short = { ...before.Spec, CAConfig: { NodeCertExpiry: 60_000_000_000 } };
  const { Version } = bench.get<api.Swarm>('manager1', '/swarm');
  expect(
    statusAndMessage(bench.send('manager1', 'POST', `/swarm/update?version=${Version.Index}`, short)),
  ).toEqual([400, 'rpc error: code = InvalidArgument desc = minimum certificate expiry time is: 1h0m0s']);
});

test('D-E59 a locked manager reports it, and resumes only with the right key', () => {
  const bench = EngineHarness.bare(1, 0);
  bench.send('manager1', 'POST', '/swarm/init', { ...listen, ...autolock });
  bench.swarm.advance(2_000_000);
  const { UnlockKey } = bench.get<api.UnlockKey>('manager1', '/swarm/unlockkey');
  expect(statusAndMessage(bench.send('manager1', 'POST', '/swarm/unlock', { UnlockKey }))).toEqual([
    409,
    'swarm is not locked',
  ]);
  bench.swarm.fault({ kind: 'crash', host: 'manager1' });
  bench.swarm.fault({ kind: 'restart', host: 'manager1' });
  expect(bench.get<api.Info>('manager1', '/info').Swarm.LocalNodeState).toBe('locked');
  expect(bench.send('manager1', 'HEAD', '/_ping').headers.get('swarm')).toBe('locked');
  expect(statusAndMessage(bench.send('manager1', 'GET', '/nodes'))).toEqual([
    503,
    'Swarm is encrypted and needs to be unlocked before it can be used. Please use "docker swarm unlock" to unlock it.',
  ]);
  const unlock = (key: string) => bench.send('manager1', 'POST', '/swarm/unlock', { UnlockKey: key });
  expect(statusAndMessage(unlock('x'))).toEqual([400, 'invalid key string']);
  expect(statusAndMessage(unlock(`SWMKEY-1-${'A'.repeat(43)}`))).toEqual([
    401,
    'swarm could not be unlocked: invalid key provided',
  ]);
  expect(unlock(UnlockKey).status).toBe(200);
  bench.swarm.advance(15_000_000);
  expect(bench.get<api.Info>('manager1', '/info').Swarm.LocalNodeState).toBe('active');
  expect(bench.send('manager1', 'GET', '/nodes').status).toBe(200);
});

const encrypted =
  'Swarm is encrypted and needs to be unlocked before it can be used. Please use "docker swarm unlock" to unlock it.';
const notManager =
  "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run this command on a manager node or promote the current node to a manager.";

// moby/daemon/cluster/convert/swarm.go, `MergeSwarmSpecToGRPC`.
test('R-R152 autolock is on only if the spec also enables it', () => {
  const bench = EngineHarness.bare(1, 0);
  bench.send('manager1', 'POST', '/swarm/init', { ...listen, AutoLockManagers: true });
  expect(bench.get<api.Swarm>('manager1', '/swarm').Spec.EncryptionConfig).toEqual({
    AutoLockManagers: false,
  });
});

// moby/daemon/cluster/swarm.go, `Init`: the node restarts without its key. If that fails there is no node,
// and without `ForceNewCluster` its data is deleted.
test('force-new-cluster does not recover an autolocked swarm', () => {
  const bench = EngineHarness.bare(1, 0);
  const init = (ForceNewCluster: boolean) =>
    bench.send('manager1', 'POST', '/swarm/init', { ...listen, ForceNewCluster });
  const restart = () => {
    bench.swarm.fault({ kind: 'crash', host: 'manager1' });
    bench.swarm.fault({ kind: 'restart', host: 'manager1' });
  };
  const state = () => bench.get<api.Info>('manager1', '/info').Swarm.LocalNodeState;
  bench.send('manager1', 'POST', '/swarm/init', { ...listen, ...autolock });
  bench.swarm.advance(2_000_000);
  const { UnlockKey } = bench.get<api.UnlockKey>('manager1', '/swarm/unlockkey');
  const unlock = () => bench.send('manager1', 'POST', '/swarm/unlock', { UnlockKey });

  expect(statusAndMessage(init(true))).toEqual([503, encrypted]);
  expect(state()).toBe('inactive');
  expect(statusAndMessage(unlock())[1]).toMatch(/Use "docker swarm init" or "docker swarm join" to connect/);
  expect(statusAndMessage(init(true))).toEqual([503, encrypted]);

  restart();
  expect(state()).toBe('locked');
  expect(statusAndMessage(init(true))).toEqual([503, notManager]);
  expect(statusAndMessage(init(false))[1]).toMatch(/^This node is already part of a swarm/);
  expect(unlock().status).toBe(200);
  bench.swarm.advance(15_000_000);
  expect(state()).toBe('active');

  expect(statusAndMessage(init(true))).toEqual([503, encrypted]);
  expect(statusAndMessage(init(false))).toEqual([503, encrypted]);
  bench.swarm.advance(1_000_000);
  restart();
  expect(state()).toBe('inactive');
  expect(init(false).status).toBe(200);
});

// moby/daemon/cluster/cluster.go, `errNoManager`; swarmkit/node/node.go, `runManager`: the manager is gone
// before its certificate is.
test('a manager that has just been demoted answers as a worker', () => {
  const bench = EngineHarness.assembled(3, 0);
  const { ID, Version, Spec } = bench.get<api.Node>('manager1', '/nodes/manager2');
  const demoted = { ...Spec, Role: 'worker' };
  bench.send('manager1', 'POST', `/nodes/${ID}/update?version=${Version.Index}`, demoted);
  const answers = new Set<string>();
  for (let tries = 0; tries < 100; tries++) {
    const answer = bench.send('manager2', 'GET', '/nodes');
    if (answer.status !== 200) answers.add(statusAndMessage(answer)[1]);
    bench.swarm.advance(50_000);
  }
  expect([...answers]).toEqual([notManager]);
});

test('unlocking a worker fails like any other manager request', () => {
  const bench = EngineHarness.assembled(1, 1);
  expect(statusAndMessage(bench.send('worker1', 'POST', '/swarm/unlock', { UnlockKey: 'x' }))[0]).toBe(503);
});

test('D-E60 the last manager can leave only with force', () => {
  const bench = EngineHarness.assembled(1, 0);
  const [status, message] = statusAndMessage(bench.send('manager1', 'POST', '/swarm/leave'));
  expect(status).toBe(503);
  expect(message).toMatch(/Use `--force` to ignore this message\. $/);
  expect(bench.send('manager1', 'POST', '/swarm/leave?force=1')).toMatchObject({ status: 200, text: '' });
  expect(statusAndMessage(bench.send('manager1', 'POST', '/swarm/leave'))).toEqual([
    503,
    'This node is not part of a swarm',
  ]);
});

test('force-new-cluster recovers a manager that has lost the others', () => {
  const bench = EngineHarness.assembled(3, 1);
  bench.send('manager1', 'POST', '/configs/create', { Name: 'c', Data: 'aGk=' });
  bench.swarm.advance(2_000_000);
  bench.swarm.fault({ kind: 'crash', host: 'manager2' });
  bench.swarm.fault({ kind: 'crash', host: 'manager3' });
  bench.swarm.advance(30_000_000);
  expect(bench.send('manager1', 'GET', '/configs').status).toBe(500);
  const init = (host: string) =>
    bench.send(host, 'POST', '/swarm/init', { ...listen, ForceNewCluster: true });
  expect(statusAndMessage(init('worker1'))[0]).toBe(503);
  expect(init('manager1').status).toBe(200);
  expect(bench.get<readonly api.Config[]>('manager1', '/configs').map(({ Spec }) => Spec.Name)).toEqual([
    'c',
  ]);
  expect(bench.get<api.Info>('manager1', '/info').Swarm).toMatchObject({ Managers: 1, Error: '' });
});

test('D-E61 nodes that are in use are not removed', () => {
  const bench = EngineHarness.assembled(3, 1);
  const nodes = bench.get<readonly api.Node[]>('manager1', '/nodes');
  const id = (name: string) => nodes.find(({ Description }) => Description.Hostname === name)?.ID;
  expect(statusAndMessage(bench.send('manager1', 'DELETE', '/nodes/worker1'))).toEqual([
    400,
    `rpc error: code = FailedPrecondition desc = node ${id('worker1')} is not down and can't be removed`,
  ]);
  expect(statusAndMessage(bench.send('manager1', 'DELETE', '/nodes/manager2?force=1'))).toEqual([
    400,
    `rpc error: code = FailedPrecondition desc = node ${id('manager2')} is a cluster manager and is a member of the raft cluster. It must be demoted to worker before removal`,
  ]);
  expect(bench.send('manager1', 'DELETE', '/nodes/worker1?force=1').status).toBe(200);
});

test('D-E62, D-E63 a node update replaces the whole spec', () => {
  const bench = EngineHarness.assembled(1, 1);
  const node = () => bench.get<api.Node>('manager1', '/nodes/worker1');
  const update = (spec: Partial<api.NodeSpec>) =>
    bench.send('manager1', 'POST', `/nodes/${node().ID}/update?version=${node().Version.Index}`, spec);
  expect(update({ Labels: { a: 'b' }, Role: 'worker', Availability: 'pause' }).status).toBe(200);
  expect(node().Spec).toEqual({ Labels: { a: 'b' }, Role: 'worker', Availability: 'pause' });
  expect(update({ Role: 'worker', Availability: 'active' }).status).toBe(200);
  expect(node().Spec).toEqual({ Labels: {}, Role: 'worker', Availability: 'active' });
  expect(statusAndMessage(update({ Role: 'boss' }))).toEqual([400, 'invalid Role: "boss"']);
  expect(statusAndMessage(update({ Availability: 'bogus' }))).toEqual([400, 'invalid Availability: "bogus"']);
  const manager = bench.get<api.Node>('manager1', '/nodes/manager1');
  const demotion = bench.send('manager1', 'POST', `/nodes/manager1/update?version=${manager.Version.Index}`, {
    Role: 'worker',
    Availability: 'active',
  });
  expect(statusAndMessage(demotion)).toEqual([
    400,
    'rpc error: code = FailedPrecondition desc = attempting to demote the last manager of the swarm',
  ]);
});

test('D-E64 a name takes precedence over an ID prefix, which must be unique', () => {
  const bench = EngineHarness.assembled(1, 0);
  const ids = Array.from({ length: 40 }, (_, i) => {
    const { text } = bench.send('manager1', 'POST', '/configs/create', { Name: `c${i}`, Data: 'aGk=' });
    const { ID }: { ID: string } = JSON.parse(text);
    return ID;
  });
  const first = ids.map((id) => id.slice(0, 1)).find((start, at, all) => all.indexOf(start) !== at) ?? '';
  const matching = ids.filter((id) => id.startsWith(first)).length;
  expect(statusAndMessage(bench.send('manager1', 'GET', `/configs/${first}`))).toEqual([
    400,
    `config ${first} is ambiguous (${matching} matches found)`,
  ]);
  bench.send('manager1', 'POST', '/configs/create', { Name: first, Data: 'aGk=' });
  expect(bench.get<api.Config>('manager1', `/configs/${first}`).Spec.Name).toBe(first);
  bench.send('manager1', 'POST', '/configs/create', { Name: ids[0], Data: 'aGk=' });
  expect(bench.get<api.Config>('manager1', `/configs/${ids[0]}`).Spec.Name).toBe('c0');
});

test('D-E65 info has no cluster data on a worker, and warns about two managers', () => {
  const bench = EngineHarness.assembled(2, 1);
  const worker = bench.get<api.Info>('worker1', '/info').Swarm;
  expect(worker).toMatchObject({ LocalNodeState: 'active', ControlAvailable: false, Error: '' });
  expect([worker.Cluster, worker.Nodes]).toEqual([undefined, undefined]);
  expect(worker.RemoteManagers?.map(({ Addr }) => Addr)).toEqual([
    '192.168.99.100:2377',
    '192.168.99.101:2377',
  ]);
  const manager = bench.get<api.Info>('manager2', '/info');
  expect(manager.Swarm).toMatchObject({
    ControlAvailable: true,
    Nodes: 3,
    Managers: 2,
    NodeAddr: '192.168.99.101',
  });
  expect(manager.Warnings?.[0]).toMatch(/two-manager configuration/);
  expect('JoinTokens' in (manager.Swarm.Cluster ?? {})).toBe(false);
});
