// What the mounted settings of proxies say about routes.

import { expect, test } from 'vitest';
import { routeText } from '../../../src/lab/setup/routes.ts';
import { readCaddyfile } from '../../../src/tools/project/proxy-files/caddy/read.ts';
import { readNginx } from '../../../src/tools/project/proxy-files/nginx/read.ts';
import { readTraefik } from '../../../src/tools/project/proxy-files/traefik.ts';
import { findUnknownKey } from '../../../src/tools/project/proxy-files/traefik-keys.ts';
import type { Reading } from '../../../src/tools/project/proxy-files/types.ts';

const inputOf = (path: string, text: string) => ({
  texts: new Map([[path, text]]),
  env: new Map([['APP', 'app']]),
  argv: [],
  isOfficial: true,
});

/** Without the hidden routes. */
function summary({ routes = [], unread, mistake }: Reading): string {
  if (mistake !== undefined) return `${mistake.kind} ${mistake.name}`.trim();
  const lines = routes
    .filter(({ isHidden }) => !isHidden)
    .map(({ hosts, doubt, isCaseless, ...route }) =>
      routeText({ ...route, service: hosts.join(), ...(doubt && { isUnknown: true }) }),
    );
  return [...lines, ...(unread ? ['unread'] : [])].join('; ');
}

const site = (text: string) => `server { location / { ${text} } }`;
const pass = 'proxy_pass http://app;';

test.each([
  [
    'server { listen 443 ssl; ssl_certificate a; server_name a.test; location / { proxy_pass http://$APP:80; } }',
    'https://a.test=app',
  ],
  [
    'server { resolver 127.0.0.11; location /api/ { set $to api; proxy_pass http://$to:80; } }',
    'http://*/api/=api; http://*=',
  ],
  ['upstream u { server a:1; server b:1; } server { location / { proxy_pass http://u; } }', 'http://*=a,b'],
  [
    'server { index index.php; location ~ \\.php$ { include fastcgi_params; fastcgi_pass php:9000; } }',
    'http://*=php pattern=\\.php$; http://*=php exact; http://*=',
  ],
  [`server { location ~ ^/a(b+)+c { ${pass} } }`, 'http://*/a=app unknown; http://*='],
  // nginx 1.31 answers the failed request with the redirect of its error page.
  [
    'server { location = /e { return 301 /a; } location / { error_page 502 /e; set $to app; proxy_pass http://$to; } }',
    'http://*/e= status=301 exact unknown; http://*=app status=502 unknown',
  ],
  [site(`proxy_connect_timeout 2; ${pass}`), 'http://*=app connect=2s'],
  [site(`auth_basic "Staff"; ${pass}`), 'http://*=app'],
  [site(`auth_request /gate; ${pass}`), 'http://*=app unknown'],
  [`server { listen 80 server_name a.test; location / { ${pass} } }`, 'arguments listen'],
  [`server { listen 443 ssl http2; ssl_certificate a; location / { ${pass} } }`, 'https://*=app'],
  [`map $uri $kind { constructor 1; } ${site(pass)}`, 'http://*=app'],
  [`log_format short_json $uri; ${site(`access_log /dev/stdout short; ${pass}`)}`, 'undefined access_log'],
  [`log_format short $uri; ${site(`access_log /dev/stdout short; ${pass}`)}`, 'http://*=app'],
  [site('proxy_pass HTTP://app;'), 'http://*= unknown'],
  [site(`deny all; ${pass}`), 'http://*= status=403'],
  [site('set $to http://app; proxy_pass $to;'), 'http://*=app status=502'],
  ['server { root /srv; # proxy_pass http://app;\n}', ''],
  [site('proxy_pass http://$host;'), 'http://*= unknown'],
  [site(`brotli on; ${pass}`), 'http://*=app; unread'],
  [`server { include more.conf; location / { ${pass} } }`, 'http://*=app; unread'],
  [`server { location / { ${pass} }`, 'syntax'],
  [`\uFEFF${site(pass)}`, 'syntax'],
  [site('proxy_pas http://app;'), 'unknown proxy_pas'],
  [site('proxy_pass app:80;'), 'arguments proxy_pass'],
  [site('proxy_pass http://$BACKEND;'), 'undefined $BACKEND'],
  [`server { location / { ${pass} } location / {} }`, 'duplicate location'],
  ['events {}', 'misplaced events'],
])('nginx: %s', (text, expected) => {
  expect(summary(readNginx(inputOf('/etc/nginx/templates/default.conf.template', text), []))).toBe(expected);
});

