// Working projects that must get no finding from a late proxy, a placeholder or an unused file, and their broken twins.

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { openStack } from '../../../src/tools/project/load/stack-file.ts';
import { stackFilesOf } from '../../../src/tools/project/project.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { placeholderNote } from '../../../src/tools/stack-check/judge/facts.ts';
import { unwrapped } from '../report/unwrapped.ts';
import { fileOf, found } from '../stack-check/checks.ts';
import { reportText } from '../stack-check/report-text.ts';
import { type Files, loaded } from './in-memory.ts';

const deployed = (files: Files, exported: Files = {}) =>
  checkStack(stackFilesOf(loaded(files, exported).project), { managers: 1, workers: 0, groups: new Set() });
const stackOf = (web: object, rest: object = {}) =>
  stringify({ services: { web: { image: 'app:1', ...web } }, ...rest });
const labelled = (...labels: string[]) => ({ deploy: { labels: ['traefik.enable=true', ...labels] } });

const behindNginx = (upstream: string, api: object): Files => ({
  'stack.yml': stringify({
    services: {
      edge: {
        image: 'nginx:1.27',
        ports: ['80:80'],
        volumes: ['./a.conf:/etc/nginx/conf.d/default.conf:ro'],
      },
      api: { image: 'api:1', healthcheck: { test: ['CMD', '/health'], interval: '15s' }, ...api },
    },
    networks: { other: {} },
  }),
  'a.conf': `server { server_name a.test; location / { proxy_pass http://${upstream}; } }`,
});

test.each(['api', 'tasks.api'])('a deployment waits until nginx has resolved %s', async (upstream) => {
  const result = await deployed(behindNginx(upstream, {}));
  expect(result.addresses).toMatchObject([{ address: 'http://a.test' }]);
  expect(found(result)).toEqual([]);
});

test('a name that nginx can never resolve is still a finding', async () => {
  expect(found(await deployed(behindNginx('api', { networks: ['other'] })))).toEqual(['address-fails api']);
});

test('a deployment and a trial wait for the next health check of a proxy', async () => {
  const edge = {
    image: 'traefik:v2.11',
    command: [
      '--providers.docker.swarmmode',
      '--providers.docker.exposedbydefault=false',
      '--entrypoints.web.address=:80',
    ],
    ports: ['80:80'],
    volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
  };
  const web = labelled(
    'traefik.http.routers.web.rule=Host(`a.test`)',
    ...['server.port=80', 'healthcheck.path=/', 'healthcheck.interval=60s'].map(
      (each) => `traefik.http.services.web.loadbalancer.${each}`,
    ),
  );
  const file = fileOf(stringify({ services: { edge, web: { image: 'app:1', ...web } } }));
  const images = new Map([['app', { respondsAfter: '25s' }]]);
  const result = await checkStack(file, { managers: 1, workers: 0, images });
  expect(result.addresses).toMatchObject([
    { address: 'http://a.test', deploy: { state: 'up' }, faults: { state: 'down' } },
  ]);
  // The new task fails the proxy's first check, and gets no request until the second.
  expect(result.addresses[0]?.deploy).toMatchObject({
    failsFor: expect.toSatisfy((seconds) => seconds > 60),
  });
  expect(found(result)).toEqual([]);
});

const twoStacks = (textOf: (name: string) => string): Files => ({
  'a/stack.yml': textOf('a'),
  'b/stack.yml': textOf('b'),
});
const routed = (router: string, name: string, rest: object = {}) =>
  stackOf(
    {
      networks: ['public'],
      ...labelled(
        `traefik.http.routers.${router}.rule=Host(\`${name}.test\`)`,
        `traefik.http.services.${name}.loadbalancer.server.port=80`,
      ),
    },
    { networks: { public: { external: true, ...rest } } },
  );
const valuesOf = (files: Files) =>
  loaded(files).stacks.map((each) => each.split(' ').slice(2).sort().join(' '));
const middleware = (path: string) =>
  stackOf(labelled(`traefik.http.middlewares.m-$X.stripprefix.prefixes=/${path}`), {
    configs: { c: { file: '$X' } },
  });

test.each<[string, (name: string) => string]>([
  ['the start of a router', (name) => routed('$X-web', name)],
  ['the end of a router', (name) => routed(`web-\${X}`, name)],
  ['the middle of a router', (name) => routed(`web-\${X:?Set it. Now}-tls`, name)],
  ['a Traefik service', () => stackOf(labelled('traefik.http.services.web_$X.loadbalancer.server.port=80'))],
  ['a backend of Traefik 1', () => stackOf({ deploy: { labels: { 'traefik.backend': 'web-$X' } } })],
  ['middlewares that differ', middleware],
  ['a host path', () => stackOf({ volumes: ['/srv/$X/db:/data'] })],
  ['a network', () => stackOf({}, { networks: { default: { name: 'net-$X' } } })],
  ['a volume', () => stackOf({}, { volumes: { data: { name: '$X-data' } } })],
])('each stack has its own placeholder in %s', (_, textOf) => {
  expect(valuesOf(twoStacks(textOf))).toEqual(['X=a-x', 'X=b-x']);
});

