// Errors and warnings, the one standard for outages, and the general rules for servers with several replicas.

import { describe, expect, test } from 'vitest';
import { changeLines } from '../../../src/lab/fixes/yaml-fragment.ts';
import { profileOf } from '../../../src/simulation/model/images/image-profile.ts';
import { readDockerfile } from '../../../src/tools/project/load/dockerfile.ts';
import { readSettings } from '../../../src/tools/project/load/settings.ts';
import { inEnglish } from '../../../src/tools/stack-check/catalogue/message.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { adviceFor } from '../../../src/tools/stack-check/remedies/remedies.ts';
import { headline } from '../../../src/tools/stack-check/report/content.ts';
import { type TrialGroup, verdictOf } from '../../../src/tools/stack-check/result.ts';
import { check, checkAndFix, fileOf, found, graded, postgres } from './checks.ts';

const updates: readonly TrialGroup[] = ['new image', 'bad image'];
const startFirst = 'update_config: { order: start-first, failure_action: rollback }';
const ready = 'healthcheck: { test: /ready, interval: 5s, start_period: 60s }';

describe('a warning', () => {
  const text = `services:\n  portal: { image: example/portal:6, ports: ['80:80'], deploy: { replicas: 2, ${startFirst} } }`;

  test('goes away with each of its corrections, and is an error once its guesses are confirmed', async () => {
    const { findings } = await check(text, ['new image']);
    const pasted = findings.flatMap(({ guesses }) =>
      guesses.map(({ correction }) => changeLines([correction]).join('\n')),
    );
    expect(pasted).toEqual([
      'images:\n  example/portal:\n    healthcheck: true',
      'images:\n  example/portal:\n    responds_after: 1s',
    ]);
    for (const settings of pasted)
      expect(found(await check(text, ['new image'], readSettings(settings, 'x')))).toEqual([]);
    const confirmed = readSettings(
      'images: { example/portal: { healthcheck: false, responds_after: 5s } }',
      'x',
    );
    expect(graded(await check(text, ['new image'], { ...confirmed, failOn: 'error' }))).toEqual([
      'error update-loses portal',
    ]);
  });

  test('passes with failOn: error, and an error does not', async () => {
    const result = await check(text, ['new image'], { failOn: 'error' });
    expect([verdictOf(result), headline(result)[0]]).toEqual(['held', 'shop: passed, with 1 warning.']);
    expect(verdictOf({ ...result, failOn: 'warning' })).toBe('violated');
    expect(
      verdictOf(await check(`services: { db: { ${postgres} } }`, ['new image'], { failOn: 'error' })),
    ).toBe('violated');
  });

  test('is all that a lack of room shows, until the machines are known', async () => {
    const door = `services:\n  door: { image: nginx, ports: [{ target: 80, published: 80, mode: host }], deploy: { placement: { constraints: [node.labels.edge == yes] }, ${startFirst} } }`;
    expect(graded(await check(door, ['new image']))).toEqual(['warning update-stuck door']);
    expect(graded(await check(door, ['new image'], { labels: new Map([['edge=yes', 1]]) }))).toEqual([
      'error update-stuck door',
    ]);
  });

  test('is all that is certain where a settings file can move the data', async () => {
    const settings = 'configs: [{ source: own, target: /etc/own.conf }]';
    const result = await check(
      `
configs: { own: { file: ./own.conf } }
volumes: { points: {} }
services:
  plain: { image: mariadb:11, env_file: db.env }
  tuned: { image: mariadb:11, env_file: db.env, ${settings} }
  series: { image: influxdb:2.7, volumes: ['points:/var/lib/influxdb'] }
  metrics: { image: prom/prometheus, command: [--config.file=/etc/own.yml] }
  queries: { image: grafana/loki:3.1.0, command: [-target=read] }
  writes: { image: grafana/loki:3.1.0, command: ['-target=read,write'] }`,
      ['new image'],
    );
    expect(
      result.findings.map(
        ({ severity, service, why, assumes }) => `${severity} ${service} ${/\/\S+\b/.exec(why)} ${assumes}`,
      ),
    ).toEqual([
      'error plain /var/lib/mysql undefined',
      'error series /var/lib/influxdb2 undefined',
      'warning tuned /var/lib/mysql the settings file /etc/own.conf, which is not read, leaves the data in /var/lib/mysql',
      'warning metrics /prometheus its data must be kept, and is not stored elsewhere',
      'warning writes /loki its data must be kept, and is not stored elsewhere',
    ]);
  });
});

