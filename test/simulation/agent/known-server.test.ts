// Well-known servers exit and refuse connections as the real images do. The expected values are from their entrypoints
// and default settings.

import { describe, expect, test } from 'vitest';
import { createLab } from '../../../src/index.ts';
import { runWith } from '../../lab/shell/run.ts';

const run = (script: string, workers = 0) =>
  runWith(`lab cluster --managers 1 --workers ${workers} > /dev/null\n${script}`, {}, { invariants: true });
const create = 'docker service create -d --name';
const rows = '--mount src=rows,dst=/var/lib/postgresql/data';
const replicas = "docker service ls --format '{{.Replicas}}'";

/** The error of a lab whose service `db` never meets a condition. */
function reportOf(condition: string, options: { image: string; publish?: string[] }): string {
  const lab = createLab({ managers: 1, workers: 0 });
  lab.service.create('db', options);
  lab.property(`eventually ${condition}`);
  try {
    lab.finish();
  } catch (error) {
    return String(error).replace(/\s+/g, ' ');
  }
  return '';
}

describe('at its start', () => {
  const examples = [
    ['exited 1', 'postgres:17'],
    ['exited 1', '-e POSTGRES_PASSWORD= postgres:16 -c fsync=off'],
    ['exited 1', '-v scripts:/docker-entrypoint-initdb.d -v empty:/var/lib/mysql mysql'],
    ['exited 1', '-v seeded:/var/lib/postgresql postgres:17'],
    ['exited 1', '-v seeded:/var/lib/postgresql/data -e PGDATA=/var/lib/postgresql/data/own postgres:17'],
    ['exited 1', '-v seeded:/opt/couchdb/data couchdb:3'],
    ['exited 1', '-v seeded:/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres'],
    ['exited 1', '-e MYSQL_ROOT_PASSWORD=x mysql:8.4 --default-authentication-plugin=mysql_native_password'],
    ['exited 1', '-e MONGO_INITDB_ROOT_USERNAME=root mongo:7'],
    ['exited 1', 'mariadb:10'],
    ['exited 1', 'retagged'],
    ['running 0', 'mariadb:11'],
    ['running 0', 'built'],
    ['exited 1', '-e POSTGRES_PASSWORD_FILE=/run/secrets/p postgres'],
    ['running 0', '-v seeded:/run/secrets -e POSTGRES_PASSWORD_FILE=/run/secrets/p postgres'],
    ['running 0', '-e MYSQL_ROOT_PASSWORD=x mysql:8.0 --default-authentication-plugin=mysql_native_password'],
    ['running 0', '-v seeded:/var/lib/postgresql/data postgres:17'],
    ['running 0', '-v seeded:/rows -e PGDATA=/rows postgres:17'],
    ['running 0', '-v /var/lib/docker/own:/var/lib/mysql mysql'],
    ['running 0', '--entrypoint /own.sh postgres:17'],
    ['running 0', '-v scripts:/usr/local/bin postgres:17'],
    ['running 0', 'postgres:17 sleep 1d'],
    [
      'running 0',
      `-v seeded:/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres:latest@sha256:${'a'.repeat(64)}`,
    ],
  ] as const;

  test('a server exits with the settings that its entrypoint refuses, and only if they are certain', async () => {
    const { out } = await run(`lab image mariadb:10 --pull 2s; lab image mariadb:11
      { lab volume manager1 seeded orders 42; lab volume manager1 scripts init.sql x
        docker pull postgres:16; docker tag postgres:16 retagged; echo 'FROM postgres:17' | docker build -t built -
        ${examples.map(([, words], i) => `docker run -d --name c${i} ${words}`).join('\n')}; } > /dev/null 2>&1
      sleep 2; for i in $(seq 0 ${examples.length - 1}); do docker inspect -f '{{.State.Status}} {{.State.ExitCode}}' c$i; done`);
    expect(
      out
        .trimEnd()
        .split('\n')
        .map((state, i) => [state, examples[i]?.[1]]),
    ).toEqual(examples);
  });

  test('a database needs its password once for each volume', async () => {
    const update = (flags: string) =>
      `docker service update -d ${flags} db > /dev/null; sleep 30; ${replicas}`;
    const { out } = await run(
      `${create} db ${rows} --constraint node.role==manager postgres:17 > /dev/null; sleep 30; ${replicas}
      ${update('--env-add POSTGRES_PASSWORD=x')}
      ${update('--env-rm POSTGRES_PASSWORD')}
      lab reboot manager1 > /dev/null; sleep 120; ${replicas}
      ${update('--constraint-rm node.role==manager --constraint-add node.role==worker')}`,
      1,
    );
    expect(out).toBe('0/1\n1/1\n1/1\n1/1\n0/1\n');
  });

  test('a container that refuses its settings never counts as running, and gets no data', async () => {
    const { all } = await run(`lab property 'always db.running = 0'; lab property 'db keeps its data'
      ${create} db ${rows} postgres:17; sleep 60; lab wait 'all settled' && echo settled; lab property`);
    expect(all).toContain('settled\n');
    expect(all).not.toMatch(/violated/);
  });

  test('the log, the explanations and the report say why, what to add, and how to get a stand-in', async () => {
    const { out } = await run(`${create} db postgres:17 > /dev/null; docker run --name own postgres:17 2> log
      sleep 20; for each in 'cat log' 'docker service logs db' 'lab explain db' 'lab explain db.1' 'lab explain own'; do $each 2>&1; echo ==; done`);
    for (const text of [...out.split('==').slice(0, 5), reportOf('db.running = 1', { image: 'postgres:17' })])
      expect(text).toMatch(
        /postgres:17 exits without POSTGRES_PASSWORD.*Set one of POSTGRES_PASSWORD.*`lab image postgres:17`/s,
      );
  });
});

