// What well-known servers do with existing data: another version's, another server's, or without their secret. The
// expected values are from their entrypoints, and from the recordings of real servers.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { quoted } from '../../../src/lab/base/shell-words.ts';
import { runWith } from '../../lab/shell/run.ts';

const run = (script: string) =>
  runWith(`lab cluster --managers 1 --workers 0 > /dev/null\n${script}`, {}, { invariants: true });
const recording = (name: string): string =>
  readFileSync(new URL(`../../conformance/recordings/images/${name}`, import.meta.url), 'utf8');
const state = (name: string): string => `docker inspect -f '{{.State.Status}} {{.State.ExitCode}}' ${name}`;

const dataPaths = {
  postgres: '/var/lib/postgresql/data',
  mysql: '/var/lib/mysql',
  mariadb: '/var/lib/mysql',
  mongo: '/data/db',
};
const passwords = '-e POSTGRES_PASSWORD=x -e MYSQL_ROOT_PASSWORD=x';

/** Runs the images of each list one after another on one volume, and returns the state of the last. */
async function statesAfter(lists: readonly (readonly [path: string, images: string])[]): Promise<string[]> {
  const lines = lists.map(
    ([path, images], i) => `for image in ${images}; do
      docker rm -f db > /dev/null 2>&1; docker run -d --name db -v v${i}:${path} ${passwords} $image > /dev/null 2>&1; sleep 1
    done; ${state('db')}`,
  );
  return (await run(lines.join('\n'))).out.trimEnd().split('\n');
}

test('PostgreSQL opens the data that a real server opens, also beside a second server', async () => {
  const text = recording('postgres.txt');
  const recorded = [...text.matchAll(/^== (\d+) on the data of (\d+): (?:runs|exits with (\d+))/gm)];
  expect(recorded).toHaveLength(4);
  expect(
    await statesAfter(
      recorded.map(([, own, data]) => [dataPaths.postgres, `postgres:${data} postgres:${own}`]),
    ),
  ).toEqual(recorded.map(([, , , code]) => (code === undefined ? 'running 0' : `exited ${code}`)));

  expect(text).toContain('== a second contained server: runs');
  const { out } = await run(`for name in aa bb; do
    docker run -d --name $name -v rows:${dataPaths.postgres} ${passwords} postgres:17 > /dev/null 2>&1
  done; sleep 5; ${state('aa bb')}`);
  expect(out).toBe('running 0\nrunning 0\n');
});

test('MongoDB opens the data that a real server opens', async () => {
  const recorded = [...recording('mongo.txt').matchAll(/^== ([\d ]+): (?:runs|exits with (\d+))/gm)];
  expect(recorded).toHaveLength(5);
  expect(
    await statesAfter(
      recorded.map(([, versions = '']) => [dataPaths.mongo, versions.replace(/\d/g, 'mongo:$&')]),
    ),
  ).toEqual(recorded.map(([, , code]) => (code === undefined ? 'running 0' : `exited ${code}`)));
});

test('a server refuses the data of another version only if both tags have a version', async () => {
  const examples = [
    ['running 0', dataPaths.postgres, 'postgres:16.1 postgres:16.4-alpine'],
    ['running 0', dataPaths.postgres, 'postgres:16 postgres:17 postgres:16'],
    ['running 0', dataPaths.postgres, 'postgres:16 postgres:alpine3.19'],
    ['running 0', dataPaths.postgres, 'postgres:alpine3.19 postgres:16'],
    ['running 0', dataPaths.postgres, 'postgres:16 pgvector/pgvector:0.8.0-pg16'],
    ['exited 1', dataPaths.postgres, 'postgis/postgis:16-3.5 timescale/timescaledb:2.17.2-pg17'],
    ['exited 1', '/var/lib/postgresql', 'postgres:18 postgres:19'],
    ['running 0', dataPaths.mysql, 'mysql:5.7 mysql:8.0 mysql:8 mysql:9'],
    ['exited 1', dataPaths.mysql, 'mysql:8.0 mysql:9'],
    ['exited 1', dataPaths.mysql, 'mysql:8.0 mysql:8.4 mysql:8.0'],
    ['running 0', dataPaths.mysql, 'mysql:8.0 mysql:latest mysql:9'],
    ['running 0', dataPaths.mariadb, 'mariadb:10.6 mariadb:11.8'],
  ] as const;
  const states = await statesAfter(examples.map(([, path, images]) => [path, images]));
  expect(examples.map(([, path, images], i) => [states[i], path, images])).toEqual(examples);
});

