// Violates each invariant of the cluster state on purpose, with a transaction that must never be committed.

import { describe, expect, test } from 'vitest';
import { assembleSwarm } from '../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { statusSource } from '../../../src/simulation/invariants/agent/status-source.ts';
import { nodeStateTransitions } from '../../../src/simulation/invariants/membership/node-state-transitions.ts';
import { validJoinTokens } from '../../../src/simulation/invariants/membership/valid-join-tokens.ts';
import { workersAreNotMembers } from '../../../src/simulation/invariants/membership/workers-are-not-members.ts';
import { immutableTaskFields } from '../../../src/simulation/invariants/orchestration/immutable-task-fields.ts';
import { monotonicTaskStates } from '../../../src/simulation/invariants/orchestration/monotonic-task-states.ts';
import { orphanedTasks } from '../../../src/simulation/invariants/orchestration/orphaned-tasks.ts';
import { taskDeletion } from '../../../src/simulation/invariants/orchestration/task-deletion.ts';
import { taskTransitions } from '../../../src/simulation/invariants/orchestration/task-transitions.ts';
import { updateParallelism } from '../../../src/simulation/invariants/orchestration/update-parallelism.ts';
import { wellFormedTasks } from '../../../src/simulation/invariants/orchestration/well-formed-tasks.ts';
import { acknowledgedWrites } from '../../../src/simulation/invariants/raft/acknowledged-writes.ts';
import { entrySizeLimit } from '../../../src/simulation/invariants/raft/entry-size-limit.ts';
import { noLostUpdates } from '../../../src/simulation/invariants/raft/no-lost-updates.ts';
import { recordVersions } from '../../../src/simulation/invariants/raft/record-versions.ts';
import { uniqueNames } from '../../../src/simulation/invariants/raft/unique-names.ts';
import { hostPortConflicts } from '../../../src/simulation/invariants/scheduling/host-port-conflicts.ts';
import { maxReplicasPerNode } from '../../../src/simulation/invariants/scheduling/max-replicas-per-node.ts';
import { resourceReservations } from '../../../src/simulation/invariants/scheduling/resource-reservations.ts';
import { schedulableNodes } from '../../../src/simulation/invariants/scheduling/schedulable-nodes.ts';
import type { ManagerState } from '../../../src/simulation/manager/state.ts';
import type { ManagerCall } from '../../../src/simulation/model/calls.ts';
import { emptyPlacement, emptyResources } from '../../../src/simulation/model/defaults.ts';
import { hour } from '../../../src/simulation/model/duration.ts';
import type { Task } from '../../../src/simulation/model/objects.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';
import { ordinaryCluster } from '../cluster/shape.ts';
import { makeCluster, makeNode, makeService, type TaskFields } from '../manager/fixtures.ts';
import { defaultTaskSpec, portConfig } from '../model/specs.ts';
import { CommitFeed } from './commit-feed.ts';

/** A manager that leads its own swarm. */
function aManager(): ManagerState {
  const swarm = Swarm.create('one', ordinaryCluster(1, 0));
  assembleSwarm(swarm);
  const manager = swarm.managerOf('manager1');
  if (manager === undefined) throw new Error('it runs');
  return manager;
}

const assigned: TaskFields = { id: 't1', nodeId: 'n1', state: TaskState.Assigned };

describe(monotonicTaskStates.name, () => {
  test('the observed state', () => {
    const feed = new CommitFeed(monotonicTaskStates).tasks(assigned);
    expect(feed.tasks({ ...assigned, state: TaskState.Running }).broken).toBe(false);
    expect(feed.tasks({ ...assigned, state: TaskState.Running }).broken).toBe(false);
    expect(feed.tasks({ ...assigned, state: TaskState.Starting }).broken).toBe(true);
  });

  test('the desired state', () => {
    const feed = new CommitFeed(monotonicTaskStates).tasks({ ...assigned, desiredState: TaskState.Ready });
    expect(feed.tasks({ ...assigned, desiredState: TaskState.Shutdown }).broken).toBe(false);
    expect(feed.tasks({ ...assigned, desiredState: TaskState.Running }).broken).toBe(true);
  });
});

