// Races of the updater that need a real dispatcher. The expected values are from the tasks of the recordings
// disturbed-updates/updates-history-304 and short-rollbacks.

import { expect, test, vi } from 'vitest';
import { HostLeaderContext } from '../../../../src/simulation/manager/leader-context.ts';
import { minute, second } from '../../../../src/simulation/model/duration.ts';
import type { ServiceSpec } from '../../../../src/simulation/model/spec.ts';
import { serviceSpec } from '../../model/specs.ts';
import { Client } from '../client.ts';
import { assembledSwarm, runningTasks } from '../helpers.ts';
import { crash, restart, until } from './helpers.ts';

const release = (spec: ServiceSpec): ServiceSpec => ({
  ...spec,
  task: { ...spec.task, container: { ...spec.task.container, image: 'app:2' } },
});

test.each([
  ['never', 'completed'],
  ['always', 'updating'],
] as const)('R-O136: with early-updater set to %s, an update that has lost a node is %s', (mode, state) => {
  const swarm = assembledSwarm(3, 0);
  swarm.world.races.setMode('early-updater', mode);
  const client = new Client(swarm, 'manager2');
  const update = { delay: 30 * second };
  client.createService(serviceSpec({ name: 'web', image: 'app:1', mode: { kind: 'global' }, update }));
  until(swarm, 'it runs', () => runningTasks(swarm) === 3, minute);
  client.updateService('web', release);
  swarm.advance(40 * second);
  const tasks = client.tasks(client.service('web'));
  const updated = tasks.filter(({ spec }) => spec.container.image === 'app:2').map(({ nodeId }) => nodeId);
  const last = client.nodes().nodes.find(({ id }) => !updated.includes(id))?.description?.hostname ?? '';
  // The last node is lost, and the other two elect a leader.
  crash(swarm, 'manager1', 'manager2', 'manager3');
  restart(swarm, ...['manager1', 'manager2', 'manager3'].filter((host) => host !== last));
  swarm.advance(3 * minute);
  expect(swarm.state()?.findByName('service', 'web')?.updateStatus?.state).toBe(state);
  expect(runningTasks(swarm)).toBe(2);
});

test('R-O129: tasks that fail together take the same side of short-rollback', () => {
  const swarm = assembledSwarm(1, 0);
  const client = new Client(swarm, 'manager1');
  const settings = {
    update: { parallelism: 2, failureAction: 'rollback' },
    restart: { delay: minute },
  } as const;
  client.createService(serviceSpec({ name: 'web', image: 'app:1', replicas: 2, ...settings }));
  until(swarm, 'it runs', () => runningTasks(swarm) === 2, minute);
  client.updateService('web', release);
  until(swarm, 'the old tasks stop', () => runningTasks(swarm) === 0, minute);
  until(swarm, 'the new tasks run', () => runningTasks(swarm) === 2, minute);
  // An engine reports the exit of a container that has only just started later, and so in another batch.
  swarm.advance(second);
  const race = vi.spyOn(HostLeaderContext.prototype, 'race').mockReturnValueOnce(true).mockReturnValue(false);
  for (const { key, phase } of [...(swarm.memoryOf('manager1')?.daemon.containers.values() ?? [])])
    if (phase === 'running') swarm.postCommand('manager1', { kind: 'node.kill', taskId: key });
  swarm.advance(20 * second);
  race.mockRestore();
  expect(client.service('web').updateStatus?.state).toBe('rollback_completed');
  expect(runningTasks(swarm)).toBe(0);
});
