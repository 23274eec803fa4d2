// Surprising job behaviour in a whole swarm: recurring or endless failures, and nodes that join and leave.

import { describe, expect, it } from 'vitest';
import type { Swarm } from '../../../../src/simulation/cluster/swarm.ts';
import { minute, second } from '../../../../src/simulation/model/duration.ts';
import { makeLabels } from '../../../../src/simulation/model/labels.ts';
import type { Task } from '../../../../src/simulation/model/objects.ts';
import { taskStateName } from '../../../../src/simulation/model/state.ts';
import { type ServiceRequest, serviceSpec } from '../../model/specs.ts';
import { Client, leaveSwarm } from '../client.ts';
import { assembledSwarm } from '../helpers.ts';
import { crash, nodeOf, until } from './helpers.ts';

/** A job whose program ends with `code` after 10 s. */
function start(swarm: Swarm, request: Partial<ServiceRequest>, code = 0): Client {
  swarm.scriptImage('backup', { run: { kind: 'exit', after: 10 * second, code } });
  const client = new Client(swarm, 'manager1');
  client.createService(serviceSpec({ name: 'backup', image: 'backup', ...request }));
  return client;
}

function replicated(totalCompletions: number, maxConcurrent: number): Partial<ServiceRequest> {
  return { mode: { kind: 'replicated-job', totalCompletions, maxConcurrent } };
}

const tasksOf = (client: Client): readonly Task[] => client.tasks(client.service('backup'));
/** `iteration state` of every task, sorted. */
const shown = (client: Client): string[] =>
  tasksOf(client)
    .map(({ jobIteration, status }) => `${jobIteration} ${taskStateName(status.state)}`)
    .sort();

function touch(client: Client): void {
  client.updateService('backup', (spec) => ({ ...spec, labels: makeLabels([['touched', 'yes']]) }));
}

describe('a replicated job', () => {
  it('O-E69: recreates a failed task that was not restarted when another one completes', () => {
    const swarm = assembledSwarm(1, 0);
    const client = start(swarm, { ...replicated(2, 2), restart: { condition: 'none' } });
    until(swarm, 'both tasks run', () => shown(client).join() === '0 running,0 running', minute);
    const victim = tasksOf(client).find(({ slot }) => slot === 0);
    swarm.postCommand('manager1', { kind: 'node.kill', taskId: victim?.id ?? '' });
    swarm.advance(2 * second);
    expect(shown(client)).toEqual(['0 failed', '0 running']);
    swarm.advance(10 * second);
    expect(shown(client)).toEqual(['0 complete', '0 failed', '0 running']);
    swarm.advance(minute);
    expect(shown(client)).toEqual(['0 complete', '0 complete', '0 failed']);
    expect(tasksOf(client).filter(({ slot }) => slot === 0)).toHaveLength(2);
  });

  it('O-E70: is stuck when the attempts of its last task are used up', () => {
    const swarm = assembledSwarm(1, 0);
    const restart = { condition: 'on-failure', maxAttempts: 3 } as const;
    const client = start(swarm, { ...replicated(1, 1), restart }, 1);
    swarm.advance(10 * minute);
    expect(shown(client)).toEqual(['0 failed', '0 failed', '0 failed', '0 failed']);
  });

  it('O-E71: starts over after a label update, and keeps its finished tasks', () => {
    const swarm = assembledSwarm(1, 0);
    const client = start(swarm, replicated(3, 1));
    until(swarm, 'the second task runs', () => shown(client).join() === '0 complete,0 running', minute);
    touch(client);
    swarm.advance(2 * minute);
    expect(shown(client)).toEqual(['0 complete', '1 complete', '1 complete', '1 complete']);
  });

  it('O-E74: leaves its task on a drained node and on one that is down, until that is removed', () => {
    const swarm = assembledSwarm(1, 2);
    const client = start(swarm, {
      ...replicated(1, 1),
      image: 'nginx',
      placement: { constraints: ['node.hostname==worker1'] },
    });
    until(swarm, 'the task runs', () => shown(client)[0] === '0 running', minute);
    client.updateNode('worker1', (spec) => ({ ...spec, availability: 'drain' }));
    swarm.advance(5 * minute);
    expect(shown(client)).toEqual(['0 running']);
    crash(swarm, 'worker1');
    swarm.advance(5 * minute);
    expect(nodeOf(swarm, 'worker1')?.status.state).toBe('down');
    expect(shown(client)).toEqual(['0 running']);
    client.removeNode('worker1', true);
    swarm.advance(10 * second);
    expect(shown(client)).toEqual(['0 orphaned', '0 pending']);
  });
});

describe('a global job', () => {
  const global: Partial<ServiceRequest> = { mode: { kind: 'global-job' } };

  it('O-E71: starts over after a label update, and drops its finished tasks', () => {
    const swarm = assembledSwarm(1, 1);
    const client = start(swarm, global);
    swarm.advance(minute);
    expect(shown(client)).toEqual(['0 complete', '0 complete']);
    touch(client);
    swarm.advance(minute);
    expect(shown(client)).toEqual(['1 complete', '1 complete']);
  });

  it('O-E72: that always fails is restarted forever, whatever its max attempts', () => {
    const swarm = assembledSwarm(1, 0);
    const client = start(swarm, { ...global, restart: { maxAttempts: 1 } }, 1);
    swarm.advance(10 * minute);
    // One every 15 s: 10 s of running, 5 s of delay, plus the start time.
    expect(tasksOf(client).length).toBeGreaterThan(30);
  });

  it('O-E73: that has finished runs on a new node only with its next update', () => {
    const swarm = assembledSwarm(1, 1);
    const { worker } = new Client(swarm, 'manager1').cluster().joinTokens;
    leaveSwarm(swarm, 'worker1', false);
    swarm.advance(minute);
    const client = start(swarm, global);
    swarm.advance(minute);
    swarm.join('worker1', 'manager1', worker);
    swarm.advance(10 * minute);
    expect(shown(client)).toEqual(['0 complete']);
    touch(client);
    swarm.advance(minute);
    expect(shown(client)).toEqual(['1 complete', '1 complete']);
  });
});