describe('what the repository says', () => {
  test('times without a test imply a health check, unless the image is known to have none', async () => {
    const service = (name: string, image: string, port: number) =>
      `\n  ${name}: { image: ${image}, ports: ['${port}:8080'], healthcheck: { interval: 5s, start_period: 60s }, deploy: { ${startFirst} } }`;
    const result = await check(
      `services:${service('api', 'example/api', 80)}${service('java', 'tomcat', 81)}`,
      updates,
    );
    expect(found(result)).toEqual(['update-loses java']);
    expect(result.assumptions).toMatchObject([
      { text: 'example/api has a HEALTHCHECK of its own', isCondition: true },
    ]);
  });

  test.each([
    ['FROM nginx\nhealthcheck --interval=5s \\\n  CMD true', '', true],
    ['FROM nginx\n# HEALTHCHECK CMD true', '', false],
    ['FROM example/base', '', undefined],
    ['FROM nginx\nHEALTH CHECK', '', undefined],
    ['ARG BASE=example/base\nFROM $BASE\nHEALTHCHECK NONE', '', false],
    ['FROM node AS dev\nHEALTHCHECK CMD true\nFROM --platform=arm64 node:22', '', false],
    ['FROM node AS dev\nHEALTHCHECK CMD true\nFROM node:22', 'dev', true],
    ['FROM node AS Base\r\nHEALTHCHECK CMD true\r\nFROM base', '', true],
    ['FROM alpine\nRUN cat <<EOF\nHEALTHCHECK CMD true\nEOF', '', false],
  ])('%j with the target %j has a health check: %s', (text, target, hasOne) => {
    expect(profileOf('example/shop', readDockerfile(text, target)).hasHealthCheck).toBe(hasOne);
  });

  test.each([
    ['FROM node AS build\nCMD npm start\nFROM nginx:alpine\nCOPY --from=build /dist /html', '1s'],
    ['FROM nginx\nCMD ["/usr/sbin/nginx", "-g", "daemon off;"]', '1s'],
    ['FROM tomcat:10\nCOPY shop.war webapps', '12s'],
    ['FROM nginx\nENTRYPOINT ["/start.sh"]\nCMD nginx', '5s'],
    ['FROM node:22', '5s'],
  ])('%j is assumed to respond after %s', (text, time) => {
    expect(profileOf('example/shop', readDockerfile(text, '')).respondsAfter).toBe(time);
  });

  test('an image that is built on a database is that database', async () => {
    const builds = [['example/rows', readDockerfile('ARG V=18\nFROM postgres:$V', '') ?? {}]] as const;
    const file = { ...fileOf('services: { db: { image: example/rows, build: . } }'), builds };
    const { services } = await checkStack(file, { managers: 1, workers: 0, groups: new Set() });
    expect(services).toMatchObject([{ role: 'single writer', profile: { data: ['/var/lib/postgresql'] } }]);
  });
});

