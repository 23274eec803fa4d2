// Standalone containers and a daemon's shutdown are part of the world: copies and replays continue exactly.

import { expect, test } from 'vitest';
import { recordOf } from '../../../src/simulation/agent/network/state.ts';
import { swarmProgram } from '../../../src/simulation/cluster/program.ts';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { World } from '../../../src/simulation/sim/world.ts';
import { EngineHarness } from './drive.ts';

/** A worker with a container on an attachable overlay, which restarts always. */
function withAttachedContainer(): EngineHarness {
  const bench = EngineHarness.assembled(1, 1);
  bench.send('manager1', 'POST', '/networks/create', { Name: 'open', Driver: 'overlay', Attachable: true });
  bench.send('worker1', 'POST', '/images/create?fromImage=app&tag=1');
  const HostConfig = { NetworkMode: 'open', RestartPolicy: { Name: 'always' } };
  bench.send('worker1', 'POST', '/containers/create?name=one', { Image: 'app:1', HostConfig });
  expect(bench.send('worker1', 'POST', '/containers/one/start').status).toBe(204);
  bench.swarm.advance(second);
  return bench;
}

function containerOf(swarm: Swarm) {
  return [...(swarm.memoryOf('worker1')?.daemon.containers.values() ?? [])][0];
}

test('a load, a fork and a replay agree across a restart of the daemons', () => {
  const { swarm } = withAttachedContainer();
  for (const host of ['manager1', 'worker1'])
    swarm.postCommand(host, { kind: 'node.stop-daemon', restart: true });
  expect(swarm.memoryOf('worker1')?.shutdown).toBeDefined();
  const end = swarm.world.now + 40 * second;
  const worlds = [
    swarm.world,
    swarm.world.fork(),
    World.load(swarmProgram, JSON.parse(JSON.stringify(swarm.world.save()))),
    World.replay(swarmProgram, swarm.world.seed, swarm.world.journal),
  ];
  for (const world of worlds) world.runUntil(end);
  expect(new Set(worlds.map(({ digest }) => digest)).size).toBe(1);
  expect(containerOf(swarm)).toMatchObject({ phase: 'running', starts: 2 });
});

test('a container keeps its process and its attachment in a session of another release', () => {
  const { swarm } = withAttachedContainer();
  const { pid, networks } = containerOf(swarm) ?? {};
  const loaded = Swarm.load({ ...swarm.save(), memoryForm: 'of another release' });
  loaded.advance(20 * second);
  expect(containerOf(loaded)).toMatchObject({ phase: 'running', pid, networks });
  const network = loaded.memoryOf('worker1')?.daemon.network;
  const own = network && recordOf(network, 'worker1');
  expect(own?.endpoints.map(({ taskName }) => taskName)).toEqual(['one']);
});
