// What is concluded about a project reaches every front end.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { campaignCommand } from '../../../src/apps/cli/campaign/campaign.ts';
import { checkCommand } from '../../../src/apps/cli/check/check.ts';
import { enterProject } from '../../../src/apps/cli/enter-project.ts';
import { recordFile } from '../../../src/apps/cli/run/record-file.ts';
import { runCommand } from '../../../src/apps/cli/run/run.ts';
import { toleranceText } from '../../../src/apps/testing/tolerance.ts';
import { startedContainers } from '../../../src/lab/observe/programs.ts';
import { readPlan } from '../../../src/lab/session/plan/read.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { plans } from '../../../src/testing.ts';
import { readProject } from '../../../src/tools/project/load/read-project.ts';
import { readSettings } from '../../../src/tools/project/load/settings.ts';
import { Deployments } from '../../../src/tools/project/workload.ts';
import { planWorkload } from '../../../src/tools/run/plan-workload.ts';
import { runTest } from '../../../src/tools/run/test.ts';
import { captured } from '../../apps/cli/captured.ts';
import { assertScenario, holds, tolerance } from '../../support/brief-library.ts';
import { withSteps } from '../../support/report-steps.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { check, checkAndFix, fileOf, found, graded, postgres } from '../stack-check/checks.ts';
import { folderWith } from './folders.ts';

const volume = 'volumes: [rows:/var/lib/postgresql/data]';
const joined = 'networks: { back: { external: true, name: data_default } }\n';
const site = {
  'data.yml': `version: '3.3'\nservices:\n  db: { ${postgres}, ${volume} }\nvolumes: { rows: {} }\n`,
  'shop/stack.yml': `version: '3.8'\nservices:\n  web: { image: nginx, networks: [back], configs: [site] }\n${joined}configs: { site: { file: ./site.conf } }\n`,
  'shop/site.conf': 'real content\n',
  'shop/production.yml': "version: '3.8'\nservices: { web: { deploy: { replicas: 2 } } }\n",
  'swarmlab.yml':
    'stacks: { data: data.yml, shop: [shop/stack.yml, shop/production.yml] }\nmanagers: 3\nworkers: 0\n',
};
const small = 'managers: 1\nworkers: 1\n';
const search = { upTo: 1, seeds: [1], spare: ['managers'] };

test('the check of several stacks puts a finding and its fix in the right file', inFullRun, async () => {
  const root = folderWith(site);
  const { code, out } = await captured(() => checkCommand([root], { diff: true }));
  expect(code).toBe(1);
  expect(out).toContain('data_db starts without its data');
  expect(out).toContain(`${join(root, 'data.yml')}:3`);
  expect(out).toMatch(/^\+ {2}db: .*node.labels.data_db == yes/m);
  expect(out).not.toContain('the network data_default');
});

test('an export deploys each stack from its folder', async () => {
  const root = folderWith(site);
  const path = join(root, 'confirm.sh');
  await captured(() => runCommand(root, { export: path, property: ['web.running >= 1'] }));
  expect(readFileSync(path, 'utf8')).toMatch(
    /deploy -d -c - data <<.*\(cd \.\/shop && docker stack deploy .* shop\) <</s,
  );
});

test('a script and a scenario can deploy the real files again, which changes nothing', async () => {
  const root = folderWith({
    ...site,
    'swarmlab.yml': `stacks: { data: data.yml, shop: shop/stack.yml }\n${small}`,
    'shop/stack.yml': site['shop/stack.yml'].replace('nginx,', 'nginx, volumes: [./pages:/pages:ro],'),
    'ops/deploy.sh': 'set -e\ncd "$(dirname "$0")/../shop"\ndocker stack deploy -d -c stack.yml shop\n',
    'ops/deploy.cjs':
      "module.exports = { title: 't', cluster: { managers: 1 }, script(lab) { lab.stack.deploy('shop', '../shop/stack.yml'); } };",
  });
  for (const file of ['ops/deploy.sh', 'ops/deploy.cjs']) {
    const { code, err, out } = await captured(() =>
      runCommand(join(root, file), { ...withSteps(), project: root, property: ['web.running >= 1'] }),
    );
    expect(code, out + err).toBe(0);
  }
});

test('a new tag of a slow image is slow in a script and a scenario, and the guess is printed', async () => {
  const root = folderWith({
    'auth.yml': 'services: { login: { image: keycloak/keycloak:25, ports: ["80:8080"] } }',
    'swarmlab.yml': small,
    'update.sh': 'docker service update --image keycloak/keycloak:26 auth_login',
  });
  const [project, properties] = [join(root, 'auth.yml'), ['login responds within 10s']];
  const { code, err } = await captured(() =>
    runCommand(join(root, 'update.sh'), { ...withSteps(), project, property: properties }),
  );
  expect(code).toBe(1);
  expect(err).toMatch(/is violated.*the startup takes \d+s for keycloak/s);
  await expect(
    assertScenario(
      {
        title: 'update',
        cluster: { managers: 1 },
        script: (lab) => void lab.service.update('auth_login', { image: 'keycloak/keycloak:26' }),
      },
      { project, properties },
    ),
  ).rejects.toThrow('is violated');
});

