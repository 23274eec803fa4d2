// One application, often on one server, behind a proxy that is deployed elsewhere.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { printDefaultReport } from '../../../src/apps/cli/check/default-report.ts';
import { disk } from '../../../src/tools/project/load/files.ts';
import { loadProject } from '../../../src/tools/project/load/load-project.ts';
import { readSavedSwarm } from '../../../src/tools/project/load/read-project.ts';
import { readSettings } from '../../../src/tools/project/load/settings.ts';
import { stackFilesOf } from '../../../src/tools/project/project.ts';
import { addressRows } from '../../../src/tools/project/routes/answers.ts';
import { reportText } from '../../../src/tools/report/text.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { type FixLimits, fixStack } from '../../../src/tools/stack-check/remedies/check-with-fixes.ts';
import { reportJson } from '../../../src/tools/stack-check/report/json.ts';
import { stackReport } from '../../../src/tools/stack-check/report/report.ts';
import { type StackResult, type TrialGroup, verdictOf } from '../../../src/tools/stack-check/result.ts';
import { captured } from '../../apps/cli/captured.ts';
import { runWith } from '../../lab/shell/run.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { check, fileOf, graded, postgres } from './checks.ts';

const rows = ({ addresses }: StackResult) => addressRows(addresses, '').slice(1);
const textOf = (result: StackResult) => reportText(stackReport(result, { file: 'shop.yml' }));
const unsized = (text: string, ...groups: TrialGroup[]) =>
  checkStack(fileOf(text), { groups: new Set(groups) });

const load = (folder: string) => loadProject(disk, [folder], {}, { onChoice: () => {} });

function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-app-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

const router = 'traefik.http.routers.shop';
const site = [
  `${router}.rule=Host(\`shop.example\`)`,
  'traefik.http.services.shop.loadbalancer.server.port=3000',
];
const shop = (labels: string[], image = 'example/shop:1', more = '') => `services:
  web: { image: '${image}', environment: [DB_HOST=db], networks: [default, public], deploy: { labels: ${JSON.stringify(labels)} } }
  db: { ${postgres}, volumes: ['rows:/var/lib/postgresql/data'], deploy: { placement: { constraints: [node.hostname == store1] } } }
  ${more}
networks: { public: { external: true } }
volumes: { rows: {} }`;

test.each(
  tierItems([
    ['http', site],
    [
      'https',
      [
        ...site,
        `${router}.entrypoints=websecure`,
        `${router}.middlewares=auth@file,gzip`,
        `${router}.tls.options=modern@file`,
      ],
    ],
    [
      'https',
      [...site, `${router}.tls=true`, `${router}.middlewares=gzip@docker`, 'traefik.docker.network=public'],
    ],
    ['http', ['traefik.frontend.rule=Host:shop.example', 'traefik.port=3000']],
    ['https', ['caddy=shop.example', 'caddy.reverse_proxy={{upstreams 3000}}']],
  ]),
)(
  'labels get the proxy that they belong to, which is never blamed (%#)',
  inBothTiers,
  async (scheme, labels) => {
    const result = await check(shop(labels), ['machine lost', 'new image'], { workers: 1 });
    expect(rows(result)).toEqual([
      [
        `${scheme}://shop.example`,
        expect.stringContaining('with store1 (db)'),
        expect.stringMatching(/^fails for .*\d s$/),
        expect.anything(),
      ],
    ]);
    expect(graded(result)).toEqual([]);
    expect(textOf(result)).toMatch(/your proxy is assumed to be .* on public/);
    expect(textOf(result)).not.toContain('assumed-proxy');
  },
);

test('an address in the settings may lead through the assumed proxy', async () => {
  const result = await check(shop(site), ['power cut'], { addresses: { 'https://shop.example': 'web' } });
  expect(rows(result)[0]?.slice(0, 2)).toEqual([
    'https://shop.example',
    expect.stringMatching(/^down .*web/),
  ]);
});

test.each([
  ['nginx:1.27', ['warning address-fails web']],
  ['example/nginx:1', []],
])('a route to port 3000 of %s', async (image, findings) => {
  const result = await check(shop(site, image));
  expect(graded(result)).toEqual(findings);
  expect(result.addresses[0]?.faults.state === 'broken').toBe(findings.length > 0);
});

