// Pre-vote, which SwarmKit does not use (R-R4) and a lab can enable.

import { expect, it } from 'vitest';
import { assembleSwarm } from '../../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../../src/simulation/cluster/swarm.ts';
import { watchInvariants } from '../../../../src/simulation/invariants/harness/watch.ts';
import { maxReconnectDelay } from '../../../../src/simulation/manager/connection.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { Client } from '../client.ts';
import { ordinaryCluster } from '../shape.ts';
import { isolate, managerAt } from './helpers.ts';

/** Cuts a manager off for a minute, reconnects it, and returns how much the term has risen. */
function disturbance(preVote: boolean | undefined): number {
  const shape = ordinaryCluster(3, 0);
  const swarm = Swarm.create('pre-vote', preVote === undefined ? shape : { ...shape, preVote });
  watchInvariants(swarm);
  assembleSwarm(swarm);
  const { term } = managerAt(swarm, 'manager1').raft;
  isolate(swarm, 'manager3');
  swarm.advance(60 * second);
  swarm.fault({ kind: 'heal' });
  swarm.advance(maxReconnectDelay + 40 * second);
  return managerAt(swarm, swarm.leader() ?? '').raft.term - term;
}

it('R-R4: without it, a manager that was cut off deposes the leader when it is back', () => {
  expect(disturbance(undefined)).toBeGreaterThan(2);
  expect(disturbance(false)).toBeGreaterThan(2);
});

it('thesis 9.6: with it, the leader is undisturbed', () => {
  expect(disturbance(true)).toBe(0);
});

it('a machine that joins later has it as well, and a saved swarm keeps it', () => {
  const swarm = Swarm.load(Swarm.create('pre-vote', { ...ordinaryCluster(1, 0), preVote: true }).save());
  assembleSwarm(swarm);
  const { joinTokens } = new Client(swarm, 'manager1').cluster();
  swarm.addMachine({ name: 'manager2', role: 'manager' });
  swarm.join('manager2', 'manager1', joinTokens.manager);
  expect(managerAt(swarm, 'manager2').raft.config.preVote).toBe(true);
});