describe('one standard for outages', () => {
  test('downtime is a finding if the file asks for continuity, and else one note', async () => {
    const result = await check(
      `services:
  careful: { image: example/a, ports: ['80:80'], deploy: { ${startFirst} } }
  plain: { image: example/b, ports: ['81:80'], ${ready} }
  sound: { image: example/c, ports: ['82:80'], ${ready}, deploy: { ${startFirst} } }
  worker: { image: example/d }
  reckless: { image: example/e, ${ready}, deploy: { replicas: 2, update_config: { failure_action: continue } } }
  site: { image: nginx, ports: ['83:80'] }`,
      updates,
    );
    expect(graded(result)).toEqual(['error bad-image-spreads reckless', 'warning update-loses careful']);
    expect(result.facts.filter(({ services }) => services.length > 0)).toMatchObject([
      {
        name: 'one-copy',
        services: ['plain', 'worker', 'site'],
        text: expect.stringMatching(/down for up to [\d.]+ s in each update.*roll back.*start-first/),
      },
    ]);
    expect(result.cells.filter(({ verdict }) => verdict === 'not applicable')).toEqual([]);
  });

  test('the user can ask for findings about a single replica', async () => {
    const text = `services:
  site: { image: nginx, ports: ['80:80'] }
  worker: { image: example/worker }
  other: { image: example/other }`;
    const asked = readSettings('zero_downtime: [site, worker]', 'x');
    const { findings, ...result } = await checkAndFix(fileOf(text), {
      ...asked,
      managers: 1,
      workers: 0,
      groups: new Set(updates),
    });
    expect(graded({ ...result, findings })).toEqual(['error update-loses site', 'error update-loses worker']);
    expect(findings[0]?.fix?.changes).toContainEqual(expect.objectContaining({ value: 'start-first' }));
    const doubted = readSettings('images: { nginx: { releases_work: false } }', 'x');
    expect(found(await check(text, updates, doubted))).toEqual(['bad-image-spreads site']);
  });

  test.each(['3s', '4900ms', '5s', '20s', undefined])(
    'a startup time of %s decides no verdict',
    async (respondsAfter) => {
      const service = (name: string, port: number, deploy: string) =>
        `\n  ${name}: { image: example/a, ports: ['${port}:80'], deploy: { ${deploy} } }`;
      const text = `services:${service('one', 80, '')}${service('two', 81, 'replicas: 2')}${service('all', 82, 'replicas: 2, update_config: { parallelism: 2 }')}`;
      const images = new Map([['example/a', respondsAfter === undefined ? {} : { respondsAfter }]]);
      expect(graded(await check(text, updates, { images }))).toEqual([
        'error update-loses all',
        'warning update-loses two',
      ]);
    },
  );

  test('an impatient health check says that an unknown image starts quickly', async () => {
    const text = 'services: { api: { image: example/api, healthcheck: { test: /ready, interval: 1s } } }';
    const result = await check(text, ['new image']);
    expect([found(result), result.assumptions.filter(({ isCondition }) => isCondition)]).toMatchObject([
      [],
      [{ text: expect.stringContaining('responds within 3s'), isCondition: true }],
    ]);
    const slow = readSettings('images: { example/api: { responds_after: 4s } }', 'x');
    expect(graded(await check(text, [], slow))).toEqual(['error never-comes-up api']);
  });

  test.each([
    'interval: 5s',
    'interval: 10s, start_period: 10s, retries: 1',
    'interval: 7s, start_period: 4s',
    'interval: 200ms',
  ])('the startup time in the table is only a condition for a health check with %s', async (times) => {
    const text = `services: { search: { image: kibana:8, healthcheck: { test: /ready, ${times} } } }`;
    const result = await check(text, ['new image']);
    expect([found(result), result.assumptions.filter(({ isCondition }) => isCondition)]).toMatchObject([
      [],
      [{ text: expect.stringMatching(/responds within .* can need 30s/), isCondition: true }],
    ]);
    const slow = { ...readSettings('images: { kibana: { responds_after: 30s } }', 'x'), groups: new Set([]) };
    const { findings } = await checkAndFix(fileOf(text), { ...slow, managers: 1, workers: 0 });
    expect(findings).toMatchObject([
      { name: 'never-comes-up', severity: 'error', fix: { changes: [{ value: '3m' }] } },
    ]);
  });

  test('a fix lengthens an outage only to protect data, and says so', async () => {
    const { findings } = await checkAndFix(
      fileOf(`
volumes: { rows: {} }
services:
  db: { image: postgres:16, ports: ['5432:5432'], volumes: ['rows:/var/lib/postgresql/data'], ${ready}, deploy: { ${startFirst} } }
  door: { image: nginx, ports: [{ target: 80, published: 80, mode: host }], deploy: { ${startFirst} } }`),
      { managers: 1, workers: 0, groups: new Set(['new image']) },
    );
    expect(findings.map(({ name, fix, advice }) => [name, fix?.tradeOff ?? advice])).toEqual([
      [
        'two-writers',
        expect.stringMatching(/price of protecting the data, .* new image \([\d.]+ s instead of 0 s\)/),
      ],
      ['update-stuck', expect.stringContaining('stop-first, with which each replica is down')],
    ]);
  });
});

