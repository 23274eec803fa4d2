// One small stack for each kind of verdict. Three machines keep the number of trials low.

import { describe, expect, test } from 'vitest';
import { noColour } from '../../../src/lab/base/screen.ts';
import { type CheckSettings, checkStack } from '../../../src/tools/stack-check/check.ts';
import { headline } from '../../../src/tools/stack-check/report/content.ts';
import { type StackResult, type TrialGroup, verdictOf } from '../../../src/tools/stack-check/result.ts';
import { showFinding } from '../../../src/tools/stack-check/show.ts';
import { inFullRun } from '../../support/tiers.ts';
import { found } from './checks.ts';

/** Images whose releases the tests do not doubt. */
const tested = new Map(
  ['site', 'thumbnails', 'dns', 'photos', 'orders'].map((name) => [
    `example/${name}`,
    { releasesWork: true },
  ]),
);
const check = (services: string, rest = '', settings: CheckSettings = {}) =>
  checkStack(
    { stack: 'shop', text: `services:\n${services.replace(/^\n/, '')}\n${rest}`, env: new Map() },
    { managers: 3, workers: 0, images: tested, ...settings },
  );
const only = (...groups: TrialGroup[]) => ({ groups: new Set(groups) });
const cell = ({ cells }: StackResult, service: string, group: TrialGroup) =>
  cells.find((each) => each.service === service && each.group === group);
const conditions = ({ assumptions }: StackResult) =>
  assumptions.filter(({ isCondition }) => isCondition).map(({ text }) => text);
const on = (machine: string) => `deploy: { placement: { constraints: [node.hostname == ${machine}] } }`;
const rows =
  "image: postgres:16, environment: [POSTGRES_PASSWORD=x], volumes: ['rows:/var/lib/postgresql/data']";
const local = 'volumes: { rows: {} }';
const nfs = "volumes: { rows: { driver_opts: { type: nfs, o: addr=10.0.0.5, device: ':/rows' } } }";

describe('every service is observed', () => {
  test('behind a proxy, as a dependency, and by its replicas', async () => {
    const allAtOnce = 'replicas: 2, update_config: { parallelism: 0 }';
    const result = await check(
      `
  shop: { image: example/shop, environment: { API_URL: 'http://api/' }, deploy: { ${allAtOnce}, labels: [traefik.enable=true] } }
  api: { image: example/api, deploy: { ${allAtOnce} } }
  worker: { image: example/worker, deploy: { ${allAtOnce} } }`,
      '',
      only('new image', 'bad image', 'machine drained'),
    );
    expect(result.services.map(({ probe }) => probe?.kind)).toEqual(['proxy', 'dependency', undefined]);
    expect(found(result)).toEqual(['update-loses shop', 'update-loses api', 'bad-image-spreads worker']);
    expect(cell(result, 'api', 'machine drained')?.requests?.sent).toBeGreaterThan(0);
  });

  test('a service that waits for a silent manager gets a note, and the verdict of the trial without that race', async () => {
    const trial = 'leader lost during an update';
    const agents = [1, 2, 3].map((n) => `  agent${n}: { image: example/agent, deploy: { mode: global } }`);
    const result = await check(agents.join('\n'), '', { groups: new Set([trial]) });
    const [service = ''] = result.facts.find(({ name }) => name === 'silent-manager')?.services ?? [];
    expect(cell(result, service, trial)?.verdict).toBe('held');
    expect(found(result)).toEqual([]);
    // An updater that waits for the lost leader's task leaves no service untested.
    expect([1, 2, 3].map((n) => cell(result, `agent${n}`, trial)?.verdict)).not.toContain('not tested');
  });

  test('a crash loop is not a recovery', async () => {
    const result = await check(
      '  mailer: { image: example/mailer, deploy: { replicas: 2 } }',
      '',
      only('bad image'),
    );
    expect(cell(result, 'mailer', 'bad image')).toMatchObject({
      verdict: 'violated',
      staysSilent: true,
    });
    expect(cell(result, 'mailer', 'bad image')?.backAfter).toBeUndefined();
    expect(found(result)).toEqual(['bad-image-spreads mailer']);
  });

  test('a slow update is not a stuck one', async () => {
    const result = await check(
      '  web: { image: nginx, deploy: { replicas: 2, update_config: { delay: 1h } } }',
      '',
      only('new image'),
    );
    expect(found(result)).toEqual([]);
    expect(cell(result, 'web', 'new image')).toMatchObject({ verdict: 'not tested', update: 'never ended' });
    expect(headline(result)[0]).toMatch(/^shop: incomplete, because \d checks? could not be run/);
    expect(verdictOf(result)).toBe('not tested');
  });

  test('a task on a machine without its directory is a finding, and the replay shows the rejection', async () => {
    const result = await check(`
  shop:
    image: nginx
    volumes: ['/srv/my files:/media']
    deploy: { update_config: { order: start-first, failure_action: rollback } }`);
    expect(cell(result, 'shop', 'new image')).toMatchObject({ verdict: 'violated' });
    expect(result.findings).toMatchObject([
      { name: 'machine-tied', line: 4, why: expect.stringMatching(/^\/srv\/my files is a directory/) },
    ]);
    const story: string[] = [];
    await showFinding(result, 1, noColour, (line) => story.push(line));
    expect(story.join('\n')).toMatch(/bind source path does not exist: \/srv\/my files.*roll/s);
  });

  test('a power cut moves a task to a machine without its directory', async () => {
    const result = await check(
      `
  shop:
    image: nginx
    volumes: ['/srv/site:/site:ro']
    deploy: { placement: { constraints: [node.role==worker] } }`,
      '',
      { managers: 1, workers: 3, groups: new Set(['power cut']) },
    );
    expect(found(result)).toEqual(['machine-tied shop']);
  });

  test('a stack in which nothing keeps running does not pass', async () => {
    const result = await check(`
  idle: { image: nginx, deploy: { replicas: 0 } }
  migrate: { image: example/api, deploy: { mode: replicated-job } }`);
    expect([found(result), verdictOf(result)]).toEqual([[], 'not tested']);
  });

  test('commands that need the files of the real image are not run', async () => {
    const result = await check(`
  app: { image: alpine, command: [sh, -c, 'cat /app/settings || exit 1'], healthcheck: { test: test -f /ready, interval: 5s } }`);
    expect(found(result)).toEqual([]);
  });
});