test.each<[string, Partial<Task>, boolean]>([
  ['another node', { nodeId: 'n2' }, true],
  ['no node', { nodeId: '' }, true],
  ['another slot', { slot: 2 }, true],
  ['another service', { serviceId: 's2' }, true],
  ['another spec', { spec: defaultTaskSpec('redis') }, true],
  ['an equal spec', { spec: defaultTaskSpec('nginx') }, false],
  ['another state', { desiredState: TaskState.Shutdown }, false],
])(`${immutableTaskFields.name}: %s`, (_, change, broken) => {
  const feed = new CommitFeed(immutableTaskFields).tasks({ id: 't1' }).tasks(assigned);
  expect(feed.broken).toBe(false);
  expect(feed.tasks({ ...assigned, ...change, state: TaskState.Running }).broken).toBe(broken);
});

describe(taskDeletion.name, () => {
  const running: TaskFields = { id: 't1', nodeId: 'n1', serviceId: 's1', slot: 1 };
  const stopping: TaskFields = { ...running, desiredState: TaskState.Remove };
  const begin = (...tasks: TaskFields[]) => new CommitFeed(taskDeletion).service(1).tasks(...tasks);

  test('a running task', () => {
    expect(begin(running).remove('task', 't1').broken).toBe(true);
  });

  test('a task that has ended or never ran', () => {
    for (const state of [TaskState.Pending, TaskState.Ready, TaskState.Shutdown, TaskState.Failed]) {
      expect(begin({ ...running, state }).remove('task', 't1').broken).toBe(false);
    }
  });

  test('a task that is still stopping, in the history of a live slot', () => {
    const live: TaskFields = { ...running, id: 't2' };
    expect(begin({ ...running, desiredState: TaskState.Shutdown }, live).remove('task', 't1').broken).toBe(
      true,
    );
  });

  test('a task in a slot that is no longer wanted (R-O38)', () => {
    expect(begin(stopping).remove('task', 't1').broken).toBe(false);
  });

  test('a task of a removed service, under the same leader and under the next (R-O34, R-O107)', () => {
    expect(begin(stopping).remove('service', 's1').remove('task', 't1').broken).toBe(true);
    const feed = begin(stopping).remove('service', 's1');
    feed.term = 2;
    expect(feed.remove('task', 't1').broken).toBe(false);
  });

  test('a task of a service that was removed before the history began (R-O107)', () => {
    expect(new CommitFeed(taskDeletion).tasks(stopping).remove('task', 't1').broken).toBe(false);
  });
});

describe(updateParallelism.name, () => {
  const old = (slot: number): TaskFields => ({
    id: `old${slot}`,
    nodeId: 'n1',
    serviceId: 's1',
    slot,
    specVersion: 1,
  });
  /** The updater creates a task for a slot and stops the old one. */
  const replace = (feed: CommitFeed, slot: number, fields: Partial<TaskFields> = {}) => {
    const stopped = { ...old(slot), desiredState: TaskState.Shutdown };
    const fresh = { ...old(slot), id: `new${slot}`, specVersion: 2, state: TaskState.New };
    return feed.tasks({ ...stopped, ...fields }, { ...fresh, nodeId: '', desiredState: TaskState.Ready });
  };
  const begin = () =>
    new CommitFeed(updateParallelism)
      .service(1)
      .nodes(makeNode({ id: 'n1' }))
      .tasks(old(1), old(2), old(3));

  test('a second slot while the first has not come up', () => {
    const feed = replace(begin(), 1);
    expect(feed.broken).toBe(false);
    expect(replace(feed, 2).broken).toBe(true);
  });

  test('one after the other', () => {
    const feed = replace(begin(), 1);
    feed.tasks({ ...old(1), id: 'new1', specVersion: 2, state: TaskState.Running });
    expect(replace(feed, 2).broken).toBe(false);
    expect(replace(feed, 3).broken).toBe(true);
  });

  test('a failed task may be replaced at any time', () => {
    const feed = begin().tasks({ ...old(2), state: TaskState.Failed });
    expect(replace(replace(feed, 1), 2, { state: TaskState.Failed }).broken).toBe(false);
  });

  test('a new leader starts counting again', () => {
    const feed = replace(begin(), 1);
    feed.term = 2;
    expect(replace(feed, 2).broken).toBe(false);
  });
});

