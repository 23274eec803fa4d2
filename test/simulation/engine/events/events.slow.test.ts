// The event stream: a manager's swarm events, in order, and a machine's local events.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Swarm } from '../../../../src/simulation/cluster/swarm.ts';
import type * as api from '../../../../src/simulation/engine/api.ts';
import { createEngine } from '../../../../src/simulation/engine/engine.ts';
import type { ImageBehaviour } from '../../../../src/simulation/model/images/image-behaviour.ts';
import { caseCount, inBothTiers } from '../../../support/tiers.ts';
import { Client } from '../../cluster/client.ts';
import { drive, EngineHarness } from '../drive.ts';

const second = 1_000_000;

function eventsOf(bench: EngineHarness, host: string, filters: unknown = {}): readonly api.Event[] {
  const until = 1_767_607_200 + Math.ceil(bench.swarm.world.now / second);
  const query = `since=1&until=${until}&filters=${encodeURIComponent(JSON.stringify(filters))}`;
  const lines = bench.send(host, 'GET', `/events?${query}`).text.split('\n');
  return lines.filter((line) => line !== '').map((line): api.Event => JSON.parse(line));
}

/**
 * Formats an event as `network connect back (container=..., type=overlay)`, without container IDs and names.
 */
function formatEvent({ Type, Action, Actor }: api.Event): string {
  const own = Object.entries(Actor.Attributes ?? {}).filter(
    ([name]) => !name.startsWith('com.docker.swarm') && !(Type === 'container' && name === 'name'),
  );
  return `${Type} ${Action} (${own.map(([name, value]) => `${name}=${value}`).join(', ')})`;
}

function service(name: string, more: Partial<api.ServiceSpec['TaskTemplate']>, ports: unknown[] = []) {
  return {
    Name: name,
    TaskTemplate: { ContainerSpec: { Image: 'nginx:1.25' }, ForceUpdate: 0, ...more },
    Mode: { Replicated: { Replicas: 1 } },
    EndpointSpec: { Ports: ports },
  };
}

const overlay = (name: string) => ({ Name: name, Driver: 'overlay' });

test('R-R203: every manager reports each committed change once and in order', inBothTiers, () => {
  const deeds = fc.array(
    fc.constantFrom(
      'config',
      'secret',
      'network',
      'service',
      'scale',
      'remove',
      'drain',
      'promote',
      'leader',
    ),
    { minLength: 1, maxLength: 8 },
  );
  const kinds = ['node', 'service', 'network', 'secret', 'config'];
  fc.assert(
    fc.property(fc.nat(1_000), deeds, (seed, drawn) => {
      const bench = EngineHarness.assembled(3, 2, String(seed));
      bench.swarm.advance(5 * second);
      const written: string[] = [];
      bench.swarm.watch({
        note(_, note) {
          if (note.kind !== 'store.changed') return;
          for (const { kind, action, id } of note.events) {
            if (kinds.includes(kind)) written.push(`${kind} ${action} ${id}`);
          }
        },
      });
      let restless = false;
      drawn.forEach((deed, i) => {
        const at = (path: string, body: unknown) => bench.send('manager1', 'POST', path, body);
        const name = `x${i}`;
        if (deed === 'config' || deed === 'secret') at(`/${deed}s/create`, { Name: name, Data: 'aGk=' });
        if (deed === 'network') at('/networks/create', overlay(name));
        if (deed === 'service') at('/services/create', service(name, {}));
        const [web] = bench.get<readonly api.Service[]>('manager1', '/services');
        if (web !== undefined && deed === 'scale') {
          const spec = { ...web.Spec, Mode: { Replicated: { Replicas: i + 2 } } };
          at(`/services/${web.ID}/update?version=${web.Version.Index}`, spec);
        }
        if (web !== undefined && deed === 'remove') bench.send('manager1', 'DELETE', `/services/${web.ID}`);
        const node = bench
          .get<readonly api.Node[]>('manager1', '/nodes')
          .find(({ Spec, Description }) => Spec.Role === 'worker' && Description.Hostname === 'worker1');
        if (node !== undefined && (deed === 'drain' || deed === 'promote')) {
          const change = deed === 'drain' ? { Availability: 'drain' } : { Role: 'manager' };
          at(`/nodes/${node.ID}/update?version=${node.Version.Index}`, { ...node.Spec, ...change });
        }
        if (deed === 'leader' && !restless) {
          restless = true;
          bench.swarm.fault({ kind: 'pause', host: 'manager1' });
          bench.swarm.advance(60 * second);
          bench.swarm.fault({ kind: 'resume', host: 'manager1' });
          bench.swarm.advance(60 * second);
        }
        bench.swarm.advance(second);
      });
      bench.swarm.advance(20 * second);
      for (const name of ['manager1', 'manager2', 'manager3']) {
        const expected = eventsOf(bench, name, { scope: ['swarm'] }).map(
          ({ Type, Action, Actor }) => `${Type} ${Action} ${Actor.ID}`,
        );
        expect(expected.length).toBeLessThan(256);
        expect(expected.slice(expected.length - written.length), name).toEqual(written);
      }
    }),
    { numRuns: caseCount(6, 25) },
  );
});

