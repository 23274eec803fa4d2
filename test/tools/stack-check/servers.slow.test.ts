// Where servers keep their data, which of them may lose it, and why they lose requests.

import { describe, expect, test } from 'vitest';
import { openStack } from '../../../src/tools/project/load/stack-file.ts';
import { inEnglish } from '../../../src/tools/stack-check/catalogue/message.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { adviceFor, fixesFor } from '../../../src/tools/stack-check/remedies/remedies.ts';
import type { StackResult, TrialGroup } from '../../../src/tools/stack-check/result.ts';
import { checkAndFix, found } from './checks.ts';

const fileOf = (text: string) => ({
  stack: 'shop',
  text: `volumes: { rows: {} }\nservices:${text}`,
  env: new Map(),
});
const check = (text: string, groups: readonly TrialGroup[] = [], managers = 1, workers = 0) =>
  checkStack(fileOf(text), { managers, workers, groups: new Set(groups) });
const conditions = ({ assumptions }: StackResult) =>
  assumptions.filter(({ isCondition }) => isCondition).map(({ text }) => text);

describe('data directories', () => {
  test('flags and variables move them', async () => {
    const moved = [
      ['/data/configdb', 'image: mongo:7, command: mongod --configsvr'],
      ['/rows', 'image: mongo:7, command: mongod --configsvr --dbpath /rows'],
      ['/rows', `image: redis, command: [sh, -c, 'redis-server --dir "/rows"']`],
      ['/rows', 'image: postgres:16, command: postgres -D /rows'],
      ['/rows', 'image: grafana/grafana, environment: [GF_PATHS_DATA=/rows]'],
      ['/rows', 'image: apache/kafka, environment: [KAFKA_LOG_DIRS=/rows]'],
      ['/rows', 'image: prom/prometheus, command: --storage.tsdb.path=/rows'],
    ];
    const { services } = await check(moved.map(([, keys], i) => `\n  s${i}: { ${keys} }`).join(''));
    expect(services.map(({ profile }) => profile.data)).toEqual(moved.map(([path]) => [path]));
  });

  test('only the build of another publisher may keep its data at another path', async () => {
    const result = await check(
      `
  rebuilt: { image: example/grafana, volumes: ['rows:/srv/charts'] }
  cache: { image: example/redis, volumes: ['rows:/var/lib/redis'] }
  official: { image: grafana/grafana, volumes: ['/srv/charts:/srv/charts'] }`,
      ['new image'],
    );
    expect([found(result), conditions(result)]).toEqual([['data-not-in-volume official'], []]);
  });

  test('only caches and servers whose data is elsewhere may start empty, as a condition', async () => {
    const text = `
  topics: { image: example/kafka }
  keeper: { image: zookeeper }
  queue: { image: rabbitmq }
  streams: { image: nats, command: -js }
  cache: { image: redis }
  charts: { image: grafana/grafana, environment: [GF_DATABASE_TYPE=postgres] }
  web: { image: nginx, volumes: ['rows:/srv'] }`;
    const result = await check(text, ['new image']);
    expect(found(result)).toEqual(
      ['topics', 'keeper', 'queue', 'streams'].map((name) => `data-not-in-volume ${name}`),
    );
    expect(conditions(result)).toEqual([
      'web can lose the files in /srv',
      'cache has no volume for its data, and is allowed to start empty',
    ]);
    const all = result.services;
    const changed = all
      .slice(0, 3)
      .map((service) =>
        fixesFor(
          { name: 'data-not-in-volume', cause: ['volumes'] },
          { service, all, stack: openStack(fileOf(text)) },
        ).flatMap(({ changes }) => changes.map(({ at }) => at.at(-1))),
      );
    expect(changed).toEqual([[], [], ['volumes', 'queue-data', 'hostname']]);
  });

  test('a server that has its volume but no fixed hostname is not told to mount one', async () => {
    const text = `\n  queue: { image: rabbitmq, volumes: ['rows:/var/lib/rabbitmq'] }`;
    const { findings, services } = await check(text, ['new image']);
    expect(findings.map((each) => inEnglish(adviceFor(each, services) ?? ''))).toEqual([
      'back up the data, and give queue a fixed hostname, pinned to the machine that has its files',
    ]);
  });
});