test.each([
  [
    'proxy-cannot-reach',
    shop([...site, 'traefik.docker.network=public']).replace('default, public', 'default'),
  ],
  ['proxy-ignores-labels', shop(site).replace(/deploy: \{ (labels: .*\]) \}/, '$1')],
  ['address-fails', shop(site).replace('environment:', "ports: ['3000:80'], environment:")],
])('an assumed proxy does not hide %s', async (name, text) => {
  expect(graded(await check(text))).toEqual([`warning ${name} web`]);
});

test('a long check prints its findings before it searches, and their fixes afterwards', async () => {
  const text = shop([...site, 'traefik.docker.network=public']).replace('default, public', 'default');
  const result = await check(text);
  const search = (limits: FixLimits) => {
    process.stdout.write('SEARCH\n');
    return fixStack(fileOf(text), result, { groups: new Set() }, limits);
  };
  const job = { result, options: { file: 'shop.yml' }, layout: {}, isLong: true, search };
  const { out } = await captured(async () => (await printDefaultReport(job)).findings.length);
  expect(out).toMatch(/proxy-cannot-reach.*SEARCH\n\nwarning 1 .*\n {2}fix .*public/s);
});

test('conditions about files that were left out come last', async () => {
  const result = await check("services: { db: { image: 'postgres:16' } }");
  const ids = ['stack-left-out', 'stack-left-out', 'stack-left-out', 'shared-volume-driver'];
  const caveats = ids.map((id, i) => ({ id, kind: 'condition', text: `${id} ${i}` }) as const);
  expect(textOf({ ...result, caveats })).toMatch(/only if +shared-volume-driver/);
});

test('a failure that rests on a guess stands beside the other answers', inFullRun, async () => {
  const traefik = `edge: { image: 'traefik:v3.6', command: [--providers.swarm, --providers.swarm.network=public], ports: ['80:80'], networks: [public], volumes: ['/var/run/docker.sock:/var/run/docker.sock'], deploy: { mode: global } }`;
  const [[, lost, deploy] = []] = rows(
    await unsized(shop(site, 'example/shop:1', traefik), 'machine lost', 'new image'),
  );
  expect(lost).toMatch(/^fails without a fault \(edge\), if .*; otherwise down with store1/);
  expect(deploy).toMatch(/^fails for \d+ s/);
});

test('a finding that needs a second machine is an error only if there is one, and fails the check anyway', async () => {
  const text = `{ services: { db: { ${postgres}, volumes: ['rows:/var/lib/postgresql/data'] } }, volumes: { rows: {} } }`;
  const result = await unsized(text, 'machine drained');
  expect(result.findings).toMatchObject([{ severity: 'warning', assumes: 'there are several machines' }]);
  expect(verdictOf(result)).toBe('violated');
  expect(graded(await check(text, ['machine drained'], { workers: 1 }))).toEqual([
    'error data-left-behind db',
  ]);
});

test('a finding that needs a single machine is found, and its fix is tested there', async () => {
  const text =
    'services: { web: { image: nginx, ports: [{ target: 80, published: 80, mode: host }], deploy: { update_config: { order: start-first } } } }';
  const result = await unsized(text, 'new image');
  expect(result.findings.at(-1)).toMatchObject({
    name: 'update-stuck',
    assumes: 'there is only one machine',
  });
  expect(rows(result)[0]?.[2]).toBe('never ends, if there is only one machine');
  const sizes = new Set<number>();
  await fixStack(fileOf(text), result, {
    groups: new Set(['new image']),
    onResult: (_, { swarm }) => sizes.add(swarm.managers),
  });
  expect(sizes).toEqual(new Set([1, 3]));
});

const web = "services:\n  web: { image: 'ledger:1', ports: ['80:80'], deploy: { replicas: 1 } }";

test.each([
  ['', /^down with the machine of web, if no other machine has the image/],
  ['docker save ledger:1 > image.tar', /^back within \d+ s, if the swarm has several managers$/],
])('an image that is built on the server: %s', async (line, cell) => {
  const folder = folderWith({
    'stack.yml': web,
    'deploy.sh': `docker build -t ledger:1 .\n${line}\ndocker stack deploy -c stack.yml ledger`,
  });
  const result = await checkStack(stackFilesOf(load(folder)), {
    workers: 0,
    groups: new Set(['machine lost']),
  });
  expect(rows(result)[0]?.[1]).toMatch(cell);
});

const wiki = "services:\n  wiki: { image: wiki, volumes: ['./pages:/pages', './nfs:/more'] }";