test('swarm network events carry only the name: create, allocation update, remove', () => {
  const bench = EngineHarness.assembled(2, 0);
  bench.send('manager1', 'POST', '/networks/create', overlay('back'));
  bench.swarm.advance(second);
  bench.send('manager1', 'DELETE', '/networks/back');
  bench.swarm.advance(second);
  for (const host of ['manager1', 'manager2']) {
    const expected = eventsOf(bench, host, { type: ['network'], network: ['back'] });
    expect(expected.map(formatEvent)).toEqual([
      'network create (name=back)',
      'network update (name=back)',
      'network remove (name=back)',
    ]);
    expect(new Set(expected.map(({ scope }) => scope))).toEqual(new Set(['swarm']));
  }
});

test('an update event lists what changed, and a new spec does not report the previous update state', () => {
  const bench = EngineHarness.assembled(1, 0);
  bench.send('manager1', 'POST', '/services/create', service('web', {}));
  bench.swarm.advance(10 * second);
  for (const image of ['nginx:1.26', 'nginx:1.27']) {
    const [web] = bench.get<readonly api.Service[]>('manager1', '/services');
    const task = { ...web?.Spec.TaskTemplate, ContainerSpec: { Image: image } };
    const path = `/services/${web?.ID}/update?version=${web?.Version.Index}`;
    bench.send('manager1', 'POST', path, { ...web?.Spec, TaskTemplate: task });
    bench.swarm.advance(60 * second);
  }
  const expected = eventsOf(bench, 'manager1', { type: ['service'], event: ['update'] }).map(formatEvent);
  const round = (from: string, to: string) => [
    `service update (image.new=${to}, image.old=${from}, name=web)`,
    'service update (name=web, updatestate.new=updating)',
    'service update (name=web, updatestate.new=completed, updatestate.old=updating)',
  ];
  const changes = expected.filter((line) => line !== 'service update (name=web)');
  expect(changes).toEqual([...round('nginx:1.25', 'nginx:1.26'), ...round('nginx:1.26', 'nginx:1.27')]);
});

test('a role change is reported when it takes effect, not when it is requested', () => {
  const bench = EngineHarness.assembled(1, 1);
  const worker = bench
    .get<readonly api.Node[]>('manager1', '/nodes')
    .find(({ Spec }) => Spec.Role === 'worker');
  const path = `/nodes/${worker?.ID}/update?version=${worker?.Version.Index}`;
  bench.send('manager1', 'POST', path, { ...worker?.Spec, Role: 'manager' });
  bench.swarm.advance(10 * second);
  const expected = eventsOf(bench, 'manager1', { node: ['worker1'], event: ['update'] }).map(formatEvent);
  // The command writes only the desired role.
  expect(expected.slice(-2)).toEqual([
    'node update (name=worker1)',
    'node update (name=worker1, role.new=manager, role.old=worker)',
  ]);
});

/** On worker1: a network, a port in ingress mode, and two volumes. */
function setUp(): { readonly bench: EngineHarness; readonly id: string; readonly network: string } {
  const bench = EngineHarness.assembled(1, 1);
  bench.send('manager1', 'POST', '/networks/create', overlay('back'));
  const [back] = bench.get<readonly api.Network[]>('manager1', '/networks?filters={"name":["back"]}');
  const mounts = [
    { Type: 'volume', Source: 'data', Target: '/var/data' },
    { Type: 'volume', Source: 'conf', Target: '/etc/conf', ReadOnly: true },
    { Type: 'bind', Source: '/tmp', Target: '/tmp' },
    { Type: 'volume', Target: '/cache' },
  ];
  const spec = service(
    'web',
    {
      ContainerSpec: { Image: 'nginx:1.25', Labels: { team: 'a' }, Mounts: mounts },
      Networks: [{ Target: back?.Id }],
      Placement: { Constraints: ['node.role==worker'] },
      RestartPolicy: { Condition: 'none' },
    },
    [{ TargetPort: 80, PublishedPort: 8080 }],
  );
  expect(bench.send('manager1', 'POST', '/services/create', spec).status).toBe(201);
  bench.swarm.advance(20 * second);
  const [container] = bench.get<readonly api.ContainerSummary[]>('worker1', '/containers/json');
  return { bench, id: container?.Id ?? '', network: back?.Id ?? '' };
}