test('data without a version, as in a stored session, is accepted', async () => {
  const { out } = await run(`lab volume manager1 rows PG_VERSION '' > /dev/null
    for tag in 17 16; do docker run -d --name c$tag -v rows:${dataPaths.postgres} postgres:$tag > /dev/null 2>&1; done
    sleep 1; ${state('c17 c16')}`);
  expect(out).toBe('running 0\nrunning 0\n');
});

test('a second server exits on a locked volume, or waits for the lock as long as the real one does', async () => {
  const start = (name: string, words: string): string =>
    `docker run -d --name ${name} ${passwords} ${words} > /dev/null 2>&1`;
  const { out } =
    await run(`${start('m1', '-v docs:/data/db mongo:8')}; ${start('m2', '-v docs:/data/db mongo:8')}
    ${start('m3', '-v docs:/data/db mongo:8 --dbpath /data/db/own')}
    for i in 1 2 3; do ${start('s$i', '-v rows:/var/lib/mysql mysql:8.4')}; done
    sleep 60; ${state('m1 m2 m3 s2 s3')}; docker logs m2 2>&1 | head -1
    docker stop s1 > /dev/null; sleep 60; ${state('s2 s3')} | sort`);
  expect(out.trimEnd().split('\n')).toEqual([
    ...['running 0', 'exited 100', 'running 0', 'running 0', 'running 0'],
    'swarmlab: mongo:8 cannot lock mongod.lock, because another server on its machine uses the same data.',
    ...['exited 1', 'running 0'],
  ]);
});

test('a start-first update of a server with a lock pauses if the old task waits for a health check', async () => {
  const { out } = await run(`for name in checked plain; do
      [ $name = checked ] && check='--health-cmd=mysqladmin --health-interval=5s' || check=
      docker service create -q --name $name --update-order start-first $check ${passwords} --mount src=$name,dst=/var/lib/mysql mysql:8.4 > /dev/null
      docker service update -d --force $name > /dev/null
    done
    sleep 40; docker service inspect -f '{{.UpdateStatus.State}}' checked plain
    lab expect 'plain.running = 1'; lab expect 'plain keeps its data'; lab explain checked`);
  expect(out).toMatch(/^paused\ncompleted\n.*cannot lock ibdata1/s);
});

