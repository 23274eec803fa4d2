// Convergence: a settled swarm has converged, and otherwise the first problem is reported.

import { expect, test } from 'vitest';
import { settlementOf } from '../../../../src/lab/properties/conditions/settled.ts';
import { assembleSwarm } from '../../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../../src/simulation/cluster/swarm.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { Client } from '../../cluster/client.ts';
import { ordinaryCluster } from '../../cluster/shape.ts';
import { serviceSpec } from '../../model/specs.ts';

const findUnconverged = (swarm: Swarm) => settlementOf(swarm).difference;

function settled(managers: number, seed = 'settled'): Swarm {
  const swarm = Swarm.create(seed, ordinaryCluster(managers, 2));
  assembleSwarm(swarm);
  new Client(swarm, 'manager1').createService(serviceSpec({ name: 'web', image: 'nginx', replicas: 3 }));
  swarm.advance(20 * second);
  return swarm;
}

test('a settled swarm has converged', () => {
  expect(findUnconverged(settled(3))).toBeUndefined();
});

test.each<[string, (swarm: Swarm) => void, RegExp]>([
  ['a manager that is down', (swarm) => swarm.fault({ kind: 'crash', host: 'manager3' }), /is not running/],
  [
    'no leader',
    (swarm) => {
      swarm.fault({ kind: 'crash', host: 'manager1' });
      swarm.advance(second);
    },
    /there is no leader/,
  ],
  [
    'a manager that lags behind',
    (swarm) => {
      swarm.fault({ kind: 'partition', groups: [['manager3'], ['manager1', 'manager2']] });
      new Client(swarm, 'manager1').removeService('web');
      swarm.advance(2 * second);
    },
    /manager3 has a different state/,
  ],
  [
    'a node that is unknown',
    (swarm) => {
      swarm.fault({ kind: 'crash', host: 'manager1' });
      swarm.advance(second);
      swarm.fault({ kind: 'restart', host: 'manager1' });
      swarm.fault({ kind: 'cut', from: ['worker1'], to: ['manager1', 'manager2', 'manager3'] });
      swarm.runUntil(() => findUnconverged(swarm)?.includes('unknown') === true, 60 * second);
    },
    /is unknown/,
  ],
  [
    'a stalled connection between managers',
    (swarm) => {
      swarm.fault({ kind: 'cut', from: ['manager3'], to: ['manager1'] });
      swarm.advance(7.5 * second);
      swarm.fault({ kind: 'heal' });
    },
    /manager1 has not reconnected to manager3/,
  ],
  [
    'a node without its desired role',
    (swarm) => {
      new Client(swarm, 'manager1').updateNode('worker1', (spec) => ({ ...spec, role: 'manager' }));
      swarm.runUntil(() => findUnconverged(swarm) !== undefined, second);
    },
    /desired role is manager|is a manager but not a Raft member|has a different state/,
  ],
  [
    'a removed task that is still running',
    (swarm) => {
      const mode = { kind: 'replicated', replicas: 0 } as const;
      new Client(swarm, 'manager1').updateService('web', (spec) => ({ ...spec, mode }));
      swarm.runUntil(() => findUnconverged(swarm)?.startsWith('task') === true, 5 * second);
    },
    /is running, not remove/,
  ],
])('reports %s', (_, disturb, expected) => {
  const swarm = settled(3);
  disturb(swarm);
  expect(findUnconverged(swarm)).toMatch(expected);
});

test('90% of elections end within three election timeouts, and all within ten (I-26)', () => {
  const election = 10 * second;
  const times = Array.from({ length: 60 }, (_, seed) => {
    const swarm = Swarm.create(`election-${seed}`, ordinaryCluster(3, 0));
    assembleSwarm(swarm);
    swarm.fault({ kind: 'crash', host: 'manager1' });
    const begun = swarm.world.now;
    swarm.runUntil(() => swarm.leader() !== undefined, 20 * election);
    return swarm.world.now - begun;
  });
  times.sort((a, b) => a - b);
  expect(times[53]).toBeLessThan(3 * election);
  expect(times[59]).toBeLessThan(10 * election);
});
