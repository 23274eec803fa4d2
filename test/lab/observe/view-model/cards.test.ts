// What the cards of machines and tasks claim, compared with what happens next.

import { expect, test } from 'vitest';
import { Run } from '../../../../src/apps/web/worker/run.ts';
import { ViewModelBuilder } from '../../../../src/lab/observe/view-model/build-view-model.ts';
import type { ViewModel } from '../../../../src/lab/observe/view-model/view-model.ts';
import { second } from '../../../../src/simulation/model/duration.ts';

/** The view model after each event of the seconds that follow a command. */
async function viewsAfter(line: string, seconds: number, managers = 1): Promise<readonly ViewModel[]> {
  const run = new Run({
    kind: 'cluster',
    beginning: { seed: '1', cluster: { managers, workers: 1 }, fresh: false },
  });
  run.type('manager1', 'docker service create -d --name web --replicas 2 alpine:1 sleep 1000', false);
  await run.advance(10 * second, () => true);
  run.type('manager1', line, false);
  const [builder, views] = [new ViewModelBuilder(), [] as ViewModel[]];
  await run.advance((10 + seconds) * second, () => views.push(builder.take(run.swarm)) > 0);
  return views;
}

const tasksIn = (views: readonly ViewModel[]) =>
  views.flatMap(({ now, machines }) =>
    machines.flatMap(({ name, tasks }) => tasks.map((task) => ({ ...task, now, machine: name }))),
  );

test('a task of an update waits for the old task, and has no countdown', async () => {
  const tasks = tasksIn(await viewsAfter('docker service update -d --image alpine:2 web', 10));
  expect(tasks.some(({ awaitsOldTask }) => awaitsOldTask)).toBe(true);
  expect(tasks.filter(({ startsAt }) => startsAt !== undefined)).toEqual([]);
});

test('a restarted task starts when its countdown ends', async () => {
  const tasks = tasksIn(await viewsAfter('docker kill $(docker ps -q)', 10));
  const waiting = tasks.find(({ startsAt }) => startsAt !== undefined);
  const start = tasks.find(({ id, state }) => id === waiting?.id && state === 'starting');
  expect(((start?.now ?? 0) - (waiting?.startsAt ?? Number.NaN)) / second).toBeCloseTo(0, 0);
});

test('a task is stopping from when its machine has been told', async () => {
  const views = await viewsAfter('lab isolate worker1; sleep 40; lab heal', 100);
  const unwanted = tasksIn(views.filter(({ sides }) => sides === undefined)).filter(
    ({ machine, wanted }) => machine === 'worker1' && wanted === 'stop',
  );
  expect([...new Set(unwanted.map(({ state }) => state))].slice(0, 2)).toEqual(['running', 'stopping']);
  // The agent gets its tasks with its new session, and signals the container only a second later.
  const lastDown = views.findLast(({ machines }) => machines.some(({ belief }) => belief === 'down'));
  const told = unwanted.find(({ state }) => state === 'stopping');
  expect((told?.now ?? Number.NaN) - (lastDown?.now ?? 0)).toBeLessThan(second / 2);
});

test('a leader keeps its mark until it steps down', async () => {
  const views = await viewsAfter('lab partition manager1,manager2 manager3,manager4,manager5', 30, 5);
  for (const { machines, managers } of views)
    expect(machines.filter(({ leads }) => leads).map(({ name }) => name)).toEqual(
      managers.filter(({ state }) => state === 'leads').map(({ name }) => name),
    );
  expect(views.some(({ machines }) => machines.filter(({ leads }) => leads).length === 2)).toBe(true);
});
