// What the mounted settings of proxies say about routes.

import { expect, test } from 'vitest';
import { formatWebAddress } from '../../../src/simulation/model/networking/web-address.ts';
import { readCaddyfile } from '../../../src/tools/project/proxy-files/caddyfile.ts';
import { readNginx } from '../../../src/tools/project/proxy-files/nginx.ts';
import { readTraefik } from '../../../src/tools/project/proxy-files/traefik.ts';
import type { ProxyFiles } from '../../../src/tools/project/proxy-files/types.ts';

const env = new Map([['APP', 'app']]);

function summary({ routes = [], unread }: ProxyFiles): string {
  const lines = routes.map(
    ({ address, hosts, resolvesOnce }) =>
      `${formatWebAddress(address)}=${hosts}${resolvesOnce ? ' once' : ''}`,
  );
  return [...lines, ...(unread ? ['unread'] : [])].join('; ');
}

test.each([
  [
    'server { listen 443 ssl; server_name a.test; location / { proxy_pass http://$APP:80; } }',
    'https://a.test=app once',
  ],
  ['server { location /api/ { set $to api; proxy_pass http://$to:80; } }', 'http://*=; http://*/api/=api'],
  [
    'upstream u { server a:1; server b:1; } server { location / { proxy_pass http://u; } }',
    'http://*=a,b once',
  ],
  ['server { location ~ \\.php$ { include fastcgi_params; fastcgi_pass php:9000; } }', 'http://*=php once'],
  ['server { root /srv; # proxy_pass http://app;\n}', ''],
  ['server { location / { proxy_pass http://$host; } }', 'unread'],
  ['server { include more.conf; location / { proxy_pass http://app; } }', 'http://*=app once; unread'],
  ['server { location / { proxy_pass http://app; }', 'http://*=app once; unread'],
  ['include conf.d/*.conf;', 'unread'],
])('nginx: %s', (text, expected) => {
  expect(summary(readNginx(new Map([['/etc/nginx/templates/a.conf.template', text]]), env))).toBe(expected);
});

test.each([
  ['{\n admin off\n}\na.test, :81 {\n reverse_proxy {$APP}:80\n}', 'https://a.test=app; http://*:81=app'],
  ['a.test\nreverse_proxy /api/* api:80', 'https://a.test=; https://a.test/api/=api'],
  [
    '(s) {\n reverse_proxy app\n}\n*.test {\n @a host a.test\n handle @a {\n import s\n }\n}',
    'https://a.test=app',
  ],
  ['a.test {\n @m method GET\n reverse_proxy @m app\n}', 'unread'],
  ['a.test {\n forward_auth gate:80\n reverse_proxy app\n}', 'https://a.test=app; unread'],
])('Caddy: %j', (text, expected) => {
  expect(summary(readCaddyfile(new Map([['/etc/caddy/Caddyfile', text]]), env))).toBe(expected);
});

test.each([
  ['yml', 'providers:\n  swarm:\n  redis: { password: hunter2 }\nentryPoints: { web: { address: ":80" } }'],
  ['toml', '[providers.swarm]\n[providers.redis]\npassword = "hunter2"\n[entryPoints.web]\naddress = ":80"'],
])('only the settings about routes are kept of traefik.%s', (format, text) => {
  expect(readTraefik(new Map([[`/etc/traefik/traefik.${format}`, text]]), { argv: [], env: [] })).toEqual({
    settings: ['source=file', 'providers.swarm=true', 'providers.redis', 'entrypoints.web.address=:80'],
  });
});
