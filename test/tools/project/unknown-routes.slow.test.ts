// The table of addresses claims only what was shown: a route is followed, found broken, or unknown.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { toleranceText } from '../../../src/apps/testing/tolerance.ts';
import { tableNotes } from '../../../src/tools/project/routes/answers.ts';
import { reportText } from '../../../src/tools/report/text.ts';
import { english } from '../../../src/tools/stack-check/catalogue/english.ts';
import { GridBuilder } from '../../../src/tools/stack-check/grid/grid.ts';
import { fixesFor } from '../../../src/tools/stack-check/remedies/remedies.ts';
import { stackReport } from '../../../src/tools/stack-check/report/report.ts';
import { tolerance } from '../../support/brief-library.ts';
import { caseCount, inBothTiers, tierItems } from '../../support/tiers.ts';
import { checkAndFix, graded } from '../stack-check/checks.ts';
import { folderWith } from './folders.ts';
import { check, load, oneMachine, onManagers, rowOf, socket } from './sites.ts';

const edge = {
  image: 'traefik:v3.7',
  command: ['--providers.swarm'],
  ports: ['80:80'],
  volumes: [socket],
  deploy: onManagers,
};
const http = (...labels: string[]) => labels.map((label) => `traefik.http.${label}`);
const site = (...labels: string[]) => ({
  image: 'app:1',
  healthcheck: { test: 'ready', interval: '2s', start_period: '30s' },
  deploy: {
    update_config: { order: 'start-first' },
    labels: http('routers.w.rule=Host(`a.test`)', 'services.w.loadbalancer.server.port=80', ...labels),
  },
});
const pinned = (...labels: string[]) => ({
  image: 'other:1',
  deploy: { labels: http(...labels), placement: { constraints: ['node.hostname == worker1'] } },
});
const front = (image: string, target: string) => ({
  image,
  ports: ['80:80'],
  deploy: edge.deploy,
  volumes: [`./settings:${target}:ro`],
});
const nginx = front('nginx', '/etc/nginx/conf.d/a.conf');
const nginxText = (line = '') =>
  `server {\n${line}\nserver_name a.test; location / { proxy_pass http://web; } }`;
const uses = 'routers.w.middlewares=m';

test.each([
  ['warning', 'valid middleware m', {}, site(uses)],
  ['error', 'no provider docker', {}, site(`${uses}@docker`, 'middlewares.m.compress=true')],
  ['warning', 'stripprefix.prefix', {}, site('middlewares.m.stripprefix.prefix=/a')],
  ['warning', 'valid middleware m', {}, site(uses, 'middlewares.m.redirectscheme.permanent=true')],
  ['warning', 'services.other', {}, site('routers.w.service=other')],
  ['error', 'several services', {}, site('services.x.loadbalancer.server.port=81')],
  ['error', 'cannot parse', {}, site("routers.w.rule=Host('a.test')")],
  ['error', 'no Docker socket', { volumes: [] }, site()],
  ['error', 'API 1.24', { image: 'traefik:v3.6.0' }, site()],
  [
    'error',
    'write upstreams',
    { image: 'lucaslorentz/caddy-docker-proxy', command: [] },
    { image: 'app:1', deploy: { labels: ['caddy=http://a.test', 'caddy.reverse_proxy={{upstream 80}}'] } },
  ],
])('no request arrives (%s): %s', async (severity, why, proxy, web) => {
  const result = await check(load({ edge: { ...edge, ...proxy }, web }), 'deploy', { engine: 29 });
  expect(graded(result)).toEqual([`${severity} proxy-ignores-labels web`]);
  expect(result.findings[0]?.why).toContain(why);
  expect(rowOf(result)).toMatch(/^http:\/\/a.test \| fails without a fault/);
});

test.each([{ image: 'traefik:v2.11' }, { image: 'traefik', command: ['--providers.docker.swarmmode'] }])(
  '$image exits with the provider of another version',
  async (proxy) => {
    const result = await check(load({ edge: { ...edge, ...proxy }, web: site() }), 'deploy');
    expect(graded(result)).toEqual(['error never-comes-up edge']);
    expect(result.findings[0]?.why).toContain('an option of another major version');
  },
);

