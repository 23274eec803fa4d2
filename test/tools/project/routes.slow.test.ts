// Addresses and needs as a project infers them, their table, and the findings about proxies.

import { expect, test } from 'vitest';
import { campaignCommand } from '../../../src/apps/cli/campaign/campaign.ts';
import { toleranceText } from '../../../src/apps/testing/tolerance.ts';
import { inEnglish } from '../../../src/tools/project/catalogue/message.ts';
import { describeServices } from '../../../src/tools/project/deploy/deploy.ts';
import { readSettings } from '../../../src/tools/project/load/settings.ts';
import { openProject } from '../../../src/tools/project/project.ts';
import { addressesOf } from '../../../src/tools/project/routes/addresses.ts';
import { addressRows } from '../../../src/tools/project/routes/answers.ts';
import { routingAssumptions } from '../../../src/tools/project/routes/routes.ts';
import { reportHtml } from '../../../src/tools/report/html/report.ts';
import { stackReport } from '../../../src/tools/stack-check/report/report.ts';
import type { TrialGroup } from '../../../src/tools/stack-check/result.ts';
import { captured } from '../../apps/cli/captured.ts';
import { tolerance } from '../../support/brief-library.ts';
import { withSteps } from '../../support/report-steps.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { check, checkAndFix, fileOf, graded, postgres } from '../stack-check/checks.ts';
import { folderWith } from './folders.ts';

const edge = (keys: string, mount = '') =>
  `edge: { ${keys}, ports: ['80:80', '443:443'], volumes: [/var/run/docker.sock:/var/run/docker.sock${mount}], deploy: { placement: { constraints: [node.role == manager] } } }`;
const entries = "'--entrypoints.web.address=:80', '--entrypoints.tls.address=:443'";
const traefik = edge(`image: traefik:v3.7, command: [--providers.swarm, ${entries}]`);
const caddy = edge('image: lucaslorentz/caddy-docker-proxy');
const port = 'traefik.http.services.w.loadbalancer.server.port=80';
const rule = (text = 'Host(`a.test`)') => `'traefik.http.routers.w.rule=${text}'`;
const labels = `${rule()}, ${port}`;
const web = (own = labels, keys = '', deploy = '') =>
  `web: { image: nginx, deploy: { labels: [${own}], ${deploy} }, ${keys} }`;
const stack = (...services: string[]) =>
  `services:\n  ${services.join('\n  ')}\nnetworks: { back: {} }\nvolumes: { rows: {} }\n`;

async function inferred(text: string, settings = ''): Promise<readonly string[]> {
  const services = describeServices(
    openProject([fileOf(text)], readSettings(`managers: 1\nworkers: 0\n${settings}`, 'swarmlab.yml')),
  );
  return [
    ...addressesOf(services).map(({ address, route }) =>
      [address, ...route.map(({ name }) => name)].join(' '),
    ),
    ...routingAssumptions(services).map(({ text }) => inEnglish(text)),
  ];
}

const unknown = (address: string, reason: string) =>
  `the route of ${address} works behind edge, where it is unknown: ${reason}`;
const otherProxy = unknown('edge:80', 'it is not one of the simulated proxies');
const noRoutes = unknown('edge:80', 'no labels of the project give it a route');