describe('data', () => {
  test('is not judged by the name of its volume', async () => {
    const result = await check(
      "  db: { image: postgres:16, volumes: ['catalog:/var/lib/postgresql/data'] }",
      'volumes: { catalog: {} }',
    );
    expect(found(result)).toEqual(['data-left-behind db']);
  });

  test('is lost by a cluster without volumes only when all members stop', async () => {
    const result = await check(
      '  rows: { image: percona/percona-xtradb-cluster:8.0, deploy: { replicas: 3 } }',
    );
    expect(result.findings[0]).toMatchObject({ name: 'data-not-in-volume', also: [] });
    expect(cell(result, 'rows', 'power cut')?.verdict).toBe('violated');
  });

  test('of other builds of a database, and of a persistent cache, needs a volume at the right path', async () => {
    const result = await check(
      `
  bitnami: { image: bitnami/postgresql:16, volumes: ['rows:/var/lib/postgresql/data'], ${on('manager1')} }
  timescale: { image: 'timescale/timescaledb:latest-pg16', environment: [POSTGRES_PASSWORD=x], volumes: ['other:/backups'], ${on('manager1')} }
  redis: { image: redis, command: redis-server --appendonly yes }`,
      'volumes: { rows: {}, other: {} }',
      only('new image'),
    );
    expect(found(result)).toEqual(
      ['bitnami', 'timescale', 'redis'].map((name) => `data-not-in-volume ${name}`),
    );
  });

  test('is lost if the volume of the image hides the mount', async () => {
    const result = await check(
      `  db: { image: postgres:16, volumes: ['rows:/var/lib/postgresql'], ${on('manager1')} }`,
      local,
    );
    expect(result.findings).toMatchObject([
      { name: 'data-not-in-volume', why: expect.stringContaining('hides rows') },
    ]);
  });

  test('in one local volume on two machines is split', async () => {
    const result = await check(
      `
  site: { image: example/site, volumes: ['rows:/uploads'], ${on('manager1')} }
  thumbnails: { image: example/thumbnails, volumes: ['rows:/in:ro'], ${on('manager2')} }`,
      local,
      only(),
    );
    expect(found(result)).toEqual(['volume-split site', 'volume-split thumbnails']);
  });

  test('on a file server has two writers with start-first', async () => {
    const result = await check(
      `  db: { ${rows}, deploy: { update_config: { order: start-first } } }`,
      nfs,
      only('new image'),
    );
    expect(result.findings).toMatchObject([
      { name: 'two-writers', cause: ['deploy', 'update_config', 'order'] },
    ]);
  });

  test('of a pinned database is safe, and a dependency needs a common network', async () => {
    const result = await check(
      `
  api: { image: example/orders, environment: { DATABASE_URL: 'postgres://api@db/api' }, networks: [front] }
  db: { ${rows}, ${on('manager1')} }`,
      `${local}\nnetworks: { front: {} }`,
      only('machine lost'),
    );
    expect(found(result)).toEqual(['no-shared-network api']);
    expect(cell(result, 'db', 'machine lost')).toMatchObject({ verdict: 'held', waitsForMachine: true });
  });
});

