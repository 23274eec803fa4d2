// A cell of the table gives the worse answer with its condition, and names no machine that swarmlab has invented.

import { expect, test } from 'vitest';
import { reportText } from '../../../src/tools/report/text.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { fixStack } from '../../../src/tools/stack-check/remedies/check-with-fixes.ts';
import { stackReport } from '../../../src/tools/stack-check/report/report.ts';
import { check, load, onManagers, socket } from '../project/sites.ts';

const stacksOf = (services: object) =>
  load(
    {},
    { 'shop.yml': JSON.stringify({ services, volumes: { rows: {} }, secrets: { url: { external: true } } }) },
  );
const cellOf = async (services: object) =>
  stackReport(await check(stacksOf(services), 'machine lost', { managers: 3, workers: 1 }), {
    file: 'shop.yml',
  }).addresses?.short[1]?.[1];

const api = { image: 'app:1', ports: ['80:80'] };
const db = (constraint: string) => ({
  image: 'postgres:17',
  environment: { POSTGRES_PASSWORD: 'x' },
  volumes: ['rows:/var/lib/postgresql/data'],
  deploy: { placement: { constraints: [constraint] } },
});
const withSecret = { ...api, secrets: ['url'] };
const named = { image: 'app:1', environment: { DB_HOST: 'db' } };

test.each([
  [{ api: withSecret, db: db('node.hostname == store1') }, /^down with store1 \(db\), if api uses db$/],
  [
    { api: { ...withSecret, ...named }, db: db('node.labels.db == yes') },
    /^down with the db=yes machine \(db\)$/,
  ],
  [{ api: withSecret, db: db('node.hostname == store1'), other: named }, /^back within \d+ s$/],
  [{ api, db: db('node.hostname == store1') }, /^back within \d+ s$/],
  [
    { api: { ...api, volumes: ['/srv/a:/a'] } },
    /^down with the machine of api, if \/srv\/a is not on a shared file system$/,
  ],
  [
    { api: { ...api, volumes: ['/srv/nfs/prefs:/a'] } },
    /^down with .*, if one machine serves \/srv\/nfs\/prefs$/,
  ],
  [{ api: { ...api, volumes: ['/mnt/gluster/a:/a'] } }, /^back within \d+ s$/],
])('the cell of a lost machine (%#)', async (services, cell) => {
  expect(await cellOf(services)).toMatch(cell);
});

test.each([
  ['/etc/traefik', /^back within \d+ s, if \/etc\/traefik has no traefik.yml$/],
  ['/etc/traefik/traefik.yml', /^unknown behind edge$/],
])('a mount at %s that was not read', async (target, cell) => {
  const volumes = [socket, `/mnt/nfs/edge:${target}`];
  const edge = {
    image: 'traefik:v3.7',
    command: ['--providers.swarm'],
    ports: ['80:80'],
    volumes,
    deploy: onManagers,
  };
  const labels = ['routers.w.rule=Host(`a.test`)', 'services.w.loadbalancer.server.port=80'];
  const web = { image: 'app:1', deploy: { labels: labels.map((each) => `traefik.http.${each}`) } };
  expect(await cellOf({ edge, web })).toMatch(cell);
});

test('a label that several machines are assumed to have is a condition', async () => {
  const deploy = { mode: 'global', placement: { constraints: ['node.labels.node == one'] } };
  const result = await check(stacksOf({ api: { ...api, deploy } }), 'machine lost', {
    managers: 1,
    workers: 2,
  });
  expect(stackReport(result, { file: 'shop.yml' }).addresses?.short[1]?.[1]).toBe(
    'down with the node=one machine (api), if only one machine has the label node=one',
  );
});

test('the table is known before the fixes, and nobody is asked for an exit code', async () => {
  const stacks = stacksOf({ api: { ...api, deploy: { restart_policy: { condition: 'on-failure' } } } });
  const settings = { managers: 1, workers: 0, groups: new Set(['engine restart'] as const) };
  const result = await checkStack(stacks, settings);
  const fixed = await fixStack(stacks, result, settings);
  const options = { file: 'shop.yml' };
  const text = reportText(stackReport(fixed, options));
  expect(stackReport(result, options).addresses).toEqual(stackReport(fixed, options).addresses);
  expect(text).toContain('api can stay stopped after an engine restart');
  expect(text).not.toContain('stop_code');
});

test.each([
  ['couchdb:3', [], ['never-comes-up']],
  ['couchdb:3', ['/srv/local.ini:/opt/couchdb/etc/local.ini'], []],
  ['couchdb:2', [], []],
])('%s without an administrator, with the mounts %j', async (image, mounts, names) => {
  const { findings } = await check(
    stacksOf({ db: { image, volumes: ['rows:/opt/couchdb/data', ...mounts] } }),
    'deploy',
  );
  expect(findings.map(({ name }) => name)).toEqual(names);
});