describe(resourceReservations.name, () => {
  const spec = { ...defaultTaskSpec('nginx'), reservations: { ...emptyResources, nanoCpus: 2e9 } };
  const two: TaskFields[] = ['t1', 't2'].map((id) => ({ ...assigned, id, spec }));

  test('a third task of 2 CPUs on 4', () => {
    const feed = new CommitFeed(resourceReservations).nodes(makeNode({ id: 'n1' })).tasks(...two);
    expect(feed.broken).toBe(false);
    expect(feed.tasks({ ...assigned, id: 't3', spec }).broken).toBe(true);
  });

  test('an ended task reserves nothing, but a stopping task still does', () => {
    const feed = new CommitFeed(resourceReservations).nodes(makeNode({ id: 'n1' })).tasks(...two);
    feed.tasks({ ...assigned, spec, state: TaskState.Failed });
    expect(feed.tasks({ ...assigned, id: 't3', spec }).broken).toBe(false);
    feed.tasks({ ...assigned, id: 't3', spec, desiredState: TaskState.Shutdown });
    expect(feed.tasks({ ...assigned, id: 't4', spec }).broken).toBe(true);
  });

  test('a node that shrinks is not a violation by itself', () => {
    const feed = new CommitFeed(resourceReservations).nodes(makeNode({ id: 'n1' })).tasks(...two);
    expect(feed.nodes(makeNode({ id: 'n1', resources: { nanoCpus: 1e9 } })).broken).toBe(false);
  });

  test('generic resources count too', () => {
    const gpus = (value: number) => [{ kind: 'gpu', value }];
    const greedy = { ...defaultTaskSpec('nginx'), reservations: { ...emptyResources, generic: gpus(2) } };
    const feed = new CommitFeed(resourceReservations).nodes(
      makeNode({ id: 'n1', resources: { generic: gpus(3) } }),
    );
    const holding = { ...assigned, spec: greedy, assignedGenericResources: gpus(2) };
    const empty = new CommitFeed(resourceReservations).tasks({ ...holding, assignedGenericResources: [] });
    expect(empty.broken).toBe(true);
    expect(feed.tasks(holding).broken).toBe(false);
    expect(feed.tasks({ ...holding, id: 't2' }).broken).toBe(true);
  });

  test('memory counts like CPUs', () => {
    const hungry = { ...defaultTaskSpec('nginx'), reservations: { ...emptyResources, memoryBytes: 2 ** 40 } };
    const feed = new CommitFeed(resourceReservations).nodes(makeNode({ id: 'n1' }));
    expect(feed.tasks({ ...assigned, spec: hungry }).broken).toBe(true);
  });
});

describe(hostPortConflicts.name, () => {
  const publish = (publishedPort: number, protocol: 'tcp' | 'udp'): Pick<Task, 'endpoint'> => {
    const ports = [portConfig({ targetPort: 80, publishedPort, protocol, publishMode: 'host' })];
    return { endpoint: { spec: { mode: 'vip', ports }, ports, virtualIps: [] } };
  };

  test.each([
    ['the same port', publish(80, 'tcp'), true],
    ['the same port of another protocol', publish(80, 'udp'), false],
    ['another port', publish(81, 'tcp'), false],
    ['a port of the node’s own choice', publish(0, 'tcp'), false],
  ])('%s', (_, endpoint, broken) => {
    const feed = new CommitFeed(hostPortConflicts).tasks({ ...assigned, ...publish(80, 'tcp') });
    expect(feed.tasks({ ...assigned, id: 't2', ...endpoint }).broken).toBe(broken);
  });
});