describe('the table of images', () => {
  const at = (path: string) => `volumes: ['rows:${path}']`;
  const password = 'environment: [POSTGRES_PASSWORD=x';

  test.each([
    [true, `image: influxdb, ${at('/var/lib/influxdb')}`],
    [false, `image: influxdb:1.8, ${at('/var/lib/influxdb')}`],
    [true, `image: elasticsearch:8.15.0, ${at('/data')}`],
    [
      false,
      `image: docker.elastic.co/elasticsearch/elasticsearch:8.15.0, ${at('/usr/share/elasticsearch/data')}`,
    ],
    [false, `image: elasticsearch:8.15.0, environment: { node.roles: '[]', path.logs: /logs }`],
    [false, 'image: elasticsearch:7.17.0, environment: [node.master=false, node.data=false]'],
    [true, `image: elasticsearch:8.15.0, environment: { node.roles: 'ingest, data_hot' }`],
    [true, `image: zookeeper, ${at('/data')}`],
    [false, `image: zookeeper, volumes: ['rows:/data', '/srv/log:/datalog']`],
    [true, 'image: redis, command: --save 60 1'],
    [false, `image: redis, command: [--save, '', --port, '7000']`],
    [true, 'image: bitnami/redis'],
    [false, 'image: bitnami/redis, environment: [REDIS_AOF_ENABLED=no]'],
    [true, `image: quay.io/keycloak/keycloak, command: start-dev, ${at('/opt/keycloak/data/import')}`],
    [false, `image: quay.io/keycloak/keycloak, command: start-dev, ${at('/opt/keycloak/data')}`],
    [false, 'image: quay.io/keycloak/keycloak, environment: [KC_DB=postgres]'],
    [false, 'image: quay.io/keycloak/keycloak, env_file: login.env'],
    [
      true,
      `image: postgres:16, ${password}, PGDATA=/var/lib/postgresql/data/own], ${at('/var/lib/postgresql')}`,
    ],
    [false, `image: postgres:16, ${password}, PGDATA=/var/lib/postgresql/own], ${at('/var/lib/postgresql')}`],
    [false, `image: postgres:18, ${password}], ${at('/var/lib/postgresql')}`],
    [false, `image: cassandra, ${at('/var/lib/cassandra')}`],
  ])('loses its data: %s, with %s', async (isLost, keys) => {
    expect(found(await check(`\n  db: { ${keys} }`, ['new image']))).toEqual(
      isLost ? ['data-not-in-volume db'] : [],
    );
  });

  test('a missing password is an error without a volume, and a condition with one', async () => {
    const result = await check(`
  bare: { image: mysql:8 }
  kept: { image: postgres:16, ${at('/var/lib/postgresql/data')} }
  filed: { image: postgres:16, env_file: db.env }
  passed: { image: postgres:16, environment: [POSTGRES_PASSWORD] }
  secret: { image: mariadb, environment: [MARIADB_ROOT_PASSWORD_FILE=/root/password] }
  old: { image: postgres:9.6.1 }
  client: { image: postgres:16, command: sleep 1d }`);
    expect([found(result), conditions(result)]).toEqual([
      ['never-comes-up bare'],
      [expect.stringMatching(/^rows already has the data of kept: without POSTGRES_PASSWORD/)],
    ]);
  });

  test('a new volume is no fix for a missing password', async () => {
    const { findings } = await checkAndFix(fileOf('\n  db: { image: postgres:16 }'), {
      managers: 1,
      workers: 0,
      groups: new Set(['new image']),
    });
    expect(findings.map(({ fix, advice }) => advice ?? fix?.changes.length)).toEqual([
      expect.stringContaining('POSTGRES_PASSWORD'),
      expect.any(Number),
    ]);
  });

  test('the health check of an image counts, in the versions that have it', async () => {
    const service = (name: string, tag: string, port: number) =>
      `\n  ${name}: { image: 'swarmpit/swarmpit:${tag}', ports: ['${port}:8080'], deploy: { update_config: { order: start-first } } }`;
    const result = await check(service('now', 'latest', 80) + service('old', '1.9', 81), ['new image']);
    expect([found(result), result.cells[1]?.requests?.lost]).toEqual([['update-loses old'], 0]);
  });

  test('a global database is split, unless each is reached on its own machine', async () => {
    const global = `image: mongo, ${at('/data/db')}, deploy: { mode: global }`;
    expect(found(await check(`\n  db: { ${global} }`, [], 1, 1))).toEqual(['data-left-behind db']);
    expect(
      found(
        await check(
          `\n  db: { ${global}, ports: [{ target: 27017, published: 27017, mode: host }] }`,
          [],
          1,
          1,
        ),
      ),
    ).toEqual([]);
  });
});

