// Endpoint gossip converges on all nodes soon after the last change, after any faults, and without managers.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { recordOf, recordsOf } from '../../../src/simulation/agent/network/state.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { minute, second } from '../../../src/simulation/model/duration.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';
import type { Fault } from '../../../src/simulation/sim/fault.ts';
import { caseCount, inBothTiers } from '../../support/tiers.ts';
import { portConfig, serviceSpec } from '../model/specs.ts';
import { Client } from './client.ts';
import { assembledSwarm, record, runningTasks } from './helpers.ts';

const published = portConfig({ targetPort: 80, publishedPort: 8080 });

function publish(swarm: Swarm, replicas: number): void {
  const endpoint = { ports: [published] };
  new Client(swarm, 'manager1').createService(
    serviceSpec({ name: 'web', image: 'web:1', replicas, endpoint, restart: { delay: second } }),
  );
  if (!swarm.runUntil(() => runningTasks(swarm) >= replicas, minute)) throw new Error('web runs');
}

/** The tasks that actually serve, according to their containers; sorted. */
function truth(swarm: Swarm): readonly string[] {
  const found: string[] = [];
  for (const { name } of swarm.machines) {
    const agent = swarm.memoryOf(name)?.agent;
    for (const { task } of agent?.tasks.values() ?? []) {
      const container = agent?.containers.get(task.id);
      if (task.status.state !== TaskState.Running || container?.phase !== 'running') continue;
      if (container.stopping === undefined) found.push(task.id);
    }
  }
  return found.sort((a, b) => (a < b ? -1 : 1));
}

/** The tasks that a node would send requests to; undefined if it has not joined the gossip. */
function belief(swarm: Swarm, host: string): readonly string[] | undefined {
  const network = swarm.memoryOf(host)?.agent?.network;
  if (!network?.members.has(host)) return undefined;
  return recordsOf(network)
    .flatMap(({ state, endpoints }) => (state === 'failed' ? [] : endpoints))
    .filter(({ disabled }) => !disabled)
    .map(({ taskId }) => taskId)
    .sort((a, b) => (a < b ? -1 : 1));
}

/** The distinct views of the gossip members. */
function beliefs(swarm: Swarm): readonly (readonly string[])[] {
  const found = new Map<string, readonly string[]>();
  for (const { name } of swarm.machines) {
    const believed = belief(swarm, name);
    if (believed !== undefined) found.set(believed.join(), believed);
  }
  return [...found.values()];
}

const sizes = fc.record({
  seed: fc.string({ minLength: 1, maxLength: 8 }),
  managers: fc.constantFrom(1, 3),
  workers: fc.integer({ min: 1, max: 9 }),
  replicas: fc.integer({ min: 1, max: 12 }),
});

test('three seconds after the last change, all members have the same, correct view', inBothTiers, () => {
  fc.assert(
    fc.property(sizes, fc.integer({ min: 1, max: 12 }), ({ seed, managers, workers, replicas }, other) => {
      const swarm = assembledSwarm(managers, workers, seed);
      publish(swarm, replicas);
      swarm.advance(3 * second);
      expect(beliefs(swarm)).toEqual([truth(swarm)]);
      const mode = { kind: 'replicated', replicas: other } as const;
      new Client(swarm, 'manager1').updateService('web', (spec) => ({ ...spec, mode }));
      swarm.advance(20 * second);
      expect(truth(swarm).length).toBe(other);
      expect(beliefs(swarm)).toEqual([truth(swarm)]);
    }),
    { numRuns: caseCount(3, 10) },
  );
});

test('without managers, nodes still learn that a container has died', () => {
  const swarm = assembledSwarm(1, 3);
  publish(swarm, 6);
  swarm.advance(3 * second);
  swarm.fault({ kind: 'crash', host: 'manager1' });
  const [victim] = [...(swarm.memoryOf('worker1')?.agent?.containers.keys() ?? [])];
  swarm.postCommand('worker1', { kind: 'node.kill', taskId: victim ?? '' });
  swarm.advance(3 * second);
  expect(belief(swarm, 'worker2')).not.toContain(victim);
  // The manager's own containers are gone too, which no node has noticed yet.
  expect(belief(swarm, 'worker3')).toEqual(belief(swarm, 'worker2'));
});