test('plans takes a folder, whose default properties include the data', inFullRun, async () => {
  const file = folderWith(site);
  await expect(
    holds().assert(plans({ file, faults: { kinds: ['crash'] } }), { seed: 1, numRuns: 10 }),
  ).rejects.toMatchObject({ cause: { message: expect.stringContaining('data_db keeps its data') } });
});

test.each(
  tierItems(
    [
      ['image: postgres:17', false],
      ['image: nginx, healthcheck: { test: exit 1, interval: 2s }', false],
      [
        'image: nginx:alpine, ports: ["8080:80"], healthcheck: { test: "wget -qO- http://127.0.0.1:8080/", interval: 2s }',
        false,
      ],
      ['image: alpine, command: echo done', false],
      ['image: nginx:alpine, healthcheck: { test: "wget -qO- http://127.0.0.1/", interval: 2s }', true],
      [
        'image: alpine, command: sh /app/run.sh, healthcheck: { test: test -f /tmp/ready, interval: 2s }',
        true,
      ],
    ],
    { inGate: (_, i) => i === 5 },
  ),
)('the check and a search agree whether this comes up: %s', inBothTiers, async (keys, comesUp) => {
  const text = `services: { app: { ${keys} } }`;
  const { tolerates } = await tolerance(
    join(folderWith({ 'shop.yml': text, 'swarmlab.yml': small }), 'shop.yml'),
    search,
  );
  expect([found(await check(text)), tolerates]).toEqual(comesUp ? [[], 1] : [['never-comes-up app'], -1]);
});

test('jobs end, and a search and a campaign print their guesses', async () => {
  const file = join(
    folderWith({
      'shop.yml': `services:
  web: { image: nginx, volumes: [./site.conf:/site.conf:ro], deploy: { placement: { constraints: [node.labels.web==true] } } }
  migrate: { image: example/migrate, deploy: { mode: replicated-job } }
  seed: { image: example/seed, deploy: { restart_policy: { condition: none } } }`,
      'swarmlab.yml': small,
    }),
    'shop.yml',
  );
  expect((await captured(() => runCommand(file, { strict: true }))).code).toBe(0);
  const campaign = await captured(() =>
    campaignCommand(file, {
      ...withSteps(),
      seeds: ['1'],
      processes: 1,
      verbose: true,
      faultKinds: ['kill'],
    }),
  );
  for (const text of [campaign.out, toleranceText(await tolerance(file, search), { verbose: true })])
    expect(text).toMatch(/Assumed.*label web=true.*site\.conf exists only.*migrate and seed/s);
});

const mongo = '{ image: mongo:7, command: mongod --replSet main }';
const job = (role: string) =>
  `{ image: example/${role}, volumes: [rows:/out], deploy: { mode: replicated-job, placement: { constraints: [node.role == ${role}] } } }`;

test.each([
  [
    'web: { image: nginx, deploy: { restart_policy: { condition: on-failure } } }',
    'engine restart',
    ['never-back web'],
  ],
  ['db: { image: postgres:16 }', 'new image', ['never-comes-up db', 'data-not-in-volume db']],
  [
    'logs: { image: grafana/loki:2.9.4, ports: ["3100:3100"], deploy: { replicas: 3 } }',
    'new image',
    ['data-not-in-volume logs', 'update-loses logs'],
  ],
  [`a: ${mongo}, b: ${mongo}, c: ${mongo}`, 'new image', ['data-not-in-volume a', 'data-not-in-volume c']],
  [`dump: ${job('manager')}, upload: ${job('worker')}`, 'deploy', ['volume-split dump']],
] as const)('no finding is hidden: %s', async (services, group, expected) => {
  const result = await check(`services: { ${services} }\nvolumes: { rows: {} }`, [group], { workers: 1 });
  expect(found(result)).toEqual(expect.arrayContaining([...expected]));
});

test('a note does not ask for a health check that the file has', async () => {
  const { facts } = await check('services: { web: { image: example/web, healthcheck: { test: /probe } } }', [
    'new image',
  ]);
  expect(facts.find(({ name }) => name === 'one-copy')?.text).toContain('add update_config');
});

test.each([
  ['lab crash worker1', 0],
  [
    'docker service scale shop_db=0; sleep 20; docker -c worker1 container prune -f; docker -c worker1 volume rm shop_rows',
    1,
  ],
])('a pinned database keeps its data while its volume exists: %s', async (script, exitCode) => {
  const root = folderWith({
    'shop.yml': `services: { db: { ${postgres}, ${volume}, deploy: { placement: { constraints: [node.hostname == worker1] } } } }\nvolumes: { rows: {} }`,
    'swarmlab.yml': small,
    'fault.sh': script,
  });
  const { code, err } = await captured(() =>
    runCommand(join(root, 'fault.sh'), { ...withSteps(), project: root, property: ['db keeps its data'] }),
  );
  expect([code, err.includes('no longer exists')]).toEqual([exitCode, exitCode === 1]);
});