test('an entrypoint reads its files at every start, and checks what the real one checks', async () => {
  const seeded = `-v seeded:${dataPaths.postgres}`;
  const examples = [
    ['exited 1', `${seeded} -e POSTGRES_PASSWORD_FILE=/run/secrets/p postgres:17`],
    ['running 0', `${seeded} -e POSTGRES_PASSWORD_FILE=/run/secrets/p postgres:11.2`],
    ['running 0', `${seeded} -e POSTGRES_PASSWORD_FILE=/etc/p postgres:17`],
    ['exited 1', '-v seeded:/var/lib/mysql -e MARIADB_PASSWORD_FILE=/run/secrets/p mariadb:11'],
    ['exited 1', '-e POSTGRES_HOST_AUTH_METHOD=md5 postgres:17'],
    ['running 0', '-e POSTGRES_HOST_AUTH_METHOD=trust postgres:17'],
    ['exited 1', 'postgres:11.22'],
    ['exited 1', 'pgvector/pgvector:pg17'],
    ['running 0', `-v new:${dataPaths.postgres} -e POSTGRES_PASSWORD=x postgres:alpine3.19`],
    ['exited 1', `-v new:${dataPaths.postgres} -e POSTGRES_PASSWORD=x postgis/postgis:18-3.6`],
    ['exited 1', 'mariadb:11 mysqld'],
    ['running 0', '-v seeded:/docker-entrypoint-initdb.d mariadb:11'],
    [
      'running 0',
      '-e MYSQL_ROOT_PASSWORD=x mysql:8-debian --default-authentication-plugin=mysql_native_password',
    ],
    ['exited 1', '-e COUCHDB_PASSWORD=x couchdb:3'],
    ['exited 1', '-e COUCHDB_USER=a -e COUCHDB_PASSWORD_FILE=/etc/p couchdb:3'],
    ['running 0', '-v seeded:/opt/couchdb couchdb:3'],
    ['exited 1', '-v seeded:/etc/traefik traefik:v3.6 --providers.docker.swarmmode=false'],
    ['exited 1', '-e TRAEFIK_PROVIDERS_DOCKER_SWARMMODE=true traefik'],
    ['running 0', 'traefik:v2.11 --providers.docker.swarmMode=true'],
    ['exited 1', 'traefik:v2.11 --providers.swarm=true'],
    ['running 0', '-v seeded:/etc/traefik traefik:v2.11 --providers.swarm=true'],
  ] as const;
  const { out } = await run(`{ lab volume manager1 seeded orders 42
      ${examples.map(([, words], i) => `docker run -d --name c${i} ${words}`).join('\n')}; } > /dev/null 2>&1
    sleep 2; ${state(examples.map((_, i) => `c${i}`).join(' '))}`);
  const states = out.split('\n');
  expect(examples.map(([, words], i) => [states[i], words])).toEqual(examples);
});

test('a port is open if the default settings or a mounted parent folder may open it', async () => {
  const examples = [
    ['open', '9001 -v mq:/mosquitto eclipse-mosquitto:2'],
    ['closed', '9001 -v mq:/mosquitto/data eclipse-mosquitto:2'],
    ['open', '9883 eclipse-mosquitto:2.1-alpine'],
    ['open', '5001 registry:3'],
    ['closed', '5001 registry:2'],
  ] as const;
  const { out } = await run(
    examples
      .map(
        ([, words], i) => `docker run -d -p ${8000 + i}:${words} > /dev/null 2>&1; sleep 1
        curl -s localhost:${8000 + i} > /dev/null && echo open || echo closed`,
      )
      .join('\n'),
  );
  expect(out.trimEnd().split('\n')).toEqual(examples.map(([result]) => result));
});

interface Documented {
  readonly image: string;
  readonly env: readonly string[];
  readonly mounts: readonly string[];
  readonly ports: readonly number[];
  readonly args: readonly string[];
  /** Why the real entrypoint exits. */
  readonly mistake?: string;
}

test('a configuration from the documentation of an image is refused only if its entrypoint refuses it', async () => {
  const configurations: readonly Documented[] = JSON.parse(recording('documented.json'));
  const lines = configurations.map(({ image, env, mounts, ports, args }, i) => {
    const secrets = env.flatMap((entry) => /=(\/run\/secrets\/.*)/.exec(entry)?.[1] ?? []);
    const words = [
      ...env.flatMap((entry) => ['-e', entry]),
      ...[...mounts, ...secrets].flatMap((target, j) => ['-v', `v${i}-${j}:${target}`]),
      ...ports.flatMap((port, j) => ['-p', `${10_000 + 10 * i + j}:${port}`]),
      image,
      ...args,
    ];
    return `docker run -d --name c${i} ${words.map(quoted).join(' ')} > /dev/null 2>&1; sleep 1
      ${state(`c${i}`)}; docker logs c${i} 2>&1 | grep 'listens on port'`;
  });
  const { out } = await run(lines.join('\n'));
  expect(out.trimEnd().split('\n')).toEqual(
    configurations.map(({ mistake }) => (mistake ? 'exited 1' : 'running 0')),
  );
});
