// `startSwarm`: ports, manual time, the shell, reset and verdicts.

import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import Docker from 'dockerode';
import { type Swarm, startSwarm } from 'swarmlab/server';
import { afterEach, describe, expect, test, vi } from 'vitest';

const small = { managers: 1, workers: 1 };
const createWeb = 'docker service create --name web --replicas 2 nginx';

afterEach(() => vi.useRealTimers());

function send(swarm: Swarm, method: string, path: string, body = '', headers = {}) {
  return new Promise<{ status?: number; body: string }>((resolve, reject) => {
    const { host, port } = swarm.address('worker1');
    request({ host, port, method, path, headers }, async (response) =>
      resolve({ status: response.statusCode ?? 0, body: await text(response) }),
    )
      .on('error', reject)
      .end(body);
  });
}

async function exec(docker: Docker, Cmd: string[], input?: string) {
  const options = { Cmd, AttachStdout: true, AttachStdin: input !== undefined, Tty: false };
  const created = await docker.getContainer('box').exec(options);
  const stream = await created.start({ hijack: true, stdin: input !== undefined });
  if (input !== undefined) stream.end(input);
  // The frame's header has 8 bytes.
  return (await text(stream)).slice(8);
}

describe('ports', () => {
  test('each machine has its own, also in swarms that run at once, and they close with the swarm', async () => {
    const swarms = await Promise.all([startSwarm(small), startSwarm(small)]);
    const hosts = swarms.flatMap(({ machines, host }) => machines.map((name) => host(name)));
    expect(new Set(hosts).size).toBe(4);
    expect(hosts[0]).toMatch(/^tcp:\/\/127\.0\.0\.1:\d+$/);
    const [one, other] = swarms;
    await one.run('lab crash worker1');
    await expect(new Docker(one.address('worker1')).info()).rejects.toThrow('socket hang up');
    expect((await new Docker(other.address('worker1')).info()).Name).toBe('worker1');
    expect((await new Docker(other.address()).info()).Name).toBe('manager1');
    expect(() => one.host('worker9')).toThrow('there is no machine worker9');
    await Promise.all(swarms.map(({ close }) => close()));
    await expect(one.sleep(1)).rejects.toThrow('the swarm is closed');
    await expect(one.run('true')).rejects.toThrow('the swarm is closed');
  });

  test('follow the machines of a new world', async () => {
    await using swarm = await startSwarm(small);
    const worker = new Docker(swarm.address('worker1'));
    await swarm.run('lab cluster --managers 2 --workers 0');
    expect((await new Docker(swarm.address('manager2')).info()).Name).toBe('manager2');
    await expect(worker.info()).rejects.toThrow('socket hang up');
  });

  test('have the guards, and so has the shell route', async () => {
    await using swarm = await startSwarm(small);
    for (const headers of [{ origin: 'http://page.test' }, { host: 'page.test' }]) {
      expect((await send(swarm, 'GET', '/info', '', headers)).status).toBe(403);
      expect((await send(swarm, 'POST', '/lab/shell', 'touch seen', headers)).status).toBe(403);
    }
    expect((await send(swarm, 'GET', '/lab/shell')).status).toBe(405);
    expect((await swarm.run('test -e seen')).exitCode).toBe(1);
  });
});

describe('the shell', () => {
  test('gives output and exit code, reads input, and keeps files', async () => {
    await using swarm = await startSwarm(small);
    expect(await swarm.run('cat > note; echo a; echo b >&2; exit 3', { input: 'kept\n' })).toEqual({
      exitCode: 3,
      output: 'a\nb\n',
      stdout: 'a\n',
      stderr: 'b\n',
    });
    const { body } = await send(
      swarm,
      'POST',
      '/lab/shell',
      'cat note; ssh worker1 systemctl restart docker',
    );
    expect(JSON.parse(body)).toMatchObject({ exitCode: 0, output: 'kept\n' });
    expect((await swarm.run('if')).exitCode).toBe(2);
  });

  test("has none of the host's files", async () => {
    await using swarm = await startSwarm(small);
    const folder = mkdtempSync(join(tmpdir(), 'swarmlab-'));
    writeFileSync(join(folder, 'real'), 'of the host');
    const line = `cat ${folder}/real; mkdir -p ${folder}; echo x > ${folder}/new; lab save ${folder}/world.json`;
    const { body } = await send(swarm, 'POST', '/lab/shell', line);
    expect(JSON.parse(body)).toMatchObject({ exitCode: 0, stderr: expect.stringContaining('No such file') });
    expect(readdirSync(folder)).toEqual(['real']);
    rmSync(folder, { recursive: true });
  });

  test('runs background jobs as time passes', async () => {
    await using swarm = await startSwarm(small);
    await swarm.run('(sleep 5; echo late > note) &');
    expect((await swarm.run('test -e note')).exitCode).toBe(1);
    await swarm.sleep('6s');
    expect((await swarm.run('cat note')).output).toBe('late\n');
  });
});

