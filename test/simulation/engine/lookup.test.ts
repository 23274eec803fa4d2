// Case sensitivity of object names. SwarmKit's index is case-insensitive. ListServices, ListNodes, ListTasks
// and ListNetworks compare its results with the requested name again (`filterContains` in
// manager/controlapi); ListSecrets and ListConfigs do not.

import { expect, test } from 'vitest';
import { EngineHarness } from './drive.ts';

test('service, node and task names are case-sensitive; config and secret names are not', () => {
  const bench = EngineHarness.assembled(1, 0);
  const service = { Name: 'web', TaskTemplate: { ContainerSpec: { Image: 'nginx' } } };
  expect(bench.send('manager1', 'POST', '/services/create', service)).toMatchObject({ status: 201 });
  bench.swarm.world.runUntil(bench.swarm.world.now + 30_000_000);
  for (const kind of ['configs', 'secrets']) {
    const made = bench.send('manager1', 'POST', `/${kind}/create`, { Name: 'file', Data: 'aGk=' });
    expect(made).toMatchObject({ status: 201 });
  }
  const status = (path: string): number => bench.send('manager1', 'GET', path).status;
  expect(['web', 'WEB'].map((name) => status(`/services/${name}`))).toEqual([200, 404]);
  expect(['manager1', 'Manager1'].map((name) => status(`/nodes/${name}`))).toEqual([200, 404]);
  const [task] = JSON.parse(bench.send('manager1', 'GET', '/tasks').text);
  expect([`web.1.${task.ID}`, `WEB.1.${task.ID}`].map((name) => status(`/tasks/${name}`))).toEqual([
    200, 404,
  ]);
  expect(
    ['configs', 'secrets'].flatMap((kind) => [status(`/${kind}/file`), status(`/${kind}/FILE`)]),
  ).toEqual([200, 200, 200, 200]);
});

// `getNetwork` in moby's daemon/cluster/helpers.go returns an untyped "not found" error, which becomes a 500.
test('a service joins a network by its exact name', () => {
  const bench = EngineHarness.assembled(1, 0);
  const network = { Name: 'front', Driver: 'overlay' };
  expect(bench.send('manager1', 'POST', '/networks/create', network)).toMatchObject({ status: 201 });
  const join = (name: string, Target: string): number => {
    const TaskTemplate = { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target }] };
    return bench.send('manager1', 'POST', '/services/create', { Name: name, TaskTemplate }).status;
  };
  expect([join('a', 'front'), join('b', 'FRONT')]).toEqual([201, 500]);
});