test(maxReplicasPerNode.name, () => {
  const spec = { ...defaultTaskSpec('nginx'), placement: { ...emptyPlacement, maxReplicas: 1 } };
  const task: TaskFields = { ...assigned, spec, serviceId: 's1' };
  const feed = new CommitFeed(maxReplicasPerNode).tasks(task);
  expect(feed.tasks({ ...task, id: 't2', nodeId: 'n2' }).broken).toBe(false);
  expect(feed.tasks({ ...task, id: 't3', serviceId: 's2' }).broken).toBe(false);
  expect(feed.tasks({ ...task, id: 't4' }).broken).toBe(true);
  const leaving = new CommitFeed(maxReplicasPerNode).tasks({ ...task, desiredState: TaskState.Shutdown });
  expect(leaving.tasks({ ...task, id: 't2' }).broken).toBe(false);
});

test.each([
  ['unknown', 'ready', false],
  ['unknown', 'down', false],
  ['ready', 'down', false],
  ['ready', 'unknown', false],
  ['down', 'ready', false],
  ['down', 'unknown', true],
  ['ready', 'disconnected', true],
] as const)(`${nodeStateTransitions.name}: from %s to %s`, (from, to, broken) => {
  const feed = new CommitFeed(nodeStateTransitions).nodes(makeNode({ id: 'n1', state: from }));
  expect(feed.nodes(makeNode({ id: 'n1', state: to })).broken).toBe(broken);
});

test(recordVersions.name, () => {
  const feed = new CommitFeed(recordVersions).service(0);
  expect(feed.broken).toBe(false);
  expect(feed.service(1).broken).toBe(false);
  expect(feed.service(1).broken).toBe(true);
  expect(feed.service(0).broken).toBe(true);
  expect(feed.service(5).broken).toBe(true);
  // One transaction may write twice.
  expect(new CommitFeed(recordVersions).tasks(assigned, { ...assigned, slot: 2 }).broken).toBe(false);
});

test(acknowledgedWrites.name, () => {
  const feed = new CommitFeed(acknowledgedWrites).service(0);
  expect(feed.answer('s1').broken).toBe(false);
  expect(feed.answer('s2').broken).toBe(true);
});

test(noLostUpdates.name, () => {
  const feed = new CommitFeed(noLostUpdates).service(0);
  expect(feed.service(1).broken).toBe(false);
  // Entry 2 wrote it.
  expect(feed.service(1).broken).toBe(true);
});

test(uniqueNames.name, () => {
  const feed = new CommitFeed(uniqueNames).service(0, 's1', 'web').service(1, 's2', 'db');
  expect(feed.broken).toBe(false);
  const after = {
    ...makeService({ id: 's3', name: 'WEB' }),
    meta: { version: 2, createdAt: 0, updatedAt: 0 },
  };
  expect(feed.events({ action: 'create', kind: 'service', id: 's3', after }).broken).toBe(true);
  expect(new CommitFeed(uniqueNames).service(0, 's1', 'web').remove('service', 's1').broken).toBe(false);
  const again = new CommitFeed(uniqueNames).service(0, 's1', 'web').remove('service', 's1');
  expect(again.service(2, 's2', 'web').broken).toBe(false);
  expect(again.service(3, 's1', 'log').broken).toBe(true);
});

test(entrySizeLimit.name, () => {
  const feed = new CommitFeed(entrySizeLimit);
  feed.bytes = 1_572_864;
  expect(feed.service(0).broken).toBe(false);
  feed.bytes += 1;
  expect(feed.service(1).broken).toBe(true);
});

test(workersAreNotMembers.name, () => {
  const feed = new CommitFeed(workersAreNotMembers).nodes(makeNode({ id: 'n1', role: 'manager' }));
  feed.members.set(1, { raftId: 1, nodeId: 'n1', host: 'manager1', addr: '10.0.0.1:2377' });
  expect(feed.nodes(makeNode({ id: 'n1', role: 'worker' })).broken).toBe(true);
  feed.members.clear();
  feed.nodes(makeNode({ id: 'n1', role: 'manager' }));
  expect(feed.nodes(makeNode({ id: 'n1', role: 'worker' })).broken).toBe(false);
});