describe('roles', () => {
  test('each cluster is counted and named on its own', async () => {
    const { services } = await check(`
  rows: { image: mongo:7, command: --replSet rows, deploy: { replicas: 3 } }
  settings: { image: mongo:7, command: --replSet=settings, deploy: { replicas: 2 } }
  watch: { image: example/redis-sentinel, deploy: { replicas: 3 } }
  shards: { image: example/redis-cluster, deploy: { replicas: 2 } }`);
    expect(services.map(({ roleReason }) => roleReason)).toEqual([
      'replica set of 3',
      'replica set of 2',
      'Sentinel group of 3',
      'redis cluster of 2',
    ]);
  });

  test('a command that ends is a job if it is not restarted', async () => {
    const ends = 'deploy: { restart_policy: { condition: on-failure } }';
    const rows = "volumes: ['rows:/var/lib/mysql']";
    const { services } = await check(`
  a: { image: alpine, command: chown -R 999 /var/lib/mysql, ${rows}, ${ends} }
  b: { image: busybox, command: [sh, -c, 'mkdir -p /a && chmod 700 /a'], ${ends} }
  c: { image: traefik:1.7, command: storeconfig --api, ${ends} }
  d: { image: alpine, command: chown -R 999 /var/lib/mysql, ${rows} }
  e: { image: example/api, command: [sh, -c, 'chown app /a && exec api'], ${ends} }`);
    expect(services.map(({ role }) => role)).toEqual(['job', 'job', 'job', 'unknown', 'stateless']);
  });
});

describe('a reason accounts for the size of the loss', () => {
  const leaderLost = ['leader lost during an update'] as const;

  test('a single replica that is lost with the leader is not a fault of the update', async () => {
    const text = `\n  web: { image: nginx, ports: ['80:80'], deploy: { update_config: { order: start-first } } }`;
    const results = await Promise.all([0, 1].map((workers) => check(text, leaderLost, 3, workers)));
    expect(Math.max(...results.map(({ cells }) => cells[1]?.requests?.silence ?? 0))).toBeGreaterThan(10);
    expect(results.flatMap(found)).toEqual([]);
  });

  test('an outage while machines reject a bind mount is blamed on the mount', async () => {
    const slow = 'deploy: { restart_policy: { delay: 40s } }';
    const service = (n: number) =>
      `\n  s${n}: { image: example/api, ports: ['8${n}:80'], volumes: ['/srv/site:/site:ro'], ${slow} }`;
    const result = await check([1, 2].map(service).join(''), ['machine lost'], 3);
    expect(new Set(result.findings.map(({ name }) => name))).toEqual(new Set(['machine-tied']));
  });

  test('a late replacement is blamed on the restart delay', async () => {
    const text = `\n  api: { image: example/api, ports: ['80:80'], deploy: { restart_policy: { delay: 150s } } }`;
    const { findings, services } = await check(text, ['machine lost'], 3);
    expect(findings.map((each) => inEnglish(adviceFor(each, services) ?? ''))).toEqual([
      expect.stringContaining('restart_policy'),
    ]);
  });

  test('the assumed startup time of a metrics exporter is no finding', async () => {
    const text = `\n  metrics: { image: google/cadvisor, ports: ['8080:8080'], deploy: { mode: global } }`;
    expect(found(await check(text, ['new image'], 3))).toEqual([]);
  });
});
