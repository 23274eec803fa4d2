// What manual time does between requests: the leader's follow-up writes, and the notice for a client that waits.

import process from 'node:process';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { FakeWall } from './fake-wall.ts';
import { serve } from './served.ts';

type Served = Awaited<ReturnType<typeof serve>>;

const three = { managers: 3, workers: 1 };
const web = {
  Name: 'web',
  TaskTemplate: { ContainerSpec: { Image: 'nginx' } },
  EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 8080 }] },
};

/** Reads an object afresh and writes it. Returns the error message, or `ok`. */
async function change({ get, request }: Served, path: string, changes: object): Promise<string> {
  const { Spec, Version } = await get(path);
  const response = await request('POST', `${path}/update?version=${Version.Index}`, { ...Spec, ...changes });
  return response.ok ? 'ok' : response.text();
}

const scaled = (Replicas: number) => ({ Mode: { Replicated: { Replicas } } });
const image = (Image: string) => ({ TaskTemplate: { ContainerSpec: { Image } } });

describe('follow-up writes', () => {
  test.each(['manager1', 'manager2'])('are over before the next request to %s', async (machine) => {
    const served = await serve(0, {}, three);
    const path = `/${machine}/services/web`;
    await served.request('POST', `/${machine}/services/create`, web);
    expect(await change(served, path, scaled(2))).toBe('ok');
    await served.swarm.sleep('20s');
    for (const changes of [image('nginx:2'), scaled(3), image('nginx:3'), { EndpointSpec: {} }, scaled(1)])
      expect(await change(served, path, changes)).toBe('ok');
    for (const changes of [{ Role: 'manager' }, { Availability: 'drain' }, { Labels: { a: 'b' } }])
      expect(await change(served, `/${machine}/nodes/worker1`, changes)).toBe('ok');
  });

  test('of a line are over before a request, and those of a request before the docker of a line', async () => {
    const served = await serve(0, {}, three);
    await served.run('docker service create -d --name api -p 81:80 nginx');
    expect(await change(served, '/services/api', scaled(2))).toBe('ok');
    await served.request('POST', '/services/create', web);
    expect(await served.run('docker service scale -d web=2')).toBe('web scaled to 2\n');
  });

  test('conflict with the next write under backToBack', async () => {
    const served = await serve(0, { backToBack: true }, three);
    await served.request('POST', '/services/create', web);
    expect(await change(served, '/services/web', scaled(2))).toContain('update out of sequence');
  });

  test.each([
    ['lab partition manager1 manager2,manager3', 0],
    ['lab pause manager1', 0],
    ['lab slow-disk --latency 5s manager2 manager3', 1_000],
  ])('after `%s` delay a request by %i ms', async (fault, delay) => {
    const { swarm, request } = await serve(0, {}, three);
    await request('POST', '/services/create', { ...web, Mode: { Global: {} } });
    expect((await swarm.run(fault)).exitCode).toBe(0);
    const before = swarm.now();
    await request('GET', '/worker1/_ping');
    expect(swarm.now() - before).toBe(delay);
  });
});

describe('a client that waits in real time', () => {
  async function watched() {
    const wall = new FakeWall();
    const notices: unknown[] = [];
    const spy = vi.spyOn(process.stderr, 'write').mockImplementation((text) => notices.push(text) > 0);
    onTestFinished(() => spy.mockRestore());
    const served = await serve(0, { wall });
    await served.run('docker service create -d --name web nginx');
    const repeat = async (act: () => Promise<unknown>): Promise<void> => {
      for (let i = 0; i < 10; i++) {
        await act();
        wall.pass(1_000);
      }
    };
    return { ...served, wall, notices, repeat };
  }

  test('is told once if it polls', async () => {
    const { get, notices, repeat } = await watched();
    await repeat(() => get('/tasks?filters={}'));
    expect(notices).toEqual([
      'swarmlab: a client polls GET /tasks, but time is manual, so the swarm stands still. Let it pass with swarm.sleep().\n',
    ]);
  });

  test('is told if it polls with a line of the shell', async () => {
    const { swarm, notices, repeat } = await watched();
    await repeat(() => swarm.run('docker service ls'));
    expect(notices).toEqual([expect.stringContaining('polls with `docker service ls`')]);
  });

  test('is told if it only reads a stream that lets no time pass', async () => {
    const { request, wall, notices } = await watched();
    await request('GET', '/events');
    wall.pass(2_900);
    expect(notices).toEqual([]);
    wall.pass(60_000);
    expect(notices).toEqual([expect.stringContaining('waits for more of GET /events')]);
  });

  test('is not told if it sleeps, writes or does nothing', async () => {
    const served = await watched();
    const { swarm, get, request, wall, notices, repeat } = served;
    wall.pass(60_000);
    await request('GET', '/events');
    await repeat(() => get('/tasks').then(() => swarm.sleep(10)));
    await repeat(() => get('/tasks').then(() => swarm.run('sleep 1')));
    await repeat(() => change(served, '/services/web', scaled(2)));
    expect(notices).toEqual([]);
  });
});