describe('several replicas', () => {
  const two = { workers: 1 };

  test('of a server without replication must not share a name', async () => {
    const result = await check(
      `
configs: { own: { file: ./own.conf } }
services:
  worker: { image: nginx, depends_on: [queue, tuned, follower, bus, routed, cache] }
  queue: { image: redis:7, deploy: { mode: global } }
  tuned: { image: redis:7, configs: [{ source: own, target: /redis.conf }], deploy: { replicas: 2 } }
  follower: { image: redis:7, command: --replicaof queue 6379, deploy: { replicas: 2 } }
  unnamed: { image: redis:7, deploy: { replicas: 2 } }
  bus: { image: nats, deploy: { replicas: 2 } }
  routed: { image: rabbitmq, environment: [RABBITMQ_ERLANG_COOKIE=x], deploy: { replicas: 2 } }
  cache: { image: memcached, deploy: { replicas: 2 } }`,
      [],
      two,
    );
    expect(graded(result)).toEqual([
      'error replicas-diverge queue',
      'warning replicas-diverge tuned',
      'warning replicas-diverge bus',
    ]);
  });

  test('do not find a relative path on every machine', async () => {
    const result = await check(
      `services:
  edge: { image: traefik:v3, volumes: ['./state:/etc/traefik'], deploy: { mode: global } }
  agent: { image: example/agent, volumes: ['/srv/agent:/state'], deploy: { mode: global } }`,
      [],
      two,
    );
    expect(graded(result)).toEqual(['warning machine-tied edge']);
    expect(result.assumptions).toContainEqual({
      id: 'path-on-each-machine',
      subject: '/srv/agent',
      about: 'path',
      text: 'every machine that runs agent has its own /srv/agent',
      isCondition: true,
    });
  });

  test('must not take their identity from the slot while their data stays on the machine', async () => {
    const member = (name: string, identity: string) =>
      `\n  ${name}: { image: quay.io/coreos/etcd, hostname: 'e{{${identity}}}', volumes: ['${name}:/state'], deploy: { replicas: 2, placement: { max_replicas_per_node: 1 } } }`;
    const text = `volumes: { slots: {}, nodes: {} }\nservices:${member('slots', '.Task.Slot')}${member('nodes', '.Node.Hostname')}`;
    expect(graded(await check(text, ['power cut'], two))).toEqual(['error data-swapped slots']);
  });
});

test('services that share a cause through an anchor or a volume have one finding', async () => {
  const result = await check(
    `x-app: &app
  image: example/app
  deploy: { replicas: 2, labels: [traefik.enable=true] }
volumes: { rows: {} }
services:
  a: *app
  b: { <<: *app, hostname: b }
  c: { image: example/app, deploy: { replicas: 2, labels: [traefik.enable=true] } }
  d: { image: postgres:16, volumes: ['rows:/var/lib/postgresql/data'] }
  e: { image: postgres:16, volumes: ['rows:/var/lib/postgresql/data'] }`,
    ['new image'],
  );
  expect(
    result.findings.map(({ name, line, service, sameCause }) => [
      name,
      line,
      service,
      ...sameCause.map((each) => each.service),
    ]),
  ).toEqual([
    ['two-writers', 9, 'd', 'e'],
    ['update-loses', 2, 'a', 'b'],
    ['update-loses', 8, 'c'],
  ]);
});

