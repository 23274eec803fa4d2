// Gossip and load balancers in a swarm that is large enough for neighbours and for balancers without tables.

import { beforeAll, expect, test } from 'vitest';
import { backendsOf } from '../../../src/simulation/agent/network/balancers.ts';
import { largeSwarm, type NetworkState } from '../../../src/simulation/agent/network/state.ts';
import { assembleSwarm } from '../../../src/simulation/cluster/bootstrap.ts';
import { type SavedSwarm, Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { millisecond, minute, second } from '../../../src/simulation/model/duration.ts';
import { portConfig, serviceSpec } from '../model/specs.ts';
import { Client } from './client.ts';
import { record, runningTasks } from './helpers.ts';
import { ordinaryCluster } from './shape.ts';

const nodes = largeSwarm + 6;
const replicas = 2 * nodes;
const port = portConfig({ targetPort: 80, publishedPort: 8080 });
let saved: SavedSwarm;

beforeAll(() => {
  const swarm = Swarm.create('large', ordinaryCluster(1, nodes - 1));
  assembleSwarm(swarm);
  const restart = { condition: 'none', maxAttempts: 0 } as const;
  const endpoint = { ports: [port] };
  new Client(swarm, 'manager1').createService(
    serviceSpec({ name: 'web', image: 'web:1', replicas, endpoint, restart }),
  );
  swarm.addClient('client');
  swarm.advance(20 * second);
  expect(runningTasks(swarm)).toBe(replicas);
  saved = swarm.save();
});

function networkOf(swarm: Swarm, host: string): NetworkState {
  const network = swarm.memoryOf(host)?.agent?.network;
  if (network === undefined) throw new Error(`${host} has no agent`);
  return network;
}

/** The tasks to which a node would send requests. */
function targetsOf(swarm: Swarm, host: string): ReadonlySet<string> {
  const network = networkOf(swarm, host);
  const backends = [...network.balancers.values()].flatMap((balancer) => [...backendsOf(network, balancer)]);
  return new Set(backends.filter(([, { weight }]) => weight > 0).map(([taskId]) => taskId));
}

function hostsThatUse(swarm: Swarm, taskId: string): readonly string[] {
  return swarm.machines
    .map(({ name }) => name)
    .filter((host) => swarm.world.isUp(host) && targetsOf(swarm, host).has(taskId));
}

function taskOn(swarm: Swarm, host: string): string {
  const [taskId = ''] = swarm.memoryOf(host)?.agent?.containers.keys() ?? [];
  return taskId;
}

function kill(swarm: Swarm, host: string): string {
  const taskId = taskOn(swarm, host);
  swarm.postCommand(host, { kind: 'node.kill', taskId });
  return taskId;
}

function request(swarm: Swarm, host: string, count: number): void {
  const target = { kind: 'port', host, port: 8080, protocol: 'tcp' } as const;
  swarm.startRequests('client', { target, every: 5 * millisecond, timeout: second }, count, () => {});
}

test('only a node that gets requests has a table, and it serves every task in turn', () => {
  const swarm = Swarm.load(saved);
  const served = record(swarm, ({ body, to }) =>
    body.kind === 'request.answered' && to === 'client' && body.answer.kind === 'response'
      ? body.answer.by.taskId
      : undefined,
  );
  request(swarm, 'worker1', replicas);
  swarm.advance(2 * second);
  expect(new Set(served.map(({ kept }) => kept)).size).toBe(replicas);
  const withTables = swarm.machines.filter(({ name }) => networkOf(swarm, name).tables.size > 0);
  expect(withTables.map(({ name }) => name)).toEqual(['worker1']);
});

test('an update reaches every node within the 2 s for which a task drains, over twelve links per node', () => {
  const swarm = Swarm.load(saved);
  const receivers = new Set<string>();
  swarm.watch({
    sent: (from, to, { kind }) => {
      if (from === 'worker1' && kind === 'gossip.news') receivers.add(to);
    },
  });
  const taskId = kill(swarm, 'worker1');
  expect(hostsThatUse(swarm, taskId).length).toBe(nodes - 1);
  swarm.advance(2 * second);
  expect(hostsThatUse(swarm, taskId)).toEqual([]);
  // Eight rounds to three of all 69 peers would reach about twenty.
  expect(receivers.size).toBeLessThanOrEqual(12);
});

test('each side of a partition keeps its own view, until syncs repair it', () => {
  const swarm = Swarm.load(saved);
  const hosts = swarm.machines.map(({ name }) => name);
  const [left, right] = [hosts.slice(0, nodes / 2), hosts.slice(nodes / 2)];
  swarm.fault({ kind: 'partition', groups: [left, right] });
  const [onLeft, onRight] = [kill(swarm, 'worker1'), kill(swarm, `worker${nodes - 1}`)];
  swarm.advance(5 * second);
  expect([hostsThatUse(swarm, onLeft), hostsThatUse(swarm, onRight)]).toEqual([right, left]);
  swarm.fault({ kind: 'heal' });
  swarm.advance(15 * second);
  expect([hostsThatUse(swarm, onLeft), hostsThatUse(swarm, onRight)]).toEqual([[], []]);
  expect(new Set(hosts.map((host) => targetsOf(swarm, host).size))).toEqual(new Set([replicas - 2]));
});

// memberlist: 4 s x log10(70) after the first suspicion, once two other nodes have confirmed it.
test('a crashed node is declared failed everywhere', () => {
  const swarm = Swarm.load(saved);
  const taskId = taskOn(swarm, 'worker1');
  swarm.fault({ kind: 'crash', host: 'worker1' });
  swarm.advance(7 * second);
  expect(hostsThatUse(swarm, taskId).length).toBe(nodes - 1);
  swarm.advance(8 * second);
  expect(hostsThatUse(swarm, taskId)).toEqual([]);
});

test('every node keeps its balancer when one host has lost all its tasks', () => {
  const swarm = Swarm.load(saved);
  const taskIds = [...(swarm.memoryOf('worker1')?.agent?.containers.keys() ?? [])];
  for (const taskId of taskIds) swarm.postCommand('worker1', { kind: 'node.kill', taskId });
  swarm.advance(5 * second);
  const sizes = swarm.machines.map(({ name }) => targetsOf(swarm, name).size);
  expect(new Set(sizes)).toEqual(new Set([replicas - 2]));
});

test('the balancer of a removed service disappears on every node', () => {
  const swarm = Swarm.load(saved);
  new Client(swarm, 'manager1').removeService('web');
  const isGone = () => swarm.machines.every(({ name }) => networkOf(swarm, name).balancers.size === 0);
  swarm.advance(10 * second);
  expect(isGone()).toBe(true);
});

test('R-N8: a node without tables does not program new ports while old tasks remain', () => {
  const swarm = Swarm.load(saved);
  const added = portConfig({ targetPort: 80, publishedPort: 8081 });
  new Client(swarm, 'manager1').updateService('web', (spec) =>
    serviceSpec({ name: spec.name, image: 'web:1', replicas, endpoint: { ports: [port, added] } }),
  );
  const { balancers } = networkOf(swarm, 'worker1');
  expect(swarm.runUntil(() => balancers.size === 2, minute)).toBe(true);
  expect([...balancers.values()].map(({ programmed }) => programmed)).toEqual([true, false]);
});

test('a swarm that is saved, forked or inspected while gossip spreads continues with the same digest', () => {
  const swarm = Swarm.load(saved);
  kill(swarm, 'worker1');
  request(swarm, 'worker2', 400);
  swarm.advance(500 * millisecond);
  const loaded = Swarm.load(JSON.parse(JSON.stringify(swarm.save())));
  const fork = swarm.world.fork();
  hostsThatUse(loaded, '');
  const end = swarm.world.now + 3 * second;
  for (const world of [swarm.world, loaded.world, fork]) world.runUntil(end);
  expect([loaded.world.digest, fork.digest]).toEqual([swarm.world.digest, swarm.world.digest]);
});