test('a pin comes with the fix for the client that it would keep down', inFullRun, async () => {
  const { findings } = await checkAndFix(
    fileOf(`services:
  db: { ${postgres}, ${volume}, deploy: { placement: { constraints: [node.role == manager] } } }
  api: { image: example/api, environment: [DB_HOST=db], deploy: { restart_policy: { max_attempts: 3 } } }
volumes: { rows: {} }`),
    { workers: 1, groups: new Set(['machine drained', 'power cut'] as const) },
  );
  expect(findings.map(({ fix }) => fix?.changes.map(({ at }) => `${at[1]} ${at.at(-1)}`))).toEqual([
    ['db constraints', 'api max_attempts'],
  ]);
});

test('data in a container is lost with it, also if no other takes its place', async () => {
  const root = folderWith({
    'shop.yml': `services: { db: { ${postgres}, deploy: { mode: global } } }`,
    'swarmlab.yml': small,
  });
  const { properties } = await tolerance(root, search);
  expect(properties.flatMap(({ counterexamples }) => counterexamples)).toMatchObject([
    { set: ['worker1'], harm: 'data is lost' },
  ]);
});

test('the address of the service that is created last has a default property too', () => {
  const web = (port: number) => `{ image: example/web, ports: ["${port}:80"], environment: [DB_HOST=db] }`;
  const root = folderWith({
    'shop.yml': `services: { db: { ${postgres} }, web1: ${web(81)}, web2: ${web(82)} }`,
    'swarmlab.yml': small,
  });
  expect(new Deployments(readProject([join(root, 'shop.yml')], {})).defaultProperties()).toEqual(
    expect.arrayContaining(['web1:81 responds within 2m', 'web2:82 responds within 2m']),
  );
});

test.each([
  ['localhost', ['single writer', 'single writer', 'single writer']],
  ['a_search', ['quorum member', 'quorum member', 'quorum member']],
])('the servers of three stacks are one cluster only if they name each other: %s', (seed, roles) => {
  const text = `services: { search: { image: elasticsearch:8.15.0, networks: [front], environment: ["discovery.seed_hosts=${seed}:9300"] } }
networks: { front: { external: true } }`;
  const root = folderWith({
    'search.yml': text,
    'swarmlab.yml': `stacks: { a: search.yml, b: search.yml, c: search.yml }\n${small}`,
  });
  const services = new Deployments(readProject([root], {})).services();
  expect(services.map(({ role }) => role)).toEqual(roles);
});

const onFailure =
  'services: { web: { image: example/web, deploy: { restart_policy: { condition: on-failure } } } }';

test.each([
  [undefined, ['warning never-back web'], 0],
  [0, ['error never-back web'], 0],
  [143, [], 1],
])('the check and a search follow stop_code: %s', async (code, findings, tolerates) => {
  const settings = `managers: 1\nworkers: 0\n${code === undefined ? '' : `images: { example/web: { stop_code: ${code} } }`}`;
  const report = await tolerance(folderWith({ 'shop.yml': onFailure, 'swarmlab.yml': settings }), {
    upTo: 1,
    seeds: [1],
    fault: 'daemon-restart',
  });
  expect(graded(await check(onFailure, ['engine restart'], readSettings(settings, '')))).toEqual(findings);
  expect(report.tolerates).toBe(tolerates);
  expect(toleranceText(report, { verbose: true }).includes('exit code 0 in')).toBe(code === undefined);
});

test.each(['1', '2', '3', '4', '5', '6'])(
  'neither chance nor a neighbour hides on-failure: seed %s',
  async (seed) => {
    const file = onFailure.replace('web:', 'other: { image: example/other }, web:');
    const result = await check(file, ['engine restart'], { managers: 1, workers: 0, seed });
    expect(graded(result)).toEqual(['warning never-back web']);
  },
);

test('the fix for on-failure states the outage of an engine restart, not that of a power cut', async () => {
  const groups = new Set(['engine restart', 'power cut'] as const);
  const { findings } = await checkAndFix(fileOf(onFailure), { managers: 1, workers: 0, groups });
  // The machine boots 30 s after the power cut.
  expect(Number(/runs again after (\d+) s/.exec(findings[0]?.holds ?? '')?.[1])).toBeLessThan(30);
});

test('the shell, the server and the playground start with all stacks', async () => {
  const root = folderWith(site);
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  let plan = '';
  await captured(async () => {
    enterProject(session, root, {});
    plan = (await recordFile(root)).text;
    return 0;
  });
  const { session: replayed } = await runTest({ workload: planWorkload(readPlan(plan)), seed: '1' });
  for (const { swarm } of [session, replayed])
    expect(['data_db', 'shop_web'].map((name) => startedContainers(swarm, name).length)).toEqual([1, 2]);
});
