// Generated projects with faults, on which skipping requests is compared with sending all of them.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { openSource, readSource } from '../../../src/tools/project/source.ts';
import { proxy } from '../../tools/sweep/hunt/system.ts';

export interface PollingCase {
  readonly seed: string;
  readonly files: Readonly<Record<string, string>>;
  /** What runs once the project is deployed. */
  readonly script: string;
}

export const machines = ['manager2', 'manager3', 'worker1', 'worker2'];

/** Each gives the commands that begin and end it. */
const faults: readonly ((one: string, other: string, service: string) => readonly [string, string])[] = [
  (one) => [`lab crash ${one}`, 'lab repair'],
  (one) => [`lab pause ${one}`, 'lab repair'],
  (one) => [`lab isolate ${one}`, 'lab repair'],
  (one) => [`lab reboot ${one}`, ':'],
  (one, other) => [`lab partition ${one} ${other}`, 'lab repair'],
  (one, other) => [`lab link ${one} ${other} --loss 30`, 'lab repair'],
  (one, other) => [`lab link ${one} ${other} --latency 200ms --jitter 200ms`, 'lab repair'],
  (one, other) => [`lab cut ${one} ${other}`, 'lab repair'],
  (one) => [`lab close-port ${one} 4789/udp`, 'lab repair'],
  (one) => [
    `docker node update --availability drain ${one}`,
    `docker node update --availability active ${one}`,
  ],
  (_one, _other, service) => [`docker service update -d --force ${service}`, ':'],
  (_one, _other, service) => [`docker service scale -d ${service}=0`, `docker service scale -d ${service}=1`],
];

/** Users write whole seconds, which fall on the moments of requests. Campaigns do not. */
const seconds = fc.oneof(
  fc.integer({ min: 1, max: 45 }),
  fc.integer({ min: 500, max: 45_000 }).map((time) => time / 1_000),
);

export const round = fc
  .record({
    fault: fc.constantFrom(...faults),
    targets: fc.shuffledSubarray(machines, { minLength: 2, maxLength: 2 }),
    service: fc.constantFrom('app_web', 'app_api', 'app_db'),
    before: seconds,
    length: seconds,
  })
  .map(({ fault, targets: [one = '', other = ''], service, before, length }) => {
    const [begin, end] = fault(one, other, service);
    return [`sleep ${before}`, begin, `sleep ${length}`, end];
  });

export const system = fc.record({
  front: fc.constantFrom('mesh', 'host mode', 'proxy to tasks', 'proxy to the virtual IP'),
  retries: fc.constantFrom(undefined, undefined, undefined, 'none', 'same', 'next'),
  webs: fc.integer({ min: 1, max: 3 }),
  apis: fc.integer({ min: 1, max: 3 }),
  endpointMode: fc.constantFrom('vip', 'dnsrr'),
  isDatabasePinned: fc.boolean(),
  hasHealthChecks: fc.boolean(),
  retriesConnections: fc.boolean(),
});
type System = typeof system extends fc.Arbitrary<infer T> ? T : never;

export function filesOf(system: System): PollingCase['files'] {
  const { front, webs, apis, endpointMode, isDatabasePinned } = system;
  const labels = [
    'traefik.enable=true',
    `traefik.swarm.lbswarm=${front === 'proxy to the virtual IP'}`,
    'traefik.http.routers.shop.rule=Host(`shop.example`)',
    'traefik.http.services.shop.loadbalancer.server.port=80',
    `traefik.http.services.shop.loadbalancer.healthcheck.path=${system.hasHealthChecks ? '/' : ''}`,
    'traefik.http.services.shop.loadbalancer.healthcheck.interval=4s',
    'traefik.http.middlewares.again.retry.attempts=2',
    'traefik.http.middlewares.login.forwardauth.address=http://api',
    `traefik.http.routers.shop.middlewares=${['', 'again', 'login'][apis - 1]}`,
  ];
  const port = { published: 80, target: 80, mode: front === 'host mode' ? 'host' : 'ingress' };
  const constraints = isDatabasePinned ? ['node.hostname == worker1'] : [];
  const services = {
    ...(front.startsWith('proxy')
      ? { proxy, web: { image: 'shop/web:1', deploy: { replicas: webs, labels } } }
      : { web: { image: 'shop/web:1', ports: [port], deploy: { replicas: webs } } }),
    api: { image: 'shop/api:1', deploy: { replicas: apis, endpoint_mode: endpointMode } },
    db: { image: 'redis:7', deploy: { placement: { constraints } } },
  };
  const image = {
    responds_after: '3s',
    healthcheck: system.hasHealthChecks,
    retries_connections: system.retriesConnections,
  };
  const settings = {
    stacks: { app: 'app.yml' },
    managers: 3,
    workers: 2,
    images: { 'shop/web': image, 'shop/api': { ...image } },
    needs: { web: ['api'], api: ['db'] },
  };
  return { 'app.yml': stringify({ services }), 'swarmlab.yml': stringify(settings) };
}

export const pollingCases: fc.Arbitrary<PollingCase> = fc
  .record({
    seed: fc.integer({ min: 1, max: 1_000 }),
    system,
    within: fc.constantFrom(3, 10, 30),
    share: fc.constantFrom(50, 80, 95),
    rounds: fc.array(round, { minLength: 1, maxLength: 3 }),
  })
  .map(({ seed, system, within, share, rounds }) => {
    const site = system.front.startsWith('proxy') ? 'http://shop.example' : 'app_web';
    const properties = [
      `${site} responds within ${within}s`,
      `${site} responds within 3m`,
      `${site}.success >= ${share}% over 1m`,
      `app_api:80 responds from app_web within ${within}s`,
    ];
    const backends = machines.map((name) => `${name}:80`).join(' ');
    const balancer =
      system.retries === undefined ? [] : [`lab balancer lb --retries ${system.retries} ${backends}`];
    const lines = [
      ...balancer,
      'sleep 20',
      ...properties.map((text) => `lab property '${text}'`),
      ...rounds.flat(),
    ];
    return { seed: String(seed), files: filesOf(system), script: lines.join('\n') };
  });

export function subjectOf({ files, script }: PollingCase, properties: readonly string[] = []) {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-polling-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries({ ...files, 'faults.sh': script }))
    writeFileSync(join(folder, name), text);
  const source = readSource(join(folder, 'faults.sh'), { project: folder });
  return { ...openSource(source.spec, source.files, false).subject(properties), keepsGoing: true };
}
