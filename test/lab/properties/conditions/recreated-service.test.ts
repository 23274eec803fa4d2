// A new service with the name of a removed one has its own history of data.

import { expect, test } from 'vitest';
import { runWith } from '../../shell/run.ts';

const create = (machine: string, volume = 'pg', flags = '') =>
  `docker service create -q --name db --constraint node.hostname==${machine} -e POSTGRES_PASSWORD=x ${flags} --mount src=${volume},dst=/var/lib/postgresql/data postgres:16`;
const start = `set -e; lab cluster --managers 1 --workers 2; ${create('worker1')}`;
const move =
  'docker service update -q --constraint-rm node.hostname==worker1 --constraint-add node.hostname==worker2 db';
const remove = 'docker service rm db; sleep 5';
const check = `lab explain db; lab expect 'db keeps its data'`;

test.each([
  ['another volume', `${remove}; ${create('worker1', 'other')}`],
  ['the same volume', `${remove}; ${create('worker1')}`],
  ['a volume that the user has removed', `${remove}; ssh worker1 docker volume rm pg; ${create('worker1')}`],
  ['a loss, on the new data', `${move}; ${remove}; ${create('worker2')}`],
  ['a loss, on the old data', `${move}; ${remove}; ${create('worker1')}`],
  ['two servers', `docker service scale db=2; ${remove}; ${create('worker1')}`],
])('a new service keeps its data after %s', async (_, script) => {
  const { passed, all } = await runWith(`${start}; ${script}; ${check}`);
  expect(passed, all).toBe(true);
  expect(all).not.toContain('Data:');
});

test('a service that waits for a node has no loss of the removed one', async () => {
  const { all } = await runWith(
    `${start}; ${move}; ${remove}; ${create('nowhere', 'other', '-d')}; lab explain db`,
  );
  expect(all).toContain('db runs 0 of 1 tasks');
  expect(all).not.toContain('Data:');
});

test.each([
  ['mounts the same volume on another machine', `${remove}; ${create('worker2')}`],
  ['moves away from its own volume', `${remove}; ${create('worker1', 'other')}; ${move}`],
  ['moves to a volume of the removed service', `${move}; ${remove}; ${create('worker1')}; ${move}`],
])('a new service that %s loses its data', async (_, script) => {
  const { passed, all } = await runWith(`${start}; ${script}; ${check}`);
  expect(passed).toBe(false);
  expect(all).toContain('Data: db.1 started on worker2 without its data');
});

test('a property follows the data from the removed service to the new one', async () => {
  const script = `${start}; lab property 'db keeps its data'; ${remove}`;
  expect((await runWith(`${script}; ${create('worker1')}`)).passed).toBe(true);
  expect((await runWith(`${script}; ${create('worker2', 'other')}`)).passed).toBe(true);
  expect((await runWith(`${script}; ${create('worker2')}`)).all).toContain('does not have the data');
});