describe('manual time', () => {
  test('passes for a sleep, a line and a command in a container, but not for a stream of events', async () => {
    await using swarm = await startSwarm(small);
    const docker = new Docker(swarm.address());
    await swarm.run('docker run -d --name box alpine sleep 1d');
    const start = swarm.now();
    const events = await docker.getEvents({ filters: { type: ['config'] } });
    await docker.ping();
    expect(swarm.now()).toBe(start);
    await swarm.sleep(1_500);
    await swarm.run('sleep 60');
    expect(swarm.now() - start).toBe(61_500);
    expect(await exec(docker, ['sh', '-c', 'sleep 20; echo hello'])).toBe('hello\n');
    expect(await exec(docker, ['cat'], 'typed\n')).toBe('typed\n');
    expect(Math.floor((swarm.now() - start) / 1_000)).toBe(81);
    const event = once(events, 'data');
    await swarm.run('echo x | docker config create c1 -');
    expect(String(await event)).toContain('"name":"c1"');
  });

  test('passes for a pull and for a container that a client waits for', async () => {
    await using swarm = await startSwarm(small);
    const docker = new Docker(swarm.address());
    expect(await text(await docker.pull('alpine'))).toContain('Downloaded newer image');
    const container = await docker.createContainer({
      Image: 'alpine',
      Cmd: ['sh', '-c', 'sleep 30; echo done; exit 7'],
    });
    const before = swarm.now();
    const output = text(await container.attach({ stream: true, stdout: true, hijack: true }));
    const exit = container.wait({ condition: 'next-exit' });
    await vi.waitUntil(() => swarm.requests.at(-1)?.path.includes('/wait'), { timeout: 300_000 });
    await docker.ping();
    expect(swarm.now()).toBe(before);
    await container.start();
    expect(await exit).toEqual({ StatusCode: 7 });
    expect(await output).toContain('done');
    expect(Math.floor((swarm.now() - before) / 10_000)).toBe(3);
  });

  test('drops a request that nothing answers', async () => {
    await using swarm = await startSwarm(small);
    await swarm.run('lab pause worker1');
    const before = swarm.now();
    await expect(new Docker(swarm.address('worker1')).info()).rejects.toThrow('socket hang up');
    expect(swarm.now() - before).toBe(15 * 60_000);
    expect(swarm.requests).toEqual([
      { at: expect.any(Number), machine: 'worker1', method: 'GET', path: '/info' },
    ]);
  });

  test('gives a client the same run and the same responses 20 times, with all of them at once', async () => {
    const run = async (seed: string) => {
      await using swarm = await startSwarm({ managers: 3, workers: 1, seed });
      const docker = new Docker(swarm.address('manager2'));
      const TaskTemplate = { ContainerSpec: { Image: 'nginx' } };
      await docker.createService({ Name: 'web', TaskTemplate, Mode: { Replicated: { Replicas: 3 } } });
      await swarm.sleep('5s');
      await swarm.run('lab crash manager1');
      const failure = await docker.listNodes().catch(String);
      await swarm.sleep('20s');
      return JSON.stringify([failure, await docker.listTasks(), swarm.requests, swarm.digest]);
    };
    const runs = await Promise.all(Array.from({ length: 20 }, () => run('5')));
    expect(new Set(runs).size).toBe(1);
    expect(await run('6')).not.toBe(runs[0]);
  });

  test("moves together with vitest's fake timers", async () => {
    await using swarm = await startSwarm(small);
    await swarm.run('docker run -d --name box alpine sleep 1d');
    const docker = new Docker(swarm.address());
    vi.useFakeTimers({ now: swarm.now() });
    const lags: number[] = [];
    let poll = Promise.resolve();
    setInterval(() => {
      poll = docker.info().then(({ SystemTime }) => void lags.push(Date.now() - Date.parse(SystemTime)));
    }, 5_000);
    for (let i = 0; i < 15; i++) {
      await swarm.sleep(1_000);
      await vi.advanceTimersByTimeAsync(1_000);
      await poll;
    }
    expect(lags).toEqual([0, 0, 0]);
    expect(await exec(docker, ['echo', 'hello'])).toBe('hello\n');
  });
});

