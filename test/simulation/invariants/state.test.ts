// Violates each invariant about stored state on purpose.

import { expect, test } from 'vitest';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { promptReplication } from '../../../src/simulation/invariants/raft/prompt-replication.ts';
import { agentDisk } from '../../../src/simulation/invariants/state/agent-disk.ts';
import { controlApi } from '../../../src/simulation/invariants/state/control-api.ts';
import { managerDisk } from '../../../src/simulation/invariants/state/manager-disk.ts';
import { storeMatchesLog } from '../../../src/simulation/invariants/state/store-matches-log.ts';
import type { ControlChange } from '../../../src/simulation/model/calls.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { apply, reader, snapshot } from '../../../src/simulation/store/store.ts';
import { Client } from '../cluster/client.ts';
import { assembledSwarm } from '../cluster/helpers.ts';
import { serviceSpec } from '../model/specs.ts';
import { breakEach, managerOf, write } from './tampering.ts';

function runTasks(swarm: Swarm): void {
  new Client(swarm, 'manager1').createService(serviceSpec({ name: 'db', image: 'redis', replicas: 3 }));
  swarm.advance(10 * second);
}

/** Sends a call to the leader while it has a write in flight, so that the call waits in its queue. */
function queueCall(swarm: Swarm): { call: ControlChange } {
  for (const name of ['first', 'second']) {
    const spec = serviceSpec({ name, image: 'nginx', replicas: 0 });
    swarm.sendCommand('manager1', { kind: 'node.call', call: { method: 'service.create', spec } });
  }
  for (;;) {
    const [next] = managerOf(swarm, 'manager1').leadership?.queue ?? [];
    if (next?.reactor === 'control' && next.job.kind === 'change') return next.job;
    swarm.world.step();
  }
}

function replaceSpec(swarm: Swarm, name: string): void {
  const job = queueCall(swarm);
  job.call = { method: 'service.create', id: job.call.id, spec: serviceSpec({ name, image: 'redis' }) };
}

breakEach(
  [
    {
      invariant: storeMatchesLog,
      by: 'a follower that loses records',
      tamper(swarm) {
        const { store } = managerOf(swarm, 'manager3');
        for (const [id, before] of store.tables.network)
          apply(store, [{ action: 'remove', kind: 'network', id, before }]);
        write(swarm);
      },
    },
    {
      invariant: storeMatchesLog,
      by: 'an index that loses tasks',
      tamper(swarm) {
        runTasks(swarm);
        const state = reader(managerOf(swarm, 'manager1').store);
        for (const { id } of state.list('node')) Reflect.set(state.tasksOfNode(id), 'length', 0);
        write(swarm);
      },
    },
    {
      invariant: storeMatchesLog,
      by: 'a snapshot that lacks a record',
      tamper(swarm) {
        const { raft, store } = managerOf(swarm, 'manager3');
        const data = { store: snapshot(store), members: [], removed: [] };
        const { term, configuration } = raft;
        raft.log.newestSnapshot = { index: store.version + 1, term, configuration, data };
        write(swarm);
      },
    },
    {
      invariant: managerDisk,
      by: 'an entry that is acknowledged but not synced',
      tamper(swarm) {
        write(swarm);
        swarm.advance(second / 100);
        const records = swarm.world.diskStateOf('manager2').synced.get('raft/log')?.records ?? [];
        records.length = records.findLastIndex(({ kind }) => kind === 'raft.entries');
      },
    },
    {
      invariant: promptReplication,
      by: 'a member that is sent entries only after a heartbeat',
      tamper(swarm) {
        swarm.advance(20 * second);
        for (let i = 0; i < 4; i++) {
          const [, progress] = managerOf(swarm, 'manager1').raft.progress.filter(
            ({ id }) => id !== managerOf(swarm, 'manager1').raft.id,
          );
          if (progress !== undefined) progress.paused = true;
          swarm.advance(second / 4);
        }
      },
    },
    {
      invariant: agentDisk,
      by: 'a task that is not saved',
      tamper(swarm) {
        runTasks(swarm);
        const { synced } = swarm.world.diskStateOf('manager2');
        for (const file of synced.keys()) if (file.startsWith('agent/task/')) synced.delete(file);
      },
    },
    {
      invariant: agentDisk,
      by: 'a record that is not erased',
      tamper(swarm) {
        swarm.world.diskStateOf('manager2').synced.set('agent/log/old', { records: [], torn: false });
      },
    },
    {
      invariant: controlApi,
      by: 'a call that is dropped',
      tamper(swarm) {
        queueCall(swarm);
        managerOf(swarm, 'manager1').leadership?.queue.shift();
      },
    },
    {
      invariant: controlApi,
      by: 'a call that stores something else',
      tamper: (swarm) => replaceSpec(swarm, 'other'),
    },
    {
      invariant: controlApi,
      by: 'a valid call that is rejected',
      tamper: (swarm) => replaceSpec(swarm, 'first'),
    },
  ],
  6 * second,
);

test('a deposed leader that still waits for its disk may forward calls, but must answer those that it has taken', () => {
  const run = (dropsCall: boolean) => {
    const swarm = assembledSwarm(3, 0);
    swarm.fault({ kind: 'slow-disk', host: 'manager1', syncLatency: 40 * second });
    queueCall(swarm);
    if (dropsCall) managerOf(swarm, 'manager1').leadership?.queue.shift();
    swarm.advance(35 * second);
    const { raft, leadership } = managerOf(swarm, 'manager1');
    expect([raft.role, leadership !== undefined]).toEqual(['follower', true]);
    new Client(swarm, 'manager1').nodes();
    swarm.advance(120 * second);
  };
  run(false);
  expect(() => run(true)).toThrow(/manager1 has not answered/);
});