test("nginx: a nameless server after the image's default.conf gets no request", () => {
  const routesOf = (name: string) => readNginx(inputOf(`/etc/nginx/conf.d/${name}`, site(pass)), []).routes;
  expect(routesOf('app.conf')).toMatchObject([{ hosts: ['app'] }]);
  expect(routesOf('site.conf')).toMatchObject([
    { hosts: [], doubt: expect.stringContaining('default.conf') },
  ]);
});

test.each([
  ['{\n admin off\n}\na.test, :81 {\n reverse_proxy {$APP}:80\n}', 'https://a.test=app; http://*:81=app'],
  ['a.test\nreverse_proxy /api/* api:80', 'https://a.test/api/=api; https://a.test='],
  [
    '(s) {\n reverse_proxy {args[0]}\n}\n*.test {\n @a host a.test\n handle @a {\n import s app\n }\n}',
    'https://a.test=app; https://*.test=',
  ],
  ['a.test {\n @m query a=b\n reverse_proxy @m app\n}', 'https://a.test=app unknown; https://a.test='],
  ['a.test {\n forward_auth gate:80\n reverse_proxy app\n}', 'https://a.test=app unknown'],
  ['a.test {\n rate_limit\n reverse_proxy app\n}', 'https://a.test=app; unread'],
  ['a.test {\n reverse_proxy http://app/v1\n}', 'arguments reverse_proxy'],
  ['a.test {\n}\na.test {\n reverse_proxy app\n}', 'duplicate a.test'],
])('Caddy: %j', (text, expected) => {
  expect(summary(readCaddyfile(inputOf('/etc/caddy/Caddyfile', text)))).toBe(expected);
});

const traefik = (files: Record<string, string>) =>
  readTraefik(new Map(Object.entries(files)), { argv: [], env: [] });

test('Traefik exits at a misspelt key, and any other key that is not known leaves a doubt', () => {
  const withKey = (key: string) => traefik({ '/traefik.yml': `providers: { swarm: { ${key}: false } }` });
  expect(withKey('exposedByDefaults').mistake).toMatchObject({ name: 'exposedbydefaults' });
  expect(withKey('newOption')).toEqual({ settings: expect.arrayContaining(['unread']) });
  expect(withKey('exposedByDefault').settings).not.toContain('unread');
});

test('Traefik 1 has its settings in the home folder', () => {
  expect(traefik({ '/root/.traefik/traefik.toml': '[docker]' }).settings).toContain('docker=true');
});

test('no definition of the file provider counts if one of its files does not parse', () => {
  const files = {
    '/traefik.yml': 'providers: { file: { directory: /rules } }',
    '/rules/a.yml': 'http: { middlewares: { m: { compress: {} } } }',
  };
  const defines = (more: object) =>
    traefik({ ...files, ...more }).settings?.includes('http.middlewares.m.compress');
  expect([defines({}), defines({ '/rules/b.yml': 'http:\n\tx: [' })]).toEqual([true, false]);
});

test.each([
  ['yml', 'providers:\n  swarm:\n  redis: { password: hunter2 }\nentryPoints: { web: { address: ":80" } }'],
  ['toml', '[providers.swarm]\n[providers.redis]\npassword = "hunter2"\n[entryPoints.web]\naddress = ":80"'],
])('only the settings about routes are kept of traefik.%s', (format, text) => {
  expect(readTraefik(new Map([[`/etc/traefik/traefik.${format}`, text]]), { argv: [], env: [] })).toEqual({
    settings: ['source=file', 'providers.swarm=true', 'providers.redis', 'entrypoints.web.address=:80'],
  });
});

test('a key of Traefik that is named like a member of every object is not looked up as one', () => {
  expect(findUnknownKey(['constructor.a=1'])).toBeUndefined();
});