describe('assumptions', () => {
  const labelled = `  db: { ${rows}, deploy: { placement: { constraints: [node.labels.disk == ssd] } } }`;

  test('a pin by label holds only if one machine has the label', async () => {
    const assumed = await check(labelled, local, only('machine drained'));
    expect([found(assumed), conditions(assumed)]).toEqual([
      [],
      [expect.stringMatching(/exactly one machine .* disk=ssd/)],
    ]);
    const stated = await check(labelled, local, {
      ...only('machine drained'),
      labels: new Map([['disk=ssd', 2]]),
    });
    expect([found(stated), conditions(stated)]).toEqual([['data-left-behind db'], []]);
  });

  test('two pinning labels go on different machines', async () => {
    const server = (name: string) =>
      `  ${name}: { image: example/dns, ports: [{ target: 53, published: 53, mode: host }], volumes: ['${name}:/zones'], deploy: { placement: { constraints: [node.labels.${name} == true] } } }`;
    expect(
      found(
        await check(
          `${server('one')}\n${server('two')}`,
          'volumes: { one: {}, two: {} }',
          only('machine drained'),
        ),
      ),
    ).toEqual([]);
  });

  test('a path that looks shared is a condition, until the user says otherwise', async () => {
    const photos = "  photos: { image: example/photos, volumes: ['/mnt/nfs/photos:/library'] }";
    const assumed = await check(photos, '', only('machine drained'));
    expect([found(assumed), conditions(assumed)]).toEqual([[], [expect.stringContaining('/mnt/nfs/photos')]]);
    expect(
      found(await check(photos, '', { ...only('machine drained'), storage: new Map([['/mnt', 'local']]) })),
    ).toEqual(['machine-tied photos']);
  });

  test("a finding names the image's own health check as an assumption", inFullRun, async () => {
    const api = "  api: { image: example/api, ports: ['80:80'], deploy: { replicas: 3 } }";
    const { findings } = await check(api);
    expect(findings).toMatchObject([
      { name: 'update-loses', assumes: expect.stringContaining('HEALTHCHECK') },
    ]);
    expect(
      found(await check(api, '', { images: new Map([['example/api', { hasHealthCheck: true }]]) })),
    ).toEqual([]);
  });
});

test('a full network is named, although docker reports no error', inFullRun, async () => {
  const result = await check(
    '  worker: { image: example/worker, deploy: { replicas: 30 } }',
    'networks: { default: { ipam: { config: [{ subnet: 10.20.0.0/28 }] } } }',
  );
  expect(result.findings).toMatchObject([{ name: 'network-full', why: expect.stringMatching(/address/) }]);
});

test('a full ingress network is not blamed on the services that came up', async () => {
  const result = await check(
    `
  first: { image: example/web, ports: ['80:80'], deploy: { replicas: 2 } }
  second: { image: example/web, ports: ['81:80'], deploy: { replicas: 260 } }`,
    'networks: { default: { ipam: { config: [{ subnet: 10.20.0.0/16 }] } } }',
    { groups: new Set() },
  );
  expect(result.findings).toMatchObject([{ name: 'network-full', service: 'second', cause: ['ports'] }]);
  expect(cell(result, 'first', 'deploy')?.findings).toEqual([]);
});

test('an update whose rollback pauses counts as paused, in its cell and in its finding', async () => {
  const monitored =
    'update_config: { failure_action: rollback, monitor: 3m }, rollback_config: { monitor: 3m }';
  const result = await check(
    `  web: { image: alpine:3, command: [sh, -c, 'sleep 100; exit 1'], deploy: { replicas: 2, ${monitored} } }`,
    '',
    only('new image'),
  );
  expect(cell(result, 'web', 'new image')?.update).toBe('paused');
  expect(result.findings.map(({ breaks }) => breaks)).toEqual([
    'the update of web pauses although the image works',
  ]);
});
