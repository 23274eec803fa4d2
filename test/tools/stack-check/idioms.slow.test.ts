// Idioms that are common in real stack files. Each test runs only the trials that it needs.

import { describe, expect, test } from 'vitest';
import { readSettings } from '../../../src/tools/project/load/settings.ts';
import { openStack } from '../../../src/tools/project/load/stack-file.ts';
import { type CheckSettings, checkStack } from '../../../src/tools/stack-check/check.ts';
import { fixesFor } from '../../../src/tools/stack-check/remedies/remedies.ts';
import { headline } from '../../../src/tools/stack-check/report/content.ts';
import { type StackResult, type TrialGroup, verdictOf } from '../../../src/tools/stack-check/result.ts';
import { found } from './checks.ts';

const fileOf = (text: string) => ({ stack: 'shop', text: `services:${text}`, env: new Map() });
const check = (text: string, groups: readonly TrialGroup[] = [], settings: CheckSettings = {}) =>
  checkStack(fileOf(text), { managers: 3, workers: 0, groups: new Set(groups), ...settings });
const assumed = ({ assumptions }: StackResult) => assumptions.map(({ text }) => text).join('\n');
const where = (constraint: string) => `placement: { constraints: [${constraint}] }`;

/** The changed keys of the first candidate for the first finding. */
function firstCandidate(text: string, { findings: [finding], services }: StackResult): readonly string[] {
  const service = services.find(({ name }) => name === finding?.service);
  if (finding === undefined || service === undefined) return [];
  const [fix] = fixesFor(finding, { service, all: services, stack: openStack(fileOf(text)) });
  return fix?.changes.map(({ at }) => at.at(-1) ?? '') ?? [];
}

describe('the verdict follows from the cells', () => {
  const slow = '\n  web: { image: nginx, deploy: { replicas: 2, update_config: { delay: 1h } } }';

  test('a trial that does not apply is no obstacle, and the headline says what was left out', async () => {
    const result = await check(
      `
  mailer: { image: example/mailer, deploy: { update_config: { failure_action: rollback } } }
  migrate: { image: example/mailer, deploy: { restart_policy: { condition: on-failure } } }`,
      ['bad image', 'new image'],
    );
    expect(headline(result)).toEqual([
      'shop: passed, without migrate, by replica counts only: no service gets requests.',
      expect.stringContaining('3 held, 0 violated, 0 not tested, 3 not applicable'),
    ]);
  });

  test('a trial that could not be run passes only if the user accepts that', async () => {
    const { accept } = readSettings('accept: [{ finding: not-tested, service: web, reason: slow }]', 'x');
    const result = await check(`${slow}\n  api: { image: nginx }`, ['new image'], { accept });
    expect(headline(result)[0]).toContain('passed, 1 check accepted as not tested');
  });

  test('the trials that an accepted finding prevents are judged as if it were repaired', async () => {
    const text = `
  api: { image: nginx }
  big: { image: nginx, deploy: { ${where('node.role == worker')} } }`;
    const accept = [{ finding: 'never-comes-up', reason: 'it has machines elsewhere' }] as const;
    const result = await check(text, ['new image'], { accept });
    expect([verdictOf(result), result.cells[3]]).toMatchObject(['held', { service: 'big', verdict: 'held' }]);
    const hidden = text.replace('big: { image: nginx', 'big: { image: mongo');
    expect(found(await check(hidden, ['new image'], { accept }))).toEqual(['data-not-in-volume big']);
    const never = text.replace('node.role == worker', 'node.role == worker, node.role != worker');
    expect(verdictOf(await check(never, ['new image'], { accept }))).toBe('not tested');
  });

  test('an update with a long delay is followed to its end', async () => {
    const result = await check(slow.replace('1h', '2m'), ['new image']);
    expect(result.cells[1]).toMatchObject({ verdict: 'held', update: 'completed' });
  });

  test('a larger ingress network lets the trials run', async () => {
    const text = "\n  web: { image: nginx, ports: ['80:80'], deploy: { replicas: 12 } }";
    const small = await check(text, [], readSettings('ingress: 10.11.0.0/28\nworkers: 0', 'x'));
    expect(found(small)).toEqual(['network-full web']);
    expect(found(await check(text, [], { ingress: '10.11.0.0/27' }))).toEqual([]);
    expect(() => readSettings('ingress: large', 'x')).toThrow('must be an IPv4 subnet');
  });

  test('an ingress subnet that docker rejects is blamed on the setting, not on the stack', async () => {
    const checked = check("\n  web: { image: nginx, ports: ['80:80'] }", [], { ingress: '10.11.0.5/16' });
    await expect(checked).rejects.toThrow(/10\.11\.0\.5\/16.*correct the setting "ingress"/s);
  });
});

