// `docker node rm`: which nodes can be removed, what happens to their tasks, and that they cannot return.

import { describe, expect, it } from 'vitest';
import type { Swarm } from '../../../../src/simulation/cluster/swarm.ts';
import { differencesOf } from '../../../../src/simulation/invariants/harness/convergence.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { TaskState } from '../../../../src/simulation/model/state.ts';
import { serviceSpec } from '../../model/specs.ts';
import { Client, forceNewCluster, leaveSwarm } from '../client.ts';
import { assembledSwarm, awaitLeader, createRunning, record, refusal } from '../helpers.ts';
import {
  crash,
  isolate,
  members,
  nodeOf,
  restart,
  setRole,
  swarmWithoutInvariants,
  until,
} from './helpers.ts';

describe('removing a node', () => {
  it('R-R140: that is unknown is not found', () => {
    const swarm = assembledSwarm(1, 0);
    const call = { method: 'node.remove', nodeId: 'nobody', force: true } as const;
    expect(refusal(() => swarm.call('manager1', call))).toBe('NotFound: node nobody not found');
  });

  it('E-74: that is alive, but has not registered with a new leader yet, needs no force', () => {
    const swarm = assembledSwarm(3, 1);
    isolate(swarm, 'worker1');
    crash(swarm, 'manager1');
    awaitLeader(swarm);
    until(swarm, 'it is unknown', () => nodeOf(swarm, 'worker1')?.status.state === 'unknown', second);
    expect(swarm.world.isUp('worker1')).toBe(true);
    new Client(swarm, 'manager2').removeNode('worker1', false);
    expect(nodeOf(swarm, 'worker1')).toBeUndefined();
  });

  it('E-75: that is a member of the Raft group is refused, even by force', () => {
    const swarm = assembledSwarm(3, 0);
    const client = new Client(swarm, 'manager1');
    const { id } = client.node('manager2');
    for (const force of [false, true]) {
      expect(refusal(() => client.removeNode('manager2', force))).toBe(
        `FailedPrecondition: node ${id} is a cluster manager and is a member of the raft cluster. It must be demoted to worker before removal`,
      );
    }
  });

  it('E-76: that was a manager before force-new-cluster needs no demotion', () => {
    const swarm = swarmWithoutInvariants(3, 0);
    crash(swarm, 'manager2', 'manager3');
    swarm.advance(30 * second);
    forceNewCluster(swarm, 'manager1');
    until(swarm, 'it is down', () => nodeOf(swarm, 'manager2')?.status.state === 'down', 60 * second);
    expect(nodeOf(swarm, 'manager2')).toMatchObject({ role: 'manager', spec: { role: 'manager' } });
    new Client(swarm, 'manager1').removeNode('manager2', false);
    expect(nodeOf(swarm, 'manager2')).toBeUndefined();
  });

  it('E-77: orphans its running tasks, and leaves completed ones', () => {
    const swarm = assembledSwarm(1, 1);
    swarm.scriptImage('once', { run: { kind: 'exit', after: second, code: 0 } });
    const client = new Client(swarm, 'manager1');
    const placement = { constraints: ['node.hostname==worker1'] };
    client.createService(serviceSpec({ name: 'web', image: 'nginx', placement }));
    client.createService(
      serviceSpec({ name: 'once', image: 'once', placement, restart: { condition: 'none' } }),
    );
    const statusOf = (name: string) => client.tasks(client.service(name))[0]?.status;
    swarm.advance(20 * second);
    const complete = statusOf('once');
    expect(complete?.state).toBe(TaskState.Complete);
    expect(statusOf('web')?.state).toBe(TaskState.Running);
    const [task] = client.tasks(client.service('web'));
    client.removeNode('worker1', true);
    const orphan = client.list('task').find(({ id }) => id === task?.id);
    expect(orphan?.status).toMatchObject({
      state: TaskState.Orphaned,
      message: 'Task belonged to a node that has been deleted',
    });
    expect(statusOf('once')).toEqual(complete);
  });

  it('R-R141: by force while it is alive locks it out forever, and stops its containers', () => {
    const swarm = assembledSwarm(3, 1);
    createRunning(swarm, 'manager1', 'web', 4);
    const { id } = new Client(swarm, 'manager1').node('worker1');
    const running = swarm.memoryOf('worker1')?.agent?.containers.size ?? 0;
    expect(running).toBeGreaterThan(0);
    new Client(swarm, 'manager1').removeNode('worker1', true);
    const refusals = record(swarm, ({ to, body }) =>
      to === 'worker1' && body.kind === 'reply' && body.reply.method === 'dispatcher.error'
        ? body.reply.error
        : undefined,
    );
    swarm.advance(120 * second);
    const { code, message } = refusals.at(-1)?.kept ?? {};
    expect(code).toBe('PermissionDenied');
    expect(message).toContain(`node ${id} was removed from swarm`);
    // It keeps retrying, at most 8 s apart.
    expect(swarm.world.now - (refusals.at(-1)?.at ?? 0)).toBeLessThan(9 * second);
    const containers = [...(swarm.memoryOf('worker1')?.agent?.containers.values() ?? [])];
    expect(containers.map(({ phase }) => phase)).toEqual(Array(running).fill('exited'));
    expect(nodeOf(swarm, 'worker1')).toBeUndefined();
    // Its operator makes it leave, and it may join as another node.
    leaveSwarm(swarm, 'worker1', false);
    swarm.join('worker1', 'manager2', new Client(swarm, 'manager1').cluster().joinTokens.worker);
    until(swarm, 'it is ready', () => nodeOf(swarm, 'worker1')?.status.state === 'ready', 10 * second);
    expect(nodeOf(swarm, 'worker1')?.id).not.toBe(id);
  });

  it('R-R141, R-R187: just after its demotion stops its containers, because its first session is remote', () => {
    const swarm = assembledSwarm(3, 0);
    createRunning(swarm, 'manager1', 'web', 3);
    setRole(swarm, 'manager1', 'manager3', 'worker');
    until(swarm, 'its manager stops', () => swarm.managerOf('manager3') === undefined, 2 * second);
    new Client(swarm, 'manager1').removeNode('manager3', true);
    swarm.advance(20 * second);
    const containers = [...(swarm.memoryOf('manager3')?.agent?.containers.values() ?? [])];
    expect(containers.map(({ phase }) => phase)).toEqual(['exited']);
  });

  it('R-R244: while its manager is off leaves that manager running after its return', () => {
    const swarm = assembledSwarm(3, 0);
    crash(swarm, 'manager3');
    swarm.advance(4 * second);
    setRole(swarm, 'manager1', 'manager3', 'worker');
    swarm.advance(2 * second);
    new Client(swarm, 'manager1').removeNode('manager3', true);
    restart(swarm, 'manager3');
    swarm.advance(40 * second);
    expect(refusal(() => new Client(swarm, 'manager3').nodes())).toContain(
      'The swarm does not have a leader',
    );
    expect([...differencesOf(swarm, () => [])].map(({ text }) => text)).toEqual([]);
  });

  it('R-R245: a second after its demotion as the leader can come before its next session', () => {
    const phases = ['1', '2', '3', '4'].map((seed) => {
      const swarm = assembledSwarm(3, 0, seed);
      createRunning(swarm, 'manager1', 'web', 3);
      setRole(swarm, 'manager2', 'manager1', 'worker');
      swarm.advance(second);
      new Client(swarm, 'manager2').removeNode('manager1', true);
      swarm.advance(20 * second);
      return [...(swarm.memoryOf('manager1')?.agent?.containers.values() ?? [])].map(({ phase }) => phase);
    });
    // Each occurred in two of four trials of membership/changes-2.
    expect(new Set(phases.flat())).toEqual(new Set(['running', 'exited']));
  });

  /**
   * manager3 is a member without a node, and manager4 is dead: n = 3 and R = 1, so no member can be removed.
   */
  function memberWithoutNode(): Swarm {
    const swarm = assembledSwarm(4, 0);
    crash(swarm, 'manager4');
    swarm.advance(4 * second);
    const client = new Client(swarm, 'manager1');
    for (const { id: nodeId, meta, spec } of ['manager2', 'manager3'].map((name) => client.node(name))) {
      const change = { version: meta.version, spec: { ...spec, role: 'worker' } } as const;
      swarm.sendCommand('manager1', {
        kind: 'node.call',
        call: { method: 'node.update', nodeId, ...change },
      });
    }
    swarm.advance(second);
    client.removeNode('manager3', true);
    swarm.advance(20 * second);
    expect(members(swarm, 'manager1')).toEqual(['manager1', 'manager3', 'manager4']);
    return swarm;
  }

  it('R-R142: whose demotion has not completed evicts it from the Raft group once that is safe', () => {
    const swarm = memberWithoutNode();
    restart(swarm, 'manager4');
    until(swarm, 'it is evicted', () => members(swarm, 'manager1').length === 2, 10 * second);
    expect(members(swarm, 'manager1')).toEqual(['manager1', 'manager4']);
    until(swarm, 'it stops', () => swarm.managerOf('manager3') === undefined, 60 * second);
  });

  it('R-R135: a new leader evicts members without a node', () => {
    const swarm = memberWithoutNode();
    crash(swarm, 'manager1', 'manager3');
    restart(swarm, 'manager1', 'manager4');
    awaitLeader(swarm, 90 * second);
    until(swarm, 'it is evicted', () => members(swarm, 'manager1').length === 2, 10 * second);
    expect(members(swarm, 'manager1')).toEqual(['manager1', 'manager4']);
  });
});
