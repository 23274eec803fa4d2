// Requests through proxies and to needed services. The statuses are those of the products' sources, and for Traefik
// also of test/conformance/real-swarm/proxy.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { parseCondition } from '../../../src/lab/properties/conditions/parse.ts';
import { swarmProgram } from '../../../src/simulation/cluster/program.ts';
import { parseRule } from '../../../src/simulation/model/proxy/traefik-rule.ts';
import type { ProductName } from '../../../src/simulation/model/proxy/types.ts';
import { World } from '../../../src/simulation/sim/world.ts';
import { explainIn, play } from '../../lab/explain/harness.ts';
import { styleViolations } from '../../lab/explain/style-rules.ts';
import { runScript } from '../../support/run-script.ts';
import { folderWith } from '../../tools/project/folders.ts';

const url = 'http://shop.test';
const cluster = { managers: 2, workers: 1 };
const traefik = {
  'traefik.http.routers.shop.rule': 'Host(`shop.test`)',
  'traefik.http.services.shop.loadbalancer.server.port': '80',
};
const caddy = { caddy: url, 'caddy.reverse_proxy': '{{upstreams 80}}' };
const on = (machine: string) => ({
  image: 'app:1',
  networks: ['n'],
  constraints: [`node.hostname==${machine}`],
});

/** Ends just after the first poll. */
function site(lab: Lab, proxy: ProductName, labels: Record<string, string>, machine = 'manager1'): void {
  lab.docker('network create -d overlay n');
  lab.program('edge', { proxy });
  lab.service.create('shop', { ...on('worker1'), labels });
  lab.untilConverged();
  lab.docker(
    `service create -d --name edge --network n -p 80:80 --constraint node.hostname==${machine} edge --providers.${proxy === 'traefik-2' ? 'docker.swarmMode' : 'swarm'}`,
  );
  lab.untilConverged();
  lab.wait('1s');
}

const ask = (lab: Lab, to = url) =>
  lab.request(to, { timeout: '40s' }).error.replace(/.*error: /, '') || 'ok';

test.each([
  ['Host(`A.test`) && (PathPrefix(`/x`) || Path(`/y`))', 'a.test/x* a.test/y'],
  ['Host(`a`) || Host(`b`) && PathPrefix(`/x`)', 'a/* b/x*'],
  ['Host(`a`, "b")', 'a/* b/*'],
  ['Host(`a`) && !Path(`/x`)', undefined],
  ['Host(`a`) && Method(`GET`)', undefined],
  ['(Host(`a`)', undefined],
])('the rule %s', (rule, expected) => {
  expect(
    parseRule(rule)
      ?.map(({ host, path, isPrefix }) => host + path + (isPrefix ? '*' : ''))
      .join(' '),
  ).toBe(expected);
});

test.each([
  ['traefik-3', {}, true],
  ['traefik-3', { 'traefik.swarm.lbswarm': 'true' }, false],
  ['traefik-3.0', { 'traefik.swarm.lbswarm': 'true' }, true],
  ['traefik-2', { 'traefik.docker.lbswarm': 'true' }, false],
] as const)('a start-first update behind %s with %o loses requests: %s', (proxy, labels, loses) => {
  play(cluster, (lab) => {
    site(lab, proxy, { ...traefik, ...labels });
    const traffic = lab.traffic({ to: url, perSecond: 1 });
    lab.docker('service update -d --force --update-order start-first shop');
    lab.wait('20s');
    expect(traffic.stop().failed > 5).toBe(loses);
    expect(ask(lab)).toBe('ok');
  });
});

test.each([
  ['traefik-3', traefik, '404', 'ok'],
  ['caddy-docker-proxy', caddy, '503', 'curl: (52) Empty reply from server'],
] as const)('%s without a task, and without a leader', (proxy, labels, withoutTask, withoutLeader) => {
  play(cluster, (lab) => {
    site(lab, proxy, labels);
    const after = (line: string): string => {
      lab.docker(line);
      lab.wait('35s');
      return ask(lab);
    };
    expect([after('service scale -d shop=0'), after('service scale -d shop=1')]).toEqual([withoutTask, 'ok']);
    lab.crash('manager2');
    lab.wait('1m');
    expect(ask(lab)).toBe(withoutLeader);
  });
});

