// Local images, as the daemon's image service handles them (moby v28.2.2, daemon/images/).

import { describe, expect, test } from 'vitest';
import type * as api from '../../../src/simulation/engine/api.ts';
import { imageDigest } from '../../../src/simulation/model/images/image-behaviour.ts';
import { EngineHarness, statusAndMessage, type TestResponse } from './drive.ts';

const redis = imageDigest('redis:7');

function pull(bench: EngineHarness, name: string): TestResponse {
  const [image, tag] = name.split(':');
  return bench.send('manager1', 'POST', `/images/create?fromImage=${image}&tag=${tag}`);
}

/** The references of each image. */
function shown(
  bench: EngineHarness,
  filters: Readonly<Record<string, readonly string[]>> = {},
): readonly string[][] {
  const query = encodeURIComponent(JSON.stringify(filters));
  const images = bench.get<readonly api.ImageSummary[]>('manager1', `/images/json?filters=${query}`);
  return images.map(({ RepoTags, RepoDigests }) => [...RepoTags, ...RepoDigests]);
}

function tag(bench: EngineHarness, source: string, repo: string, as: string): TestResponse {
  return bench.send('manager1', 'POST', `/images/${source}/tag?repo=${repo}&tag=${as}`);
}

function remove(bench: EngineHarness, key: string, query = ''): unknown {
  const { status, text } = bench.send('manager1', 'DELETE', `/images/${key}${query}`);
  return status === 200 ? JSON.parse(text) : statusAndMessage({ status, text });
}

/** One machine that has pulled redis:7. */
function pulled(): EngineHarness {
  const bench = EngineHarness.bare(1, 0);
  expect(pull(bench, 'redis:7').status).toBe(200);
  return bench;
}

function idOf(bench: EngineHarness, key: string): string {
  return bench.get<{ readonly Id: string }>('manager1', `/images/${key}/json`).Id;
}

test('a machine outside a swarm has images, which survive a crash, a join and a leave', () => {
  const bench = pulled();
  const known = [['redis:7', `redis@${redis}`]];
  expect(shown(bench)).toEqual(known);
  bench.swarm.advance(1_000_000);
  bench.swarm.fault({ kind: 'crash', host: 'manager1' });
  bench.swarm.fault({ kind: 'restart', host: 'manager1' });
  expect(shown(bench)).toEqual(known);
  bench.swarm.init('manager1');
  expect(bench.send('manager1', 'POST', '/swarm/leave?force=1').status).toBe(200);
  expect(shown(bench)).toEqual(known);
});

// distribution/pull_v2.go (pullRef): a pull by digest makes no tag, and a tag that has moved leaves the
// digest behind.
test('when a tag moves, the old image keeps only its digest', () => {
  const bench = pulled();
  const old = idOf(bench, 'redis:7');
  bench.swarm.scriptImage('redis:7', { content: 'new' });
  expect(pull(bench, 'redis:7').text).toContain('Status: Downloaded newer image for redis:7');
  expect(idOf(bench, 'redis:7')).not.toBe(old);
  expect(idOf(bench, old.slice(7, 19))).toBe(old);
  expect(shown(bench, { dangling: ['true'] })).toEqual([[`redis@${redis}`]]);
  expect(pull(bench, 'redis:7').text).toContain('Status: Image is up to date for redis:7');
});

// distribution/errors.go (translatePullError): a missing image is a 404, before anything is written to the
// stream.
test.each([
  ['unknown', 404, 'manifest for gone:1 not found: manifest unknown: manifest unknown'],
  [
    'denied',
    404,
    "pull access denied for gone, repository does not exist or may require 'docker login': denied: requested access to the resource is denied",
  ],
] as const)('a pull is refused when the registry says %s', (kind, status, text) => {
  const bench = EngineHarness.bare(1, 0);
  bench.swarm.scriptImage('gone:1', { pull: { kind } });
  expect(statusAndMessage(pull(bench, 'gone:1'))).toEqual([status, text]);
});

test('an interrupted transfer ends the stream with the error', () => {
  const bench = EngineHarness.bare(1, 0);
  bench.swarm.scriptImage('app:1', { platforms: [{ os: 'linux', architecture: 'arm64' }] });
  const { status, text } = pull(bench, 'app:1');
  expect(status).toBe(200);
  expect(text).toContain('"error":"no matching manifest for linux/amd64 in the manifest list entries"');
});