test.each([
  ['v3.6', 29],
  ['v3.3', 28],
])('Traefik %s gets its routes from engine %s', async (tag, engine) => {
  const stacks = load({ edge: { ...edge, image: `traefik:${tag}` }, web: site() });
  expect(graded(await check(stacks, 'deploy', { engine }))).toEqual([]);
});

test.each(
  tierItems([
    [
      'gate',
      { edge, web: site(uses, 'middlewares.m.forwardauth.address=http://gate:4181'), gate: pinned() },
      '',
    ],
    [
      'blog',
      {
        edge,
        web: site(uses),
        blog: pinned('middlewares.m.compress=true', 'services.b.loadbalancer.server.port=80'),
      },
      '',
    ],
    ['web', { edge: nginx, web: pinned() }, nginxText('proxy_set_header Key hunter2;')],
    ['web', { edge: front('caddy', '/etc/caddy/Caddyfile'), web: pinned() }, ':80\nreverse_proxy web:80'],
    [
      'web',
      { edge: front('haproxy', '/etc/haproxy/haproxy.cfg'), web: pinned() },
      'server a web:80\nstats auth hunter2:1',
    ],
  ]),
)(
  'an address is down with %s (%#), and no secret is loaded',
  inBothTiers,
  async (hop, services, settings) => {
    const stacks = load(services, { settings });
    expect(JSON.stringify(stacks)).not.toContain('hunter2');
    const result = await check(stacks, 'machine lost', { managers: 3, workers: 1 });
    expect(stackReport(result, { file: 'shop.yml' }).addresses?.short[1]).toContain(
      `down with worker1 (${hop})`,
    );
  },
);

test('an address is down with the machine that holds the data of its authorization service', async () => {
  const stacks = load({
    edge,
    web: site(uses, 'middlewares.m.forwardauth.address=http://gate:4181'),
    gate: { image: 'other:1', environment: { DB_HOST: 'db' } },
    db: {
      image: 'postgres:17',
      environment: { POSTGRES_PASSWORD: 'x' },
      volumes: ['/mnt/nfs/db:/var/lib/postgresql/data'],
    },
  });
  const result = await check(stacks, 'machine lost', { managers: 3, workers: 1 });
  expect(rowOf(result)).toMatch(/down with .*\/mnt\/nfs\/db.*\(db\)/);
});

test('of two routers for one address, the row is about the one that wins', async () => {
  const labels = http('routers.r.rule=Host(`a.test`)', 'services.r.loadbalancer.server.port=80');
  const stacks = load({
    edge,
    apology: site('routers.w.priority=1'),
    real: { image: 'app:1', deploy: { labels } },
  });
  expect((await check(stacks, 'deploy')).addresses.map(({ service }) => service)).toEqual(['real']);
});

test('a missing settings file is unknown in the table, the caveats and the grid', async () => {
  const grid = new GridBuilder(english);
  const result = await check(load({ edge: nginx }), 'machine lost', {
    managers: 3,
    onResult: (each, setting) => grid.add(each, setting),
  });
  expect(rowOf(result)).toMatch(/^edge:80 \| unknown behind edge .*\| unknown$/);
  expect(result.caveats).toContainEqual(expect.objectContaining({ kind: 'condition', subject: 'edge' }));
  expect(grid.grid(result).byMachine.rows[0]?.cells[0]?.state).toBe('unknown');
});

test('an unknown route fails only a property that the user states', async () => {
  const services = { edge, web: site(uses, 'middlewares.m.plugin.p.key=1') };
  const file = folderWith({
    'shop.yml': stringify({ services }),
    'swarmlab.yml': 'stacks: { shop: shop.yml }\nmanagers: 1\nworkers: 1',
  });
  const text = toleranceText(await tolerance(file, { upTo: 1, seeds: [1], spare: ['managers'] }));
  expect(text).toMatch(/a\.test +unknown behind edge/);
  const stating = (property: string) => check(load(services), 'deploy', { properties: [property] });
  await expect(stating('http://a.test responds')).rejects.toThrow('the route is unknown behind shop_edge');
  expect(graded(await stating('http://a.test responds if routed'))).toEqual([]);
});

