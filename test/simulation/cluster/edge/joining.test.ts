// Joining: tokens, joining the Raft group, and removed members that return.

import { describe, expect, it } from 'vitest';
import type { Swarm } from '../../../../src/simulation/cluster/swarm.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { lastIndex } from '../../../../src/simulation/raft/index.ts';
import { Client } from '../client.ts';
import { assembledSwarm, leaders, machines, record, refusal, timed } from '../helpers.ts';
import { crash, cut, managerAt, members, nodeOf, restart, setRole, until } from './helpers.ts';

/** A swarm with the given number of managers, plus a machine named `joiner`. */
function withJoiner(managers: number): { readonly swarm: Swarm; readonly client: Client } {
  const swarm = assembledSwarm(managers, 0);
  swarm.addMachine({ name: 'joiner', role: 'worker' });
  return { swarm, client: new Client(swarm, 'manager1') };
}

const endOfLog = (swarm: Swarm) => lastIndex(managerAt(swarm, 'manager1').raft.log);

describe('a token', () => {
  it("E-78: that was rotated is rejected, and the other role's token still works", () => {
    const { swarm, client } = withJoiner(1);
    const old = client.cluster().joinTokens;
    client.updateCluster((spec) => spec, ['worker-token']);
    const taken = timed(swarm, () =>
      expect(refusal(() => swarm.join('joiner', 'manager1', old.worker))).toBe(
        'InvalidArgument: A valid join token is necessary to join this cluster',
      ),
    );
    expect(taken).toBeGreaterThan(10 * second);
    expect(taken).toBeLessThan(10.5 * second);
    expect(client.cluster().joinTokens.manager).toBe(old.manager);
    swarm.join('joiner', 'manager1', old.manager);
    expect(members(swarm, 'manager1')).toEqual(['joiner', 'manager1']);
  });

  it('E-79: with a secret of 24 characters is rejected before any manager is contacted', () => {
    const { swarm, client } = withJoiner(1);
    const sent = record(swarm, ({ from }) => (from === 'joiner' ? from : undefined));
    const token = client.cluster().joinTokens.worker.slice(0, -1);
    expect(refusal(() => swarm.join('joiner', 'manager1', token))).toBe(
      'InvalidArgument: invalid join token',
    );
    swarm.advance(second);
    expect(sent).toEqual([]);
  });

  it('E-79: of another swarm fails the CA fingerprint check five times', () => {
    const { swarm, client } = withJoiner(1);
    const digest = client.cluster().joinTokens.worker.split('-')[2] ?? '';
    const foreign = `SWMTKN-1-${'1'.padStart(50, '0')}-${'s'.repeat(25)}`;
    expect(digest).toHaveLength(50);
    const tries = record(swarm, ({ from, body }) =>
      from === 'joiner' && body.kind === 'call' ? body.call.method : undefined,
    );
    expect(refusal(() => swarm.join('joiner', 'manager1', foreign))).toBe(
      `Unknown: remote CA does not match fingerprint. Expected: ${'1'.padStart(64, '0')}`,
    );
    expect(tries.map(({ kept }) => kept)).toEqual(Array(5).fill('swarm.root'));
    expect(client.nodes().nodes).toHaveLength(1);
  });
});