test('a node that restarts while no manager is up is found by its peers, without endpoints', () => {
  const swarm = assembledSwarm(1, 2);
  publish(swarm, 6);
  swarm.addClient('client');
  const target = { kind: 'port', host: 'worker1', port: 8080, protocol: 'tcp' } as const;
  swarm.startRequests('client', { target, every: second / 10, timeout: second }, 1e9, () => {});
  swarm.advance(3 * second);
  swarm.fault({ kind: 'crash', host: 'manager1' });
  swarm.advance(10 * second);
  swarm.fault({ kind: 'crash', host: 'worker2' });
  swarm.fault({ kind: 'restart', host: 'worker2' });
  swarm.advance(3 * second);
  expect(truth(swarm).length).toBe(2);
  expect(beliefs(swarm)).toEqual([truth(swarm)]);
});

test('what one node detects about another reaches all nodes', () => {
  const swarm = assembledSwarm(1, 3);
  publish(swarm, 4);
  swarm.addClient('client');
  const target = { kind: 'port', host: 'worker1', port: 8080, protocol: 'tcp' } as const;
  swarm.startRequests('client', { target, every: second / 10, timeout: second }, 1e9, () => {});
  const lost = [...(swarm.memoryOf('worker3')?.agent?.containers.keys() ?? [])];
  swarm.advance(2 * second);
  swarm.fault({ kind: 'crash', host: 'worker3' });
  expect(belief(swarm, 'worker2')).toEqual(expect.arrayContaining(lost));
  swarm.advance(9 * second);
  for (const host of ['manager1', 'worker1', 'worker2']) {
    expect(belief(swarm, host)?.filter((task) => lost.includes(task))).toEqual([]);
  }
});

test('lost updates are eventually repaired', () => {
  const swarm = assembledSwarm(1, 2);
  const spec = serviceSpec({ name: 'web', image: 'web:1', replicas: 6, endpoint: { ports: [published] } });
  const restart = { condition: 'none', maxAttempts: 0 } as const;
  new Client(swarm, 'manager1').createService({ ...spec, task: { ...spec.task, restart } });
  if (!swarm.runUntil(() => runningTasks(swarm) >= 6, minute)) throw new Error('web runs');
  swarm.addClient('client');
  const target = { kind: 'port', host: 'worker1', port: 8080, protocol: 'tcp' } as const;
  swarm.startRequests('client', { target, every: second / 10, timeout: second }, 1e9, () => {});
  swarm.advance(3 * second);
  const [victim = ''] = [...(swarm.memoryOf('worker2')?.agent?.containers.keys() ?? [])];
  swarm.fault({ kind: 'partition', groups: [['worker1'], ['manager1', 'worker2']] });
  swarm.postCommand('worker2', { kind: 'node.kill', taskId: victim });
  swarm.advance(2 * second);
  swarm.fault({ kind: 'heal' });
  swarm.advance(second);
  expect(
    [belief(swarm, 'manager1'), belief(swarm, 'worker1')].map((tasks) => tasks?.includes(victim)),
  ).toEqual([false, true]);
  swarm.advance(35 * second);
  expect(belief(swarm, 'worker1')).toEqual(truth(swarm));
});

const troubles = fc.array(
  fc.record({
    what: fc.constantFrom('crash', 'cut', 'deaf', 'kill'),
    node: fc.nat(9),
    seconds: fc.integer({ min: 0, max: 20 }),
  }),
  { minLength: 1, maxLength: 5 },
);

test('after any faults, requests at every node make all views converge', inBothTiers, () => {
  fc.assert(
    fc.property(sizes, troubles, ({ seed, workers, replicas }, list) => {
      const swarm = assembledSwarm(1, workers, seed);
      publish(swarm, replicas);
      swarm.addClient('client');
      const names = swarm.machines.map(({ name }) => name);
      for (const { name: host } of swarm.machines) {
        const target = { kind: 'port', host, port: 8080, protocol: 'tcp' } as const;
        swarm.startRequests('client', { target, every: second / 4, timeout: second }, 1e9, () => {});
      }
      for (const { what, node, seconds } of list) {
        const host = names[1 + (node % workers)] ?? '';
        const others = names.filter((name) => name !== host);
        if (what === 'crash') swarm.fault({ kind: 'crash', host });
        if (what === 'cut') swarm.fault({ kind: 'partition', groups: [[host], others] });
        if (what === 'deaf') swarm.fault({ kind: 'close', host, port: '7946/udp' });
        const [taskId] = [...(swarm.memoryOf(host)?.agent?.containers.keys() ?? [])];
        if (what === 'kill' && taskId !== undefined) swarm.postCommand(host, { kind: 'node.kill', taskId });
        swarm.advance(seconds * second);
      }
      swarm.fault({ kind: 'heal' });
      for (const host of names) {
        swarm.fault({ kind: 'restart', host });
        swarm.fault({ kind: 'open', host, port: '7946/udp' });
      }
      swarm.advance(2 * minute);
      expect(truth(swarm).length).toBe(replicas);
      expect(beliefs(swarm)).toEqual([truth(swarm)]);
      expect(names.filter((name) => belief(swarm, name) === undefined)).toEqual([]);
    }),
    { numRuns: caseCount(2, 8) },
  );
});

