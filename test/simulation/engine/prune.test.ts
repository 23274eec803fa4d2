// Disk usage and prune (moby v28.2.2, daemon/prune.go, daemon/images/image_prune.go,
// volume/service/service.go, daemon/disk_usage.go).

import { describe, expect, test } from 'vitest';
import type * as api from '../../../src/simulation/engine/api.ts';
import { imageDigest } from '../../../src/simulation/model/images/image-behaviour.ts';
import { EngineHarness, statusAndMessage } from './drive.ts';

type Filters = Readonly<Record<string, readonly string[]>>;

/** Returns the prune report or the error. */
function prune(bench: EngineHarness, what: string, filters: Filters = {}, version = 'v1.50'): unknown {
  const query = encodeURIComponent(JSON.stringify(filters));
  const { status, text } = bench.send('manager1', 'POST', `/${version}/${what}/prune?filters=${query}`);
  return status === 200 ? JSON.parse(text) : statusAndMessage({ status, text });
}

/** A single-node swarm that runs web with the volume `data`. */
function running(): EngineHarness {
  const bench = EngineHarness.assembled(1, 0);
  const Mounts = [{ Type: 'volume', Source: 'data', Target: '/data' }];
  const spec = { Name: 'web', TaskTemplate: { ContainerSpec: { Image: 'nginx:1', Mounts } } };
  expect(bench.send('manager1', 'POST', '/services/create', spec).status).toBe(201);
  bench.swarm.advance(10_000_000);
  return bench;
}

function killed(bench: EngineHarness): string {
  const [container] = bench.get<readonly api.ContainerSummary[]>('manager1', '/containers/json');
  bench.send('manager1', 'POST', `/containers/${container?.Id}/kill`);
  return container?.Id ?? '';
}

describe('containers', () => {
  test('are removed if they are not running', () => {
    const bench = running();
    expect(prune(bench, 'containers')).toEqual({ ContainersDeleted: null, SpaceReclaimed: 0 });
    const id = killed(bench);
    bench.swarm.advance(20_000_000);
    expect(prune(bench, 'containers', { label: ['nope'] })).toEqual({
      ContainersDeleted: null,
      SpaceReclaimed: 0,
    });
    expect(prune(bench, 'containers', { until: ['1h'] })).toEqual({
      ContainersDeleted: null,
      SpaceReclaimed: 0,
    });
    expect(prune(bench, 'containers', { 'label!': ['nope'] })).toEqual({
      ContainersDeleted: [id],
      SpaceReclaimed: 0,
    });
  });

  test('are removed if they have not started yet', () => {
    const bench = running();
    killed(bench);
    bench.swarm.advance(2_000_000);
    const all = bench.get<readonly api.ContainerSummary[]>('manager1', '/containers/json?all=1');
    expect(all.map(({ State }) => State)).toEqual(['created', 'exited']);
    expect(prune(bench, 'containers')).toEqual({
      ContainersDeleted: all.map(({ Id }) => Id),
      SpaceReclaimed: 0,
    });
  });

  test.each([
    [{ status: ['exited'] }, 400, "invalid filter 'status'"],
    [{ until: ['1h', '2h'] }, 400, 'more than one until filter specified'],
    [{ until: ['x'] }, 400, 'failed to parse value as time or duration: "x"'],
  ])('are not removed by %j', (filters, status, text) => {
    expect(prune(running(), 'containers', filters)).toEqual([status, text]);
  });
});

describe('images', () => {
  test('are removed if untagged, or on request if unused', () => {
    const bench = running();
    const pull = (tag: string) => bench.send('manager1', 'POST', `/images/create?fromImage=redis&tag=${tag}`);
    const old = imageDigest('redis:7');
    pull('7');
    const { Id } = bench.get<{ readonly Id: string }>('manager1', '/images/redis:7/json');
    bench.swarm.scriptImage('redis:7', { content: 'new' });
    pull('7');
    const gone = [{ Untagged: `redis@${old}` }, { Deleted: Id }];
    expect(prune(bench, 'images')).toEqual({ ImagesDeleted: gone, SpaceReclaimed: 0 });
    expect(prune(bench, 'images')).toEqual({ ImagesDeleted: null, SpaceReclaimed: 0 });
    expect(prune(bench, 'images', { dangling: ['false'] })).toMatchObject({
      ImagesDeleted: [
        { Untagged: 'redis:7' },
        { Untagged: `redis@${imageDigest('redis:7', 'new')}` },
        { Deleted: expect.stringMatching(/^sha256:/) },
      ],
    });
    const left = bench.get<readonly api.ImageSummary[]>('manager1', '/images/json');
    expect(left.map(({ RepoTags }) => RepoTags)).toEqual([['nginx:1']]);
  });

  test('are not pruned with an invalid filter, and the error says why', () => {
    const bench = running();
    expect(prune(bench, 'images', { reference: ['x'] })).toEqual([400, "invalid filter 'reference'"]);
    expect(prune(bench, 'images', { dangling: ['x'] })).toEqual([400, "invalid filter 'dangling=[x]'"]);
    expect(prune(bench, 'images', { until: ['x'] })).toEqual([
      500,
      'failed to parse value as time or duration: "x"',
    ]);
  });
});