describe('a request to join the Raft group', () => {
  it('E-80: repeated with the same address gives the same Raft ID and writes nothing', () => {
    const swarm = assembledSwarm(3, 0);
    const { nodeId, host, addr, raftId } = managerAt(swarm, 'manager2').self;
    const before = endOfLog(swarm);
    const call = { method: 'raft.join', nodeId, host, addr } as const;
    expect(swarm.call('manager2', call)).toMatchObject({ kind: 'member', raftId });
    expect(endOfLog(swarm)).toBe(before);
  });

  it('E-80: with a new address gives the same Raft ID and writes one change', () => {
    const swarm = assembledSwarm(3, 0);
    const { nodeId, host, raftId } = managerAt(swarm, 'manager2').self;
    const before = endOfLog(swarm);
    const addr = '192.168.99.200:2377';
    expect(swarm.call('manager2', { method: 'raft.join', nodeId, host, addr })).toMatchObject({ raftId });
    const { entries } = managerAt(swarm, 'manager1').raft.log;
    expect(entries.filter(({ index }) => index > before)).toMatchObject([
      { kind: 'configuration', change: { operations: [{ type: 'update', id: raftId }] } },
    ]);
    expect(managerAt(swarm, 'manager1').members.get(raftId)?.addr).toBe(addr);
    expect(managerAt(swarm, 'manager1').members.size).toBe(3);
  });

  it('R-R242: is not sent by a manager that restarts with another address', () => {
    const swarm = assembledSwarm(1, 0);
    crash(swarm, 'manager1');
    swarm.fault({ kind: 'address', host: 'manager1', address: '192.168.99.200' });
    restart(swarm, 'manager1');
    swarm.advance(5 * second);
    expect([...new Client(swarm, 'manager1').nodes().managers.values()]).toMatchObject([
      { addr: '192.168.99.100:2377' },
    ]);
    // As in the recording only-manager-moves.
    expect(nodeOf(swarm, 'manager1')?.status.addr).toBe('192.168.99.100');
  });

  it('R-R121: with an invalid address is rejected', () => {
    const swarm = assembledSwarm(1, 0);
    const { nodeId, host } = managerAt(swarm, 'manager1').self;
    for (const addr of ['nowhere', '192.168.99.300:2377', '192.168.99.1:70000']) {
      expect(refusal(() => swarm.call('manager1', { method: 'raft.join', nodeId, host, addr }))).toBe(
        `InvalidArgument: invalid address ${addr} in raft join request`,
      );
    }
  });

  it('E-81: of an unreachable machine is rejected, but its node record exists', () => {
    const { swarm, client } = withJoiner(3);
    cut(swarm, 'manager1', 'joiner');
    const before = managerAt(swarm, 'manager1').raft.configuration;
    const taken = timed(swarm, () =>
      expect(refusal(() => swarm.join('joiner', 'manager2', client.cluster().joinTokens.manager))).toMatch(
        /^Unknown: manager stopped: can't initialize raft node: rpc error: code = DeadlineExceeded desc = could not connect to prospective new cluster member using its advertised address: /,
      ),
    );
    expect(taken).toBeGreaterThanOrEqual(5 * second);
    expect(taken).toBeLessThan(6 * second);
    expect(managerAt(swarm, 'manager1').raft.configuration).toEqual(before);
    expect(swarm.memoryOf('joiner')?.identity).toBeUndefined();
    const { nodes, managers } = client.nodes();
    expect(managers.size).toBe(3);
    const leftover = nodes.filter(({ id }) => !managers.has(id));
    expect(leftover).toMatchObject([{ role: 'manager', spec: { role: 'manager' } }]);
  });

  // SwarmKit holds its membership lock during the health check, so joins take turns.
  it('R-R121: proceeds when the join before it has failed its health check', () => {
    const { swarm, client } = withJoiner(3);
    swarm.addMachine({ name: 'second', role: 'worker' });
    const token = client.cluster().joinTokens.manager;
    cut(swarm, 'manager1', 'joiner');
    swarm.sendCommand('joiner', { kind: 'node.join', manager: 'manager2', token, availability: 'active' });
    swarm.advance(second);
    const taken = timed(swarm, () => swarm.join('second', 'manager1', token));
    expect(taken).toBeGreaterThanOrEqual(4 * second);
    expect(taken).toBeLessThan(5 * second);
    expect(members(swarm, 'manager1')).toEqual(['manager1', 'manager2', 'manager3', 'second']);
  });

  it('R-R121: waits for its commit longer than the health check may take', () => {
    const { swarm, client } = withJoiner(3);
    const token = client.cluster().joinTokens.manager;
    until(swarm, 'a quiet moment', () => managerAt(swarm, 'manager1').round === undefined, second);
    const command = swarm.sendCommand('joiner', {
      kind: 'node.join',
      manager: 'manager1',
      token,
      availability: 'active',
    });
    until(
      swarm,
      'it is checked',
      () => managerAt(swarm, 'manager1').leadership?.joins[0]?.phase === 'checking',
      second,
    );
    swarm.fault({
      kind: 'partition',
      groups: [
        ['manager1', 'joiner', 'registry'],
        ['manager2', 'manager3'],
      ],
    });
    swarm.advance(6 * second);
    expect(managerAt(swarm, 'manager1').leadership?.joins).toMatchObject([{ phase: 'changing' }]);
    expect(swarm.answerTo(command)).toBeUndefined();
    swarm.fault({ kind: 'heal' });
    swarm.advance(3 * second);
    expect(swarm.answerTo(command)).toMatchObject({ joined: { role: 'manager' } });
    expect(members(swarm, 'manager1')).toHaveLength(4);
  });

  it('E-82: from 1 to 2 managers commits alone, and nothing commits once the second dies', () => {
    const swarm = machines(2, 0);
    swarm.init('manager1');
    const client = new Client(swarm, 'manager1');
    const token = client.cluster().joinTokens.manager;
    swarm.sendCommand('manager2', { kind: 'node.join', manager: 'manager1', token, availability: 'active' });
    until(swarm, 'it is a member', () => members(swarm, 'manager1').length === 2, 5 * second);
    crash(swarm, 'manager2');
    expect(refusal(() => client.updateCluster((spec) => spec))).toBe(
      'Unknown: raft: failed to process the request: node lost leader status',
    );
    swarm.advance(60 * second);
    expect(leaders(swarm)).toEqual([]);
  });

  it('R-R123: that is rejected leaves the node free to join again', () => {
    const { swarm, client } = withJoiner(3);
    const { manager, worker } = client.cluster().joinTokens;
    cut(swarm, 'manager1', 'joiner');
    expect(refusal(() => swarm.join('joiner', 'manager2', manager))).toBeDefined();
    swarm.fault({ kind: 'heal' });
    swarm.join('joiner', 'manager2', worker);
    until(swarm, 'it is ready', () => nodeOf(swarm, 'joiner')?.status.state === 'ready', 10 * second);
  });
});