test('a container emits create, volume mount, network connect and start, and the reverse on removal', () => {
  const { bench, id, network } = setUp();
  bench.send('worker1', 'POST', `/containers/${id}/kill`);
  bench.swarm.advance(second);
  bench.send('manager1', 'DELETE', '/services/web');
  bench.swarm.advance(10 * second);
  const expected = eventsOf(bench, 'worker1');
  const of = `container=${id}`;
  const lines = expected.map(formatEvent);
  expect(lines.map((line) => line.replace(/execDuration=1\d\b/, 'execDuration=1x'))).toEqual([
    'network create (name=ingress, type=overlay)',
    // moby, daemon/network.go, `createNetwork` and `deleteNetwork`, which the swarm executor also calls.
    'network create (name=back, type=overlay)',
    'volume create (driver=local)',
    'volume create (driver=local)',
    'image pull (name=nginx)',
    // The anonymous volume.
    'volume create (driver=local)',
    'container create (image=nginx:1.25, team=a)',
    `volume mount (${of}, destination=/cache, driver=local, propagation=, read/write=true)`,
    `volume mount (${of}, destination=/etc/conf, driver=local, propagation=, read/write=false)`,
    `volume mount (${of}, destination=/var/data, driver=local, propagation=, read/write=true)`,
    `network connect (${of}, name=back, type=overlay)`,
    `network connect (${of}, name=ingress, type=overlay)`,
    'container start (image=nginx:1.25, team=a)',
    'container kill (image=nginx:1.25, signal=9, team=a)',
    `network disconnect (${of}, name=back, type=overlay)`,
    `network disconnect (${of}, name=ingress, type=overlay)`,
    `volume unmount (${of}, driver=local)`,
    `volume unmount (${of}, driver=local)`,
    `volume unmount (${of}, driver=local)`,
    'container die (execDuration=1x, exitCode=137, image=nginx:1.25, team=a)',
    'network destroy (name=back, type=overlay)',
    'volume destroy (driver=local)',
    'container destroy (image=nginx:1.25, team=a)',
  ]);
  expect(new Set(expected.map(({ scope }) => scope))).toEqual(new Set(['local']));
  const ids = (type: string) => expected.filter(({ Type }) => Type === type).map(({ Actor }) => Actor.ID);
  const named = ids('volume').filter((name) => !/^[0-9a-f]{64}$/.test(name ?? ''));
  expect(named).toEqual(['data', 'conf', 'conf', 'data', 'conf', 'data']);
  expect(ids('network').filter((each) => each === network).length).toBe(4);
  expect(new Set(ids('container'))).toEqual(new Set([id]));
  const labels = expected.find(({ Type }) => Type === 'container')?.Actor.Attributes ?? {};
  expect(labels['com.docker.swarm.task']).toBe('');
  expect(labels['com.docker.swarm.task.name']).toBe(labels.name);
});

test('network and volume filters match by name and ID, regardless of the event type', () => {
  const { bench, network } = setUp();
  const expected = (filters: unknown) =>
    eventsOf(bench, 'worker1', filters).map((event) => formatEvent(event));
  const short = (filters: unknown) => expected(filters).map((line) => line.split(' (')[0]);
  const deeds = ['network create', 'network connect'];
  expect(short({ type: ['network'] })).toEqual(deeds.flatMap((deed) => [deed, deed]));
  expect(short({ network: ['back'] })).toEqual(deeds);
  expect(short({ network: [network.slice(0, 6)] })).toEqual(deeds);
  expect(short({ volume: ['data'] })).toEqual(['volume create', 'volume mount']);
  expect(short({ volume: ['data'], event: ['mount'] })).toEqual(['volume mount']);
  expect(short({ type: ['volume'], event: ['create'] })).toEqual(Array(3).fill('volume create'));
  expect(short({ volume: ['other'] })).toEqual([]);
});

