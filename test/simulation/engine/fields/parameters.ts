// The query parameters of each route. Their names are those of the OpenAPI description of API 1.50.

import { struct, text } from '../../../../src/simulation/engine/api/schema.ts';
import { packTar } from '../../../../src/simulation/text/tar-format.ts';
import { drive, type EngineHarness, type TestResponse } from '../drive.ts';
import { each, type FieldTable, get, known, post, second } from './samples.ts';

type Values = Readonly<Record<string, string>>;

interface Parameters
  extends Partial<Record<'base' | 'observed' | 'ignored' | 'discarded' | 'refused', Values>> {
  /** The path, if it has parameters. Default: the route with the running container. */
  readonly path?: string | ((bench: EngineHarness) => string);
  readonly body?: object | string;
}

/** Reads a stream for a few seconds, and says whether it has ended by then. */
function request(bench: EngineHarness, method: string, target: string, body: unknown): TestResponse {
  const response = drive(bench.swarm, bench.start('manager1', method, target, body));
  if (typeof response.body === 'string') return { ...response, text: response.body, bytes: new Uint8Array() };
  const stream = response.body;
  let end = 'open';
  function* next() {
    const chunk = yield* stream.next();
    if (chunk === undefined) end = 'ended';
    return chunk;
  }
  const output = bench.readFor({ ...stream, next }, 5 * second);
  return { ...response, text: `${output} ${end} ${stream.stdin?.detachKeys}`, bytes: new Uint8Array() };
}

const overview = [
  '/containers/json?all=1',
  '/images/json',
  '/volumes',
  '/networks',
  '/info',
  '/services',
  '/swarm',
];

function table(route: string, { path, body, base = {}, ...samples }: Parameters): FieldTable {
  const [method = '', pattern = ''] = route.split(' ');
  const names = [base, ...Object.values(samples)].flatMap(Object.keys);
  return {
    route,
    title: `\`${route.replace(/\{\*?\}/, 'ID')}\``,
    type: struct('', Object.fromEntries(names.map((name) => [name, text]))),
    base,
    send: (bench, values) => {
      const target = typeof path === 'function' ? path(bench) : (path ?? pattern.replace('{}', 'running'));
      return request(bench, method, `${target}?${new URLSearchParams(Object.entries(values))}`, body);
    },
    read: (bench, { status, text, headers }) => [
      ...[status, text, [...headers]],
      ...overview.map((target) => bench.send('manager1', 'GET', target).text),
      ...['/images/copy/json', '/containers/running/archive?path=/tmp'].map(
        (target) => bench.send('manager1', 'GET', target).text,
      ),
    ],
    ...Object.fromEntries(Object.entries(samples).map(([outcome, values]) => [outcome, each(values)])),
  };
}

const filters = { filters: '{"colour":["green"]}' };
const startedAt = Date.parse(known('/containers/running/json').State.StartedAt) / 1000;
const logs = {
  follow: '1',
  stderr: '1',
  since: `${Math.ceil(startedAt) + 3600}`,
  timestamps: '1',
  tail: '1',
  details: '1',
};
const stop = { signal: 'KILL', t: 'x' };
const size = { base: { h: '24', w: '80' } };
const foreign = '{"os":"linux","architecture":"s390x"}';
const version = { base: { version: '1' }, observed: { version: 'x' } };
const talker = { Name: 'talker', TaskTemplate: { ContainerSpec: { Image: 'redis' } } };
const member = { content: '', mode: 0o644, uid: 0, gid: 0, time: 0 };

