// Filters for local objects (moby v28.2.2, api/types/filters/parse.go, and each list's use of it).

import { beforeAll, describe, expect, test } from 'vitest';
import type * as api from '../../../../src/simulation/engine/api.ts';
import { matchesExpression, matchesGlob } from '../../../../src/simulation/engine/encoding/pattern.ts';
import { EngineHarness, statusAndMessage } from '../drive.ts';

type Filters = Readonly<Record<string, readonly string[]>>;

let bench: EngineHarness;

/**
 * Two tasks of web with a label, a volume and a network; one task of db with an image health check and a host
 * port.
 */
beforeAll(() => {
  bench = EngineHarness.assembled(1, 0);
  const send = (path: string, body: unknown): { readonly Id: string } => {
    const { status, text } = bench.send('manager1', 'POST', path, body);
    expect(status, text).toBe(201);
    return JSON.parse(text);
  };
  const shop = send('/networks/create', { Name: 'shop', Driver: 'overlay', Labels: { a: 'b' } }).Id;
  send('/networks/create', { Name: 'local1' });
  send('/volumes/create', { Name: 'spare', Labels: { a: 'b' } });
  const Mounts = [{ Type: 'volume', Source: 'data', Target: '/data' }];
  send('/services/create', {
    Name: 'web',
    TaskTemplate: {
      ContainerSpec: { Image: 'nginx:1', Labels: { team: 'x', empty: '' }, Mounts },
      Networks: [{ Target: shop }],
    },
    Mode: { Replicated: { Replicas: 2 } },
  });
  bench.swarm.advance(10_000_000);
  bench.swarm.scriptImage('postgres:16', {
    healthCheck: {
      test: ['CMD', 'x'],
      interval: 5_000_000,
      timeout: 1_000_000,
      retries: 1,
      startPeriod: 0,
      startInterval: 0,
    },
  });
  send('/services/create', {
    Name: 'db',
    TaskTemplate: {
      ContainerSpec: {
        Image: 'postgres:16',
        Mounts: [{ Type: 'tmpfs', Target: '/var/lib/postgresql/data' }],
      },
    },
    EndpointSpec: {
      Ports: [{ PublishMode: 'host', TargetPort: 5432, PublishedPort: 15432, Protocol: 'tcp' }],
    },
  });
  bench.swarm.advance(10_000_000);
});

function ask(path: string, filters: Filters, more = ''): { readonly status: number; readonly text: string } {
  return bench.send(
    'manager1',
    'GET',
    `${path}?filters=${encodeURIComponent(JSON.stringify(filters))}${more}`,
  );
}

/** The services whose containers are listed. */
function listed(filters: Filters, more = ''): readonly string[] {
  const { status, text } = ask('/containers/json', filters, more);
  expect(status, text).toBe(200);
  const containers: readonly api.ContainerSummary[] = JSON.parse(text);
  return containers.map(({ Labels }) => Labels['com.docker.swarm.service.name'] ?? '');
}