describe('a manager that was removed', () => {
  it('E-83: learns of its removal from the replies when it returns with its old disk', () => {
    const swarm = assembledSwarm(3, 0);
    crash(swarm, 'manager3');
    swarm.advance(4 * second);
    setRole(swarm, 'manager1', 'manager3', 'worker');
    until(swarm, 'it is out', () => members(swarm, 'manager1').length === 2, 10 * second);
    // Its agent's first session would reach another manager, and bring the new role sooner (R-R241).
    swarm.fault({ kind: 'partition', groups: [['manager3'], ['manager1', 'manager2']] });
    restart(swarm, 'manager3');
    swarm.advance(6 * second);
    swarm.fault({ kind: 'heal' });
    expect(swarm.managerOf('manager3')).toBeDefined();
    const told = record(swarm, ({ to, body }) => (to === 'manager3' ? body.kind : undefined));
    until(swarm, 'it stops', () => swarm.managerOf('manager3') === undefined, 30 * second);
    expect(told.map(({ kept }) => kept)).toContain('raft.removed');
    swarm.advance(second);
    expect(members(swarm, 'manager1')).toEqual(['manager1', 'manager2']);
    // It has deleted its log. If it still has a manager's certificate, it asks to join again after this restart.
    crash(swarm, 'manager3');
    restart(swarm, 'manager3');
    expect(swarm.managerOf('manager3')).toBeUndefined();
    until(
      swarm,
      'it is a worker',
      () => swarm.memoryOf('manager3')?.identity?.role === 'worker',
      60 * second,
    );
    expect(nodeOf(swarm, 'manager3')?.role).toBe('worker');
  });
});
