// Leader changes: which manager serves a call meanwhile, with what result, and after how long. One tick is a
// second (R-R1).

import { expect, test } from 'vitest';
import { millisecond, second } from '../../../src/simulation/model/duration.ts';
import { serviceSpec } from '../model/specs.ts';
import { Client } from './client.ts';
import {
  assembledSwarm,
  awaitLeader,
  createRunning,
  leaders,
  record,
  refusal,
  runningTasks,
  states,
  timed,
} from './helpers.ts';

const deadline = 'DeadlineExceeded: context deadline exceeded';
const noLeader =
  "Unknown: The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.";
const lostLeadership = 'Unknown: raft: failed to process the request: node lost leader status';

const web = serviceSpec({ name: 'web', image: 'nginx', replicas: 1 });

test('R-R3: after a leader crashes another is elected by the first timeout, 10 to 20 ticks later', () => {
  const swarm = assembledSwarm(3, 0);
  swarm.fault({ kind: 'crash', host: 'manager1' });
  const taken = awaitLeader(swarm);
  expect(taken).toBeGreaterThanOrEqual(9 * second);
  expect(taken).toBeLessThan(21 * second);
  swarm.fault({ kind: 'restart', host: 'manager1' });
  swarm.advance(5 * second);
  expect(leaders(swarm)).toHaveLength(1);
  expect(leaders(swarm)).not.toContain('manager1');
  expect(new Set(states(swarm)).size).toBe(1);
});

test('R-R29: a manager that does not lead forwards, and answers as the leader does', () => {
  const swarm = assembledSwarm(3, 0);
  const forwarded = record(swarm, ({ body, to }) =>
    body.kind === 'call' && body.forwarded && body.call.method === 'service.create' ? to : undefined,
  );
  const id = new Client(swarm, 'manager2').createService(web);
  expect(forwarded.map(({ kept }) => kept)).toEqual(['manager1']);
  expect(new Client(swarm, 'manager3').service('web').id).toBe(id);
  expect(refusal(() => new Client(swarm, 'manager3').createService(web))).toBe(
    'AlreadyExists: name conflicts with an existing object: service web already exists',
  );
});

test('R-R31: a leader that has restarted before the election answers a forwarded read, and refuses a write', () => {
  const swarm = assembledSwarm(3, 0);
  const follower = new Client(swarm, 'manager2');
  const id = follower.createService(web);
  swarm.advance(second);
  swarm.fault({ kind: 'crash', host: 'manager1' });
  swarm.fault({ kind: 'restart', host: 'manager1' });
  swarm.advance(6 * second);
  expect(follower.service('web').id).toBe(id);
  expect([...follower.nodes().managers.values()].map(({ leader }) => leader)).toEqual([false, false, false]);
  expect(refusal(() => follower.createService({ ...web, name: 'api' }))).toBe(lostLeadership);
  expect(leaders(swarm)).toEqual([]);
});

test('R-R31: a former leader serves a forwarded call of the Control API, and passes no other call on', () => {
  const swarm = assembledSwarm(5, 0);
  const { id: nodeId } = new Client(swarm, 'manager2').node('manager2');
  swarm.fault({ kind: 'pause', host: 'manager2' });
  // They are queued ahead of everything that manager2 has yet to receive.
  const calls = [
    { method: 'list', kind: 'node' },
    { method: 'service.create', spec: web },
    { method: 'network.detach', nodeId, taskId: 'none' },
  ] as const;
  const commands = calls.map((call) => swarm.sendCommand('manager2', { kind: 'node.call', call }));
  swarm.advance(second);
  swarm.fault({ kind: 'crash', host: 'manager1' });
  awaitLeader(swarm);
  swarm.fault({ kind: 'restart', host: 'manager1' });
  const followsLeader = () => (swarm.managerOf('manager1')?.raft.leader ?? 0) !== 0;
  expect(swarm.runUntil(followsLeader, 30 * second)).toBe(true);
  expect(leaders(swarm)).not.toContain('manager1');
  swarm.fault({ kind: 'resume', host: 'manager2' });
  swarm.advance(100 * millisecond);
  expect(commands.map((command) => swarm.answerTo(command))).toMatchObject([
    { reply: { method: 'control.done' } },
    { reply: { error: { code: 'Unknown', message: expect.stringContaining('node lost leader status') } } },
    {
      reply: {
        error: { code: 'ResourceExhausted', message: 'more than one redirect to leader from: manager2' },
      },
    },
  ]);
});

test('R-R27, R-R26: a leader that is cut off reads stale data and cannot write, until it steps down', () => {
  const swarm = assembledSwarm(3, 0);
  const others = ['manager2', 'manager3'];
  swarm.fault({ kind: 'partition', groups: [['manager1'], others] });
  const cut = swarm.world.now;
  // Reads need no quorum.
  expect(timed(swarm, () => new Client(swarm, 'manager1').list('node'))).toBeLessThan(second);
  expect(refusal(() => new Client(swarm, 'manager1').createService(web))).toBe(lostLeadership);
  // Check-quorum deposes it 11 to 20 ticks after the cut.
  expect(swarm.world.now - cut).toBeGreaterThan(9 * second);
  expect(swarm.world.now - cut).toBeLessThan(21 * second);
  swarm.fault({ kind: 'heal' });
  swarm.advance(40 * second);
  // The entry was in no other log: its outcome was unknown, and it is gone.
  expect(new Client(swarm, 'manager1').list('service')).toEqual([]);
});