test.each([
  [
    traefik,
    web(`${rule('Host(`$DOMAIN`) && PathPrefix(`/x`)')}, ${port}, traefik.http.routers.w.tls=true`),
    ['https://domain/x edge web'],
  ],
  [
    traefik,
    web(
      `${rule('HostRegexp(`.+`)')}, ${port}, traefik.http.routers.w.priority=1, traefik.http.routers.w.middlewares=errors`,
    ),
    ['edge:80 edge', noRoutes],
  ],
  [traefik, web(`${labels}, traefik.enable=false`), ['edge:80 edge', noRoutes]],
  [
    traefik,
    web(`${rule('Host(`a.test`) && Method(`GET`)')}, ${port}`),
    ['http://a.test edge web', unknown('http://a.test', 'its rule is not simulated')],
  ],
  [
    edge('image: traefik:v2.11', ', ./t.yml:/etc/traefik/traefik.yml'),
    web(`${labels}, traefik.http.routers.w.entrypoints=websecure`),
    ['https://a.test edge web', unknown('https://a.test', 'its settings are in a file')],
  ],
  [
    caddy,
    web("caddy=a.test, caddy.handle_path=/x/*, 'caddy.handle_path.reverse_proxy={{upstreams}}'"),
    ['https://a.test/x/ edge web'],
  ],
  [
    caddy,
    web("caddy=a.test, 'caddy.@m.path=/x /y/*', 'caddy.reverse_proxy=@m {{upstreams}}'"),
    ['https://a.test/x edge web', 'https://a.test/y/ edge web'],
  ],
  [
    caddy,
    web("caddy=a.test, 'caddy.@m=method GET', 'caddy.reverse_proxy=@m {{upstreams}}'"),
    ['https://a.test edge web', unknown('https://a.test', 'its matcher is not simulated')],
  ],
  [traefik, web(`${labels}, traefik.http.routers.w.entrypoints=$ENTRY`), ['http://a.test edge web']],
  [edge('image: me/gate:1.0, command: [--providers.docker.swarmMode]'), web(), ['http://a.test edge web']],
  [
    edge('image: me/shop-traefik:1'),
    web(),
    ['http://a.test edge web', unknown('http://a.test', 'its settings are in a file')],
  ],
  [
    edge('image: me/caddy:2'),
    web("caddy=a.test, 'caddy.reverse_proxy={{upstreams}}'"),
    ['https://a.test edge web'],
  ],
  [
    edge('image: me/traefik:2, command: [--providers.docker]'),
    web(),
    ['http://a.test edge web', unknown('http://a.test', 'its settings may be in a file')],
  ],
  [
    edge('image: traefik:v2.11, command: [--providers.docker.swarmMode=$SWARM]'),
    web(),
    ['http://a.test edge web', unknown('http://a.test', 'the value of one of its options is not known')],
  ],
  [
    edge('image: dockerflow/docker-flow-proxy'),
    web("'com.df.serviceDomain=$SHOP,$WIKI', com.df.servicePath.1=/x"),
    [
      'https://shop/x edge web',
      'https://wiki/x edge web',
      unknown('https://shop/x and https://wiki/x', 'it is not one of the simulated proxies'),
    ],
  ],
  [
    edge('image: traefik:1.7'),
    web("'traefik.a.frontend.rule=Host:$SHOP', 'traefik.b.frontend.rule=PathPrefixStrip: /b'"),
    [
      'http://shop edge web',
      'http://*/b edge web',
      unknown('http://shop and http://*/b', 'its settings are in a file'),
    ],
  ],
  [edge('image: me/traefik-dns'), web(), ['edge:80 edge', otherProxy]],
  ["edge: { image: me/gate, ports: ['80:80'] }", web('gate.host=a.test'), ['edge:80 edge', otherProxy]],
  ["edge: { image: me/gate, ports: ['80:80'] }", web('team=a'), ['edge:80 edge']],
  [
    edge('image: nginxproxy/nginx-proxy'),
    web('', 'environment: [VIRTUAL_HOST=a.test]'),
    ['https://a.test edge web', unknown('https://a.test', 'it is not one of the simulated proxies')],
  ],
])('the addresses of %s and %s', async (proxy, service, expected) => {
  expect(await inferred(stack(proxy, service))).toEqual(expected);
});

const app = stack(
  "app: { image: app, ports: ['80:80'], depends_on: [worker], environment: [DB_HOST=db, 'KV=etcd:2379', 'M=http://metrics'] }",
  "worker: { image: worker, environment: ['API=http://app'] }",
  `db: { ${postgres} }`,
  'etcd: { image: bitnami/etcd, deploy: { replicas: 3 } }',
  'metrics: { image: prom/prometheus }',
);

test('needs are inferred and printed, and settings replace them', async () => {
  const [route, guesses] = await inferred(app);
  expect(route).toBe('app:80 app db etcd');
  expect(guesses).toContain(
    'app needs db (DB_HOST), a majority of etcd (KV), metrics only optionally (M), worker only optionally (depends_on)',
  );
  const settings =
    'needs: { app: [{ optional: db }, { any: [worker, metrics] }] }\naddresses: { http://a.test: app }';
  expect(await inferred(app, settings)).toEqual(['http://a.test app worker metrics']);
});

test.each([
  ['needs: { app: [wroker] }', 'did you mean worker?'],
  ['needs: { app: [{ all: [db] }] }', 'must be a service, { optional: cache }'],
  ['addresses: [http://a.test]', 'must give each address a service'],
  ['addresses: { a.test: app }', 'an address must be like'],
  ['addresses: { https://a.test: app }', 'no service publishes port 443'],
])('%s is refused', async (settings, message) => {
  await expect(inferred(app, settings)).rejects.toThrow(message);
});

const continuous = [
  'healthcheck: { test: ready, interval: 2s }',
  'update_config: { order: start-first }',
] as const;