// api/server/router/distribution/distribution_routes.go (getDistributionInfo), and R-O132.
test('a task can name an image by ID, without contacting the registry', () => {
  const bench = EngineHarness.assembled(1, 0);
  pull(bench, 'redis:7');
  const id = idOf(bench, 'redis:7');
  const asked = bench.send('manager1', 'GET', `/distribution/${id}/json`);
  expect(statusAndMessage(asked)).toEqual([500, 'no manifest found for full image ID']);
  bench.swarm.setRegistryDown(true);
  bench.send('manager1', 'POST', '/services/create', {
    Name: 'r',
    TaskTemplate: { ContainerSpec: { Image: id } },
  });
  bench.swarm.advance(5_000_000);
  const containers = bench.get<readonly api.ContainerSummary[]>('manager1', '/containers/json');
  expect(containers).toMatchObject([{ Image: id, ImageID: id, State: 'running' }]);
  expect(remove(bench, id)).toMatchObject([409, expect.stringContaining('(cannot be forced)')]);
});

describe('docker tag', () => {
  test('adds a name to an image, taking it from any other image', () => {
    const bench = pulled();
    pull(bench, 'nginx:1');
    expect(tag(bench, 'redis:7', 'docker.io/library/nginx', '1').status).toBe(201);
    expect(shown(bench)).toEqual([
      ['nginx:1', 'redis:7', `redis@${redis}`],
      [`nginx@${imageDigest('nginx:1')}`],
    ]);
  });

  // api/server/router/image/image_routes.go (postImagesTag), daemon/images/image.go (ErrImageDoesNotExist).
  test.each([
    ['nope', 'mine', '1', 404, 'No such image: nope:latest'],
    [
      'redis:7',
      'Mine',
      '1',
      400,
      'invalid reference format: repository name (library/Mine) must be lowercase',
    ],
    ['redis:7', 'sha256', '1', 400, 'refusing to create an ambiguous tag using digest algorithm as name'],
  ])('%s as %s:%s is rejected', (source, repo, as, status, text) => {
    expect(statusAndMessage(tag(pulled(), source, repo, as))).toEqual([status, text]);
  });

  test("containers started from the new name have the image's behaviour", () => {
    const bench = EngineHarness.assembled(1, 0);
    bench.swarm.scriptImage('app:1', { run: { kind: 'exit', after: 0, code: 7 } });
    bench.swarm.scriptImage('mine:1', { pull: { kind: 'denied' } });
    pull(bench, 'app:1');
    tag(bench, 'app:1', 'other', '1');
    bench.swarm.setRegistryDown(true);
    const spec = {
      Name: 'o',
      TaskTemplate: { ContainerSpec: { Image: 'other:1' }, RestartPolicy: { Condition: 'none' } },
    };
    bench.send('manager1', 'POST', '/services/create', spec);
    bench.swarm.advance(20_000_000);
    const [task] = bench.get<readonly api.Task[]>('manager1', '/tasks');
    expect(task?.Status.Err).toBe('task: non-zero exit (7)');
  });
});

