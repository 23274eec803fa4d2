// Traefik 1, and projects that mix its options or labels with those of a later version. The expected routes follow
// the source of Traefik 1.7.34.

import { expect, test } from 'vitest';
import { graded } from '../stack-check/checks.ts';
import { check, load, onManagers, rowOf, socket } from './sites.ts';

const swarmMode = ['--docker', '--docker.swarmMode'];
const edge = (command: readonly string[], image = 'traefik:1.7', ...mounts: string[]) => ({
  image,
  command,
  ports: ['80:80', '443:443'],
  volumes: [socket, ...mounts],
  deploy: onManagers,
});
const web = (...labels: string[]) => ({
  image: 'app:1',
  deploy: { labels: labels.map((label) => `traefik.${label}`) },
});
const site = ['port=80', 'frontend.rule=Host:a.test'];
const newerSite = ['http.routers.w.rule=Host(`a.test`)', 'http.services.w.loadbalancer.server.port=80'];
const secure = ['--entrypoints=Name:http Address::80', '--entryPoints=Name:https Address::443 TLS'];

test.each([
  ['http://a.test', [], site],
  ['http://a.test', secure, site],
  ['http://a.test', [], [...site, 'enable=port']],
  ['https://a.test', [...secure, '--defaultentrypoints=http,https'], site],
  ['https://a.test', secure, [...site, 'frontend.entryPoints=https']],
  [
    'http://a.test/x http://b.test/x',
    [],
    ['port=80', 'frontend.rule=Host: a.test, b.test; PathPrefixStrip:/x'],
  ],
  ['http://a.test http://*/b', [], ['port=80', 'a.frontend.rule=Host:a.test', 'b.frontend.rule=Path:/b']],
  ['http://shop-web.d.test', [' --docker.domain=d.test'], ['port=80']],
  ['http://a.test', ['--constraints=tag==public'], [...site, 'tags=own,public']],
])('Traefik 1 serves %s with %j and %j', async (expected, flags, labels) => {
  const result = await check(load({ edge: edge([...swarmMode, ...flags]), web: web(...labels) }), 'deploy');
  expect(result.addresses.map(({ address }) => address).join(' ')).toBe(expected);
  expect(result.addresses.filter(({ unknown }) => unknown)).toEqual([]);
  expect(graded(result)).toEqual([]);
});

test('the flags of Traefik 1 add to its file, which gives its entry points', async () => {
  const settings = `defaultEntryPoints = ["http", "https"]
[entryPoints.http]\naddress = ":80"\n[entryPoints.http.redirect]\nentryPoint = "https"
[entryPoints.https]\naddress = ":443"\n[entryPoints.https.tls]
[web.auth.basic]\nusers = ["hunter2"]`;
  const proxy = edge(swarmMode, 'traefik:1.7', './settings:/traefik.toml:ro');
  const stacks = load({ edge: proxy, web: web(...site) }, { settings });
  expect(JSON.stringify(stacks)).not.toContain('hunter2');
  expect(rowOf(await check(stacks, 'new image'))).toMatch(/^https:\/\/a.test .* fails for about \d+ s/);
});

test('Traefik 1 needs the service that a frontend asks first', async () => {
  const labelled = web(...site, 'frontend.auth.forward.address=http://gate:4181');
  const result = await check(
    load({ edge: edge(swarmMode), web: labelled, gate: { image: 'gate' } }),
    'deploy',
  );
  expect(result.addresses[0]?.helpers).toEqual(['gate']);
});

const ignored = 'proxy-ignores-labels web';

test.each([
  [`error ${ignored}`, 'traefik.port', edge(swarmMode), web('frontend.rule=Host:a.test')],
  [`error ${ignored}`, '--docker.swarmMode', edge(['--docker']), web(...site)],
  [`warning ${ignored}`, 'traefik.tags=a', edge([...swarmMode, '--constraints=tag==a']), web(...site)],
  [`warning ${ignored}`, 'for Traefik 2 or 3', edge(swarmMode), web(...newerSite)],
  [`warning ${ignored}`, 'for Traefik 1', edge(['--providers.swarm'], 'traefik:v3.7'), web(...site)],
  ['error never-comes-up edge', 'options of version 1', edge(swarmMode, 'traefik'), web(...site)],
  ['error never-comes-up edge', 'options of version 1', edge(swarmMode, 'traefik:v2.11'), web(...newerSite)],
])('no request arrives (%s): %s', async (finding, why, proxy, labelled) => {
  const result = await check(load({ edge: proxy, web: labelled }), 'deploy');
  expect(graded(result)).toEqual([finding]);
  expect(result.findings[0]?.why).toContain(why);
  expect(rowOf(result)).toMatch(/^http:\/\/a.test \| fails without a fault/);
});
