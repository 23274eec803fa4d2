// What the pictures of networks show, in the page and in text.

import { beforeAll, expect, test } from 'vitest';
import { focusedMap } from '../../../src/apps/web/page/diagram/network/focus.ts';
import { bandsOf, layOut } from '../../../src/apps/web/page/diagram/network/layout.ts';
import { Run } from '../../../src/apps/web/worker/run.ts';
import { widthOf } from '../../../src/lab/base/wrap.ts';
import { networkLabels as en } from '../../../src/lab/observe/catalogue/en/network.ts';
import { networkLabels as zh } from '../../../src/lab/observe/catalogue/zh/network.ts';
import { networkMap } from '../../../src/lab/observe/view-model/network/network-map.ts';
import { RequestTraces } from '../../../src/lab/observe/view-model/network/request-traces.ts';
import { mainRequest, requestsSince } from '../../../src/lab/observe/view-model/network/summary.ts';
import { overlayRows, requestRows } from '../../../src/lab/observe/view-model/network/text-picture.ts';
import { hour } from '../../../src/simulation/model/duration.ts';

const long = 'a-name-that-is-far-too-long-for-one-row-of-a-terminal';
const create = 'docker service create -d --name';
const onManager = '--constraint node.role==manager';
const run = new Run({
  kind: 'cluster',
  beginning: { seed: '1', cluster: { managers: 1, workers: 2 }, fresh: false },
});
const inside = (service: string) => `docker exec $(docker ps -q -f name=${service}.1)`;

/** @returns what the lines have printed, and their requests */
async function type(lines: string) {
  const from = run.now;
  let output = '';
  run.onOutput = (text) => {
    output += text;
  };
  for (const line of lines.split('\n')) {
    run.type('manager1', line, false);
    await run.advance(run.now + hour, () => run.terminals.isBusy);
  }
  return { output, requests: requestsSince(RequestTraces.of(run.swarm).between(0, run.now), from) };
}

beforeAll(async () => {
  await type(`for n in shop front ${long}; do docker network create -d overlay $n; done
${create} api --network shop --constraint node.hostname==worker2 nginx; lab wait converged
${create} inner --network shop ${onManager} alpine sleep infinity
${create} outer ${onManager} alpine sleep infinity
${create} ${long} --network ${long} --constraint node.role==worker nginx
${create} far --network ${long} ${onManager} alpine sleep infinity
lab program edge --route http://shop.example=web
${create} web --network front --replicas 2 --replicas-max-per-node 1 --constraint node.role==worker nginx
${create} edge --network front -p published=80,target=80,mode=host ${onManager} nginx
lab wait 20s`);
});

test('an overlay is drawn only across the machines that have it', () => {
  const map = networkMap(run.swarm);
  const { rows } = layOut(map, [], 0, { machines: 3, overlays: 9, containers: 3 });
  const bands = (name: string) => rows.filter(({ overlay }) => overlay?.name === name).flatMap(bandsOf);
  expect(bands('shop')).toEqual([
    { first: 0, length: 1 },
    { first: 2, length: 1 },
  ]);
  expect(bands('front')).toEqual([{ first: 0, length: 3 }]);
  const text = map.overlays
    .filter(({ name }) => name === 'shop')
    .flatMap((shop) => overlayRows(map, shop, en));
  expect(text[2]).toMatch(/^worker1 +192\.168\.99\.101 +\(does not have shop\)$/);
  expect(text[3]).toMatch(/^worker2 +192\.168\.99\.102 +\[ api\.1 10\.0\.1\.3 \]$/);
});

test("the machines' network cannot deliver to a container's address", async () => {
  const { output, requests } = await type(`${inside('outer')} wget -T 2 -qO- 10.0.1.3; lab explain request`);
  expect(requestRows(requests, true, en).join('\n')).toMatch(
    /Machines' network +✕ lost: no machine has 10\.0\.1\.3/,
  );
  expect(output).toContain('The request to 10.0.1.3 timed out: outer.1 is not on the network shop.');
});

test('a packet from container to container is wrapped, and has no DNS or virtual IP', async () => {
  const { requests } = await type(`${inside('inner')} wget -qO- 10.0.1.3`);
  expect(requestRows(requests, true, en).join('\n')).toMatchInlineSnapshot(`
    "Overlay network shop  inner.1 10.0.1.6 on manager1
                            │ manager1 wraps the packet
    Machines' network     ┌ Outer packet (VXLAN) ────────────────────┐
                          │ 192.168.99.100 → 192.168.99.102:4789/udp │
                          │ ┌ Inner packet ──────────┐               │
                          │ │ 10.0.1.6 → 10.0.1.3:80 │               │
                          │ └────────────────────────┘               │
                          └──────────────────────────────────────────┘
                            ▼ worker2 unwraps the packet
    Overlay network shop  api.1 10.0.1.3 on worker2
    ✓ inner.1 → 10.0.1.3:80 → api.1: HTTP 200"
  `);
  const names = { networks: [], owners: [], machines: [] };
  const steps = requests.flatMap((request) => request.steps);
  const map = focusedMap(networkMap(run.swarm), steps, { showsRequests: true, showsPacket: true, ...names });
  expect(map).toMatchObject({
    machines: [{ host: 'manager1' }, { host: 'worker2' }],
    overlays: [{ name: 'shop', services: [] }],
    containers: [{ name: 'inner.1' }, { name: 'api.1' }],
    balancers: [],
  });
});

test('lab explain names DNS, the virtual IP and the tunnel', async () => {
  const { output } = await type(`${inside('inner')} wget -qO- api; lab explain request route`);
  expect(output).toMatch(
    /DNS: api is 10\.0\.1\.2\n.*virtual IP 10\.0\.1\.2\n.*Outer packet.*:4789\/udp.*Inner packet/s,
  );
  expect(output).not.toContain('routing mesh');
});

test('long names stay within 80 columns', async () => {
  const { requests } = await type(`${inside('far')} wget -qO- ${long}`);
  const map = networkMap(run.swarm);
  for (const labels of [en, zh]) {
    const rows = [
      ...requestRows(requests, true, labels),
      ...map.overlays.flatMap((each) => overlayRows(map, each, labels)),
    ];
    expect(Math.max(...rows.map(widthOf))).toBe(80);
    expect(rows.join()).toMatch(/:4789\/udp │/);
  }
});

test('requests have the name of their site, and are counted by their path', async () => {
  const { output, requests } = await type(
    'lab close-port worker2 4789/udp; lab load --for 1s http://shop.example',
  );
  const countOf = (outcome: number | string) => requests.find((each) => each.outcome === outcome)?.count;
  expect(requests.map(({ target }) => target)).toEqual(['shop.example:80', 'shop.example:80']);
  expect(output).toMatch(new RegExp(`answered +${countOf(200)}\\nfailed +${countOf('timeout')}\\n`));
  expect(mainRequest(requests)?.outcome).toBe('timeout');

  // Too many are open at once to follow them all.
  const flood = await type('lab load --for 1s --rate 100 http://shop.example');
  expect(flood.requests.map(({ count }) => count)).toEqual([undefined, undefined]);
});