test.each(
  tierItems([
    ['proxy-cannot-reach', web(labels, 'networks: [back]'), 'traefik.swarm.network=shop_default'],
    [
      'proxy-wrong-network',
      web(`${labels}, traefik.docker.network=default`, 'networks: [default, back]'),
      'traefik.docker.network=shop_default',
    ],
    ['proxy-wrong-network', web(labels, "ports: ['81:80']"), 'traefik.swarm.network=shop_default'],
    ['proxy-ignores-labels', web('', `labels: [${labels}]`), port],
    ['proxy-ignores-labels', web(rule()), 'traefik.http.services.shop-web.loadbalancer.server.port=80'],
    ['stale-addresses', web(labels, ...continuous), 'traefik.swarm.lbswarm=true'],
  ]),
)('%s has a verified fix: %s', inBothTiers, async (name, service, label) => {
  const result = await checkAndFix(fileOf(stack(traefik, service)), {
    managers: 1,
    workers: 0,
    groups: new Set(['new image']),
  });
  expect(graded(result)).toEqual([`error ${name} web`]);
  expect(result.findings[0]?.fix?.changes.at(-1)?.value).toBe(label);
});

const withOption = (option: string) => traefik.replace('--providers.swarm', `'--providers.${option}'`);

test.each([
  ['warning', withOption('swarm.exposedByDefault=false'), labels, 'traefik.enable=true'],
  ['warning', withOption('swarm.constraints=Label(`zone`,`out`)'), labels, 'zone=out'],
  [
    'warning',
    traefik,
    `${labels}, traefik.http.routers.w.entrypoints=https`,
    'traefik.http.routers.w.entrypoints=tls',
  ],
  [
    'error',
    traefik,
    `${rule('Host(`a.test`,`b.test`)')}, ${port}`,
    'traefik.http.routers.w.rule=Host(`a.test`) || Host(`b.test`)',
  ],
  ['error', withOption('docker'), labels, undefined],
  ['warning', traefik, `${labels}, traefik.http.routers.w.entrypoint=web`, undefined],
])('a rule that gets no route is a finding (%s): %s with %s', async (severity, proxy, own, label) => {
  const result = await checkAndFix(fileOf(stack(proxy, web(own))), {
    managers: 1,
    workers: 0,
    groups: new Set(),
  });
  expect(graded(result)).toEqual([`${severity} proxy-ignores-labels web`]);
  expect(result.addresses[0]?.faults.state).toBe('broken');
  expect(result.findings[0]?.fix?.changes.at(-1)?.value).toBe(label);
});

test('the provider for containers sees only its own machine', async () => {
  const text = stack(withOption('docker'), web(labels, `labels: [${labels}]`));
  expect(graded(await check(text, [], { managers: 1, workers: 0 }))).toEqual([]);
  expect(graded(await check(text, [], { managers: 1, workers: 1 }))).toEqual([
    'error proxy-ignores-labels web',
  ]);
});

test('labels that one proxy rejects are those of another', async () => {
  const inner = edge("image: traefik:v3.7, command: [--providers.swarm, '--entrypoints.lan.address=:80']")
    .replace('edge', 'inner')
    .replace("'80:80', '443:443'", "'81:80'");
  const result = await check(stack(traefik, inner, web(`${labels}, traefik.http.routers.w.entrypoints=lan`)));
  expect(graded(result)).toEqual([]);
  expect(result.addresses.map(({ address }) => address)).toEqual(['http://a.test:81', 'edge:80']);
});

test.each([
  web(),
  web(`${rule('Host(`a.test`,`b.test`)')}, ${port}, traefik.http.routers.w.ruleSyntax=v2`),
  web(`${labels}, traefik.swarm.network=$NETWORK`, 'networks: [default, back]'),
])('no finding rests on a guess or on downtime that the file asks for: %s', async (service) => {
  expect(graded(await check(stack(traefik, service), ['new image']))).toEqual([]);
});