test.each([
  ['Host(`shop.test`) && PathPrefix(`/api`)', {}, ['ok', '404']],
  // Another release, two maintenance pages, and a site with a fallback page.
  ['Host(`shop.test`)', { image: 'app:2' }, ['ok', 'ok']],
  ['PathPrefix(`/`)', { image: 'page' }, ['ok', 'ok']],
  ['Host(`shop.test`)', { image: 'page', replicas: 0 }, ['ok', 'ok']],
  ['Host(`shop.test`)', { image: 'site' }, ['404', '404']],
])('another service answers in the place of one without tasks and with %s, %j: %j', (rule, keys, answers) => {
  play(cluster, (lab) => {
    const labels = {
      'traefik.http.routers.api.rule': rule,
      'traefik.http.routers.api.priority': '100',
      'traefik.http.services.api.loadbalancer.server.port': '80',
    };
    site(lab, 'traefik-3', traefik);
    lab.service.create('api', { ...on('nowhere'), labels, ...keys });
    lab.wait('16s');
    expect([ask(lab), ask(lab, `${url}/api`)]).toEqual(answers);
  });
});

test.each([
  [{}, ['502', 'ok']],
  [
    { 'traefik.http.routers.shop.middlewares': 'm', 'traefik.http.middlewares.m.retry.attempts': '2' },
    ['ok', 'ok'],
  ],
])('a backend that refuses connections, with %o', (labels, answers) => {
  play(cluster, (lab) => {
    site(lab, 'traefik-3', { ...traefik, ...labels });
    lab.program('shop', { listensAfter: '1h' });
    lab.docker('service scale -d shop=2');
    lab.wait('20s');
    expect([ask(lab), ask(lab)].sort()).toEqual(answers);
  });
});

test('Caddy notices a changed service at once, and waits for a slow backend', () => {
  play(cluster, (lab) => {
    lab.image('app:1', { serves: { in: '8s' } });
    site(lab, 'caddy-docker-proxy', caddy);
    lab.docker('service update -d --label-add caddy=http://new.test shop');
    lab.wait('1s');
    expect(ask(lab, 'http://new.test')).toBe('ok');
  });
});

test.each([
  ['a', ['ok', '500', '500', '500']],
  ['majority of a b c', ['ok', 'ok', '500', '500']],
  ['any of a b c', ['ok', 'ok', 'ok', '500']],
  ['optional a', ['ok', 'ok', 'ok', 'ok']],
])('the need "%s" as its services go', (need, expected) => {
  play(cluster, (lab) => {
    lab.program('shop', { needs: [need], startsAlone: true });
    site(lab, 'traefik-3', traefik);
    for (const name of 'abc') lab.service.create(name, on(name === 'a' ? 'manager2' : 'worker1'));
    lab.wait('10s');
    const answers = [ask(lab)];
    // The first is silent, and the others are gone.
    lab.partition(['manager2'], ['worker1']);
    answers.push(ask(lab));
    for (const name of 'bc') {
      lab.docker(`service rm ${name}`);
      lab.wait('5s');
      answers.push(ask(lab));
    }
    expect(answers).toEqual(expected);
  });
});

test.each<[string, (lab: Lab) => void]>([
  ['edge cannot read the services from a manager', (lab) => site(lab, 'traefik-3', traefik, 'worker1')],
  [
    'shop gets no good answer from db',
    (lab) => {
      lab.program('shop', { needs: ['db'], startsAlone: true });
      site(lab, 'traefik-3', traefik);
      lab.service.create('db', on('nowhere'));
    },
  ],
  [
    'edge still has the address of a lost task of shop',
    (lab) => {
      site(lab, 'traefik-3', traefik);
      lab.docker('service update -d --force shop');
    },
  ],
])('an explanation names the hop: %s', (hop, script) => {
  const { world } = play(cluster, (lab) => {
    script(lab);
    lab.wait('9s');
    lab.request(url);
  });
  const record = RunRecord.of(world);
  const explanation = explainIn(record, 'request');
  expect(explanation.line).toContain(hop);
  expect(styleViolations(record, explanation)).toEqual([]);
  const loaded = World.load(swarmProgram, world.save());
  for (const each of [world, loaded]) for (let i = 0; i < 1_000; i++) each.step();
  expect(loaded.digest).toBe(world.digest);
});