const withoutVirtualIp = { image: 'app:1', deploy: { endpoint_mode: 'dnsrr' } };
const withLabels = (...labels: string[]) => load({ edge, web: site(...labels) });
const withFile = (format: string, settings: string) =>
  load(
    { edge: { ...edge, command: [], volumes: [socket, `./settings:/traefik.${format}:ro`] }, web: site() },
    { settings },
  );
const withNginxLine = (line: string) =>
  load({ edge: nginx, web: withoutVirtualIp }, { settings: nginxText(line) });

/** Each adds something to a project whose deploy fails. */
test.each<[string, (word: string) => ReturnType<typeof load>]>([
  ['a retry', () => withLabels(uses, 'middlewares.m.retry.attempts=4')],
  ['a health check', (word) => withLabels(`services.w.loadbalancer.healthcheck.path=/${word}`)],
  ['a plugin', (word) => withLabels(uses, `middlewares.m.plugin.${word}.on=1`)],
  ['an option', (word) => withLabels(`services.w.${word}=1`)],
  ['a value', (word) => withLabels(`routers.w.priority=${word}`)],
  ['a matcher', (word) => withLabels(`routers.w.rule=Host(\`a.test\`) && Query(\`${word}\`)`)],
  ['a constraint', (word) => withFile('yml', `providers: { swarm: { constraints: ${word} } }`)],
  ['a line of TOML', (word) => withFile('toml', `{{ ${word} }}\n[providers.swarm]`)],
  ['an inclusion', (word) => withNginxLine(`include ${word};`)],
  ['a block', (word) => withNginxLine(`if ($${word}) { proxy_pass $${word}; }`)],
])('%s never turns a failure into a pass', inBothTiers, async (_, projectWith) => {
  const property = fc.asyncProperty(fc.stringMatching(/^[a-z]{1,8}$/), async (word) => {
    const result = await check(projectWith(word), 'new image');
    expect(graded(result).join()).toMatch(/stale-addresses|proxy-ignores-labels/);
    expect(rowOf(result)).toMatch(/fails|down/);
  });
  await fc.assert(property, { numRuns: caseCount(1, 5), endOnFailure: true });
});

test('a virtual IP is the verified fix for an upstream that nginx resolves once', async () => {
  const { findings } = await checkAndFix(withNginxLine(''), {
    ...oneMachine,
    groups: new Set(['new image']),
  });
  expect(findings.map(({ fix }) => fix?.changes[0]?.value)).toEqual(['vip']);
});

test('the setting that the report names for a program that keeps serving clears the finding', async () => {
  const stacks = load({ edge, web: { ...site(), stop_grace_period: '30s' } });
  const stopping = (stopsIn: string) =>
    check(stacks, 'new image', { images: new Map([['app', { stopsIn }]]) });
  expect((await stopping('20s')).findings[0]?.guesses[0]?.correction).toMatchObject({ value: 'ignores' });
  expect(graded(await stopping('ignores'))).toEqual([]);
  expect(graded(await stopping('2s'))).toEqual(['error stale-addresses web']);
});

test('a deploy that never ends is not "no outage"', async () => {
  const web = { ...site(), ports: [{ published: 82, target: 80, mode: 'host' }] };
  expect(rowOf(await check(load({ web }), 'new image'))).toContain('never ends');
});

test('the lost machine may be the leader with the only replica, which took 52 s on real engines', async () => {
  const stacks = load({ edge, web: { ...site(), environment: ['API=http://api'] }, api: { image: 'api:1' } });
  const result = await check(stacks, 'machine lost', { managers: 3, workers: 2 });
  expect(Number(/back within (\d+)/.exec(rowOf(result) ?? '')?.[1])).toBeGreaterThanOrEqual(52);
  expect(tableNotes(result.addresses)).toHaveLength(1);
});

