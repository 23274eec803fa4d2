// Requests through nginx and Caddy, whose routes come from settings files. The times are measured on the real programs.

import { expect, test } from 'vitest';
import { runWith } from '../../lab/shell/run.ts';
import { graded } from '../stack-check/checks.ts';
import { check, load, rowOf } from './sites.ts';

const nginx = (port = 80, target = '/etc/nginx/conf.d/default.conf') => ({
  image: 'nginx:1.27',
  ports: [`${port}:80`],
  volumes: [`./settings:${target}:ro`],
});
const app = { image: 'app:1' };
const server = (text: string) => `server { server_name a.test; ${text} }`;
const toWeb = 'location / { proxy_pass http://web; }';

const routesOf = async (services: object, settings: string) =>
  (await check(load(services, { settings }), 'deploy')).addresses.map(
    ({ address, service, unknown }) => `${address} ${service}${unknown ? ' unknown' : ''}`,
  );

test.each([
  [`location = / { proxy_pass http://api; } ${toWeb}`, ['http://a.test api', 'http://a.test/* web']],
  [`location ~ ^/api/ { proxy_pass http://api; } ${toWeb}`, ['http://a.test/api/ api', 'http://a.test web']],
  [
    `location /in { allow 10.0.0.1; deny all; proxy_pass http://api; } ${toWeb}`,
    ['http://a.test/in api unknown', 'http://a.test web'],
  ],
  [
    `location /x { proxy_pass http://absent; } ${toWeb}`,
    ['http://a.test/x edge unknown', 'http://a.test web unknown'],
  ],
  ['location / { proxy_pass http://localhost:3000; }', ['http://a.test edge unknown']],
  [`listen 8080; ${toWeb}`, ['edge:80 edge unknown']],
])('the addresses of %s', async (text, expected) => {
  expect((await routesOf({ edge: nginx(), web: app, api: app }, server(text))).sort()).toEqual(
    expected.sort(),
  );
});

test('an image that is named like a proxy, and whose build is not in the project, has unknown routes', async () => {
  const edge = { image: 'shop/nginx-front:1', ports: ['80:80'] };
  expect(await routesOf({ edge, web: app }, '')).toEqual(['edge:80 edge unknown']);
});

test('two proxies with the same settings both have their routes', async () => {
  expect(await routesOf({ a: nginx(), b: nginx(8080), web: app }, server(toWeb))).toEqual([
    'http://a.test web',
    'http://a.test:8080 web',
  ]);
});

test('a file at which nginx exits is a finding, unless a command may rewrite it', async () => {
  const checked = (more: object) =>
    check(
      load(
        { edge: { ...nginx(80, '/etc/nginx/nginx.conf'), ...more }, web: app },
        { settings: server(toWeb) },
      ),
      'deploy',
    );
  const result = await checked({});
  expect(graded(result)).toEqual(['error never-comes-up edge']);
  expect(result.findings[0]?.why).toContain('/etc/nginx/nginx.conf:1: server is not allowed there');
  expect(rowOf(result)).toContain('fails without a fault');
  const scripted = await checked({ command: '/start.sh' });
  expect([graded(scripted), scripted.addresses[0]?.unknown?.behind]).toEqual([[], 'edge']);
});

test('HTTP that only redirects to HTTPS is down with the service behind that', async () => {
  const settings = `${server('return 301 https://$host$request_uri;')} ${server(`listen 443 ssl; ssl_certificate a; ${toWeb}`)}`;
  const edge = { ...nginx(), ports: ['80:80', '443:443'] };
  const stating = (web: object) =>
    check(load({ edge, web }, { settings }), 'deploy', { properties: ['http://a.test responds'] });
  expect(graded(await stating(app))).toEqual([]);
  await expect(stating({ ...app, deploy: { replicas: 0 } })).rejects.toThrow('is violated');
});

/** Each of six requests as its status and its seconds, after worker1 has lost power. */
async function afterCrash(program: string, web: string) {
  const { out } = await runWith(`lab cluster --managers 1 --workers 2
    lab program edge ${program}
    docker network create -d overlay net >/dev/null
    docker service create -q --name web --network net ${web} app >/dev/null
    docker service create -q --name edge --network net -p 80:80 --constraint node.role==manager proxy >/dev/null
    sleep 10; for i in 1 2; do curl -s http://a.test >/dev/null; done; lab crash worker1
    for i in $(seq 6); do
      from=$SECONDS; curl -s -o /dev/null -w '%{http_code}' -H 'Host: a.test' manager1; echo " $((SECONDS - from))"
    done`);
  return out.trim().split('\n');
}

const pinned = '--constraint node.hostname==worker1';

test('Caddy gives up on a silent backend after 3 s, and nginx after its proxy_connect_timeout', async () => {
  expect((await afterCrash('--proxy caddy --route http://a.test=web', pinned))[0]).toBe('502 3');
  expect((await afterCrash("--proxy nginx --route 'http://a.test=web connect=2s'", pinned))[0]).toBe('504 2');
});

test('nginx avoids an address that has failed, so one request of six is slow', async () => {
  const program = "--proxy nginx --resolves-once tasks.web --route 'http://a.test=web connect=2s'";
  const answers = await afterCrash(program, '--mode global --constraint node.role==worker');
  expect(answers.toSorted()).toEqual([...Array(5).fill('200 0'), '200 2']);
});

test.each([
  ['traefik-2', '--providers.docker.swarmmode', '503'],
  ['traefik-3', '--providers.swarm', '502'],
])('the first health check of %s comes at once only in version 2', async (product, flag, status) => {
  const { out } = await runWith(`lab cluster --managers 1 --workers 0
    lab program edge --proxy ${product}; lab program web --listens-after 10m
    docker network create -d overlay net >/dev/null
    labels=(routers.w.rule='Host("a.test")' services.w.loadbalancer.{server.port=80,healthcheck.{path=/,interval=60s}})
    docker service create -q --name web --network net "\${labels[@]/#/--label=traefik.http.}" app >/dev/null
    docker service create -q --name edge --network net -p 80:80 traefik:v${product.slice(-1)} ${flag} >/dev/null
    for wait in 5 70; do sleep $wait; curl -s -o /dev/null -w '%{http_code} ' http://a.test; done`);
  expect(out).toBe(`${status} 503 `);
});
