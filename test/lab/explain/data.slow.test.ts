// `lab explain` says when a task starts without its data, when data is gone, and when a volume has two writers.

import { expect, test } from 'vitest';
import { runWith } from '../shell/run.ts';

const small = 'lab cluster --managers 1 --workers 2';
const mount = '--mount src=pg,dst=/var/lib/postgresql/data';
const onShare = 'volume-opt=type=nfs,volume-opt=o=addr=10.0.0.9,volume-opt=device=:/db';
const create = (flags: string, image = '-e POSTGRES_PASSWORD=x postgres:16') =>
  `docker service create -q --name db ${flags} ${image} >/dev/null`;
const pinned = '--constraint node.hostname==worker1';
/** It starts on worker1, and may move to worker2. */
const movable = (flags: string, image?: string) =>
  `docker node update --availability pause worker2 >/dev/null
  ${create(`--constraint node.role==worker ${flags}`, image)}
  docker node update --availability active worker2 >/dev/null; sleep 1`;
const force = 'docker service update -q --force db >/dev/null';
const left = 'on worker2 without its data: the data in pg stays on worker1.';

async function explained(script: string, subject: string): Promise<string> {
  const { all, passed } = await runWith(`set -e; ${small}; ${script}; lab explain ${subject}`);
  expect(passed, all).toBe(true);
  return all;
}

test.each(['db', 'db.1', 'worker1', ''])('the forecast for "%s" has the empty start', async (subject) => {
  const text = await explained(`${movable(mount)}; lab crash worker1; sleep 2`, subject);
  expect(text).toMatch(new RegExp(`^Next: .*db.1 starts ${left}`, 'm'));
});

test.each([
  ['worker2', `Data: db.1 started ${left}`],
  ['pg', `Data: db.1 started ${left}`],
  ['db', 'the old data stays on worker1'],
  ['', `Data: db.1 started ${left}`],
])('an empty start is in the explanation of "%s"', async (subject, says) => {
  expect(await explained(`${movable(mount)}; lab crash worker1; sleep 60`, subject)).toContain(says);
});

const broken = 'docker service create -d --name web --constraint node.labels.a==b nginx >/dev/null';
const moved = `${movable(mount)}; lab crash worker1; sleep 60`;

test.each([
  ['after a later update', `${moved}; ${force}`, 'db', `db.1 started ${left}`],
  ['beside a more urgent subject', `${moved}; ${broken}; sleep 5`, '', `db.1 started ${left}`],
  [
    'of a bind mount',
    `for m in worker1 worker2; do ssh $m mkdir /srv/db; done
    ${movable('--mount type=bind,src=/srv/db,dst=/data', 'app:1')}; lab crash worker1; sleep 60`,
    'db',
    'without its data: the data in /srv/db stays on worker1.',
  ],
  [
    'after its volume was removed',
    `${create(`${pinned} ${mount}`)}; docker service scale -d db=0; sleep 20; ssh worker1 docker volume rm pg; docker service scale db=1`,
    'db',
    'without its data: the volume pg was removed from worker1.',
  ],
  [
    'after its disk was erased',
    `${movable(mount)}; lab node remove worker1; sleep 60`,
    'db',
    'without its data: the disk of worker1 was erased, and pg with it.',
  ],
])('an empty start is mentioned %s', async (_, script, subject, says) => {
  expect(await explained(script, subject)).toContain(says);
});

test.each([
  ['a file server', movable(`${mount},${onShare}`)],
  ['a read-only volume', movable('--mount src=pg,dst=/data,readonly', 'app:1')],
  ['a global service', create('--mode global --mount src=pg,dst=/data', 'app:1')],
  [
    'a volume that was copied',
    `${movable(mount)}; for m in worker1 worker2; do lab volume $m pg orders 42; done; sleep 1`,
  ],
])('%s loses no data', async (_, script) => {
  expect(await explained(`${script}; lab crash worker1; sleep 60`, 'db')).not.toMatch(/\bdata\b/i);
});

test('advice does not protect data whose disk is gone', async () => {
  const text = await explained(
    `docker node update --label-add db=true worker2; ${create(`--constraint node.labels.db==true ${mount}`)}
    lab node remove worker2; sleep 60`,
    'db',
  );
  expect(text).toContain('Data: The data of db.1 is gone: the disk of worker2 was erased, and pg with it.');
  expect(text).not.toContain('stays on worker2');
});

test('a scaled database has two writers and separate copies', async () => {
  const text = await explained(`${create(mount)}; docker service scale -d db=4; sleep 30`, '');
  expect(text).toContain('db: pg has had two writers at once.');
  expect(text).toMatch(/db\.\d and db\.\d write to pg at once/);
  expect(text).toContain('manager1, worker1 and worker2 each have a separate pg, which began empty.');
});

test('a machine that is cut off leaves a second writer on a file server', async () => {
  const text = await explained(`${movable(`${mount},${onShare}`)}; lab isolate worker1; sleep 2`, 'db');
  expect(text).toMatch(/^Next: .*2 containers of db.1 write to pg at once, on worker1 and worker2\./m);
});

test.each([
  ['lab crash worker1', 'worker1 is down, and has pg on its disk.'],
  ['lab node remove worker1', 'No machine has pg: the disk of worker1 was erased'],
])('a volume is a subject after `%s`', async (fault, says) => {
  expect(await explained(`${create(`${pinned} ${mount}`)}; sleep 1; ${fault}; sleep 30`, 'pg')).toContain(
    says,
  );
});