// daemon/list.go.
describe('R-D9 docker ps', () => {
  test.each<[Filters, readonly string[]]>([
    [{}, ['db', 'web', 'web']],
    [{ name: ['^web'] }, ['web', 'web']],
    [{ name: ['^/web\\.1'] }, ['web']],
    [{ name: ['b'] }, ['db', 'web', 'web']],
    [{ name: ['^(d|x)b'] }, ['db']],
    [{ name: ['['] }, []],
    [{ name: ['nope', '^db'] }, ['db']],
    [{ id: ['nope'] }, []],
    [{ label: ['team'] }, ['web', 'web']],
    [{ label: ['team=x', 'empty='] }, ['web', 'web']],
    [{ label: ['team='] }, []],
    [{ status: ['running'] }, ['db', 'web', 'web']],
    [{ status: ['exited'] }, []],
    [{ health: ['healthy'] }, ['db']],
    [{ health: ['none'] }, ['web', 'web']],
    [{ 'is-task': ['1'] }, ['db', 'web', 'web']],
    [{ 'is-task': ['false'] }, []],
    [{ ancestor: ['nginx:1'] }, ['web', 'web']],
    [{ ancestor: ['nginx'] }, []],
    [{ volume: ['data'] }, ['web', 'web']],
    [{ volume: ['/data'] }, ['web', 'web']],
    [{ network: ['shop'] }, ['web', 'web']],
    [{ network: ['nope'] }, []],
    [{ publish: ['15432'] }, ['db']],
    [{ publish: ['15000-16000/tcp'] }, ['db']],
    [{ publish: ['15432/udp'] }, []],
    [{ publish: ['9999'] }, []],
    [{ expose: ['5432'] }, ['db']],
  ])('with %j', (filters, services) => {
    expect(listed(filters)).toEqual(services);
  });

  test.each<[Filters, number, string]>([
    [{ nonsense: ['1'] }, 400, "invalid filter 'nonsense'"],
    [{ exited: ['x'] }, 400, `invalid filter 'exited=x': strconv.Atoi: parsing "x": invalid syntax`],
    [
      { status: ['up'] },
      400,
      "invalid filter 'status=up': invalid value for state (up): must be one of created, running, paused, restarting, removing, exited, dead",
    ],
    [
      { health: ['ill'] },
      400,
      "invalid filter 'health=ill': invalid value for health (ill): must be one of none, starting, healthy, unhealthy",
    ],
    [{ 'is-task': ['x'] }, 400, "invalid filter 'is-task=[x]'"],
    [{ before: ['nope'] }, 404, 'No such container: nope'],
    [{ publish: ['80:80'] }, 500, "filter for 'publish' should not contain ':': 80:80"],
    [
      { expose: ['x'] },
      500,
      'error while looking up for expose x: strconv.ParseUint: parsing "x": invalid syntax',
    ],
  ])('rejects %j', (filters, status, text) => {
    expect(statusAndMessage(ask('/containers/json', filters))).toEqual([status, text]);
  });

  test('lists relative to a container, and up to a limit', () => {
    const [db] = JSON.parse(ask('/containers/json', { name: ['^db'] }).text);
    expect(listed({ before: [db.Names[0]] })).toEqual(['web', 'web']);
    expect(listed({ since: [db.Id] })).toEqual([]);
    expect(listed({ id: [db.Id.slice(0, 12)] })).toEqual(['db']);
    expect(listed({ name: ['^web'] }, '&limit=1')).toEqual(['web']);
  });

  test('filters exited containers by exit code if all are requested', () => {
    const own = EngineHarness.assembled(1, 0);
    own.swarm.scriptImage('job:1', { run: { kind: 'exit', after: 0, code: 3 } });
    const TaskTemplate = { ContainerSpec: { Image: 'job:1' }, RestartPolicy: { Condition: 'none' } };
    own.send('manager1', 'POST', '/services/create', { Name: 'job', TaskTemplate });
    own.swarm.advance(10_000_000);
    const count = (code: string, more = '') =>
      own.get<readonly unknown[]>('manager1', `/containers/json?filters={"exited":["${code}"]}${more}`)
        .length;
    expect([count('3'), count('3', '&all=1'), count('0', '&all=1')]).toEqual([0, 1, 0]);
  });
});

// daemon/network/filter.go; for networks not on their machine, managers use daemon/cluster/networks.go.
describe('docker network ls', () => {
  const names = (filters: Filters): readonly string[] => {
    const networks: readonly api.Network[] = JSON.parse(ask('/networks', filters).text);
    return networks.map(({ Name }) => Name).sort();
  };

  test.each<[Filters, readonly string[]]>([
    [{ name: ['^s'] }, ['shop']],
    [{ name: ['o'] }, ['docker_gwbridge', 'host', 'local1', 'none', 'shop']],
    [{ driver: ['overlay'] }, ['ingress', 'shop']],
    [{ label: ['a=b'] }, ['shop']],
    [{ label: ['a='] }, []],
    [{ scope: ['swarm'] }, ['ingress', 'shop']],
    [{ type: ['builtin'] }, ['bridge', 'host', 'none']],
    [{ dangling: ['false'] }, ['bridge', 'host', 'none']],
    [{ dangling: ['1'] }, ['docker_gwbridge', 'ingress', 'local1', 'shop']],
  ])('with %j', (filters, networks) => {
    expect(names(filters)).toEqual(networks);
  });

  test('matches a network that is not on this manager only by its full name', () => {
    bench.send('manager1', 'POST', '/networks/create', { Name: 'elsewhere', Driver: 'overlay' });
    expect(names({ name: ['elsewhere'] })).toEqual(['elsewhere']);
    expect(names({ name: ['elsewh'] })).toEqual([]);
  });

  test.each<[Filters, number, string]>([
    [{ nonsense: ['1'] }, 400, "invalid filter 'nonsense'"],
    [{ type: ['x'] }, 500, "invalid filter: 'type'='x'"],
    [
      { dangling: ['x'] },
      400,
      `invalid value for filter 'dangling', must be "true" (or "1"), or "false" (or "0")`,
    ],
    [{ dangling: ['0', '1'] }, 400, 'got more than one value for filter key "dangling"'],
  ])('rejects %j', (filters, status, text) => {
    expect(statusAndMessage(ask('/networks', filters))).toEqual([status, text]);
  });
});

