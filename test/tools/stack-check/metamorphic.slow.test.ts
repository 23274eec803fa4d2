// A change that makes a stack more available adds no finding, unless it is the one that asks for continuity. Names, order
// and an assumed second do not matter, and following a hint adds no error.
// Machines have room for every replica, because a replica that does not fit is rightly a new finding.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import type { Change } from '../../../src/lab/fixes/change.ts';
import { changeLines } from '../../../src/lab/fixes/yaml-fragment.ts';
import { readSettings } from '../../../src/tools/project/load/settings.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { occurrences } from '../../../src/tools/stack-check/finding.ts';
import { type TrialGroup, verdictOf } from '../../../src/tools/stack-check/result.ts';
import { caseCount, inBothTiers, isFullRun } from '../../support/tiers.ts';

const numRuns = caseCount(1, 5);
const quickGroups = new Set<TrialGroup>(['new image', 'bad image']);

const maybe = <T>(...values: T[]) => fc.constantFrom<T | undefined>(undefined, ...values);

const anyService = {
  replicas: fc.constantFrom<number>(1, 1, 2, 3),
  reach: fc.constantFrom('port', 'port', 'proxy', 'none'),
  constraint: maybe(undefined, 'node.role == manager', 'node.hostname == worker1', 'node.labels.disk == ssd'),
  hasHealthCheck: fc.constantFrom(false, false, true),
  order: maybe('start-first'),
  parallelism: maybe(undefined, 0, 2),
  failureAction: maybe(undefined, 'continue', 'rollback'),
  delay: maybe(undefined, '20s'),
  monitor: maybe('30s'),
};
const stateless = fc.record({
  ...anyService,
  image: fc.constantFrom(
    'example/api:1',
    'example/api:1',
    'example/stated:1',
    'nginx:1.27',
    'tomcat:10',
    'node:22',
  ),
  mount: maybe(undefined, undefined, './app.conf:/etc/app.conf:ro'),
});
const stateful = fc
  .tuple(
    fc.record(anyService),
    fc.constantFrom(
      ['postgres:16', '/var/lib/postgresql/data'],
      ['redis:7', '/data'],
      ['example/files:1', '/files'],
    ),
    maybe('local', 'nfs'),
  )
  .map(([service, [image, path], volume]) => ({
    ...service,
    replicas: 1,
    image,
    mount: volume && `${volume}:${path}`,
  }));

type Service = Omit<typeof stateless extends fc.Arbitrary<infer T> ? T : never, 'image' | 'mount'> & {
  readonly image: string;
  readonly mount: string | undefined;
  /** Stays the same when the service is renamed. */
  readonly id: number;
  readonly name: string;
};

/** The first service is stateless. */
const stacks = fc
  .tuple(stateless, fc.array(fc.oneof(stateless, stateful), { minLength: 1, maxLength: 2 }))
  .map(([first, others]) =>
    [first, ...others].map((service, id): Service => ({ ...service, id, name: `s${id}` })),
  );

function textOf(services: readonly Service[]): string {
  const nfs = { driver_opts: { type: 'nfs', o: 'addr=nas.test', device: ':/files' } };
  const bodyOf = ({
    id,
    image,
    mount,
    reach,
    replicas,
    constraint,
    hasHealthCheck,
    failureAction,
    ...update
  }: Service) => ({
    image,
    environment: ['POSTGRES_PASSWORD=x'],
    ports: reach === 'port' ? [`${8000 + id}:80`] : undefined,
    volumes: mount && [mount.replace(':', `${id}:`)],
    healthcheck: hasHealthCheck ? { test: '/ready', interval: '5s', start_period: '60s' } : undefined,
    deploy: {
      replicas,
      labels: reach === 'proxy' ? ['traefik.enable=true'] : undefined,
      placement: constraint && { constraints: [constraint] },
      update_config: {
        order: update.order,
        parallelism: update.parallelism,
        delay: update.delay,
        monitor: update.monitor,
        failure_action: failureAction,
      },
    },
  });
  return stringify(
    {
      services: Object.fromEntries(services.map((service) => [service.name, bodyOf(service)])),
      volumes: Object.fromEntries(
        services.flatMap(({ id }) => [
          [`local${id}`, {}],
          [`nfs${id}`, nfs],
        ]),
      ),
    },
    { aliasDuplicateObjects: false },
  );
}