describe(validJoinTokens.name, () => {
  const cluster = { ...makeCluster(), joinTokens: { worker: 'W', manager: 'M' } };

  test('no token, and the token of another role', () => {
    const feed = new CommitFeed(validJoinTokens).cluster(cluster);
    expect(feed.nodes(makeNode({ id: 'n1' })).broken).toBe(true);
    const call = { method: 'swarm.join', id: 1, hostname: 'n2', addr: '', availability: 'active' } as const;
    feed.call({ ...call, token: 'W' }, aManager());
    expect(feed.nodes(makeNode({ id: 'n2' })).broken).toBe(false);
    expect(feed.nodes(makeNode({ id: 'n3', role: 'manager' })).broken).toBe(true);
  });

  test('the first manager, and one that was removed', () => {
    const feed = new CommitFeed(validJoinTokens).cluster(cluster);
    feed.members.set(1, { raftId: 1, nodeId: 'n1', host: 'manager1', addr: '10.0.0.1:2377' });
    expect(feed.nodes(makeNode({ id: 'n1', role: 'manager' })).broken).toBe(false);
    feed.cluster({ ...cluster, blacklist: ['n1'] }).remove('node', 'n1');
    expect(feed.nodes(makeNode({ id: 'n1', role: 'manager' })).broken).toBe(true);
  });
});

test.each([
  ['ready', 'active', false],
  ['ready', 'drain', true],
  ['ready', 'pause', true],
  ['unknown', 'active', true],
  ['down', 'active', true],
] as const)(`${schedulableNodes.name}: %s and %s`, (state, availability, broken) => {
  const manager = aManager();
  const scheduler = manager.leadership?.reactors?.scheduler;
  if (scheduler === undefined) throw new Error('it leads');
  scheduler.pass = { jobs: [], decisions: undefined, done: 0 };
  const feed = new CommitFeed(schedulableNodes).nodes(makeNode({ id: 'n1', state, availability }));
  expect(feed.leader(manager).tasks(assigned).broken).toBe(broken);
});

describe(orphanedTasks.name, () => {
  const orphaned: TaskFields = { ...assigned, state: TaskState.Orphaned };

  test('a node that is deleted', () => {
    const feed = new CommitFeed(orphanedTasks).nodes(makeNode({ id: 'n1' })).tasks(assigned);
    expect(feed.remove('node', 'n1').tasks(orphaned).broken).toBe(false);
  });

  test('a node that still exists', () => {
    const feed = new CommitFeed(orphanedTasks).nodes(makeNode({ id: 'n1' })).tasks(assigned);
    expect(feed.tasks(orphaned).broken).toBe(true);
  });

  test.each([
    ['a day', 24 * hour, 1, false],
    ['less than a day', 23 * hour, 1, true],
    ['a day under two leaders', 24 * hour, 2, true],
  ])('a node that is down for %s', (_, time, term, broken) => {
    const feed = new CommitFeed(orphanedTasks).nodes(makeNode({ id: 'n1', state: 'down' })).tasks(assigned);
    feed.now = time;
    feed.term = term;
    expect(feed.tasks(orphaned).broken).toBe(broken);
  });
});

test(statusSource.name, () => {
  const manager = aManager();
  const nodeId = manager.self.nodeId;
  const sessionId = manager.leadership?.reactors?.dispatcher.nodes.get(nodeId)?.session?.id ?? '';
  const report = (session: string, timestamp: number): ManagerCall => {
    const status = { state: TaskState.Running, timestamp, message: 'started', err: '' };
    const updates = [{ taskId: 't1', status }];
    return { method: 'dispatcher.report', id: 1, nodeId, sessionId: session, updates };
  };
  const task = { ...assigned, nodeId };
  const running = (timestamp: number): TaskFields => ({
    ...task,
    state: TaskState.Running,
    status: { appliedAt: timestamp, timestamp },
  });
  const feed = new CommitFeed(statusSource).tasks(task);
  expect(feed.call(report(sessionId, 1), manager).tasks(running(1)).broken).toBe(false);
  expect(feed.tasks(running(2)).broken).toBe(true);
  expect(feed.call(report('another', 3), manager).tasks(running(3)).broken).toBe(true);
  expect(feed.call(report(sessionId, 4), manager).tasks({ ...running(4), nodeId: 'n2' }).broken).toBe(true);
});

