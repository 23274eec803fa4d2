// Generates stack files in which each service has several flaws that can be fixed, so that fixes can rely on each other.

import fc from 'fast-check';
import { stringify } from 'yaml';

const maybe = <T>(...values: T[]) => fc.constantFrom<T | undefined>(undefined, ...values);

const restart = maybe({ condition: 'on-failure' }, { condition: 'on-failure' }, { max_attempts: 1 });

const stateless = fc.record({
  kind: fc.constantFrom(
    { port: 80, keys: { image: 'nginx:1.27' } },
    { port: 8080, keys: { image: 'example/api:2-alpine' } },
  ),
  publish: fc.constantFrom('ingress', 'ingress', 'host'),
  mount: fc.constant(undefined),
  healthcheck: maybe(undefined, { test: '/ready', interval: '1s', retries: 2 }),
  deploy: fc.record({
    replicas: fc.constantFrom(2, 2, 3),
    restart_policy: restart,
    update_config: fc.record({
      parallelism: maybe(0),
      order: maybe('start-first'),
      failure_action: maybe('continue', 'rollback'),
    }),
  }),
});

const traefik = {
  image: 'traefik:v3.6',
  command: ['--entrypoints.web.address=:80', '--certificatesresolvers.le.acme.storage=/certs/acme.json'],
};

const onManagers = { constraints: ['node.role == manager'] };

const stateful = fc.record({
  kind: fc.constantFrom(
    { port: 80, data: '/certs', keys: traefik },
    { port: 80, data: '/certs', keys: traefik },
    { port: 6379, data: '/data', keys: { image: 'redis:7' } },
    {
      port: 5432,
      data: '/var/lib/postgresql/data',
      keys: { image: 'postgres:16', environment: ['POSTGRES_PASSWORD=x'] },
    },
  ),
  publish: maybe('ingress'),
  mount: maybe('', '', '', '/srv/'),
  healthcheck: fc.constant(undefined),
  deploy: fc.record({
    placement: maybe(onManagers, onManagers),
    restart_policy: restart,
    update_config: maybe({ order: 'start-first' }, { order: 'start-first' }),
  }),
});

const stacks = fc.record({
  services: fc.array(fc.oneof(stateless, stateful), { minLength: 1, maxLength: 2 }),
  // Without a size, the check also tries a single machine.
  size: fc.constantFrom(
    {},
    {},
    { managers: 3, workers: 0 },
    { managers: 1, workers: 2 },
    { managers: 2, workers: 1 },
  ),
});

export function flawedStack(seed: number) {
  const [stack] = fc.sample(fc.noBias(stacks), { seed, numRuns: 1 });
  if (stack === undefined) throw new Error('no stack was generated');
  const services = stack.services.map(({ kind, publish, mount, healthcheck, deploy }, i) => [
    `s${i}`,
    {
      ...kind.keys,
      ports: publish && [{ target: kind.port, published: 8000 + i, mode: publish }],
      ...('data' in kind && mount !== undefined && { volumes: [`${mount}s${i}:${kind.data}`] }),
      healthcheck,
      deploy,
    },
  ]);
  const volumes = stack.services.flatMap(({ mount }, i) => (mount === '' ? [[`s${i}`, {}]] : []));
  const file = { services: Object.fromEntries(services), volumes: Object.fromEntries(volumes) };
  return { text: stringify(file, { aliasDuplicateObjects: false }), size: stack.size };
}