/** The verdict, and the severity of each finding by its name and the ID of its service. */
async function judged(services: readonly Service[], hints: readonly Change[] = []) {
  const hinted = readSettings(changeLines(hints).join('\n'), 'swarmlab.yml');
  const text = textOf(services);
  const result = await checkStack(
    { stack: 'shop', text, env: new Map() },
    {
      ...hinted,
      managers: hinted.managers ?? 3,
      workers: hinted.workers ?? 1,
      images: new Map([
        ...hinted.images,
        ['example/stated', { respondsAfter: '8s', hasHealthCheck: false, releasesWork: false }],
      ]),
      ...(!isFullRun && { groups: quickGroups }),
    },
  );
  const idOf = (name: string) => services.find((service) => service.name === name)?.id;
  const findings = occurrences(result.findings).map(
    ({ name, service, severity }) => [`${name} ${idOf(service)}`, severity] as const,
  );
  const corrections = occurrences(result.findings).flatMap(({ guesses }) =>
    guesses.map(({ correction }) => correction),
  );
  return { text, verdict: verdictOf(result), findings: new Map(findings), corrections };
}

const aboutUpdates = /^(?:update-loses|bad-image-spreads) /;

const improvements: Readonly<Record<string, (service: Service) => Service>> = {
  'a stateless replica': (service) =>
    service.id === 0 ? { ...service, replicas: service.replicas + 1 } : service,
  'a health check': (service) => ({ ...service, hasHealthCheck: true }),
  'a rollback': (service) => ({ ...service, failureAction: 'rollback' }),
};

test(
  'more availability and our hints make nothing worse, and names, order and a tenth of a second change nothing',
  inBothTiers,
  async () => {
    let findings = 0;
    const property = fc.asyncProperty(stacks, async (services) => {
      const before = await judged(services);
      findings += before.findings.size;
      for (const [what, improve] of Object.entries(improvements)) {
        const after = await judged(services.map(improve));
        // A second replica asks for continuity, so what was a note about its updates can become a finding.
        const isAsked =
          what === 'a stateless replica' && services[0]?.replicas === 1 && services[0].order === undefined;
        const worse = [...after.findings].filter(
          ([key, severity]) =>
            ![severity, 'error'].includes(before.findings.get(key) ?? '') &&
            !(isAsked && aboutUpdates.test(key) && key.endsWith(' 0')),
        );
        expect.soft(worse, `with ${what}:\n${before.text}`).toEqual([]);
      }
      const single = services.filter(
        ({ replicas, order, image }) => replicas === 1 && order === undefined && !image.includes('stated'),
      );
      const aboutSingle = [...before.findings.keys()].filter(
        (key) => aboutUpdates.test(key) && single.some(({ id }) => key.endsWith(` ${id}`)),
      );
      expect.soft(aboutSingle, `downtime that the file asks for:\n${before.text}`).toEqual([]);
      const quicker = await judged(services, [
        { at: ['images', 'example/api', 'responds_after'], value: '4900ms' },
      ]);
      expect
        .soft([...quicker.findings.keys()].sort(), `with 4.9 s:\n${before.text}`)
        .toEqual([...before.findings.keys()].sort());
      const hinted = await judged(services, before.corrections);
      const newErrors = [...hinted.findings].filter(
        ([key, severity]) => severity === 'error' && before.findings.get(key) !== 'error',
      );
      expect.soft(newErrors, `with its hints:\n${before.text}`).toEqual([]);
      // Docker creates the services in the order of their names, so that is reversed too.
      const renamed = await judged(
        services.map((service) => ({ ...service, name: `app-${9 - service.id}` })).reverse(),
      );
      expect
        .soft([renamed.verdict, renamed.findings], `renamed:\n${before.text}`)
        .toEqual([before.verdict, before.findings]);
    });
    // Each run takes seconds, which is too slow for shrinking.
    await fc.assert(property, { numRuns, endOnFailure: true });
    expect(findings).toBeGreaterThanOrEqual(Math.floor(numRuns / 2));
  },
);