// volume/service/by.go and convert.go (filtersToBy).
describe('docker volume ls', () => {
  test.each<[Filters, readonly string[]]>([
    [{ name: ['^s'] }, ['spare']],
    [{ name: ['a'] }, ['data', 'spare']],
    [{ dangling: ['true'] }, ['spare']],
    [{ dangling: ['false'] }, ['data']],
    [{ label: ['a=b'] }, ['spare']],
    [{ driver: ['nfs'] }, []],
  ])('with %j', (filters, volumes) => {
    const list: api.VolumeList = JSON.parse(ask('/volumes', filters).text);
    expect(list.Volumes?.map(({ Name }) => Name)).toEqual(volumes);
  });

  test.each<[Filters, string]>([
    [{ nonsense: ['1'] }, "invalid filter 'nonsense'"],
    [{ dangling: ['x'] }, "invalid filter 'dangling=[x]'"],
    [{ dangling: ['0', '1'] }, "invalid filter 'dangling=[0 1]'"],
  ])('rejects %j', (filters, text) => {
    expect(statusAndMessage(ask('/volumes', filters))).toEqual([400, text]);
  });
});

// daemon/events/filter.go.
test.each<[Filters, readonly string[]]>([
  [{ image: ['postgres'], type: ['image'] }, ['pull']],
  [{ image: ['postgres:16'], event: ['start'] }, ['start']],
  [{ image: ['post'] }, []],
  [{ event: ['health_status'] }, ['health_status: healthy']],
  [{ event: ['health'] }, []],
  [{ volume: ['spa'] }, ['create']],
  [{ label: ['team=x'], event: ['start'] }, ['start', 'start']],
  [{ network: ['local'], nonsense: ['1'] }, ['create']],
])('docker events with %j', (filters, actions) => {
  const { text } = ask('/events', filters, '&since=1&until=1767607300');
  const events = text.trim().split('\n').filter(Boolean);
  expect(events.map((line) => JSON.parse(line).Action)).toEqual(actions);
});

// Expected values are those of Go's regexp.
test.each([
  ['^web\\.[0-9]+$', 'web.12', true],
  ['(?i)WEB', 'web', true],
  ['[[:digit:]]', 'a1', true],
  ['\\Aweb\\z', 'web', true],
  ['(?P<name>w)eb', 'web', true],
  ['w(?=e)', 'web', false],
  ['(w)\\1', 'ww', false],
  ['*', '*', false],
  ['\\y', 'y', false],
  ['\\d\\.', '1.', true],
  ['\\\\1', '\\1', true],
])('the regular expression %s in %s: %s', (expression, text, matches) => {
  expect(matchesExpression(expression, text)).toBe(matches);
});

// Expected values are those of Go's path.Match; undefined for an error.
test.each([
  ['*', 'a/b', false],
  ['*/b', 'a/b', true],
  ['a?', 'ab', true],
  ['[^a]b', 'ab', false],
  ['\\*', '*', true],
  ['[a', 'a', undefined],
  ['a.b', 'a-b', false],
])('the glob %s on %s: %s', (glob, text, matches) => {
  expect(matchesGlob(glob, text)).toBe(matches);
});