test('two unset variables in a Caddyfile are two sites', async () => {
  const proxy = { ...front('caddy', '/etc/caddy/Caddyfile'), environment: ['SHOP=$A', 'WIKI=$B'] };
  const settings = ['SHOP', 'WIKI'].map((name) => `http://{$${name}} {\nreverse_proxy web:80\n}\n`).join('');
  const { addresses } = await check(load({ proxy, web: { image: 'nginx' } }, { settings }), 'deploy');
  expect(addresses.map(({ address }) => address)).toEqual(['http://shop', 'http://wiki']);
});

test('a rule in single quotes is invalid, and not unknown', async () => {
  const { addresses } = await check(withLabels("routers.w.rule=Host('a.test')"), 'deploy');
  expect(addresses.map(({ unknown }) => unknown)).toEqual([undefined]);
});

test.each([
  ['b.test', ['error proxy-ignores-labels other', 'error proxy-ignores-labels web']],
  ['a.test', []],
])('a second service for %s defines the same backend', async (host, findings) => {
  const labels = http(`routers.o.rule=Host(\`${host}\`)`, 'services.w.loadbalancer.server.port=80');
  const result = await check(
    load({ edge, other: { image: 'app:2', deploy: { labels } }, web: site() }),
    'deploy',
  );
  expect(graded(result).toSorted()).toEqual(findings);
});

test('nginx does not resolve an upstream with a published port on the ingress network', async () => {
  const stacks = load({ edge: nginx, web: { image: 'app:1', ports: ['81:80'] } }, { settings: nginxText() });
  expect(graded(await check(stacks, 'deploy'))).toEqual([]);
});

test('a site that nginx serves itself does not need the upstream of another', async () => {
  const settings = `${nginxText()}
    server { server_name b.test; location /api { proxy_pass http://web; } }
    server { server_name c.test; root /srv; }
    server { server_name d.test; root /srv; return 301 http://c.test; }`;
  const { addresses } = await check(load({ edge: nginx, web: { image: 'app:1' } }, { settings }), 'deploy');
  expect(addresses.map(({ address, route }) => `${address} ${route.map(({ name }) => name)}`)).toEqual([
    'http://a.test edge,web',
    'http://b.test edge',
    'http://b.test/api edge,web',
    'http://c.test edge',
  ]);
});

const conf = '/etc/nginx/conf.d';

test.each([
  ['mounts', '', [`./gate/sites:${conf}:ro`], undefined],
  ['copies', `COPY sites/a.conf ${conf}/default.conf`, [], undefined],
  ['copies the folder of', `WORKDIR /etc/nginx\nCOPY --chown=1 ./sites conf.d/`, [], undefined],
  ['copies into a folder', `COPY ["sites/a.conf", "${conf}/"]`, [], undefined],
  ['builds', `COPY --from=tool sites/a.conf ${conf}/`, [], 'edge'],
  ['rewrites', `COPY sites ${conf}\nRUN sed -i s/web/api/ ${conf}/a.conf`, [], 'edge'],
])('an image that is built on nginx %s its settings', async (_, line, volumes, behind) => {
  const proxy = { ...nginx, image: 'nginx-proxy', build: './gate', volumes };
  const files = { 'gate/Dockerfile': `FROM nginx:stable\n${line}`, 'gate/sites/a.conf': nginxText() };
  const [first] = (await check(load({ edge: proxy, web: { image: 'app:1' } }, files), 'deploy')).addresses;
  expect([first?.service, first?.unknown?.behind]).toEqual([behind ?? 'web', behind]);
});

test.each([
  ['worker1', 'down with worker1 (db)', 1],
  ['nas.test', 'back within', 1],
  ['fs-1.efs.eu-west-1.amazonaws.com', 'back within', 0],
])('the file server %s: %s', async (server, cell, notes) => {
  const db = { image: 'app:1', ports: ['81:80'], volumes: ['rows:/data'] };
  const rows = { driver_opts: { type: 'nfs', o: `addr=${server}`, device: ':/rows' } };
  const result = await check(load({ db }, {}, { rows }), 'machine lost', { managers: 3, workers: 1 });
  expect(rowOf(result)).toContain(cell);
  expect(tableNotes(result.addresses).filter((note) => note.includes(server))).toHaveLength(notes);
});