test('R-R27: two may lead at one moment, never in one term, and only one of them commits', () => {
  const swarm = assembledSwarm(3, 0, 'two');
  swarm.fault({ kind: 'partition', groups: [['manager1'], ['manager2', 'manager3']] });
  const both = swarm.runUntil(() => leaders(swarm).length === 2, 30 * second);
  // Whether the majority elects before the old leader steps down depends on timeouts. With this seed it does.
  expect(both).toBe(true);
  const [, successor = ''] = leaders(swarm);
  expect(new Client(swarm, successor).createService(web)).not.toBe('');
  expect(new Client(swarm, successor).list('service')).toHaveLength(1);
  expect(new Client(swarm, 'manager1').list('service')).toEqual([]);
});

test('R-R28 to R-R30: without a leader calls wait 20 s for one, later they fail at once', () => {
  const swarm = assembledSwarm(3, 0);
  swarm.fault({ kind: 'crash', host: 'manager1' });
  swarm.fault({ kind: 'crash', host: 'manager2' });
  const client = new Client(swarm, 'manager3');
  const early = timed(swarm, () => expect(refusal(() => client.list('node'))).toBe(deadline));
  expect(early).toBe(20 * second);
  // Its own timeout, 10 to 19 ticks, then more than 10 without a leader: 21 to 30 s.
  swarm.advance(11 * second);
  const late = timed(swarm, () => expect(refusal(() => client.list('node'))).toBe(noLeader));
  expect(late).toBe(0);
  // A call that waits is served when a leader comes in time.
  swarm.fault({ kind: 'restart', host: 'manager2' });
  swarm.advance(40 * second);
  expect(client.list('node')).toHaveLength(3);
});

test('R-R30: the counter of ticks without a leader starts when the leader is known to be gone', () => {
  const swarm = assembledSwarm(3, 0);
  swarm.fault({ kind: 'crash', host: 'manager1' });
  swarm.fault({ kind: 'crash', host: 'manager2' });
  const manager = swarm.managerOf('manager3');
  const taken = timed(swarm, () => swarm.runUntil(() => (manager?.leaderless ?? 0) > 10, 60 * second));
  expect(taken).toBeGreaterThan(19 * second);
  expect(taken).toBeLessThanOrEqual(31 * second);
});

test('a paused leader finds that it was replaced when it resumes', () => {
  const swarm = assembledSwarm(3, 1);
  createRunning(swarm, 'manager1', 'web', 3);
  swarm.fault({ kind: 'pause', host: 'manager1' });
  swarm.advance(30 * second);
  const [successor = ''] = leaders(swarm).filter((host) => host !== 'manager1');
  new Client(swarm, successor).createService(serviceSpec({ name: 'db', image: 'redis', replicas: 1 }));
  swarm.fault({ kind: 'resume', host: 'manager1' });
  swarm.advance(5 * second);
  expect(leaders(swarm)).toEqual([successor]);
  expect(new Set(states(swarm)).size).toBe(1);
});

test('R-R17: a leader sends nothing before it is durable, and a slow follower delays nothing', () => {
  const swarm = assembledSwarm(3, 0);
  const client = new Client(swarm, 'manager1');
  swarm.fault({ kind: 'slow-disk', host: 'manager3', syncLatency: 2 * second });
  expect(timed(swarm, () => client.createService(web))).toBeLessThan(second);
  swarm.fault({ kind: 'slow-disk', host: 'manager1', syncLatency: 2 * second });
  const db = serviceSpec({ name: 'db', image: 'redis', replicas: 0 });
  expect(timed(swarm, () => client.createService(db))).toBeGreaterThanOrEqual(2 * second);
  swarm.fault({ kind: 'slow-disk', host: 'manager1', syncLatency: millisecond });
  swarm.fault({ kind: 'slow-disk', host: 'manager3', syncLatency: millisecond });
  swarm.advance(30 * second);
  expect(new Set(states(swarm)).size).toBe(1);
});

test.each([0, 1, 2, 3, 4, 5])(
  'R-R26: a leader is deposed with work waiting for its writer (write %i)',
  (writes) => {
    const swarm = assembledSwarm(3, 1);
    createRunning(swarm, 'manager1', 'web', 2);
    const client = new Client(swarm, 'manager1');
    client.updateService('web', (spec) => ({ ...spec, mode: { kind: 'replicated', replicas: 4 + writes } }));
    // The scheduler's pass comes 50 ms after the last commit.
    swarm.advance((10 + 10 * writes) * millisecond);
    swarm.fault({ kind: 'partition', groups: [['manager1'], ['manager2', 'manager3', 'worker1']] });
    for (const name of ['db', 'log']) {
      const spec = serviceSpec({ name, image: 'redis', replicas: 1 });
      swarm.sendCommand('manager1', { kind: 'node.call', call: { method: 'service.create', spec } });
    }
    swarm.advance(30 * second);
    expect(leaders(swarm)).not.toContain('manager1');
    swarm.fault({ kind: 'heal' });
    swarm.advance(60 * second);
    expect(runningTasks(swarm)).toBe(4 + writes);
  },
);