test('a route marks every pinned service, although requests break at the first', async () => {
  const pin = 'deploy: { placement: { constraints: [node.hostname == worker1] } }';
  const text = stack(
    traefik,
    web(labels, 'environment: [DB_HOST=db, REDIS_HOST=cache]'),
    `db: { ${postgres}, ${pin} }`,
    `cache: { image: redis, ${pin} }`,
  );
  const result = await check(text, ['machine lost'], { managers: 3, workers: 1 });
  const markup = await reportHtml('', stackReport({ ...result, findings: [] }, { file: '' }));
  expect(new Set(markup.match(/(?<=hop broken"><code>)\w+/g))).toEqual(new Set(['db', 'cache']));
});

test.each([
  ['a pin', 'volumes: [rows:/var/lib/postgresql/data]', 'node.hostname == worker1', 'down with worker1 (db)'],
  [
    'a bind mount',
    'volumes: [/srv/db:/var/lib/postgresql/data]',
    'node.role == worker',
    'down with the machine of db, if /srv/db is not on a shared file system',
  ],
])(
  'the three commands name the database that %s ties to a machine',
  inFullRun,
  async (_, volumes, constraint, cell) => {
    const text = stack(
      traefik,
      web(labels, 'environment: [DB_HOST=db]'),
      `db: { ${postgres}, ${volumes}, deploy: { placement: { constraints: [${constraint}] } } }`,
    );
    const result = await check(text, ['machine lost'], { managers: 3, workers: 2 });
    const [, [address, answer = ''] = []] = addressRows(result.addresses, '');
    expect([address, answer]).toEqual(['http://a.test', cell]);
    // The other commands name the machine, which their commands for a replay need.
    const row = /http:\/\/a.test +down with worker\d \(db\)/;
    expect(await reportHtml('', stackReport({ ...result, findings: [] }, { file: '' }))).toMatch(
      /edge<.*web<.*hop broken"><code>db</s,
    );
    const file = folderWith({
      'shop.yml': text,
      'swarmlab.yml': 'stacks: { shop: shop.yml }\nmanagers: 3\nworkers: 2',
    });
    expect(toleranceText(await tolerance(file, { upTo: 1, seeds: [1], spare: ['managers'] }))).toMatch(row);
    const { out } = await captured(() =>
      campaignCommand(file, {
        ...withSteps(),
        seeds: ['1'],
        processes: 1,
        faultKinds: ['crash'],
        spare: ['managers'],
      }),
    );
    expect(out).toMatch(/^ +http:\/\/a\.test +down with .* \(db\)/m);
  },
);

test('an address that fails for any other reason is a finding', async () => {
  const twin = web(`${rule('Host(`b.test`)')}, ${port.replace('.w.', '.t.')}`).replace('web', 'twin');
  expect(graded(await check(stack(traefik, web(), twin)))).toEqual([
    'warning address-fails web',
    'warning address-fails twin',
  ]);
});

test.each(['node.labels.certificates == true', 'node.hostname == gate'])(
  '%s puts the proxy on a manager',
  async (pin) => {
    expect(
      graded(await check(stack(traefik.replace('node.role == manager', pin), web()), [], { workers: 1 })),
    ).toEqual([]);
  },
);

test('the table does not pass a count of tasks off as requests', inFullRun, async () => {
  const file = `${folderWith({ 'a.yml': "services: { web: { image: nginx, ports: ['80:80'] } }" })}/a.yml`;
  const rowWith = async (property: readonly string[]) => {
    const flags = { ...withSteps(), seeds: ['1'], processes: 1, faultKinds: ['crash'], property };
    return /^ *web:80 .*/m.exec((await captured(() => campaignCommand(file, flags))).out)?.[0];
  };
  expect(await rowWith(['web.running >= 1 within 2m'])).toMatch(/a task runs within \d+ s; no requests sent/);
  expect(await rowWith(['web:80 responds within 2m'])).toMatch(/ back within \d+ s/);
});

test('a global proxy that is also on workers fails without a fault, although those on managers answer', async () => {
  const everywhere = traefik
    .replace('placement: { constraints: [node.role == manager] }', 'mode: global')
    .replace("'80:80', '443:443'", '{ published: 80, target: 80, mode: host }');
  const { addresses } = await check(stack(everywhere, web()), [], { workers: 1 });
  expect(addressRows(addresses, '')[1]?.[1]).toBe('fails without a fault (edge)');
});

test('the check and a search blame the proxy for the loss of the only manager', inFullRun, async () => {
  const text = stack(traefik, web(labels, '', 'placement: { constraints: [node.role == worker] }'));
  const { addresses } = await check(text, ['machine lost'], { workers: 2 });
  const blame = 'down with manager1 (edge)';
  expect(addressRows(addresses, '')[1]?.[1]).toBe('down with the manager machine (edge)');
  const file = folderWith({
    'shop.yml': text,
    'swarmlab.yml': 'stacks: { shop: shop.yml }\nmanagers: 1\nworkers: 2',
  });
  const report = toleranceText(await tolerance(file, { upTo: 1, seeds: [1], spare: ['workers'] }));
  expect(report).toContain(blame);
  // The default properties are those of the project, so the command that repeats a failure does not list them.
  expect(report).toMatch(/repeat +swarmlab run /);
  expect(report).not.toContain('--property');
});

test('an address is down with the only machine, and a port in host mode answers only on others', async () => {
  const text = stack(
    'web: { image: nginx, ports: [{ published: 80, target: 80, mode: host }], deploy: { mode: global } }',
  );
  const cellOf = async (...rest: [groups: TrialGroup[], settings?: { workers: number }]) =>
    addressRows((await check(text, ...rest)).addresses, '')[1]?.[1];
  expect(await cellOf(['power cut'])).toBe('down with the machine of web');
  expect(await cellOf(['machine lost'], { workers: 1 })).toBe('no outage on other machines');
});