test.each<[string, TaskFields, boolean]>([
  ['a task without a service', { id: 't1', serviceId: 's2' }, true],
  ['a task with a service', { id: 't1', serviceId: 's1', state: TaskState.New }, false],
  ['a running task without a node', { id: 't1', serviceId: 's1', state: TaskState.Running }, true],
  ['a failed task without a node', { id: 't1', serviceId: 's1', state: TaskState.Failed }, true],
  ['one that was given up while it waited', { id: 't1', serviceId: 's1', state: TaskState.Shutdown }, false],
  ['one that is removed', { id: 't1', serviceId: 's1', nodeId: 'n1', state: TaskState.Remove }, true],
])(`${wellFormedTasks.name}: %s`, (_, task, broken) => {
  expect(new CommitFeed(wellFormedTasks).service(0).tasks(task).broken).toBe(broken);
});

describe(taskTransitions.name, () => {
  const of = (state: TaskState, message: string, err = '', appliedAt?: number): TaskFields => ({
    id: 't1',
    nodeId: state >= TaskState.Assigned ? 'n1' : '',
    service: makeService({ id: 's1' }),
    state,
    status: { message, err, ...(appliedAt !== undefined && { appliedAt }) },
  });
  const { New, Pending, Assigned, Preparing, Starting, Running, Complete, Failed, Rejected } = TaskState;
  const start = of(New, 'created');
  const wait = of(Pending, 'pending task scheduling');
  const place = of(Assigned, 'scheduler assigned task to node');
  const run = of(Running, 'started', '', 1);

  test.each<[string, TaskFields[], TaskFields, boolean]>([
    ['begins', [], start, false],
    ['begins assigned', [], place, true],
    ['is allocated', [start], wait, false],
    ['waits', [start, wait], of(Pending, 'pending task scheduling', 'no suitable node'), false],
    ['is placed', [start, wait], place, false],
    ['is placed without the scheduler', [start, wait], of(Assigned, 'assigned'), true],
    ['is placed before it is allocated', [start], place, true],
    ['runs, as reported by its agent', [start, wait, place], run, false],
    ['runs without a report', [start, wait, place], of(Running, 'started'), true],
    ['runs before it is placed', [start, wait], run, true],
    ['runs with the wrong status message', [start, wait, place], of(Running, 'starting', '', 1), true],
    ['ends', [start, wait, place, run], of(Complete, 'finished', '', 2), false],
    ['fails', [start, wait, place, run], of(Failed, 'started', 'task: non-zero exit (1)', 2), false],
    ['fails for no reason', [start, wait, place, run], of(Failed, 'started', '', 2), true],
    [
      'is rejected',
      [start, wait, place, of(Preparing, 'preparing', '', 1)],
      of(Rejected, '', 'no', 2),
      false,
    ],
    ['is rejected when it starts', [place, of(Starting, 'starting', '', 1)], of(Rejected, '', 'no', 2), true],
    [
      'is evicted',
      [start, wait, place, run],
      of(Rejected, 'task rejected by constraint enforcer', 'assigned node no longer meets constraints', 1),
      false,
    ],
    ['runs again', [start, wait, place, run, of(Complete, 'finished', '', 2)], of(Failed, '', 'no', 3), true],
  ])('a task %s', (_, before, last, broken) => {
    const feed = new CommitFeed(taskTransitions).nodes(makeNode({ id: 'n1' }));
    for (const task of before) feed.tasks(task);
    if (feed.broken && before[0] === start) throw new Error('the way there is legal');
    expect(feed.tasks(last).broken).toBe(broken);
  });

  test('a task is orphaned with its node', () => {
    const lost = of(TaskState.Orphaned, 'Task belonged to a node that has been deleted');
    const feed = new CommitFeed(taskTransitions).nodes(makeNode({ id: 'n1' }));
    for (const task of [start, wait, place, run]) feed.tasks(task);
    expect(feed.remove('node', 'n1').tasks(lost).broken).toBe(false);
    const there = new CommitFeed(taskTransitions).nodes(makeNode({ id: 'n1' })).tasks(start, wait, place);
    expect(there.tasks(lost).broken).toBe(true);
  });
});