describe('a bind mount that machines lack', () => {
  const textOf = (deploy: string, mount = '/srv/app.conf:/etc/app.conf:ro') =>
    `services: { shop: { image: example/shop:1, ports: ['80:80'], volumes: ['${mount}'], ${ready}, deploy: { replicas: 2, ${deploy} } } }`;

  test('hides no other finding, also once it is accepted', async () => {
    const accept = [{ finding: 'machine-tied', reason: 'it is copied' }] as const;
    const together = await check(textOf('update_config: { parallelism: 0 }'), ['new image'], {
      workers: 5,
      accept,
    });
    expect(graded(together)).toEqual(['error update-loses shop']);
    expect(found(await check(textOf(''), ['new image'], { workers: 5 }))).toEqual(['machine-tied shop']);
  });

  test('uses up no restart attempts, which would be an error that rests on a guess', async () => {
    const text = textOf('restart_policy: { max_attempts: 1 }');
    expect(graded(await check(text, ['machine drained'], { workers: 5 }))).toEqual([
      'warning machine-tied shop',
    ]);
  });

  test('is to be copied only if nothing writes to it', async () => {
    const adviceWith = async (mount: string) => {
      const { findings, services } = await check(textOf('', mount), [], { workers: 1 });
      return findings.map((finding) => inEnglish(adviceFor(finding, services) ?? '')).join();
    };
    expect(await adviceWith('./themes:/app/themes:ro')).toContain('copy them to every machine');
    expect(await adviceWith('./uploads:/app/uploads')).toMatch(/^copy the data to shared storage, or pin/);
  });
});

describe('following a hint adds no error', () => {
  const db = (deploy: string) =>
    `volumes: { rows: {} }\nservices: { db: { ${postgres}, volumes: ['rows:/var/lib/postgresql/data'], deploy: { placement: { constraints: [node.role == manager] }, ${deploy} } } }`;
  const onDefaultSwarm = (text: string) =>
    checkStack(fileOf(text), { workers: 0, groups: new Set(['machine drained']) });

  test('one manager is a note, unless its loss is to be survived', async () => {
    expect((await onDefaultSwarm(db(''))).findings[0]?.guesses).toMatchObject([
      { correction: { at: ['managers'], value: 1 } },
    ]);
    const result = await check(db(''), ['machine lost'], { workers: 1 });
    expect([found(result), result.facts[0]?.name]).toEqual([[], 'one-manager']);
    expect(result.cells[1]).toMatchObject({ group: 'machine lost', verdict: 'not applicable' });
    expect(found(await check(db(''), ['asked for'], { workers: 1, survive: ['manager1'] }))).toEqual([
      'no-majority ',
    ]);
    expect(found(await check(db(''), ['machine lost'], { managers: 2 }))).toContain('no-majority ');
  });

  test('the errors behind a warning are reported with it', async () => {
    const text = `services: { db: { ${postgres}, deploy: { replicas: 4, placement: { max_replicas_per_node: 1, constraints: [node.role == manager] } } } }`;
    const result = await checkStack(fileOf(text), { workers: 0, groups: new Set(['new image']) });
    expect(graded(result)).toEqual(
      expect.arrayContaining(['error data-not-in-volume db', 'warning never-comes-up db']),
    );
  });

  test('another data directory is not suggested if that one is left behind', async () => {
    const text = `volumes: { rows: {} }\nservices: { db: { image: postgres:16, env_file: db.env, volumes: ['rows:/data'] } }`;
    expect(graded(await check(text, ['new image']))).toEqual(['warning data-not-in-volume db']);
    expect(graded(await check(text, ['machine drained'], { workers: 1 }))).toEqual([
      'error data-not-in-volume db',
    ]);
  });

  test('but an update that hangs on the swarm that a hint describes is announced, and not hidden', async () => {
    const text = db('').replace(
      'services: { ',
      `services: { door: { image: nginx, ports: [{ target: 80, published: 80, mode: host }], deploy: { placement: { constraints: [node.role == manager] }, ${startFirst} } }, `,
    );
    const before = await onDefaultSwarm(text);
    expect(graded(before)).toEqual(['warning data-left-behind db']);
    expect(before.findings[0]?.assumes).toContain('with one, the start-first update of door would hang');
    expect(graded(await check(text, ['new image']))).toEqual(['error update-stuck door']);
  });

  test('one manager is not suggested where it would give two writers, or no room', async () => {
    expect((await onDefaultSwarm(db('replicas: 2'))).findings[0]).toMatchObject({
      guesses: [],
      why: expect.stringContaining('two containers would write'),
    });
    const spread = db('').replace(
      'services: { ',
      'services: { door: { image: nginx, deploy: { replicas: 3, placement: { max_replicas_per_node: 1, constraints: [node.role == manager] } } }, ',
    );
    expect(graded(await onDefaultSwarm(spread))).toEqual(['error data-left-behind db']);
  });
});