test('paced time passes by itself, also after a line has skipped some', async () => {
  await using swarm = await startSwarm({ ...small, speed: 20 });
  await swarm.run('sleep 10m; (sleep 1; echo x | docker config create c1 -) &');
  const docker = new Docker(swarm.address());
  await vi.waitUntil(async () => (await docker.listConfigs()).length === 1, { timeout: 300_000 });
  expect(Math.abs(swarm.now() - Date.now())).toBeLessThan(60_000);
});

test('a reset goes back to a saved state or to the start, on the same ports', async () => {
  await using swarm = await startSwarm(small);
  const first = swarm.digest;
  const docker = new Docker(swarm.address());
  await swarm.run(createWeb);
  const state = swarm.save();
  const go = async ({ run }: Swarm) =>
    (await run('lab crash worker1; sleep 60; docker service ps web')).output;
  const expected = [await go(swarm), swarm.digest];
  const pending = expect(swarm.run('sleep 1h')).rejects.toThrow('the swarm was reset');
  await swarm.reset(state);
  await pending;
  expect([await go(swarm), swarm.digest]).toEqual(expected);
  await using copy = await startSwarm({ state });
  expect([await go(copy), copy.digest]).toEqual(expected);
  await expect(swarm.reset('{}')).rejects.toThrow('not a saved session');
  await swarm.reset();
  expect(swarm.digest).toBe(first);
  expect(await docker.listServices()).toEqual([]);
});

test('a reset and the end give the verdicts, and reject unless all held', async () => {
  await using swarm = await startSwarm({ ...small, properties: ['web.running >= 2'] });
  await swarm.run(`${createWeb}; docker service scale web=1`);
  await expect(swarm.reset()).rejects.toThrow('the property "web.running >= 2" is violated');
  await swarm.run(`${createWeb}; lab property 'eventually web.running = 2'`);
  expect(await swarm.reset()).toEqual([
    { property: 'web.running >= 2', verdict: 'held' },
    { property: 'eventually web.running = 2', verdict: 'held' },
  ]);
  await expect(swarm.close()).rejects.toThrow('was not tested');
});

test('the verdicts have caveats, on which they can fail', async () => {
  const line = 'docker service create -q --name web --health-cmd /opt/probe nginx';
  const options = { ...small, properties: ['web.running >= 1'], failOn: 'caveat' } as const;
  const swarm = await startSwarm(options);
  await swarm.run(line);
  await expect(swarm.close()).rejects.toThrow('caveat: unsimulated-health-check');
  const accept = [{ caveat: 'unsimulated-health-check', reason: 'it is tested elsewhere' }];
  const accepting = await startSwarm({ ...options, accept });
  await accepting.run(line);
  await accepting.close();
  expect(accepting.caveats()).toMatchObject([{ subject: 'web', accepted: 'it is tested elsewhere' }]);
});

test.each<[object, string]>([
  [{ sed: '1' }, 'did you mean seed?'],
  [{ speed: -1 }, 'startSwarm.speed must be a number from 0 to 3600'],
  [{ managers: 0 }, 'managers'],
  [{ properties: ['web.runing > 1'] }, 'runing'],
])('%j is refused', async (options, message) => {
  await expect(startSwarm(options)).rejects.toThrow(message);
});
