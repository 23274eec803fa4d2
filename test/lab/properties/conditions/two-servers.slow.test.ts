// Two servers of a well-known database on one data directory violate `keeps its data`.

import { expect, test } from 'vitest';
import { lostData } from '../../../../src/tools/sweep/ignored.ts';
import { runWith, sessionAfter } from '../../shell/run.ts';

const cluster = 'lab cluster --managers 1 --workers 2';
const volume = '--mount src=pg,dst=/var/lib/postgresql/data';
const share = `${volume},volume-opt=type=nfs,volume-opt=o=addr=10.0.0.9,volume-opt=device=:/db`;
const folder = '--mount type=bind,src=/srv,dst=/var/lib/postgresql/data';
const on = (machine: string) => `--constraint node.hostname==${machine}`;
const postgres = (name: string, flags: string, command = '') =>
  `docker service create -q --name ${name} -e POSTGRES_PASSWORD=x ${flags} postgres:16 ${command}`;
const pinned = `${on('worker1')} ${volume}`;
const db = postgres('db', pinned);
const movable = postgres('db', `--constraint node.role==worker ${share}`);
const mysql = `docker service create -q --name db -e MYSQL_ROOT_PASSWORD=x ${on('worker1')} --mount src=my,dst=/var/lib/mysql mysql:8.4`;
const bySlot = `-e 'PGDATA=/var/lib/postgresql/data/{{.Task.Slot}}'`;
const startFirst = 'docker service update -d --force --update-order start-first db';
const scale = 'docker service scale -d db=2';
const itsMachine = '$(docker service ps db --format {{.Node}})';

/** The verdicts of a property and of `lab expect`. */
async function verdicts(setup: string, change: string): Promise<readonly string[]> {
  const start = `set -e; ${cluster}; ${setup}`;
  const runs = [
    await runWith(`${start}; lab property 'db keeps its data'; ${change}; sleep 10`),
    await runWith(`${start}; ${change}; sleep 10; lab expect 'db keeps its data'`),
  ];
  return runs.map(({ passed, all }) =>
    passed ? 'holds' : (/(?<=violated: |but )[^:]*(?= ran at once)/.exec(all)?.[0] ?? all),
  );
}

test.each([
  ['a start-first update', db, startFirst, '2 containers of db.1'],
  ['two replicas', db, scale, 'db.1 and db.2'],
  ['two services', db, postgres('other', pinned), 'db.1 and other.1'],
  ['a bind mount', postgres('db', `${on('worker1')} ${folder}`), scale, 'db.1 and db.2'],
  ['a file server', movable, scale, 'db.1 and db.2'],
  ['one PGDATA for each slot', postgres('db', `${pinned} ${bySlot}`), startFirst, '2 containers of db.1'],
  [
    'a wrapped server',
    db,
    postgres('other', pinned, `sh -c 'exec docker-entrypoint.sh postgres'`),
    'db.1 and other.1',
  ],
])('%s: violated', async (_, setup, change, servers) => {
  expect(await verdicts(setup, change)).toEqual([servers, servers]);
});

test.each([
  ['a stop-first update', db, 'docker service update -q --force db'],
  ['a restart of the engine', db, 'ssh worker1 systemctl restart docker'],
  ['a server that waits for the lock', mysql, startFirst],
  ['one volume name on two machines', db, postgres('other', `${on('worker2')} ${volume}`)],
  ['another PGDATA', db, postgres('other', `${pinned} -e PGDATA=/var/lib/postgresql/data/other`)],
  ['one PGDATA for each slot', postgres('db', `${pinned} ${bySlot}`), scale],
  [
    'another subpath',
    postgres('db', `${pinned},volume-subpath=a`),
    postgres('other', `${pinned},volume-subpath=b`),
  ],
  ['an unknown command', db, postgres('other', pinned, 'wal-g daemon')],
  ['a machine that returns', db, 'lab isolate worker1; sleep 30; lab heal; sleep 20'],
  ['a service that is created again at once', db, `docker service rm db; ${db}`],
])('%s: holds', async (_, setup, change) => {
  expect(await verdicts(setup, change)).toEqual(['holds', 'holds']);
});

test('a property ignores servers that ran before it was stated, and `lab expect` does not', async () => {
  const earlier = `${db}; ${startFirst}; sleep 10`;
  expect(await verdicts(earlier, 'true')).toEqual(['holds', '2 containers of db.1']);
  expect((await verdicts(earlier, scale))[0]).toBe('db.1 and db.2');
  expect(
    (await runWith(`${cluster}; ${db}; ${scale}; sleep 5; lab property 'db keeps its data'`)).passed,
  ).toBe(false);
});

test.each([
  ['no property checks it', `${db}; ${startFirst}; sleep 10`, 'state the property "db keeps its data"'],
  [
    'a machine with a server on a file server is cut off',
    `${movable}; lab property 'db keeps its data'; lab isolate ${itsMachine}; sleep 30`,
    'pin db to one machine, or use a program that replicates its data',
  ],
])('two servers are a caveat if %s', async (_, script, remedy) => {
  const { session } = await sessionAfter(`${cluster}; ${script}`);
  expect(session.properties.failures).toEqual([]);
  expect(lostData(session)).toMatchObject([{ id: 'ignored-data', subject: 'db', remedy }]);
});

test('`lab explain` names no second writer if each server has its own directory', async () => {
  const { all } = await runWith(
    `${cluster}; ${postgres('db', `--replicas 2 ${pinned} ${bySlot}`)}; lab explain db`,
  );
  expect(all).toContain('db runs 2 of 2 tasks');
  expect(all).not.toContain('at once');
});
