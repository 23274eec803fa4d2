// Inferring roles and dependencies from what a stack file says.

import { expect, test } from 'vitest';
import { hostsIn } from '../../../../src/lab/base/host-names.ts';
import { describeServices } from '../../../../src/tools/project/deploy/deploy.ts';
import { noSettings } from '../../../../src/tools/project/load/settings.ts';
import { openStack } from '../../../../src/tools/project/load/stack-file.ts';
import { openProject } from '../../../../src/tools/project/project.ts';

const examples = [
  ['stateless', "image: example/api, ports: ['80:80']"],
  ['stateless', "image: example/api, volumes: ['data:/app/tmp']"],
  ['unknown', "image: example/api, volumes: ['data:/catalog']"],
  ['proxy', 'image: traefik:v3'],
  ['job', 'image: example/api, deploy: { restart_policy: { condition: none } }'],
  ['job', 'image: example/api, deploy: { restart_policy: { delay: 24h } }'],
  ['single writer', 'image: bitnami/postgresql:16'],
  ['single writer', 'image: timescale/timescaledb-ha:pg16'],
  ['single writer', 'image: percona/percona-server:8.0'],
  ['single writer', 'image: postgres:16, command: postgres -c archive_command=/backup.sh'],
  ['single writer', "image: redis, command: [sh, -c, 'redis-cli -v; exec redis-server']"],
  ['single writer', "image: example/own-build, volumes: ['data:/var/lib/mysql']"],
  ['single writer', 'image: zookeeper'],
  [
    'stateless',
    "image: postgres:16, command: [sh, -c, 'while :; do pg_dump -U postgres app; sleep 60; done']",
  ],
  ['stateless', 'image: mysql:8, entrypoint: /backup.sh'],
  ['single writer', "image: example/search, volumes: ['data:/usr/share/elasticsearch/data']"],
  [
    'single writer',
    'image: elasticsearch:8, environment: [discovery.type=single-node], deploy: { replicas: 2 }',
  ],
  ['stateless', 'image: hashicorp/vault, command: agent -config=/vault/config'],
  ['stateless', 'image: consul, command: agent -retry-join=consul'],
  ['single writer', 'image: consul, command: agent -server'],
  ['stateless', "image: example/console, volumes: ['./ssl:/app/ssl', './users:/auth/.htpasswd']"],
  ['quorum member', 'image: quay.io/coreos/etcd:v3.5, deploy: { replicas: 3 }'],
  ['quorum member', 'image: mongo:7, command: mongod --replSet rs0'],
  ['quorum member', 'image: mongo:7, command: --replSet rs0'],
] as const;

test('roles follow from image, command, environment and mounts, unless the user sets them', () => {
  const lines = [...examples.map(([, keys], i) => `  s${i}: { ${keys} }`), '  cache: { image: redis }'];
  const text = `services:\n${lines.join('\n')}\nvolumes: { data: {} }`;
  const stack = openStack({ stack: 'shop', text, env: new Map() });
  const settings = {
    ...noSettings,
    managers: 1,
    workers: 0,
    roles: new Map([['cache', 'stateless'] as const]),
  };
  const services = describeServices(openProject([stack], settings));
  expect(services.map(({ role }, i) => [role, examples[i]?.[1]])).toEqual([
    ...examples,
    ['stateless', undefined],
  ]);
});

test.each([
  ['DATABASE_URL', 'postgres://app:secret@db:5432/app?sslmode=off', 'db'],
  ['BOOTSTRAP', 'kafka1:9092,kafka2:9092', 'kafka2'],
  ['DB_HOST', 'db', 'db'],
  ['CONNECTION', 'Server=db;Database=app', 'db'],
  ['DSN', 'user=app host=db sslmode=off', 'db'],
  ['JDBC', 'jdbc:mysql://db/app', 'db'],
])('%s=%s names a host', (key, value, host) => {
  expect(hostsIn(value, key)).toContain(host);
});

test.each([
  ['POSTGRES_USER', 'db'],
  ['ALLOWED_HOSTS', 'db'],
  ['DATA', '/var/lib/db'],
])('%s=%s names none', (key, value) => {
  expect(hostsIn(value, key)).toEqual([]);
});

test('a name in extra_hosts is not that of a service', () => {
  const client = 'image: example/api, environment: { DB_HOST: db }';
  const text = `services:
  db: { image: postgres }
  inside: { ${client} }
  outside: { ${client}, extra_hosts: ['db:10.9.9.9'] }`;
  const stack = openStack({ stack: 'shop', text, env: new Map() });
  const services = describeServices(openProject([stack], { ...noSettings, managers: 1, workers: 0 }));
  expect(services.filter(({ dependencies }) => dependencies.length > 0).map(({ key }) => key)).toEqual([
    'inside',
  ]);
});
