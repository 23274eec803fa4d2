// All queries, events and waits of the lab object agree with each other after every event.

import assert from 'node:assert/strict';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createLab, type Lab } from '../../../src/index.ts';
import { caseCount, inFullRun } from '../../support/tiers.ts';

const machines = ['manager1', 'manager2', 'manager3', 'worker1'];

const actions = {
  crash: (lab, machine) => lab.crash(machine),
  isolate: (lab, machine) => lab.isolate(machine),
  pause: (lab, machine) => lab.pause(machine),
  reboot: (lab, machine) => lab.reboot(machine),
  timeout: (lab) => lab.timeout(lab.managers().find((name) => name !== lab.leader()) ?? ''),
  crashLeader: (lab) => lab.crash(lab.leader() ?? ''),
} satisfies Record<string, (lab: Lab, machine: string) => void>;

function checkRaft(lab: Lab) {
  const [states, leader] = [lab.raftState(), lab.leader()];
  assert.deepEqual(
    states.map(({ name }) => name),
    lab.managers(),
  );
  assert.equal(lab.status().leader, leader);
  assert.equal(lab.nodes().find(({ manager }) => manager === 'Leader')?.name, leader);
  for (const { name, role, term, vote, lastIndex, commitIndex, appliedIndex, leader: known } of states) {
    assert.equal(lab.term(name), term);
    if (name === leader) assert.deepEqual([role, vote, known], ['leader', name, name]);
    const log = lab.log(name, 2);
    assert.equal(log.at(-1)?.index, lastIndex);
    for (const { index, state, canBeLost } of log) {
      assert.equal(
        state,
        index <= appliedIndex ? 'applied' : index <= commitIndex ? 'committed' : 'uncommitted',
      );
      assert.ok(!canBeLost || state === 'uncommitted');
    }
  }
}

function checkTasks(lab: Lab) {
  const listed = lab
    .tasks('web')
    .filter(({ state, desired }) => state === 'running' && desired === 'running');
  assert.deepEqual(
    lab.running('web').map(({ id }) => id),
    listed.map(({ id }) => id),
  );
  const alive = lab.alive('web');
  for (const { name, node } of alive) assert.ok(lab.containers(node).includes(name));
  lab.expect(`web.running >= ${alive.length}`);
}

function watchEvents(lab: Lab) {
  const applied = () => Math.max(...lab.raftState().map(({ appliedIndex }) => appliedIndex));
  let lastIndex = applied();
  const states = new Map<string, string>();
  const history = new Map<string, string[]>();
  lab.on('leader', ({ name, term }) => assert.deepEqual([lab.leader(), lab.term(name)], [name, term]));
  lab.on('commit', ({ index }) => assert.equal(index, ++lastIndex));
  lab.on('task', ({ task }) => states.set(task.id, task.state));
  return () => {
    assert.ok(applied() <= lastIndex);
    for (const { id, state } of lab.tasks('web')) {
      // Without a leader, an entry can be committed before any manager applies it.
      if (
        lab.leader() !== undefined &&
        lab.raftState().every(({ term }) => term <= lab.term(lab.leader() ?? ''))
      )
        assert.equal(states.get(id), state);
      const seen = history.get(id) ?? [];
      assert.ok(seen.at(-1) === state || !seen.includes(state), 'no task goes back to an earlier state');
      if (seen.at(-1) !== state) history.set(id, [...seen, state]);
    }
  };
}

function checkWaits(lab: Lab, replicas: number) {
  assert.equal(lab.untilStableLeader(), lab.leader());
  lab.wait('10ms');
  assert.ok(lab.nodes().every(({ status }) => status !== 'unknown'));
  lab.repair();
  lab.until('all settled');
  assert.deepEqual([lab.converged(), lab.alive('web').length, lab.managers().length], [true, replicas, 3]);
  const { seconds } = lab;
  lab.untilConverged();
  lab.untilLeader();
  for (const machine of machines) lab.untilNode(machine, 'ready');
  assert.equal(lab.seconds, seconds);
}

test('queries, events and waits agree in generated runs', inFullRun, () => {
  const step = fc.record({
    action: fc.constantFrom(...Object.values(actions)),
    machine: fc.constantFrom(...machines),
    replicas: fc.integer({ min: 1, max: 5 }),
    microseconds: fc.nat(6_000),
  });
  const property = fc.property(fc.nat(), fc.array(step, { minLength: 2, maxLength: 4 }), (seed, steps) => {
    const lab = createLab({ managers: 3, workers: 1, seed });
    const checkEvents = watchEvents(lab);
    lab.invariant('Raft', checkRaft);
    for (const { action, machine, replicas, microseconds } of steps) {
      // Changing the service instead can meet a bug of SwarmKit, after which the swarm never settles (R-S38).
      lab.atLeader().service.create('web', { image: 'nginx', replicas });
      lab.invariant('tasks', checkTasks);
      lab.invariant('the events are complete', checkEvents);
      lab.wait(`${microseconds}us`);
      action(lab, machine);
      checkWaits(lab, replicas);
      lab.endProperty('tasks');
      lab.endProperty('the events are complete');
      lab.atLeader().service.remove('web');
      lab.until('all settled');
    }
    lab.endProperty('Raft');
  });
  fc.assert(property, { numRuns: caseCount(60) });
});

test('a swarm is not settled while a machine shuts down', () => {
  const lab = createLab({ managers: 1, workers: 2 });
  lab.service.create('agent', { image: 'agent:1', mode: 'global' });
  lab.untilConverged();
  lab.reboot('worker2');
  lab.wait('2s');
  lab.until('all settled');
  expect(lab.alive('agent')).toHaveLength(3);
});

test('a new leader is not stable before it has marked its nodes unknown', () => {
  const lab = createLab({ managers: 3, workers: 3 });
  lab.service.create('web', { image: 'nginx', replicas: 5 });
  lab.untilConverged();
  lab.atLeader().service.scale('web', 1);
  lab.atLeader().service.rollback('web');
  lab.isolate('manager1');
  lab.untilStableLeader();
  lab.wait('100ms');
  expect(lab.nodes().map(({ status }) => status)).not.toContain('unknown');
});