test('the server of a shared path is said to be untested', async () => {
  const notesFor = async (path: string) => {
    const db = { image: 'app:1', ports: ['81:80'], volumes: [`${path}:/data`] };
    return tableNotes((await check(load({ db }), 'deploy')).addresses);
  };
  expect(await notesFor('/mnt/nfs/db')).toEqual([expect.stringContaining('serves /mnt/nfs/db')]);
  expect(await notesFor('/srv/db')).toEqual([]);
});

test('with two managers, no address survives by the luck of its placement', async () => {
  const on = (port: number, deploy = {}) => ({ image: 'app:1', ports: [`${port}:80`], deploy });
  const onWorkers = { placement: { constraints: ['node.role == worker'] } };
  const stacks = load({ a: on(81), b: on(82), c: on(83), d: on(84, onWorkers) });
  const { addresses } = await check(stacks, 'machine lost', { managers: 2, workers: 2 });
  expect(addresses.map(({ faults }) => faults.state)).toEqual(['down', 'down', 'down', 'up']);
});

test('aliases leave room for other sites, and a long address keeps the table in its width', async () => {
  const hosts = Array.from({ length: 11 }, (_, i) => `Host(\`${'a'.repeat(70)}${i}.test\`)`);
  const wiki = pinned('routers.k.rule=Host(`wiki.test`)', 'services.k.loadbalancer.server.port=80');
  const stacks = load({ edge, web: site(`routers.w.rule=${hosts.join(' || ')}`), wiki });
  const brief = stackReport(await check(stacks, 'deploy', { workers: 1 }), { file: 'shop.yml' });
  expect(brief.addresses?.short[2]?.[0]).toBe('http://wiki.test');
  const widths = reportText(brief)
    .split('\n')
    .map(({ length }) => length);
  expect(Math.max(...widths)).toBeLessThanOrEqual(100);
});

test('the pin for a proxy that asks its own engine keeps it on a manager', async () => {
  const stacks = load({ edge: { ...edge, volumes: [socket, 'acme:/acme'], deploy: {} } }, {}, { acme: {} });
  const { services } = await check(stacks, 'deploy');
  const fixes = services.flatMap((service) =>
    fixesFor({ name: 'data-left-behind', cause: [] }, { service, all: services, stack: undefined }),
  );
  expect(fixes[0]?.changes.map(({ value }) => value)).toContain('node.role == manager');
});

test.each([
  ['caddy', 'no outage'],
  ['haproxy', 'fails for'],
])('%s in front of two tasks without a virtual IP, of which one refuses: %s', async (image, cell) => {
  const web = {
    image: 'app:1',
    deploy: { replicas: 2, endpoint_mode: 'dnsrr', update_config: { delay: '10s' } },
  };
  const stacks = load({ edge: { image, ports: ['80:80'] }, web });
  const result = await check(stacks, 'new image', { addresses: { 'http://a.test': 'web' } });
  expect(rowOf(result)).toContain(cell);
});

test('a pinned service is named, although a host path ties the proxy to the same machine', async () => {
  const constraints = ['node.hostname == manager1'];
  const web = { ...site(), deploy: { ...site().deploy, placement: { constraints } } };
  const proxy = {
    ...edge,
    volumes: [socket, '/srv/certs:/certs'],
    deploy: { placement: edge.deploy.placement },
  };
  const result = await check(load({ edge: proxy, web }), 'machine lost', { managers: 3 });
  expect(rowOf(result)).toContain('with manager1 (web)');
});

test('a proxy on a worker does not serve its dashboard either', async () => {
  const { labels } = site('routers.w.service=api@internal').deploy;
  const result = await check(load({ edge: { ...edge, deploy: { mode: 'global', labels } } }), 'deploy', {
    workers: 1,
  });
  expect(rowOf(result)).toContain('fails without a fault (edge)');
});