test('a closed 7946/udp fails no node, because probes fall back to TCP', () => {
  const swarm = assembledSwarm(1, 3);
  publish(swarm, 4);
  swarm.advance(2 * second);
  swarm.fault({ kind: 'close', host: 'worker1', port: '7946/udp' });
  expect(gaveUp(swarm, minute)).toEqual(new Map());
});

test('an unreachable node is declared failed, and does not make others fail', () => {
  const swarm = assembledSwarm(1, 3);
  publish(swarm, 4);
  swarm.advance(2 * second);
  for (const port of ['7946/udp', '7946/tcp']) swarm.fault({ kind: 'close', host: 'worker1', port });
  const missing = record(swarm, () => {
    return ['worker2', 'worker3'].find((host) => hasFailed(swarm, 'manager1', host));
  });
  expect(gaveUp(swarm, minute).get('manager1')).toEqual(new Set(['worker1']));
  expect(missing).toEqual([]);
});

function hasFailed(swarm: Swarm, by: string, whom: string): boolean {
  const network = swarm.memoryOf(by)?.agent?.network;
  return network !== undefined && recordOf(network, whom)?.state === 'failed';
}

/** Which nodes declare which others failed in that time. */
function gaveUp(swarm: Swarm, time: number): ReadonlyMap<string, ReadonlySet<string>> {
  const found = new Map<string, Set<string>>();
  swarm.watch({
    note: (host, note) => {
      if (note.kind === 'network.gave-up') found.set(host, (found.get(host) ?? new Set()).add(note.node));
    },
  });
  swarm.advance(time);
  return found;
}

/** Seconds from a fault until a node declares another failed. */
function givenUpAfter(swarm: Swarm, fault: Fault, by: string, whom: string): number {
  const begun = swarm.world.now;
  swarm.fault(fault);
  const failed = () => hasFailed(swarm, by, whom);
  if (!swarm.runUntil(failed, 2 * minute)) throw new Error(`${by} gives up ${whom}`);
  return (swarm.world.now - begun) / second;
}

/** A swarm with a task on every node. */
function everywhere(workers: number): Swarm {
  const swarm = assembledSwarm(1, workers);
  const endpoint = { ports: [published] };
  new Client(swarm, 'manager1').createService(
    serviceSpec({ name: 'web', image: 'web:1', mode: { kind: 'global' }, endpoint }),
  );
  if (!swarm.runUntil(() => runningTasks(swarm) > workers, minute)) throw new Error('web runs');
  swarm.advance(5 * second);
  return swarm;
}

// memberlist: a suspicion lasts 4 s x log10 of the number of nodes, at least 4 s, once two others confirm it,
// and six times as long without confirmations. The node is probed within a few seconds, and suspected a
// second later.
test('a silent node is declared failed 4 s after it is suspected if others confirm it', () => {
  const after = givenUpAfter(everywhere(5), { kind: 'crash', host: 'worker1' }, 'worker2', 'worker1');
  expect(after).toBeGreaterThan(5);
  expect(after).toBeLessThan(12);
});

test('an isolated node gets no confirmations, and declares the others failed after 24 s', () => {
  const others = ['manager1', 'worker2', 'worker3', 'worker4', 'worker5'];
  const cut = { kind: 'partition', groups: [['worker1'], others] } as const;
  const after = givenUpAfter(everywhere(5), cut, 'worker1', 'worker2');
  expect(after).toBeGreaterThan(25);
  expect(after).toBeLessThan(32);
});

test('in a larger swarm it takes longer', () => {
  const after = givenUpAfter(everywhere(39), { kind: 'crash', host: 'worker1' }, 'worker2', 'worker1');
  // log10(40) x 4 s.
  expect(after).toBeGreaterThan(6.4 + 1);
  expect(after).toBeLessThan(20);
});