test('stacks share a placeholder that causes no conflict, or that names their common network', () => {
  expect(valuesOf(twoStacks((name) => routed(`$X-${name}`, name)))).toEqual(['X=x', 'X=x']);
  expect(valuesOf(twoStacks(() => middleware('same')))).toEqual(['X=x', 'X=x']);
  expect(valuesOf(twoStacks((name) => routed('$ENV-$X', name, { name: '$ENV' })))).toEqual([
    'ENV=env X=a-x',
    'ENV=env X=b-x',
  ]);
});

test('routers still conflict if the user gives both stacks one value', async () => {
  const files = twoStacks((name) => routed('web-$X', name));
  expect(found(await deployed(files))).toEqual([]);
  expect(found(await deployed(files, { X: 'same' })).join()).toContain('address-fails');
});

test('a variable in the name of a router makes two files variants only if they have the same rule', () => {
  const stacksOf = (host: string) =>
    loaded({ 'a.yml': routed('$X', 'a'), 'b.yml': routed('$X', host) }).stacks;
  expect(stacksOf('b')).toHaveLength(2);
  expect(stacksOf('a')).toHaveLength(1);
});

test('the short report names the unset variables that decide its rows', async () => {
  const files = { 'stack.yml': stackOf({ ports: ['$PORT:80'], deploy: { replicas: '$COUNT' } }) };
  const report = async (exported: Files) =>
    unwrapped(reportText({ ...(await deployed(files, exported)), fixedText: '' }, { file: '.' }));
  expect(await report({})).toMatch(/placeholders for (?:PORT and COUNT|COUNT and PORT): .*--env-file/);
  expect(await report({ PORT: '80', COUNT: '2' })).not.toContain('placeholders');
});

test.each<[object, boolean]>([
  [{ ports: [{ target: 80, published: '$X' }] }, true],
  [{ deploy: { update_config: { order: '$X' } } }, true],
  [{ deploy: { placement: { constraints: ['node.role == $X'] } } }, true],
  [{ volumes: ['$X:/data'] }, true],
  [{ image: '$X' }, true],
  [labelled('traefik.http.routers.web.rule=Host(`$X`)'), true],
  [{ image: '$X/app:$TAG' }, false],
  [{ environment: ['A=$X'] }, false],
  [{ deploy: { replicas: `\${X:-2}` } }, false],
])('a placeholder in %j decides a result: %s', (web, decides) => {
  expect(placeholderNote([openStack(fileOf(stackOf(web)))]).map(({ services }) => services)).toEqual(
    decides ? [['web']] : [],
  );
});

const onHost = { ports: [{ target: 80, published: 8090, mode: 'host' }] };
const variants = (text: string): Files => ({ 'stacks/big.yml': text, 'stacks/small.yml': text });
const deploySmall = 'docker stack deploy -c small.yml small';

test.each<Files>([
  { 'go.sh': `cd stacks\n${deploySmall}` },
  { 'go.sh': `pushd stacks\n${deploySmall}\npopd` },
  { 'bin/go.sh': `(cd "$(dirname "$0")/../stacks" && ${deploySmall})` },
  { 'go.sh': `cd "$(git rev-parse --show-toplevel)/stacks"\n${deploySmall}` },
  { 'go.sh': `docker stack deploy -c "stacks/\${SIZE:-small}.yml" small` },
  {
    'go.sh': `cd stacks\nif [ -n "$BIG" ]; then docker stack deploy -c big.yml big; else ${deploySmall}; fi`,
  },
  { Makefile: `deploy:\n\tcd stacks && ${deploySmall}\n` },
  { 'README.md': `\`\`\`sh\ncd stacks\n${deploySmall}\n\`\`\`\n` },
])('of two files with one host port, only the deployed one is checked: %j', (commands) => {
  const { stacks, skipped } = loaded({ ...variants(stackOf(onHost)), ...commands });
  expect(stacks).toEqual(['small stacks/small.yml']);
  expect(skipped.join()).toContain('stacks/big.yml');
});

test.each([routed('web', 'a'), stackOf({ volumes: ['/srv/db:/data'] })])(
  'an unused variant with the same site or data is left out (%#)',
  (text) => {
    const { stacks, skipped } = loaded({
      ...twoStacks(() => text),
      'go.sh': 'docker stack deploy -c b/stack.yml b',
    });
    expect(stacks).toEqual(['b b/stack.yml']);
    expect(skipped.join()).toContain('a/stack.yml');
  },
);

test('without commands, one service on one host port is an alternative, unless it is placed elsewhere', () => {
  expect(loaded(variants(stackOf(onHost))).stacks).toHaveLength(1);
  const pinned = (name: string) =>
    stackOf({ ...onHost, deploy: { placement: { constraints: [`node.hostname == ${name}`] } } });
  expect(loaded(twoStacks(pinned)).stacks).toHaveLength(2);
});

test('an undeployed file that conflicts with nothing is still checked', () => {
  expect(loaded({ ...variants(stackOf({})), 'stacks/go.sh': deploySmall }).stacks).toHaveLength(2);
});

test('a script that deploys both files still gets the conflict of their host ports', async () => {
  const files = {
    ...variants(stackOf(onHost)),
    'stacks/go.sh': `${deploySmall}\ndocker stack deploy -c big.yml big`,
  };
  expect(found(await deployed(files)).join()).toContain('never-comes-up');
});
