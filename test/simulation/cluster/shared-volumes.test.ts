// The data on file servers is part of the world: forks and replays have their own copy.

import { expect, test } from 'vitest';
import { volumeEntries } from '../../../src/simulation/cluster/daemon/volume-files.ts';
import { swarmProgram } from '../../../src/simulation/cluster/program.ts';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { World } from '../../../src/simulation/sim/world.ts';

test('a fork keeps the data that a share had, and a replay writes it again', () => {
  const swarm = Swarm.create('1', {
    machines: [
      { name: 'one', role: 'worker' },
      { name: 'two', role: 'worker' },
    ],
  });
  const options = Object.entries({ device: ':/files', o: 'addr=nas', type: 'nfs' });
  for (const { name } of swarm.machines) {
    swarm.postCommand(name, { kind: 'node.make-volume', name: 'data', options, labels: [] });
  }
  swarm.postCommand('one', { kind: 'node.write', volume: 'data', key: 'k', value: 'before' });
  const fork = swarm.world.fork();
  swarm.postCommand('one', { kind: 'node.write', volume: 'data', key: 'k', value: 'after' });
  const replay = World.replay(swarmProgram, '1', swarm.world.journal);
  replay.runUntil(swarm.world.now);
  const values = [swarm.world, fork, replay].map((world) => volumeEntries(world, 'two', 'data')?.get('k'));
  expect(values).toEqual(['after', 'before', 'after']);
});
