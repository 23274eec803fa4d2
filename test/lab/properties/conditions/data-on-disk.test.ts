// `keeps its data` writes nothing, and still notices what happens to the files of a volume.

import { expect, test } from 'vitest';
import { runWith } from '../../shell/run.ts';

const cluster = 'set -e; lab cluster --managers 1 --workers 1';
const create = (rest: string, mount = 'src=db,dst=/data') =>
  `docker service create -q --name db --constraint node.role==manager --mount ${mount} ${rest} >/dev/null; sleep 1`;
const withoutFiles = create('example/db');
const withFile = create(`alpine sh -c 'echo 1 > /data/rows; sleep 1d'`);
const postgresAt = (source: string) =>
  create('-e POSTGRES_PASSWORD=x postgres:16', `${source},dst=/var/lib/postgresql/data`);
const postgres = postgresAt('src=db');
const inFolder = `mkdir /srv/db; ${create('example/db', 'type=bind,src=/srv/db,dst=/data')}; echo 1 > /srv/db/rows; sleep 1`;

const property = "lab property 'db keeps its data'";
const helper = (command: string) => `docker run --rm -v db:/db -v new:/new alpine sh -c '${command}'`;
const stopped = (command: string) =>
  `docker service scale db=0; sleep 15; ${command}; docker service scale db=1`;
const restart = 'docker service update -q --force db';
const remount = (target = '/data') => `docker service update -q --mount-add src=new,dst=${target} db`;
const backUp = helper('tar -C /db -cf /new/db.tar .');
const crash = 'lab crash manager1; lab restart manager1; sleep 120';

test.each([
  ['is emptied', false, withFile, stopped(helper('rm -rf /db/*'))],
  ['loses all its files', false, withFile, stopped(helper('rm /db/*'))],
  ['has no files and is emptied', false, withoutFiles, stopped(helper('rm -rf /db/*'))],
  ['is emptied under its container', false, withoutFiles, helper('cd /db; rm -rf *')],
  ['loses the first file of its database', false, postgres, stopped(helper('rm /db/PG_VERSION'))],
  ['is a folder that the shell empties', false, inFolder, 'rm -rf /srv/db/*; sleep 1'],
  ['is a folder whose file is renamed', true, inFolder, `mv /srv/db/rows /srv/db/all; ${restart}`],
  ['loses one file', true, withFile, `${helper('ls /db/*; touch /db/job; rm -rf /db/job')}; ${restart}`],
  ['loses a folder of caches', true, withFile, helper('mkdir /db/tmp; rm -rf /db/tmp/*; rm -r /db/tmp')],
  [
    'is restored',
    true,
    postgres,
    stopped(`${backUp}; ${helper('rm -rf /db/*; tar -C /db -xf /new/db.tar')}`),
  ],
  [
    'has no files and is restored',
    true,
    withoutFiles,
    stopped(`${backUp}; ${helper('rm -rf /db/*; tar -C /db -xf /new/db.tar')}`),
  ],
  ['gets other files', false, withFile, stopped(helper('rm -rf /db/*; touch /db/other'))],
  ['is copied', true, postgres, `${helper('cp -a /db/* /new')}; ${remount('/var/lib/postgresql/data')}`],
  ['is not copied', false, postgres, `${helper('ls /db /new')}; ${remount('/var/lib/postgresql/data')}`],
  ['has no files and is copied', true, withoutFiles, `${helper('cp -a /db/. /new')}; ${remount()}`],
  ['is copied to a wrong folder', false, withoutFiles, `${helper('cp -a /db /new')}; ${remount()}`],
  [
    'loses a file in a crash',
    false,
    withFile,
    `lab slow-disk manager1 --latency 1s; docker exec $(docker ps -q) touch /data/a; ${crash}`,
  ],
  ['is in a crash', true, withFile, `lab volume manager1 db a 1; ${crash}`],
])('a volume that %s: kept is %s', async (_, isKept, service, change) => {
  const { all, passed } = await runWith(
    `${cluster}; ${service}; ${property}; ${change}; lab expect 'db keeps its data'`,
  );
  expect(passed, all).toBe(isKept);
  if (!isKept) expect(all).toMatch(/is violated.*does not have the data/s);
});

test('a property forgives what `lab expect` remembers', async () => {
  const start = `${cluster}; ${withFile}; ${helper('rm -rf /db/*')}; ${property}; ${restart}`;
  expect((await runWith(start)).passed).toBe(true);
  const { all } = await runWith(`${start}; lab explain db; lab expect 'db keeps its data'`);
  expect(all).toContain('db.1 started on manager1 without its data: db was emptied on manager1.');
  expect(all).toContain('does not have the data');
});

test('a file that a service writes again is no copy of its data', async () => {
  const { passed } = await runWith(
    `${cluster}; ${withFile}; ${remount()}; ${restart}; lab expect 'db keeps its data'`,
  );
  expect(passed).toBe(false);
});

test('watching the data changes no file, output or time', async () => {
  const runWatchedBy = (watchers: string) =>
    runWith(
      `${cluster}; ${withFile}; ${watchers}; ${restart}; docker exec $(docker ps -q) ls -A /data; date +%s%N`,
    );
  const plain = await runWatchedBy('true');
  expect(plain.out).toMatch(/^rows$/m);
  const watched = await runWatchedBy(`{ ${property}; lab measure 'db keeps its data'; } >/dev/null`);
  expect([watched.passed, watched.out]).toEqual([true, expect.stringContaining(plain.out)]);
});
