// The differences between releases. Expected values are from the sources of moby and docker/cli at 29.7.2.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '../../../src/apps/cli/run/run.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { readBodyText } from '../../../src/simulation/docker/client.ts';
import { captured } from '../../apps/cli/captured.ts';
import { runWith, sessionAfter } from '../../lab/shell/run.ts';
import { tolerance } from '../../support/brief-library.ts';
import { withSteps } from '../../support/report-steps.ts';
import { folderWith } from '../../tools/project/folders.ts';

const cluster = 'lab cluster --managers 1 --workers 0';
const runOn = (engine: string, script: string) =>
  runWith(`${cluster} --engine ${engine}\n${script}`, {}, { invariants: true });

function get(session: Session, target: string, accept = '*/*') {
  const request = { method: 'GET', target, headers: new Map([['accept', accept]]), body: '' };
  const response = session.fibers.drive(session.engine('manager1').request(request));
  return { ...response, text: session.fibers.drive(readBodyText(response)) };
}

test.each([
  ['24.0.7', 24, 50],
  ['28.5.2', 24, 51],
  ['29.1.3+dfsg1', 44, 52],
  ['29', 40, 55],
  ['29.10.1', 40, 55],
])('a node that reports %s serves API 1.%i to 1.%i', (engine, oldest, newest) => {
  const session = new Session({
    seed: '1',
    cluster: { managers: 1, nodes: { manager1: { engine } } },
    fresh: true,
  });
  const statuses = [oldest - 1, oldest, newest, newest + 1].map(
    (minor) => get(session, `/v1.${minor}/info`).status,
  );
  expect(statuses).toEqual([400, 200, 200, 400]);
  expect(get(session, '/_ping').headers.get('api-version')).toBe(`1.${newest}`);
});

test('the API version of a request decides the fields', async () => {
  const { session } = await sessionAfter(`${cluster} --engine 29
    docker run -d --name web nginx
    docker network create -d overlay back
    docker service create -q --network back --replicas 2 redis`);
  const events = `/events?since=0&until=${Math.floor(session.date / 1e6)}`;
  const has = (path: string, text: string) =>
    ['1.50', '1.52'].map((version) => get(session, `/v${version}${path}`).text.includes(text));
  expect(has(events, '"status":"start"')).toEqual([true, false]);
  expect(has('/containers/web/json', 'HairpinMode')).toEqual([true, false]);
  expect(has('/images/nginx/json', '"Parent"')).toEqual([true, false]);
  expect(has('/system/df?verbose=1', '"Images"')).toEqual([true, false]);
  expect(has('/system/df', '"ContainerUsage":{"ActiveCount":3,')).toEqual([false, true]);
  expect(has('/images/json', '"Containers":2')).toEqual([false, true]);
  expect(has('/containers/json', '"Health":{"Status":"none"')).toEqual([false, true]);
  // The subnet's first and last address, the gateway, the virtual IP, two tasks and the node.
  expect(has('/networks/back', '{"IPsInUse":7,"DynamicIPsAvailable":249}')).toEqual([false, true]);
  expect(get(session, '/containers/web/stats?stream=0').text).toContain('"os_type":"linux"');
  expect(get(session, events).headers.get('content-type')).toBe('application/jsonl');
  expect(get(session, events, 'application/json-seq').text.slice(0, 2)).toBe('\x1e{');
});

const portChange = `docker service create -q --name web -p 8001:80 --update-order start-first nginx
lab property 'web responds within 30s'
docker service update -q --publish-add 8002:80 web; sleep 60`;