test('a task without networks connects to the local bridge', () => {
  const bench = EngineHarness.assembled(1, 0);
  bench.send('manager1', 'POST', '/services/create', service('web', {}));
  bench.swarm.advance(10 * second);
  const [bridge] = bench.get<readonly api.Network[]>('manager1', '/networks?filters={"name":["bridge"]}');
  const [connect] = eventsOf(bench, 'manager1', { event: ['connect'] });
  expect(connect?.Actor).toMatchObject({ ID: bridge?.Id, Attributes: { name: 'bridge', type: 'bridge' } });
});

test('a task on a predefined network reports the local network, not its swarm counterpart', () => {
  const bench = EngineHarness.assembled(1, 0);
  const [host] = bench.get<readonly api.Network[]>('manager1', '/networks?filters={"name":["host"]}');
  const { Id: swarmId } = bench.get<api.Network>('manager1', '/networks/host?scope=swarm');
  bench.send('manager1', 'POST', '/services/create', service('web', { Networks: [{ Target: swarmId }] }));
  bench.swarm.advance(10 * second);
  const [connect] = eventsOf(bench, 'manager1', { event: ['connect'] });
  expect(connect?.Actor).toMatchObject({ ID: host?.Id, Attributes: { name: 'host', type: 'host' } });
});

describe('a container is ended', () => {
  const quick = { kind: 'exit', after: second, code: 3 } as const;

  /** A summary of worker1's events for a service's only container after it has started. */
  function eventsAfter(behaviour: ImageBehaviour, act: (bench: EngineHarness, id: string) => void): string[] {
    const bench = EngineHarness.assembled(1, 1);
    bench.swarm.scriptImage('nginx:1.25', behaviour);
    const template = {
      ContainerSpec: { Image: 'nginx:1.25', StopGracePeriod: 4_000_000_000, StopSignal: 'SIGUSR1' },
      Placement: { Constraints: ['node.role==worker'] },
      RestartPolicy: { Condition: 'none' },
    };
    bench.send('manager1', 'POST', '/services/create', service('web', template));
    bench.swarm.advance(10 * second);
    const [container] = bench.get<readonly api.ContainerSummary[]>('worker1', '/containers/json');
    act(bench, container?.Id ?? '');
    bench.swarm.advance(20 * second);
    const expected = eventsOf(bench, 'worker1', { type: ['container'] });
    const lines = expected.map(({ Action, Actor: { Attributes } }) =>
      [Action, Attributes?.signal, Attributes?.exitCode].filter((part) => part !== undefined).join(' '),
    );
    return lines.slice(lines.indexOf('start') + 1);
  }

  const post = (path: string) => (bench: EngineHarness, id: string) =>
    void bench.send('worker1', 'POST', `/containers/${id}/${path}`);
  const removeService = (bench: EngineHarness) => void bench.send('manager1', 'DELETE', '/services/web');

  test.each<[string, ImageBehaviour, (bench: EngineHarness, id: string) => void, readonly string[]]>([
    ['docker kill', { stop: quick }, post('kill'), ['kill 9', 'die 137']],
    ['a signal that it ignores', { stop: quick }, post('kill?signal=HUP'), ['kill 1']],
    ['docker stop', { stop: quick }, post('stop'), ['kill 10', 'die 3', 'stop']],
    ['another signal', { stop: quick }, post('stop?signal=INT'), ['kill 2', 'die 3', 'stop']],
    [
      'docker stop of one that ignores it',
      { stop: { kind: 'ignore' } },
      post('stop'),
      ['kill 10', 'kill 9', 'die 137', 'stop'],
    ],
    ['the swarm', { stop: quick }, removeService, ['kill 10', 'die 3', 'stop', 'destroy']],
    [
      'the swarm, ignored',
      { stop: { kind: 'ignore' } },
      removeService,
      ['kill 10', 'kill 9', 'die 137', 'stop', 'destroy'],
    ],
    ['its own exit', { run: { kind: 'exit', after: 15 * second, code: 1 } }, () => {}, ['die 1']],
    ['the kernel', { run: { kind: 'out-of-memory', after: 15 * second } }, () => {}, ['oom', 'die 137']],
  ])('by %s', (_, behaviour, act, expected) => {
    expect(eventsAfter(behaviour, act)).toEqual(expected);
  });
});

