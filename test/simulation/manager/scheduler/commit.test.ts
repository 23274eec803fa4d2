// What happens between a decision and its commit (R-S27, R-S28, R-S29). The harness commits immediately, so
// these tests call the scheduler directly, as the writer would.

import { expect, test } from 'vitest';
import type { ReactorContext } from '../../../../src/simulation/manager/reactor.ts';
import {
  type SchedulerJob,
  type SchedulerState,
  type SchedulerTimer,
  schedulerReactor,
} from '../../../../src/simulation/manager/scheduler/scheduler.ts';
import { TaskState } from '../../../../src/simulation/model/state.ts';
import { apply, begin, createStore, reader } from '../../../../src/simulation/store/store.ts';
import type { Transaction } from '../../../../src/simulation/store/transaction.ts';
import { keepOrder } from '../harness.ts';
import { addNodes, addPending, addRunning, addService } from './swarm.ts';

/** A leader with a scheduler whose jobs wait until `turn` is called. */
function createLeader() {
  const store = createStore();
  const jobs: SchedulerJob[] = [];
  const leader: ReactorContext<SchedulerTimer, SchedulerJob> = {
    nodeId: 'leader',
    endedLeaderships: 0,
    mapOrder: () => keepOrder,
    // No dispatcher runs, so the scheduler starts first (R-S47).
    race: () => true,
    simplified: () => {},
    store: reader(store),
    now: () => 0,
    later: () => 1,
    cancel() {},
    random: () => 0,
    newId: () => '',
    request(job) {
      jobs.push(job);
    },
  };
  let state: SchedulerState | undefined;
  const running = (): SchedulerState => {
    if (state === undefined) throw new Error('not started');
    return state;
  };
  function write(edit: (tx: Transaction) => void): void {
    const tx = begin(store, { version: store.version, now: 0 });
    edit(tx);
    const actions = tx.actions();
    if (actions.length === 0) return;
    const events = apply(store, actions, { version: store.version + 1 });
    if (state === undefined) return;
    for (const event of events) schedulerReactor.change(leader, state, event);
    schedulerReactor.commit(leader, state);
  }
  return {
    write,
    state: running,
    jobs,
    store: leader.store,
    start() {
      state = schedulerReactor.start(leader);
    },
    /** The debounce timer fires. */
    fire() {
      schedulerReactor.timer(leader, running(), { kind: 'debounce' });
    },
    /** The writer runs the next job, but its transaction is dropped as too large. */
    drop() {
      const job = jobs.shift();
      if (job === undefined) throw new Error('no job waits');
      schedulerReactor.write(leader, running(), job, begin(store, { version: store.version, now: 0 }));
      schedulerReactor.written(leader, running(), job, 'dropped');
    },
    /** The writer runs the next job; `between` plays the other writers between its transactions. */
    turn(between: () => void = () => {}) {
      const job = jobs.shift();
      if (job === undefined) throw new Error('no job waits');
      for (;;) {
        let result: 'done' | 'again' = 'done';
        write((tx) => {
          result = schedulerReactor.write(leader, running(), job, tx);
        });
        schedulerReactor.written(leader, running(), job, 'committed');
        if (result === 'done') return;
        between();
      }
    },
  };
}

/** The scheduler has decided that node `a` gets the one task there is. */
function decided() {
  const leader = createLeader();
  leader.write((tx) => {
    addNodes(tx, 'a');
    addPending(tx, addService(tx, { id: 'web' }), 1);
  });
  leader.start();
  return leader;
}

test('a node that goes down after the decision still gets the task (S-E58)', () => {
  const leader = decided();
  leader.write((tx) =>
    tx.update('node', 'a', (draft) => {
      draft.status.state = 'down';
    }),
  );
  leader.turn();
  expect(leader.store.get('task', 'web.0.0001')?.nodeId).toBe('a');
  expect(leader.state().nodes.get('a')?.node.status.state).toBe('down');
});

test('a task that another writer has changed is left alone and tried again after its event (S-E59)', () => {
  const leader = decided();
  leader.write((tx) =>
    tx.update('task', 'web.0.0001', (draft) => {
      draft.desiredState = TaskState.Shutdown;
    }),
  );
  leader.turn();
  const { queue, nodes } = leader.state();
  expect(leader.store.get('task', 'web.0.0001')?.nodeId).toBe('');
  expect(nodes.get('a')?.tasks.size).toBe(0);
  expect(queue.get('web.0.0001')?.desiredState).toBe(TaskState.Shutdown);
  leader.fire();
  leader.turn();
  expect(leader.store.get('task', 'web.0.0001')?.nodeId).toBe('a');
});

test('a task that is deleted before the commit reserves nothing (R-S27)', () => {
  const leader = decided();
  leader.write((tx) => tx.remove('task', 'web.0.0001'));
  leader.turn();
  const { queue, known, nodes } = leader.state();
  expect([queue.size, known.size, nodes.get('a')?.tasks.size]).toEqual([0, 0, 0]);
});

test('a task placed by another writer is adopted (R-S27)', () => {
  const leader = createLeader();
  leader.write((tx) => {
    addNodes(tx, 'a', 'b');
    addRunning(tx, addService(tx, { id: 'other' }), 'b', 1);
    addPending(tx, addService(tx, { id: 'web' }), 1);
  });
  leader.start();
  leader.write((tx) =>
    tx.update('task', 'web.0.0001', (draft) => {
      draft.nodeId = 'b';
      draft.status.state = TaskState.Running;
    }),
  );
  leader.turn();
  const { nodes, queue } = leader.state();
  expect(leader.store.get('task', 'web.0.0001')?.nodeId).toBe('b');
  expect(queue.size).toBe(0);
  expect([nodes.get('a')?.active, nodes.get('b')?.active]).toEqual([0, 2]);
});

test('a failed batch has no effect, and is retried at the next event (R-S29)', () => {
  const leader = createLeader();
  leader.write((tx) => {
    addNodes(tx, 'a');
    const web = addService(tx, { id: 'web' });
    addPending(tx, web, 250);
    addPending(tx, web, 1, { first: 251, nodeId: 'a' });
  });
  leader.start();
  leader.drop();
  // More than one transaction, the first of which was dropped already.
  leader.drop();
  const { queue, preassigned, nodes } = leader.state();
  expect([queue.size, preassigned.size, nodes.get('a')?.tasks.size]).toEqual([250, 1, 0]);
  expect([leader.state().pass, leader.jobs]).toEqual([undefined, []]);
  leader.write((tx) => addNodes(tx, 'b'));
  leader.fire();
  leader.turn();
  leader.turn();
  expect([leader.store.tasksOfNode('a').length, leader.store.tasksOfNode('b').length]).toEqual([125, 126]);
});

test('writes between the proposals of one pass do not change its decisions', () => {
  const leader = createLeader();
  leader.write((tx) => {
    addNodes(tx, 'a');
    addPending(tx, addService(tx, { id: 'web' }), 250);
  });
  leader.start();
  leader.turn(() =>
    leader.write((tx) => {
      tx.update('task', 'web.0.0250', (draft) => {
        draft.desiredState = TaskState.Shutdown;
      });
      addNodes(tx, 'b');
    }),
  );
  const assigned = leader.store.tasksOfNode('a').length;
  expect([assigned, leader.store.tasksOfNode('b').length]).toEqual([249, 0]);
  expect([...leader.state().queue.keys()]).toEqual(['web.0.0250']);
  expect(leader.state().nodes.has('b')).toBe(true);
});