test.each([
  [
    'swap',
    `docker service create -q --name web --limit-memory 64m --memory-swap 32m nginx &&
     docker service update -q --limit-cpu 1 web && docker inspect -f '{{.HostConfig.MemorySwap}}' $(docker ps -q)`,
    'needs Docker 29.0.0',
    String(96 * 2 ** 20),
  ],
  [
    'swappiness',
    'docker service create -d --name web --memory-swappiness 0 nginx; docker service inspect web',
    'needs Docker 29.0.0',
    '"MemorySwappiness": 0',
  ],
  [
    'bind-create-src',
    'docker run --mount type=bind,src=/srv/new,dst=/x,bind-create-src alpine echo mounted',
    'needs Docker 29.3.0',
    'mounted',
  ],
  [
    'a removed field',
    "docker inspect -f '{{.NetworkSettings.IPAddress}}' $(docker run -d nginx)",
    '172.17.0.2',
    'no entry for key',
  ],
  [
    'the image of an update',
    'docker service create -d --name web nginx; docker service update -d --image redis:7 web; docker service inspect web',
    'redis:7@',
    'redis:7"',
  ],
  [
    'a missing image',
    'lab image gone --missing; docker service create -d --no-resolve-image --name a gone; sleep 9; docker service ps --no-trunc a',
    'No such image',
    'manifest unknown',
  ],
  [
    'an added alias',
    `docker network create -d overlay back
     docker service create -q --name web --network back --update-order start-first nginx
     docker service create -q --name client --network back alpine sleep 1d
     docker service update -q --network-rm back --network-add name=back,alias=site web; sleep 20
     docker exec $(docker ps -qf name=client) nslookup site >/dev/null && echo resolved || echo stale`,
    'stale',
    'resolved',
  ],
  [
    'an added machine',
    'lab node add extra; sleep 5; docker node inspect -f "{{.Description.Engine.EngineVersion}}" extra',
    '28.2.2',
    '29.7.2',
  ],
])('%s under 28 and 29', async (_, script, old, current) => {
  expect((await runOn('28', script)).all).toContain(old);
  const { all } = await runOn('29', script);
  expect(all).toContain(current);
  expect(all).not.toContain(old);
});

test('a verdict names the release that fixes its bug, and --engine tries that one', async () => {
  const file = join(folderWith({ 'ports.sh': `${cluster}\n${portChange}` }), 'ports.sh');
  const old = await captured(() => runCommand(file, { engine: '29.6.2', ...withSteps() }));
  expect(old.out + old.err).toContain('a bug that Docker Engine 29.7.0 has fixed');
  expect((await captured(() => runCommand(file, { engine: '29', invariants: true }))).code).toBe(0);
  expect(JSON.stringify(await tolerance(file, { engine: '29.6.2', seeds: [1], upTo: 1 }))).toContain(
    '--engine 29.6.2',
  );
});

test('a verdict names a bug only if it applies', async () => {
  const verdict = async (period: string) =>
    JSON.stringify(
      await runOn(
        '29',
        `docker service create -q --name web --health-cmd true --health-interval 5s --health-start-interval 2m --health-start-period ${period} nginx
        lab property 'web.running >= 1 within 30s'
        docker service update -d --force web; sleep 60`,
      ),
    );
  expect(await verdict('5s')).toContain('29.8.0 has fixed');
  expect(await verdict('5m')).toMatch(/^(?!.*has fixed).*violated/);
});

test('swarmlab.yml chooses the engine, and the flag overrides it', async () => {
  const project = folderWith({
    'stack.yml': 'services: { web: { image: nginx } }',
    'swarmlab.yml': 'managers: 1\nworkers: 0\nengine: 29',
    'version.sh': 'docker info -f "{{.ServerVersion}}"',
  });
  const version = async (engine?: string) =>
    (await captured(() => runCommand(join(project, 'version.sh'), { project, engine }))).out;
  expect(await version()).toContain('29.7.2');
  expect(await version('28')).toContain('28.2.2');
});

test.each(['27', '29.1', '29.10.1', 'latest'])('the engine %s is refused', (engine) => {
  expect(() => new Session({ seed: '1', cluster: { managers: 1, engine }, fresh: true })).toThrow(
    'use 28, 29, or a full version',
  );
});
