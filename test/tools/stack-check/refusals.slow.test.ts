// Settings with which well-known images refuse to start. The expected values are from their entrypoints.

import { expect, test } from 'vitest';
import { toleranceText } from '../../../src/apps/testing/tolerance.ts';
import { describeServices } from '../../../src/tools/project/deploy/deploy.ts';
import { noSettings } from '../../../src/tools/project/load/settings.ts';
import { openProject } from '../../../src/tools/project/project.ts';
import { inEnglish } from '../../../src/tools/stack-check/catalogue/message.ts';
import { adviceFor } from '../../../src/tools/stack-check/remedies/remedies.ts';
import { tolerance } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { folderWith } from '../project/folders.ts';
import { check, checkAndFix, fileOf, graded } from './checks.ts';

const stack = (services: readonly string[]) =>
  `volumes: { rows: {}, all: {} }\nservices:${services.map((keys, i) => `\n  s${i}: { ${keys} }`).join('')}`;
const rabbit = (tag: string, value = '/run/secrets/pass') =>
  `image: rabbitmq${tag}, hostname: queue, environment: { RABBITMQ_DEFAULT_PASS_FILE: '${value}' }`;
const postgres = (tag: string, more = '') =>
  `image: postgres${tag}, environment: [POSTGRES_PASSWORD=x${more}], volumes: ['rows:/var/lib/postgresql/data']`;
const mysql = (tag: string, user: string) =>
  `image: mysql:${tag}, environment: [MYSQL_ROOT_PASSWORD=x, MYSQL_USER=${user}]`;
const oldPlugin = 'command: --default-authentication-plugin=mysql_native_password';
const mongoUser = 'image: mongo:7, environment: [MONGO_INITDB_ROOT_USERNAME=root';
const digest = `@sha256:${'a'.repeat(64)}`;

const examples = [
  ['removed', rabbit(':4')],
  ['removed', rabbit(':3-management')],
  ['removed', `${rabbit('')}, env_file: queue.env`],
  ['starts', rabbit(':3.8.9')],
  ['starts', rabbit(digest)],
  ['starts', rabbit(':4', '')],
  ['starts', rabbit(':4', '$UNSET')],
  ['starts', `${rabbit(':4')}, entrypoint: /own.sh`],
  ['old data directory', postgres(':18-alpine')],
  ['old data directory', postgres('')],
  ['old data directory unless all', postgres(':18').replace("['rows", "['all:/var/lib/postgresql', 'rows")],
  ['starts', postgres(':17')],
  ['starts', postgres(`:latest${digest}`)],
  ['starts', postgres(':18', ', PGDATA=/var/lib/postgresql/data')],
  ['starts', `${postgres(':18')}, env_file: db.env`],
  ['starts', `${postgres(':18')}, command: sleep 1d`],
  ['also in a file', postgres(':17', ', POSTGRES_PASSWORD_FILE=/run/secrets/pass')],
  ['root user', mysql('8', 'root')],
  ['root user unless rows', `${mysql('5.7', 'root')}, volumes: ['rows:/var/lib/mysql']`],
  ['starts', mysql('8.0.22', 'root')],
  ['starts', mysql('8', 'rooted')],
  ['removed', `${mysql('8', 'app')}, ${oldPlugin}`],
  ['starts', `${mysql('8.0', 'app')}, ${oldPlugin}`],
  ['missing', 'image: mariadb:11'],
  ['unpaired', `${mongoUser}], volumes: ['rows:/data/db']`],
  ['starts', `${mongoUser}, MONGO_INITDB_ROOT_PASSWORD_FILE=/root/password]`],
  ['missing secret', `${mongoUser}, MONGO_INITDB_ROOT_PASSWORD_FILE=/run/secrets/root]`],
  ['starts', `${mongoUser}, MONGO_INITDB_ROOT_PASSWORD]`],
  ['starts', `${mongoUser}], env_file: db.env`],
] as const;

test('a refusal follows from the version and from what the file says, and from no guess', () => {
  const file = fileOf(stack(examples.map(([, keys]) => keys)));
  const services = describeServices(openProject([file], { ...noSettings, managers: 1, workers: 0 }));
  const outcomes = services.map(({ refusal }) =>
    [refusal?.reason ?? 'starts', refusal?.unlessDataIn].filter(Boolean).join(' unless '),
  );
  expect(outcomes.map((outcome, i) => [outcome, examples[i]?.[1]])).toEqual(examples);
});

test('it is an error with advice, or a condition if a volume may have data already', async () => {
  const kept = `${mysql('8', 'root')}, volumes: ['all:/var/lib/mysql']`;
  const result = await check(
    stack([rabbit(':4'), postgres(':18'), `${mongoUser}]`, `${mysql('9', 'app')}, ${oldPlugin}`, kept]),
  );
  expect(graded(result)).toEqual([0, 1, 2, 3].map((i) => `error never-comes-up s${i}`));
  expect(result.findings.map((each) => inEnglish(adviceFor(each, result.services) ?? ''))).toEqual([
    expect.stringContaining('remove RABBITMQ_DEFAULT_PASS_FILE'),
    expect.stringMatching(/mount it at \/var\/lib\/postgresql$/),
    expect.stringContaining('set MONGO_INITDB_ROOT_PASSWORD'),
    expect.stringContaining('remove --default-authentication-plugin'),
  ]);
  expect(result.assumptions.filter(({ id }) => id === 'existing-data').map(({ text }) => text)).toEqual([
    'all already has the data of s4: with MYSQL_USER=root, mysql:8 exits instead of creating it',
  ]);
});

test('the address that needs such a server fails, in the check and in a search', inFullRun, async () => {
  const text = stack(["image: app, ports: ['80:80'], environment: [DB_HOST=s1]", postgres(':18')]);
  const { addresses } = await check(text);
  expect(addresses?.map(({ faults }) => faults.state)).toEqual(['broken']);
  const folder = folderWith({
    'shop.yml': text,
    'swarmlab.yml': 'stacks: { shop: shop.yml }\nmanagers: 1\nworkers: 1',
  });
  const answer = toleranceText(await tolerance(folder, { upTo: 1, seeds: [1], spare: ['managers'] }));
  expect(answer).toMatch(/s0:80 +fails without a fault \(s1\)/);
  expect(answer).not.toContain('loses its data');
});

test('a wrong target port of a well-known image is one error, unless something may open it', async () => {
  const result = await check(
    stack([
      "image: nginx, ports: ['81:8080'], deploy: { replicas: 2 }",
      "image: httpd, ports: ['82:8080'], env_file: site.env, deploy: { replicas: 2 }",
    ]),
  );
  const errors = result.findings.filter(({ severity }) => severity === 'error');
  expect(errors.map(({ name, service }) => `${name} ${service}`)).toEqual(['address-fails s0']);
  expect(errors.map((each) => inEnglish(adviceFor(each, result.services) ?? ''))).toEqual([
    'use 80 as the target port',
  ]);
  expect(result.addresses?.map(({ faults }) => faults.state === 'broken')).toEqual([true, false]);
});

test('a health test without CMD never comes up, and its fix keeps the variables', async () => {
  const text = stack(['image: nginx, healthcheck: { test: [echo, $$HOME] }']);
  const result = await checkAndFix(fileOf(text), { managers: 1, workers: 0, groups: new Set() });
  expect(graded(result)).toEqual(['error never-comes-up s0']);
  expect(JSON.stringify(result)).toContain('"value":["CMD","echo","$$HOME"]');
});
