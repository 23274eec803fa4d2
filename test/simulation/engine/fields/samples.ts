// The form of the tables in this folder, and the swarm that their samples are sent to.

import { readFileSync } from 'node:fs';
import { Swarm } from '../../../../src/simulation/cluster/swarm.ts';
import type { Schema } from '../../../../src/simulation/engine/api/schema.ts';
import { EngineHarness, type TestResponse } from '../drive.ts';

export const second = 1_000_000;
export const nanosecondsPerSecond = 1_000_000_000;

/** Sample values, by what must happen to them. Each is merged into the table's `base` and sent alone. */
export interface Samples {
  /** Read back as sent. They have their effect, which the tests of each feature check. */
  readonly effective?: readonly object[];
  /** Read back as sent, and without effect. */
  readonly stored?: readonly object[];
  /** Not returned as sent, by Docker either, but they change what is read. */
  readonly observed?: readonly object[];
  /** They change nothing here, where what they would act on is not simulated. */
  readonly ignored?: readonly object[];
  /** They change nothing, as in Docker. */
  readonly discarded?: readonly object[];
  /** Status 501. */
  readonly refused?: readonly object[];
  /** Docker's own error. */
  readonly rejected?: ReadonlyArray<readonly [sample: object, message: string]>;
}

export interface FieldTable extends Samples {
  /** As in the engine's routes: `POST /containers/{}/exec`. */
  readonly route: string;
  /** What the page of differences calls the request. */
  readonly title: string;
  readonly type: Schema<unknown>;
  /** A valid request. Its fields count as effective. */
  readonly base: object;
  readonly send: (bench: EngineHarness, value: object) => TestResponse;
  /** What a client can see afterwards. Returned fields have their paths in the request. */
  readonly read: (bench: EngineHarness, response: TestResponse) => unknown;
}

/** Parsed JSON. */
export type Json = ReturnType<typeof JSON.parse>;

export function get(bench: EngineHarness, target: string, host = 'manager1'): Json {
  return bench.get(host, target);
}

/** Sends a request that must succeed. */
export function post(bench: EngineHarness, target: string, body?: object, host = 'manager1'): Json {
  const { status, text } = bench.send(host, 'POST', target, body);
  if (status >= 400) throw new Error(`POST ${target}: ${status} ${text}`);
  return text === '' ? undefined : JSON.parse(text.split('\n')[0] ?? '');
}

/** `manager1` is a swarm with one object of each kind, and `worker1` has not joined. */
function prepare() {
  const bench = EngineHarness.bare(1, 1);
  post(bench, '/swarm/init', { ListenAddr: '0.0.0.0' });
  for (const image of ['alpine', 'redis']) post(bench, `/images/create?fromImage=${image}&tag=latest`);
  post(bench, '/images/alpine/tag?repo=own');
  const subnet = { Config: [{ Subnet: '10.9.0.0/24' }] };
  post(bench, '/networks/create', { Name: 'side', IPAM: subnet });
  const script = 'echo out; echo err >&2; echo file > /tmp/file; sleep 2; echo later; sleep 1d';
  const running = { Image: 'alpine', Cmd: ['sh', '-c', script], OpenStdin: true, User: '7' };
  post(bench, '/containers/create?name=running', { ...running, HostConfig: { Init: true } });
  post(bench, '/containers/running/start');
  post(bench, '/containers/create?name=idle', { Image: 'alpine', Volumes: { '/data': {} } });
  const ids: Readonly<Record<'network' | 'secret' | 'config' | 'service', string>> = {
    network: post(bench, '/networks/create', { Name: 'shared', Driver: 'overlay', Attachable: true }).Id,
    secret: post(bench, '/secrets/create', { Name: 'key', Data: 'YQ==' }).ID,
    config: post(bench, '/configs/create', { Name: 'motd', Data: 'YQ==' }).ID,
    service: post(bench, '/services/create', {
      Name: 'talker',
      TaskTemplate: {
        ContainerSpec: { Image: 'alpine', Args: running.Cmd },
        Networks: [{ Target: 'shared' }],
      },
    }).ID,
  };
  post(bench, '/volumes/create', { Name: 'disk', Driver: 'csi', ClusterVolumeSpec: { AccessMode: {} } });
  bench.swarm.advance(10 * second);
  return { ids, saved: bench.swarm.save(), first: bench };
}

const prepared = prepare();
export const { ids } = prepared;

/** A response of the prepared swarm. */
export function known(target: string): Json {
  return get(prepared.first, target);
}

export function freshBench(saved = prepared.saved): EngineHarness {
  return new EngineHarness(Swarm.load(saved));
}

/** Posts the value to a path. */
export function sendTo(target: string, host = 'manager1', method = 'POST'): FieldTable['send'] {
  return (bench, value) => bench.send(host, method, target, value);
}

/** Nests a value: `at('A.B', 1)` is `{ A: { B: 1 } }`. */
export function at(path: string, value: unknown): object {
  const [first = '', ...rest] = path.split('.');
  return { [first]: rest.length === 0 ? value : at(rest.join('.'), value) };
}

/** One sample for each member of an object, nested under a path. */
export function each(members: object, path = ''): readonly object[] {
  return Object.entries(members).map(([name, value]) =>
    path === '' ? { [name]: value } : at(path, { [name]: value }),
  );
}

/** The rows of the table with this head on the page of differences. */
export function documentedRows(head: string): readonly string[] {
  const page = readFileSync(new URL('../../../../docs/reference/differences.md', import.meta.url), 'utf8');
  return (page.split('\n\n').find((block) => block.startsWith(head)) ?? '').split('\n').slice(2);
}