// daemon/images/image_delete.go: messages, order of the records, and conflicts.
describe('docker rmi', () => {
  test('removes the last tag of a repository with its digests, and then the image', () => {
    const bench = pulled();
    const id = idOf(bench, 'redis:7');
    tag(bench, 'redis:7', 'mine', '1');
    expect(remove(bench, 'redis:7')).toEqual([{ Untagged: 'redis:7' }, { Untagged: `redis@${redis}` }]);
    expect(remove(bench, 'mine:1')).toEqual([{ Untagged: 'mine:1' }, { Deleted: id }]);
    expect(shown(bench)).toEqual([]);
    expect(remove(bench, 'mine:1')).toEqual([404, 'No such image: mine:1']);
  });

  test('removes an image by ID only if it is in a single repository, or with force', () => {
    const bench = pulled();
    const id = idOf(bench, 'redis:7');
    const short = id.slice(7, 19);
    tag(bench, 'redis:7', 'mine', '1');
    const why = 'image is referenced in multiple repositories';
    expect(remove(bench, short)).toEqual([
      409,
      `conflict: unable to delete ${short} (must be forced) - ${why}`,
    ]);
    expect(remove(bench, short, '?force=1')).toEqual([
      { Untagged: 'mine:1' },
      { Untagged: 'redis:7' },
      { Untagged: `redis@${redis}` },
      { Deleted: id },
    ]);
    pull(bench, 'redis:7');
    expect(remove(bench, id)).toEqual([
      { Untagged: 'redis:7' },
      { Untagged: `redis@${redis}` },
      { Deleted: id },
    ]);
  });

  test('keeps images that containers use', () => {
    const bench = EngineHarness.assembled(1, 0);
    const spec = { Name: 'r', TaskTemplate: { ContainerSpec: { Image: 'redis:7' } } };
    bench.send('manager1', 'POST', '/services/create', spec);
    bench.swarm.advance(10_000_000);
    const id = idOf(bench, 'redis:7');
    const short = id.slice(7, 19);
    const [container] = bench.get<readonly api.ContainerSummary[]>('manager1', '/containers/json');
    const user = container?.Id.slice(0, 12);
    expect(remove(bench, 'redis:7')).toEqual([
      409,
      `conflict: unable to remove repository reference "redis:7" (must force) - container ${user} is using its referenced image ${short}`,
    ]);
    expect(remove(bench, short, '?force=1')).toEqual([
      409,
      `conflict: unable to delete ${short} (cannot be forced) - image is being used by running container ${user}`,
    ]);
    expect(container?.Image).toBe('redis:7');
    expect(remove(bench, 'redis:7', '?force=1')).toEqual([
      { Untagged: 'redis:7' },
      { Untagged: `redis@${redis}` },
    ]);
    // daemon/list.go (refreshImage): the name no longer refers to the image.
    const [again] = bench.get<readonly api.ContainerSummary[]>('manager1', '/containers/json');
    expect(again?.Image).toBe(id);
    expect(shown(bench)).toEqual([[]]);
    // api/server/router/image/image_routes.go (getImagesJSON).
    expect(bench.get('manager1', '/v1.42/images/json')).toMatchObject([
      { RepoTags: ['<none>:<none>'], RepoDigests: ['<none>@<none>'] },
    ]);
  });
});

// daemon/images/image_list.go, and `FamiliarMatch` for references.
test('docker images filters by reference and rejects unknown filters', () => {
  const bench = pulled();
  pull(bench, 'nginx:1');
  const both = [['redis:7', `redis@${redis}`]];
  expect(shown(bench, { reference: ['redis'] })).toEqual(both);
  expect(shown(bench, { reference: ['r*s'] })).toEqual(both);
  expect(shown(bench, { reference: ['re[a-d]is:?'] })).toEqual([['redis:7']]);
  expect(shown(bench, { reference: ['re'] })).toEqual([]);
  expect(shown(bench, { dangling: ['true'] })).toEqual([]);
  expect(shown(bench, { label: ['a'] })).toEqual([]);
  expect(shown(bench, { until: ['1h'] })).toEqual([]);
  expect(shown(bench, { until: ['1ms'] })).toHaveLength(2);
  const list = (filters: unknown) =>
    statusAndMessage(
      bench.send('manager1', 'GET', `/images/json?filters=${encodeURIComponent(JSON.stringify(filters))}`),
    );
  expect(list({ nonsense: ['1'] })).toEqual([400, "invalid filter 'nonsense'"]);
  expect(list({ dangling: ['maybe'] })).toEqual([400, "invalid filter 'dangling=[maybe]'"]);
  expect(list({ since: ['nope'] })).toEqual([404, 'No such image: nope:latest']);
  expect(list({ reference: ['['] })).toEqual([500, 'syntax error in pattern']);
});

// daemon/images/image_events.go, distribution/pull.go.
test('pull, tag, untag and delete emit events', () => {
  const bench = pulled();
  const id = idOf(bench, 'redis:7');
  tag(bench, 'redis:7', 'mine', '1');
  remove(bench, id, '?force=1');
  const { text } = bench.send('manager1', 'GET', '/events?since=1&until=1767607300');
  const events = text
    .trim()
    .split('\n')
    .map((line): api.Event => JSON.parse(line));
  expect(events.map(({ Action, Actor }) => [Action, Actor.ID, Actor.Attributes?.name])).toEqual([
    ['pull', 'redis:7', 'redis'],
    ['tag', id, 'mine:1'],
    ['untag', id, id],
    ['untag', id, id],
    ['untag', id, id],
    ['delete', id, id],
  ]);
});