const byRoute: Readonly<Record<string, Parameters>> = {
  'GET /containers/json': { observed: { all: '1', limit: '1', size: '1', ...filters } },
  'POST /containers/create': {
    body: { Image: 'alpine' },
    observed: { name: 'new' },
    refused: { platform: 'linux/s390x' },
  },
  'GET /containers/{}/json': { observed: { size: '1' } },
  'GET /containers/{}/top': { observed: { ps_args: 'aux' } },
  'GET /containers/{}/stats': { base: { stream: '0' }, observed: { stream: '1', 'one-shot': '1' } },
  'GET /containers/{}/logs': {
    base: { stdout: '1' },
    observed: { ...logs, until: `${Math.ceil(startedAt)}` },
  },
  'POST /containers/{}/resize': size,
  'POST /exec/{}/resize': {
    path: (bench) => `/exec/${post(bench, '/containers/running/exec', { Cmd: ['true'] }).Id}/resize`,
    ...size,
  },
  'POST /containers/{}/start': {
    path: '/containers/idle/start',
    observed: { checkpoint: 'a' },
    discarded: { detachKeys: 'a' },
  },
  'POST /containers/{}/stop': { observed: stop },
  'POST /containers/{}/restart': { observed: { ...stop, signal: 'x' } },
  'POST /containers/{}/kill': { observed: { signal: 'WINCH' } },
  'POST /containers/{}/rename': { base: { name: 'new' } },
  'POST /containers/{}/attach': {
    base: { logs: '1', stdout: '1', stdin: '1' },
    observed: { detachKeys: 'a', logs: '0', stream: '1', stdout: '0', stderr: '1' },
  },
  'POST /containers/{}/wait': { path: '/containers/idle/wait', observed: { condition: 'removed' } },
  'DELETE /containers/{}': {
    path: (bench) => {
      post(bench, '/containers/create?name=new', { Image: 'redis', Volumes: { '/data': {} } });
      post(bench, '/containers/new/start');
      return '/containers/new';
    },
    base: { force: '1' },
    observed: { v: '1', force: '0', link: '1' },
  },
  'HEAD /containers/{}/archive': { base: { path: '/tmp' }, observed: { path: '/tmp/file' } },
  'GET /containers/{}/archive': { base: { path: '/tmp' }, observed: { path: '/tmp/file' } },
  'PUT /containers/{}/archive': {
    body: packTar([
      { ...member, kind: 'folder', name: 'file/' },
      { ...member, kind: 'file', name: 'new' },
    ]),
    base: { path: '/tmp' },
    observed: { noOverwriteDirNonDir: '1', copyUIDGID: '1' },
  },
  'GET /images/json': {
    observed: { ...filters, 'shared-size': '1' },
    ignored: { all: '1' },
    discarded: { digests: '1', manifests: '1' },
  },
  'POST /images/create': {
    base: { fromImage: 'nginx' },
    observed: { tag: '1' },
    discarded: { fromSrc: '-', repo: 'a', message: 'a', changes: 'CMD a' },
    refused: { platform: 'linux/s390x', fromImage: '' },
  },
  'GET /images/{*}/json': {
    path: '/images/alpine/json',
    discarded: { manifests: '1' },
    refused: { platform: foreign },
  },
  'POST /images/{*}/push': {
    path: '/images/own/push',
    observed: { tag: '1' },
    refused: { platform: foreign },
  },
  'GET /images/get': {
    base: { names: 'alpine' },
    observed: { names: 'redis' },
    refused: { platform: foreign },
  },
  'GET /images/{*}/get': { path: '/images/alpine/get', refused: { platform: foreign } },
  'POST /images/load': { refused: { platform: foreign } },
  'POST /images/{*}/tag': { path: '/images/alpine/tag', base: { repo: 'new' }, observed: { tag: '1' } },
  'DELETE /images/{*}': {
    path: (bench) => {
      post(bench, '/images/redis/tag?repo=second');
      return `/images/${get(bench, '/images/redis/json').Id}`;
    },
    observed: { force: '1' },
    ignored: { noprune: '1' },
    refused: { platforms: foreign },
  },
  'POST /commit': {
    base: { container: 'idle', repo: 'copy' },
    observed: { tag: '1', comment: 'a', author: 'a' },
    ignored: { pause: '0' },
    refused: { changes: 'CMD a' },
  },
  'POST /build/prune': {
    ignored: {
      'keep-storage': '1',
      'reserved-space': '1',
      'max-used-space': '1',
      'min-free-space': '1',
      all: '1',
      filters: '{}',
    },
  },
  'GET /events': {
    path: (bench) => {
      // A loaded swarm records events from the first request for them.
      bench.send('manager1', 'GET', '/events?until=2');
      post(bench, '/containers/running/pause');
      return '/events';
    },

    base: { since: '1' },
    observed: { since: logs.since, until: '2', filters: '{"type":["node"]}' },
  },
  'GET /system/df': { observed: { type: 'volume' } },
  'PUT /volumes/{*}': { path: '/volumes/disk', body: {}, ...version },
  'DELETE /volumes/{*}': { path: '/volumes/gone', observed: { force: '1' } },
  'GET /networks/{*}': { path: '/networks/shared', observed: { verbose: '1', scope: 'local' } },
  'GET /plugins': { ignored: { filters: '{"enable":["true"]}' } },
  'DELETE /nodes/{}': {
    path: (bench) => {
      const join = {
        ListenAddr: '0.0.0.0',
        RemoteAddrs: ['manager1'],
        JoinToken: get(bench, '/swarm').JoinTokens.Worker,
      };
      post(bench, '/swarm/join', join, 'worker1');
      bench.swarm.advance(second);
      return '/nodes/worker1';
    },
    observed: { force: '1' },
  },
  'POST /nodes/{}/update': { path: '/nodes/manager1/update', body: {}, ...version },
  'POST /secrets/{}/update': { path: '/secrets/key/update', body: {}, ...version },
  'POST /configs/{}/update': { path: '/configs/motd/update', body: {}, ...version },
  'POST /swarm/leave': { observed: { force: '1' } },
  'POST /swarm/update': {
    body: {},
    base: { version: `${known('/swarm').Version.Index}` },
    observed: { rotateWorkerToken: '1', rotateManagerToken: '1', rotateManagerUnlockKey: 'x' },
  },
  'GET /services': { observed: { ...filters, status: '1' } },
  'GET /services/{}': { path: '/services/talker', observed: { insertDefaults: '1' } },
  'POST /services/{}/update': {
    path: '/services/talker/update',
    body: talker,
    base: { version: `${known('/services/talker').Version.Index}` },
    observed: { registryAuthFrom: 'previous-spec', rollback: 'previous' },
  },
  'GET /services/{}/logs': { path: '/services/talker/logs', base: { stdout: '1' }, observed: logs },
  'GET /tasks/{}/logs': {
    path: `/tasks/${known('/tasks')[0].ID}/logs`,
    base: { stdout: '1' },
    observed: logs,
  },
  ...Object.fromEntries(
    [
      ...['containers', 'images', 'volumes', 'networks'].map((kind) => `POST /${kind}/prune`),
      ...['volumes', 'networks', 'nodes', 'tasks', 'secrets', 'configs'].map((kind) => `GET /${kind}`),
    ].map((route) => [route, { observed: filters }]),
  ),
};

export const parameterTables: readonly FieldTable[] = Object.entries(byRoute).map(([route, parameters]) =>
  table(route, parameters),
);