describe('labels', () => {
  test('a global service with a fixed hostname is pinned to one machine', async () => {
    const member = (n: number) =>
      `\n  q${n}: { image: rabbitmq, hostname: q${n}, volumes: ['q${n}:/var/lib/rabbitmq'], deploy: { mode: global, ${where(`node.labels.q${n} == true`)} } }`;
    const result = await check(`${member(1)}${member(2)}\nvolumes: { q1: {}, q2: {} }`, ['machine drained']);
    expect([found(result), result.services.map(({ replicas }) => replicas)]).toEqual([[], [1, 1]]);
  });

  test('the members of a cluster that share a label are spread, and can lose their volumes', async () => {
    const member = (n: number) =>
      `\n  z${n}: { image: zookeeper, volumes: ['z${n}:/data'], deploy: { ${where('node.labels.zk == true')} } }`;
    const result = await check(`${[1, 2, 3].map(member).join('')}\nvolumes: { z1: {}, z2: {}, z3: {} }`, [
      'machine drained',
    ]);
    expect(assumed(result)).toContain('exactly 3 machines have the label zk=true');
    expect(found(result)).toEqual([1, 2, 3].map((n) => `data-left-behind z${n}`));
    expect(result.findings[0]?.assumes).toContain('several machines have the label zk=true');
  });

  test('every value of a label gets a machine, however many members share one', async () => {
    const member = (n: number) =>
      `\n  z${n}: { image: zookeeper, volumes: ['z${n}:/data'], deploy: { ${where(`node.labels.host == h${n % 3}`)} } }`;
    const numbers = [1, 2, 3, 4, 5, 6];
    const result = await check(
      `${numbers.map(member).join('')}\nvolumes: { ${numbers.map((n) => `z${n}: {}`)} }`,
    );
    expect(found(result)).toEqual([]);
    expect(assumed(result).match(/exactly one machine has/g)).toHaveLength(3);
  });

  test('a volume for logs does not make a label a pin', async () => {
    const result = await check(
      `\n  web: { image: example/web, volumes: ['logs:/var/log/web'], deploy: { ${where('node.labels.os == linux')} } }\nvolumes: { logs: {} }`,
    );
    expect(assumed(result)).toContain('3 machines have the label os=linux');
  });
});

describe('data', () => {
  test('a global task that is still stopping after a drain is not a second writer', async () => {
    const text = `\n  store: { image: loki, volumes: ['rows:/loki'], deploy: { mode: global } }\nvolumes: { rows: {} }`;
    expect(found(await check(text, ['machine drained']))).toEqual([]);
  });

  test('a global database behind one name has different data on each machine', async () => {
    const result = await check(`
  api: { image: example/api, environment: [REDIS_HOST=cache] }
  cache: { image: redis, volumes: ['rows:/data'], deploy: { mode: global } }
volumes: { rows: {} }`);
    expect(found(result)).toEqual(['data-left-behind cache']);
  });

  test('two instances on machines of their own may use one volume name', async () => {
    const dns = (n: number) =>
      `\n  dns${n}: { image: example/dns, volumes: ['zones:/zones'], deploy: { ${where(`node.labels.dns${n} == yes`)} } }`;
    expect(found(await check(`${dns(1)}${dns(2)}\nvolumes: { zones: {} }`))).toEqual([]);
  });

  test('a volume driver and a server without a volume are stated as assumptions', async () => {
    const result = await check(`
  db: { image: postgres:16, volumes: ['rows:/var/lib/postgresql/data'] }
  cache: { image: redis }
volumes: { rows: { driver: rexray } }`);
    expect(assumed(result)).toMatch(/volume driver rexray.*\ncache has no volume/);
  });

  test('the members of a cluster need volumes, and their helpers do not', async () => {
    const text = `
  one: { image: mongo:7, command: --replSet rs }
  two: { image: mongo:7, command: --replSet rs }
  mongo-init: { image: mongo:7, command: bash /scripts/start.sh }
  metrics-backup: { image: influxdb, command: influxd backup /dump }`;
    const result = await check(text, ['power cut']);
    expect(found(result)).toEqual(['data-not-in-volume one', 'data-not-in-volume two']);
  });

  test('members that can end up on the same files are kept apart', async () => {
    const text = `\n  rows: { image: example/galera, volumes: ['/srv/rows:/var/lib/mysql'], deploy: { replicas: 3 } }`;
    const result = await check(text, ['machine drained']);
    expect([found(result), firstCandidate(text, result)]).toEqual([
      ['two-writers rows'],
      ['max_replicas_per_node'],
    ]);
  });
});