async function printed(script: string): Promise<string> {
  let text = '';
  const print = (more: string): void => {
    text += more;
  };
  const { passed, failure } = await runScript(`${folderWith({ 's.sh': script })}/s.sh`, {
    seed: '1',
    out: print,
    err: print,
  });
  return `${text}${passed ? 'passed' : failure}`;
}

const routed = `docker network create -d overlay n
lab program edge --route https://shop.test=shop
docker service create -q --name shop --network n nginx
docker service create -q --name edge --network n -p 443:443 nginx`;

test('curl, lab load and conditions take the same route', async () => {
  const text = await printed(`${routed}
curl -sk https://shop.test/a; curl -sk -H 'Host: shop.test' https://worker1
lab load https://shop.test --for 1s
lab expect shop responds; lab expect 'https://shop.test.success = 100%'
lab property https://shop.test responds
docker service scale shop=0; sleep 30`);
  expect(text).toMatch(
    /shop\.1 on \w+\nshop\.1 on .*by shop\.1: 1\d.*502 \(edge gets no good answer from shop\)/s,
  );
});

test('an unknown address does not pass', async () => {
  expect(await printed(`${routed}\nlab property never https://shpo.test responds`)).toContain(
    'the addresses are https://shop.test',
  );
  expect(() => parseCondition(['https://a:99999 responds'])).toThrow('an address must be like');
  expect(() => parseCondition(['https://a responds from b'])).toThrow('remove "from"');
});

test.each([
  ['lab isolate worker1', /passed$/],
  ['lab partition worker1,worker2 worker3', /is violated/],
])('a client that is itself cut off is no outage: %s', async (fault, verdict) => {
  const text = await printed(`lab cluster --managers 1 --workers 3
docker network create -d overlay n
docker service create -q --name back --network n --constraint node.hostname==worker3 nginx
docker service create -q --name front --network n --mode global nginx
lab property back responds from front within 30s
sleep 2; ${fault}; sleep 90`);
  expect(text).toMatch(verdict);
});

test.each([
  ['worker1', /passed$/],
  ['manager1 worker1', /is violated/],
])('a fault before the first answer is judged by the requests: %s', async (machines, verdict) => {
  const text = await printed(`lab cluster --managers 1 --workers 1
lab property 'web.success >= 50% over 1m via lb'
docker service create -q --name web --mode global -p 80:80 nginx
lab balancer lb manager1:80 worker1:80
lab crash ${machines}; sleep 70`);
  expect(text).toMatch(verdict);
});

// The recording addresses/portal.txt has such a check, and its requests to the other replicas succeed after 5 s.
test.each([
  ['with a path', { path: '/', interval: '3s', timeout: '2s' }, 0, /503/],
  ['without a path', { interval: '3s' }, 2, /502|504/],
])("Traefik's own health check %s, and a lost task", (_, check, failed, withoutTasks) => {
  play({ managers: 1, workers: 2 }, (lab) => {
    const labels = Object.entries(check).map(([key, value]) => [
      `traefik.http.services.shop.loadbalancer.healthcheck.${key}`,
      value,
    ]);
    site(lab, 'traefik-3', { ...traefik, ...Object.fromEntries(labels) });
    lab.docker(
      'service update -d --constraint-rm node.hostname==worker1 --constraint-add node.role==worker --replicas 2 shop',
    );
    lab.docker('swarm update --dispatcher-heartbeat 5m');
    lab.wait('20s');
    lab.isolate('worker2');
    lab.wait('5s');
    const answers = [1, 2, 3, 4].map(() => lab.request(url, { timeout: '1s' }).error);
    expect(answers.filter(Boolean)).toHaveLength(failed);
    lab.isolate('worker1');
    lab.wait('5s');
    expect(ask(lab)).toMatch(withoutTasks);
    lab.heal();
    lab.wait('40s');
    expect(ask(lab)).toBe('ok');
  });
});
