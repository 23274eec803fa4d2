// What only a client on a socket sees: dates, process IDs, and the end of connections.

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { Writable } from 'node:stream';
import { expect, test } from 'vitest';
import { maxUnreadBytes, writeOrCutOff } from '../../../src/apps/serve/output.ts';
import { inFullRun } from '../../support/tiers.ts';
import { openServer } from './instant-runner.ts';
import { serve } from './served.ts';

test.each([1, 60, 'max'] as const)(
  'at speed %s, dates lie between request and response, and stay',
  async (speed) => {
    const { request, get } = await serve(speed);
    const dates: string[] = [];
    for (const Name of ['a', 'b', 'c']) {
      const sent = Date.now();
      await request('POST', '/configs/create', { Name, Data: 'eA==' });
      const answered = Date.now() + 1;
      const event = await get(
        `/events?since=${sent / 1_000}&until=${answered / 1_000}&filters={"config":["${Name}"]}`,
      );
      expect(event).toMatchObject({ Action: 'create', Actor: { Attributes: { name: Name } } });
      dates.push((await get(`/configs/${Name}`)).CreatedAt);
    }
    await request('GET', `/events?until=${(Date.now() + 30) / 1_000}`).then((response) => response.text());
    const listed: { CreatedAt: string }[] = await get('/configs');
    expect(listed.map(({ CreatedAt }) => CreatedAt).sort()).toEqual([...dates].sort());
  },
);

test('what a line of the shell causes is dated within the call, although the line skips time', async () => {
  const { run, request, get } = await serve(1);
  await request('GET', `/events?until=${(Date.now() + 50) / 1_000}`).then((response) => response.text());
  const sent = Date.now();
  await run('echo x | docker config create c -; sleep 600');
  const answered = Date.now();
  const created = Date.parse((await get('/configs/c')).CreatedAt);
  expect([sent <= created, created <= answered]).toEqual([true, true]);
});

test('no process ID is one that the host can have, and that of an ended process is 0', async () => {
  const { run, request, get } = await serve();
  const id = (
    await run('docker service create -q --mode global alpine sleep 1d > /dev/null; docker ps -q')
  ).trim();
  const exec = JSON.parse(
    await (await request('POST', `/containers/${id}/exec`, { Cmd: ['sleep', '9'] })).text(),
  );
  await request('POST', `/exec/${exec.Id}/start`, { Detach: true });
  const { State, Config } = await get(`/containers/${id}/json`);
  const task = await get(`/tasks/${Config.Labels['com.docker.swarm.task.id']}`);
  expect(task.Status.ContainerStatus.PID).toBe(State.Pid);
  expect(await run(`docker inspect -f '{{.State.Pid}}' ${id}`)).toBe(`${State.Pid}\n`);
  expect(Math.min(State.Pid, (await get(`/exec/${exec.Id}/json`)).Pid)).toBeGreaterThan(4_194_304);
  await request('POST', `/containers/${id}/kill`);
  expect((await get(`/containers/${id}/json`)).State.Pid).toBe(0);
});

test('a supplied root certificate is the trust root of the swarm and its nodes, until the next rotation', async () => {
  const { run, request, get } = await serve();
  const SigningCACert = '-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n';
  const rotate = async (CAConfig: object) => {
    const { Spec, Version } = await get('/swarm');
    await request('POST', `/swarm/update?version=${Version.Index}`, { ...Spec, CAConfig });
    await run('sleep 60');
    return [(await get('/info')).Swarm.Cluster.TLSInfo, (await get('/nodes/worker1')).Description.TLSInfo];
  };
  const supplied = { TrustRoot: SigningCACert };
  expect(await rotate({ SigningCACert, SigningCAKey: 'key', ForceRotate: 1 })).toMatchObject([
    supplied,
    supplied,
  ]);
  expect(await rotate({ ForceRotate: 2 })).not.toContainEqual(expect.objectContaining(supplied));
});

test.each([
  [{ ListenAddr: '[::]:2377', AdvertiseAddr: '192.168.99.100' }, 200],
  [{ ListenAddr: '[::1]:2377' }, 501],
  [{ ListenAddr: '0.0.0.0', AdvertiseAddr: '[fd00::1]:2377' }, 501],
  [{ ListenAddr: '0.0.0.0', AdvertiseAddr: 'fd00::1' }, 501],
  [{ ListenAddr: '[nonsense]:2377' }, 400],
])('swarm init with %o gets status %i', async (body, status) => {
  const { request } = await serve();
  await request('POST', '/swarm/leave?force=1');
  expect((await request('POST', '/swarm/init', body)).status).toBe(status);
});

test(
  'the server closes the socket of a client that left a silent stream, or in the middle of its request',
  inFullRun,
  async () => {
    const { server, port, close } = await openServer();
    const url = `http://127.0.0.1:${port}`;
    await (await fetch(`${url}/images/create?fromImage=alpine&tag=latest`, { method: 'POST' })).text();
    const create = {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: '{"Image":"alpine"}',
    };
    await fetch(`${url}/containers/create?name=box`, create);
    const attach = 'POST /containers/box/attach?stream=1&stdout=1';
    for (const [line, length] of [
      [attach, 0],
      [attach, 10],
      ['GET /events', 0],
    ]) {
      const client = connect(port, '127.0.0.1');
      const [socket]: Socket[] = await once(server, 'connection');
      const closed = new Promise((resolve) => socket?.on('close', () => resolve('closed')));
      client.write(
        `${line} HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: tcp\r\nContent-Length: ${length}\r\n\r\n`,
      );
      await (length === 0 ? once(client, 'data') : once(server, 'upgrade'));
      client.destroy();
      expect(await closed).toBe('closed');
    }
    await close();
  },
);

test('a reader is cut off only once it is more than the limit behind', () => {
  const stalled = new Writable({ write: () => {} });
  writeOrCutOff(stalled, new Uint8Array(maxUnreadBytes));
  writeOrCutOff(stalled, 'x');
  expect(stalled.destroyed).toBe(false);
  writeOrCutOff(stalled, 'x');
  expect(stalled.destroyed).toBe(true);
});