describe('no fix rests on a guess', () => {
  test.each([
    ["image: nginx, ports: ['80:80']", true],
    ["image: nginx, ports: ['80:$PORT']", false],
    ["image: traefik:v3.3, ports: ['80:80']", true],
    ["image: traefik:1.7, ports: ['80:80']", false],
  ])('a health test for %s: %s', async (keys, isProposed) => {
    const text = `\n  web: { ${keys}, deploy: { replicas: 2, update_config: { parallelism: 0 } } }`;
    const { services } = await check(text);
    const finding = { name: 'update-loses', cause: [] } as const;
    const fixes = services.flatMap((service) =>
      fixesFor(finding, { service, all: services, stack: openStack(fileOf(text)) }),
    );
    expect(JSON.stringify(fixes).includes('healthcheck')).toBe(isProposed);
  });

  test('a service whose replicas are not set gets no pin', async () => {
    const text = `
  db: { image: postgres:16, volumes: ['rows:/var/lib/postgresql/data'], deploy: { replicas: $COUNT } }
volumes: { rows: {} }`;
    const result = await check(text, ['machine drained']);
    expect([found(result), firstCandidate(text, result)]).toEqual([['data-left-behind db'], []]);
  });
});

describe('placement', () => {
  const socket = "volumes: ['/var/run/docker.sock:/var/run/docker.sock']";

  test('a client of the swarm API needs a manager', async () => {
    const text = `
  loose: { image: traefik:v3, command: --providers.swarm, ${socket} }
  placed: { image: traefik:v3, command: --providers.swarm, ${socket}, deploy: { ${where('node.role == manager')} } }
  local: { image: traefik:v3, command: --providers.docker, ${socket} }`;
    const result = await check(text, [], { workers: 1 });
    expect([found(result), firstCandidate(text, result)]).toEqual([['needs-manager loose'], ['constraints']]);
    expect(found(await check(text))).toEqual([]);
  });

  test('a pin next to the data of the stack, or on the host network, has a purpose', async () => {
    const pin = `deploy: { ${where('node.hostname == manager2')} }`;
    const result = await check(
      `
  api: { image: example/api, ${pin} }
  db: { image: postgres:16, volumes: ['rows:/var/lib/postgresql/data'], ${pin} }
  vpn: { image: example/vpn, networks: [host], ${pin} }
  stray: { image: example/api, networks: [other], ${pin} }
volumes: { rows: {} }
networks: { other: {}, host: { external: true } }`,
      ['machine drained'],
    );
    expect(found(result)).toEqual(['machine-tied stray']);
  });
});

test('a database that shares a machine by chance is no reason for a pin', async () => {
  const pinned = [1, 2, 3].map(
    (n) => `\n  w${n}: { image: nginx, deploy: { ${where(`node.hostname == manager${n}`)} } }`,
  );
  const db = "\n  db: { image: mongo, volumes: ['rows:/data/db'] }\nvolumes: { rows: {} }";
  const tied = found(await check(pinned.join('') + db, ['machine drained'])).filter((each) =>
    each.startsWith('machine-tied'),
  );
  expect(tied).toEqual(['machine-tied w1', 'machine-tied w2', 'machine-tied w3']);
});