test('a file that is only for Compose is left out beside a deployed stack', () => {
  const folder = folderWith({
    'site.yml': web,
    'wiki/docker-compose.yml': wiki,
    'deploy.sh': 'docker stack deploy -c site.yml site',
  });
  expect(load(folder)).toMatchObject({
    stacks: [{ stack: 'site' }],
    skipped: [{ stack: 'wiki', kind: 'unused' }],
  });
});

test('only the path that the file spells out makes a mount shared', async () => {
  const stacks = stackFilesOf(load(folderWith({ 'nas/wiki/stack.yml': wiki })));
  const { services } = await checkStack(stacks, { managers: 1, workers: 0, groups: new Set() });
  expect(services[0]?.storage.map(({ name, scope }) => `${name} ${scope}`).sort()).toEqual([
    './nfs shared',
    './pages local',
  ]);
});

test('the configs of a saved swarm give its routes, and their text stays out of the result', async () => {
  const { out } = await runWith(`{ lab cluster --managers 1 --workers 0; docker network create -d overlay shop
    echo 'server { listen 80; server_name shop.example; location / { proxy_set_header Key hunter2; proxy_pass http://web:3000; } }' | docker config create site -
    docker service create -d --name web --network shop example/shop
    docker service create -d --name edge --network shop -p 80:80 --config source=site,target=/etc/nginx/conf.d/default.conf nginx; sleep 10; } > /dev/null
    docker node inspect self; docker service inspect web edge; docker network inspect shop; docker config inspect site`);
  const saved = readSavedSwarm(join(folderWith({ 'swarm.json': out }), 'swarm.json'), undefined);
  const result = await checkStack([], { ...saved, groups: new Set() });
  expect(result.addresses).toMatchObject([{ address: 'http://shop.example', service: 'web' }]);
  expect(JSON.stringify(saved) + reportJson({ ...result, fixedText: '' })).not.toContain('hunter2');
});

test('an image that is an unset variable keeps that name, in the report and in the settings', async () => {
  const text = `services: { web: { image: '\${IMAGE}', ports: ['80:80'], deploy: { replicas: 2 } } }`;
  const { findings } = await check(text, ['new image']);
  expect(findings[0]?.guesses[0]?.correction.at[1]).toBe(`\${IMAGE}`);
  const settings = readSettings(`images: { '\${IMAGE}': { healthcheck: true } }`, 'swarmlab.yml');
  expect(graded(await check(text, ['new image'], settings))).toEqual([]);
});

test('a long report folds to 60 lines, and keeps its worst row', async () => {
  const result = await check(
    "services: { web: { image: nginx, ports: ['80:80'] }, db: { image: 'postgres:16', ports: ['5432:5432'] } }",
  );
  const many = Array.from({ length: 30 }, (_, i) => i);
  const text = textOf({
    ...result,
    findings: many.flatMap((i) =>
      result.findings.map((each) => ({ ...each, why: `reason ${i} `.repeat(60) })),
    ),
    addresses: [
      ...many.flatMap((i) =>
        result.addresses
          .slice(0, 1)
          .map((each) => ({ ...each, address: `http://s${i}.example`, service: `s${i}` })),
      ),
      ...result.addresses,
    ],
  });
  expect(text.split('\n').length).toBeLessThanOrEqual(60);
  expect(text).toMatch(/db:5432 +fails without a fault.*\n {2}and \d+ more: see --verbose\n.*error 6/s);
});

test('a search tries only the wanted findings, and stops at its budget', async () => {
  const text =
    "services: { web: { image: 'nginx:1.27-alpine', ports: ['80:80'], deploy: { replicas: 2, update_config: { parallelism: 2 } } } }";
  const result = await checkStack(fileOf(text), { managers: 1, workers: 0 });
  let stops = 0;
  const isFixed = async (findings: StackResult['findings'], events: number) =>
    (await fixStack(fileOf(text), result, {}, { findings, events, onExhausted: () => stops++ })).fixedText !==
    text;
  expect([await isFixed(result.findings, 1e9), await isFixed([], 1e9), stops]).toEqual([true, false, 0]);
  expect([await isFixed(result.findings, 0), stops]).toEqual([false, 1]);
});

test('too many workers are refused with their line', () => {
  expect(() => readSettings('managers: 3\nworkers: 10001', 'swarmlab.yml')).toThrow(
    /swarmlab.yml:2.*from 0 to/,
  );
});

test('a script that deploys a file with a tab is told so', async () => {
  const { all } = await runWith('docker stack deploy -c stack.yml shop', {
    'stack.yml': 'services:\n\tweb: { image: nginx }\n',
  });
  expect(all).toContain('stack.yml: Line 2 is indented with a tab');
});