describe('its ports', () => {
  const examples = [
    ['refused', '8080 nginx'],
    ['refused', '80 redis'],
    ['refused', '80 -e TZ=UTC --mount src=pages,dst=/usr/share/nginx/html grafana/grafana'],
    ['refused', '5433 --secret pass -e POSTGRES_PASSWORD_FILE=/run/secrets/pass postgres:17'],
    ['refused', '8080 -e SUPPORT_EMAIL=help@example.com nginx'],
    ['answers', '80 nginx'],
    ['answers', '8080 --config src=site,target=/etc/nginx/conf.d/default.conf nginx'],
    ['answers', '8080 nginx nginx -c /own'],
    ['answers', '80 -e GF_SERVER_HTTP_PORT=80 grafana/grafana'],
    ['answers', '8080 -e TRAEFIK_API_INSECURE=true traefik:v3'],
    ['answers', '8080 built'],
    ['answers', '8080 httpd'],
  ] as const;

  test.each(['ingress', 'host'])(
    'a wrong target port in %s mode is refused, unless something may open it',
    async (mode) => {
      const { out } = await run(`lab image httpd
      { echo x | docker secret create pass -; echo x | docker config create site -; echo 'FROM nginx' | docker build -t built -
        ${examples.map(([, words], i) => `${create} s${i} -p mode=${mode},published=${9000 + i},target=${words}`).join('\n')}; } > /dev/null 2>&1
      sleep 20; for i in $(seq 0 ${examples.length - 1}); do
        curl -s localhost:$((9000 + i)) > /dev/null && echo -n answers || echo -n refused
        (lab expect "s$i responds") > /dev/null 2>&1 && echo ' answers' || echo ' refused'
      done`);
      expect(out.trimEnd().split('\n')).toEqual(examples.map(([result]) => `${result} ${result}`));
    },
  );

  test('another service is refused on a port that it names', async () => {
    const { out } =
      await run(`lab image a --needs cache:6380; lab image b --needs cache:6379; lab image c --needs cache
      { docker network create -d overlay back; docker service create -q --name cache --network back redis
        for name in a b c; do ${create} $name --network back $name; done; } > /dev/null
      sleep 30; for name in a b c; do docker service ps $name | grep -q Failed && echo $name fails; done
      docker service logs --raw cache 2>&1 | grep listens`);
    expect(out).toBe('a fails\nswarmlab: redis:latest listens on port 6379, and not on 6380.\n');
  });

  test('the log, the explanations and the report name the right port', async () => {
    const { out } =
      await run(`${create} web -p 8080:8080 nginx > /dev/null; docker run -d --name own -p 81:8080 nginx
      sleep 10; for each in 'docker service logs web' 'lab explain web' 'lab explain own'; do $each 2>&1; echo ==; done
      curl -s localhost:8080; lab explain request`);
    for (const text of [
      ...out.split('=='),
      reportOf('db responds', { image: 'nginx', publish: ['8080:8080'] }),
    ])
      expect(text).toMatch(
        /listens on port 80, and not on 8080.*Use 80 as the target port.*`lab image nginx/s,
      );
  });
});

test('a login counts on the machine that runs the client', async () => {
  const { out } = await run(
    `image=registry.example.com/app:1; lab image $image --private; docker node promote worker1 > /dev/null; sleep 10
    echo abc | docker login -u me --password-stdin registry.example.com > /dev/null 2>&1
    ssh worker1 docker pull -q $image 2> /dev/null || echo denied
    ssh worker1 ${create} there --with-registry-auth $image > /dev/null 2>&1; sleep 20; ${replicas}
    docker --context worker1 service update -d --with-registry-auth there > /dev/null; sleep 20; ${replicas}`,
    1,
  );
  expect(out).toBe('denied\n0/1\n1/1\n');
});