// moby/daemon/health.go, `cmdProbe.run` and `handleProbeResult`; daemon/monitor.go for `exec_die`;
// daemon/exec.go kills a probe that takes too long.
describe('a health check', () => {
  /** worker1's events for a container with a health check, and its final health. */
  function checked(behaviour: ImageBehaviour, test: readonly string[]) {
    const bench = EngineHarness.assembled(1, 1);
    bench.swarm.scriptImage('nginx:1.25', behaviour);
    const Healthcheck = { Test: test, Interval: 5e9, Timeout: 2e9, Retries: 1 };
    const template = {
      ContainerSpec: { Image: 'nginx:1.25', StopGracePeriod: 1e9, Healthcheck },
      Placement: { Constraints: ['node.role==worker'] },
      RestartPolicy: { Condition: 'none' },
    };
    bench.send('manager1', 'POST', '/services/create', service('web', template));
    bench.swarm.advance(20 * second);
    const expected = eventsOf(bench, 'worker1', { type: ['container'] });
    const lines = expected.map(({ Action, Actor: { Attributes } }) =>
      [Action, Attributes?.exitCode].filter((part) => part !== undefined).join(' '),
    );
    const [container] = bench.get<readonly api.ContainerSummary[]>('worker1', '/containers/json?all=1');
    const { State } = bench.get<{ readonly State: { readonly Health: unknown } }>(
      'worker1',
      `/containers/${container?.Id}/json`,
    );
    return { expected, lines: lines.slice(lines.indexOf('start') + 1), health: State.Health };
  }

  test('is an exec in the container, with an event when the health changes', () => {
    const { expected, lines, health } = checked({}, ['CMD-SHELL', 'curl -f localhost']);
    const probe = [
      'exec_create: /bin/sh -c curl -f localhost',
      'exec_start: /bin/sh -c curl -f localhost',
      'exec_die 0',
    ];
    expect(lines.slice(0, 7)).toEqual([...probe, 'health_status: healthy', ...probe]);
    const ids = expected.flatMap(({ Actor: { Attributes } }) => Attributes?.execID ?? []);
    expect(new Set(ids).size).toBe(ids.length / 3);
    expect(ids[0]).toMatch(/^[0-9a-f]{64}$/);
    expect(health).toMatchObject({ Status: 'healthy', FailingStreak: 0, Log: [{ ExitCode: 0 }, {}, {}] });
    expect(JSON.stringify(health)).toMatch(
      /"Log":\[\{"Start":"[^"]*","End":"[^"]*","ExitCode":0,"Output":"web\.1 on worker1\\n"\}/,
    );
  });

  test('that fails reports unhealthy before the container is stopped', () => {
    const { lines } = checked({ health: { kind: 'never' }, stop: { kind: 'ignore' } }, ['CMD', 'check']);
    expect(lines).toEqual([
      'exec_create: check ',
      'exec_start: check ',
      'exec_die 1',
      'health_status: unhealthy',
      'kill',
      'kill',
      'die 137',
      'stop',
    ]);
  });

  test('that takes too long is killed', () => {
    const hangs = { health: { kind: 'passes', after: 0, until: 0 }, stop: { kind: 'ignore' } } as const;
    const { lines, health } = checked(hangs, ['CMD', 'check', 'it']);
    expect(lines.slice(0, 4)).toEqual([
      'exec_create: check it',
      'exec_start: check it',
      'exec_die 137',
      'health_status: unhealthy',
    ]);
    expect(health).toMatchObject({
      Log: [{ ExitCode: -1, Output: 'Health check exceeded timeout (2s)' }],
    });
  });
});

test('creating and removing local networks and volumes', () => {
  const bench = EngineHarness.bare(1, 0);
  bench.send('manager1', 'POST', '/networks/create', { Name: 'own' });
  bench.send('manager1', 'POST', '/volumes/create', { Name: 'data' });
  bench.send('manager1', 'POST', '/volumes/create', { Name: 'data' });
  bench.send('manager1', 'DELETE', '/networks/own');
  bench.send('manager1', 'DELETE', '/volumes/data');
  const expected = eventsOf(bench, 'manager1');
  expect(expected.map((event) => formatEvent(event))).toEqual([
    'network create (name=own, type=bridge)',
    'volume create (driver=local)',
    'network destroy (name=own, type=bridge)',
    'volume destroy (driver=local)',
  ]);
  expect(expected.filter(({ Type }) => Type === 'volume').map(({ Actor }) => Actor.ID)).toEqual([
    'data',
    'data',
  ]);
  expect(expected[0]?.Actor.ID).toBe(expected[2]?.Actor.ID);
});

test('a container that never ran has no network events and no duration', () => {
  const bench = EngineHarness.assembled(1, 0);
  bench.swarm.scriptImage('nginx:1.25', { start: { kind: 'error', text: 'exec format error' } });
  bench.send(
    'manager1',
    'POST',
    '/services/create',
    service('web', { RestartPolicy: { Condition: 'none' } }),
  );
  bench.swarm.advance(10 * second);
  expect(eventsOf(bench, 'manager1', { scope: ['local'] }).map((event) => formatEvent(event))).toEqual([
    'network create (name=ingress, type=overlay)',
    'image pull (name=nginx)',
    'container create (image=nginx:1.25)',
    'container die (exitCode=128, image=nginx:1.25)',
  ]);
});

test('a restarted engine has no old events and none for existing objects, except the recreated ingress', () => {
  const { bench } = setUp();
  bench.send('worker1', 'POST', '/networks/create', { Name: 'own' });
  bench.swarm.fault({ kind: 'crash', host: 'worker1' });
  bench.swarm.fault({ kind: 'restart', host: 'worker1' });
  const ingress = 'network create (name=ingress, type=overlay)';
  expect(eventsOf(bench, 'worker1').map(formatEvent)).toEqual([ingress]);
  bench.send('worker1', 'POST', '/volumes/create', { Name: 'new' });
  expect(eventsOf(bench, 'worker1', { type: ['volume', 'network', 'image'] }).map(formatEvent)).toEqual([
    ingress,
    'volume create (driver=local)',
  ]);
});

test('the engines of a loaded world report no events for existing objects', () => {
  const { bench } = setUp();
  const again = new EngineHarness(Swarm.load(bench.swarm.save()));
  for (const host of ['manager1', 'worker1']) {
    expect(eventsOf(bench, host).length).toBeGreaterThan(0);
    expect(eventsOf(again, host)).toEqual([]);
  }
});

test('a manager that catches up from a snapshot reports the differences, then continues entry by entry', () => {
  const bench = EngineHarness.assembled(3, 0);
  new Client(bench.swarm, 'manager1').updateCluster((spec) => ({
    ...spec,
    snapshotInterval: 1,
    logEntriesForSlowFollowers: 1,
  }));
  const config = (name: string) =>
    bench.send('manager1', 'POST', '/configs/create', { Name: name, Data: 'aGk=' });
  bench.swarm.fault({ kind: 'partition', groups: [['manager3'], ['manager1', 'manager2']] });
  for (const name of ['a', 'b', 'c']) config(name);
  bench.send('manager1', 'DELETE', '/configs/b');
  const expected = () => eventsOf(bench, 'manager3', { type: ['config'] }).map(formatEvent);
  expect(expected()).toEqual([]);
  bench.swarm.fault({ kind: 'heal' });
  bench.swarm.advance(60 * second);
  config('d');
  bench.swarm.advance(second);
  // Objects created and removed in between are not reported.
  expect(expected().sort()).toEqual([
    'config create (name=a)',
    'config create (name=c)',
    'config create (name=d)',
  ]);
});

test('D-E54 an event has the same date as other timestamps of that instant', () => {
  const bench = EngineHarness.assembled(1, 0);
  const engine = createEngine(bench.swarm, 'manager1');
  const ask = (method: string, target: string, body = '') => {
    const headers = new Map([['content-type', 'application/json']]);
    const response = drive(bench.swarm, engine.request({ method, target, headers, body }));
    if (typeof response.body === 'string') return response.body;
    const part = drive(bench.swarm, response.body.next());
    response.body.close();
    return new TextDecoder().decode(part);
  };
  ask('POST', '/configs/create', JSON.stringify({ Name: 'c', Data: 'aGk=' }));
  const [config]: api.Config[] = JSON.parse(ask('GET', '/configs'));
  const created = Math.floor(Date.parse(config?.CreatedAt ?? '') / 1_000);
  const event: api.Event = JSON.parse(ask('GET', `/events?since=${created}&until=${created + 1}`));
  expect([event.Action, event.time]).toEqual(['create', created]);
});