describe('networks', () => {
  test('are removed swarm first, then local; used and built-in ones stay', () => {
    const bench = EngineHarness.assembled(1, 0);
    const create = (Name: string, more: object) => {
      const { text } = bench.send('manager1', 'POST', '/networks/create', { Name, ...more });
      return JSON.parse(text).Id;
    };
    create('one', { Labels: { keep: 'yes' } });
    create('two', {});
    create('shared', { Driver: 'overlay' });
    const used = create('used', { Driver: 'overlay' });
    const spec = { Name: 'w', TaskTemplate: { ContainerSpec: { Image: 'a' }, Networks: [{ Target: used }] } };
    bench.send('manager1', 'POST', '/services/create', spec);
    bench.swarm.advance(5_000_000);
    expect(prune(bench, 'networks', { until: ['1h'] })).toEqual({ NetworksDeleted: null });
    expect(prune(bench, 'networks', { 'label!': ['keep'] })).toEqual({ NetworksDeleted: ['shared', 'two'] });
    expect(prune(bench, 'networks')).toEqual({ NetworksDeleted: ['one'] });
    const left = bench.get<readonly api.Network[]>('manager1', '/networks').map(({ Name }) => Name);
    expect(left.sort()).toEqual(['bridge', 'docker_gwbridge', 'host', 'ingress', 'none', 'used']);
  });
});

describe('volumes', () => {
  /** One in use, one with a name, one with options, one without a name. */
  function stocked(): { readonly bench: EngineHarness; readonly anonymous: string } {
    const bench = running();
    const create = (body: object) =>
      JSON.parse(bench.send('manager1', 'POST', '/volumes/create', body).text).Name;
    create({ Name: 'named' });
    create({ Name: 'nfs', DriverOpts: { type: 'nfs', device: ':/x' } });
    return { bench, anonymous: create({}) };
  }

  test('are removed if anonymous, or on request if unused; those with options stay', () => {
    const { bench, anonymous } = stocked();
    expect(prune(bench, 'volumes')).toEqual({ VolumesDeleted: [anonymous], SpaceReclaimed: 0 });
    expect(prune(bench, 'volumes')).toEqual({ VolumesDeleted: [], SpaceReclaimed: 0 });
    expect(prune(bench, 'volumes', { all: ['1'] })).toEqual({ VolumesDeleted: ['named'], SpaceReclaimed: 0 });
    const { Volumes } = bench.get<api.VolumeList>('manager1', '/volumes');
    expect(Volumes?.map(({ Name }) => Name)).toEqual(['data', 'nfs']);
  });

  test('are all removed for API 1.41 clients', () => {
    const { bench, anonymous } = stocked();
    const gone = [anonymous, 'named'].sort();
    expect(prune(bench, 'volumes', {}, 'v1.41')).toEqual({ VolumesDeleted: gone, SpaceReclaimed: 0 });
  });

  test.each([
    [{ all: ['x'] }, `invalid filter 'all': strconv.ParseBool: parsing "x": invalid syntax`],
    [{ all: ['1', '0'] }, "invalid filter 'all=[1 0]': only one value is expected"],
    [{ until: ['1h'] }, "invalid filter 'until'"],
  ])('stay with %j', (filters, text) => {
    expect(prune(running(), 'volumes', filters)).toEqual([400, text]);
  });
});

test('there is no build cache to remove', () => {
  expect(prune(running(), 'build')).toEqual({ CachesDeleted: null, SpaceReclaimed: 0 });
});

test('each prune is an event', () => {
  const bench = running();
  for (const what of ['containers', 'images', 'networks', 'volumes']) prune(bench, what);
  const filters = encodeURIComponent('{"event":["prune"]}');
  const { text } = bench.send('manager1', 'GET', `/events?since=1&until=1767607300&filters=${filters}`);
  const events = text
    .trim()
    .split('\n')
    .map((line): api.Event => JSON.parse(line));
  expect(events.map(({ Type }) => Type)).toEqual(['container', 'image', 'network', 'volume']);
  expect(events[0]?.Actor).toEqual({ ID: '', Attributes: { reclaimed: '0' } });
});

test('docker system df counts objects and their users', () => {
  const bench = running();
  bench.send('manager1', 'POST', '/volumes/create', { Name: 'named' });
  const usage = bench.get<api.DiskUsage>('manager1', '/system/df');
  expect(usage.Images).toMatchObject([{ RepoTags: ['nginx:1'], Containers: 1, SharedSize: 0 }]);
  expect(usage.Containers).toMatchObject([{ Image: 'nginx:1', State: 'running' }]);
  expect(usage.Volumes).toMatchObject([
    { Name: 'data', UsageData: { RefCount: 1, Size: 0 } },
    { Name: 'named', UsageData: { RefCount: 0, Size: 0 } },
  ]);
  expect(usage.BuildCache).toEqual([]);
  // api/server/router/system/system_routes.go (getDiskUsage).
  expect(bench.get('manager1', '/system/df?type=volume&type=build-cache')).toMatchObject({
    Images: null,
    Containers: null,
    Volumes: [{ Name: 'data' }, { Name: 'named' }],
    BuildCache: [],
  });
  expect(statusAndMessage(bench.send('manager1', 'GET', '/system/df?type=x'))).toEqual([
    400,
    'unknown object type: x',
  ]);
});

test.each([
  ['POST', '/build'],
  ['GET', '/images/nginx/history'],
  ['GET', '/images/search?term=nginx'],
  ['GET', '/containers/web/changes'],
  ['GET', '/containers/web/export'],
  ['POST', '/plugins/pull'],
])('%s %s is not simulated, and says why', (method, target) => {
  const bench = running();
  const [{ Id = '' } = {}] = bench.get<readonly Partial<api.ContainerSummary>[]>(
    'manager1',
    '/containers/json',
  );
  const [status, text] = statusAndMessage(bench.send('manager1', method, target.replace('/web/', `/${Id}/`)));
  expect(status).toBe(501);
  expect(text).not.toBe('');
});

test('no plugin is installed', () => {
  const bench = running();
  expect(bench.get('manager1', '/plugins')).toEqual([]);
  expect(statusAndMessage(bench.send('manager1', 'GET', '/plugins/x/json'))).toEqual([
    404,
    'plugin "x" not found',
  ]);
});
