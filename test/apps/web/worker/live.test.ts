// A page follows the run of a server: it makes the same world again, and goes its own way when somebody types.

import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { Pacer } from '../../../../src/apps/serve/pacer.ts';
import { createEngineServer } from '../../../../src/apps/serve/server.ts';
import type { Frame, ToPage } from '../../../../src/apps/web/protocol.ts';
import { Playground } from '../../../../src/apps/web/worker/playground.ts';
import { Session } from '../../../../src/lab/session/session.ts';

test('a served swarm is shown live, with its past, and a line typed in the page begins a branch there', async () => {
  const session = new Session({ seed: 'served', cluster: { managers: 1, workers: 2 }, fresh: false });
  const pacer = new Pacer(session, 60);
  void pacer.run();
  const server = createEngineServer(session, pacer);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const frames: Frame[] = [];
  let shown: readonly string[] = [];
  const hear = (message: ToPage): void => {
    if (message.kind === 'frame') frames.push(message.frame);
    if (message.kind === 'branches') shown = message.branches.map(({ name }) => name);
  };
  const page = new Playground(hear, () => performance.now());
  const until = async (holds: () => boolean): Promise<void> => {
    while (!holds()) {
      await page.turn(20);
      await new Promise((resolve) => setImmediate(resolve));
    }
  };
  try {
    await page.take({ kind: 'begin', world: { kind: 'live', address: `http://127.0.0.1:${port}/lab/run` } });
    await page.take({ kind: 'speed', speed: 1 });
    await until(() => frames.length > 0);
    const body = JSON.stringify({
      Name: 'web',
      TaskTemplate: { ContainerSpec: { Image: 'nginx' } },
      Mode: { Replicated: { Replicas: 2 } },
    });
    const created = await fetch(`http://127.0.0.1:${port}/services/create`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body,
    });
    expect(created.status).toBe(201);
    await until(() => frames.some(({ picture }) => picture?.services[0]?.running === 2));
    await page.take({ kind: 'line', machine: 'manager1', text: 'lab crash worker1', clicked: false });
    expect(shown).toEqual(['live', 'lab crash worker1']);
    expect(session.swarm.world.isUp('worker1')).toBe(true);
  } finally {
    pacer.stop();
    server.closeAllConnections();
    server.close();
  }
});
