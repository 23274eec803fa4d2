// A test clock: virtual time advances only to finish a request, and without waiting.

import type { AddressInfo } from 'node:net';
import type { FiberRunner } from '../../../src/apps/serve/pacer.ts';
import { createEngineServer } from '../../../src/apps/serve/server.ts';
import type { FiberEnd, FiberHandle } from '../../../src/lab/base/fibers.ts';
import { type Beginning, Session } from '../../../src/lab/session/session.ts';
import type { Fiber } from '../../../src/simulation/engine/fiber.ts';
import { minute } from '../../../src/simulation/model/duration.ts';

/** The longest virtual time that a request may take. */
const mostTime = 30 * minute;

export function atOnce(session: Session): FiberRunner {
  return {
    start<R>(fiber: Fiber<R>, ended: (end: FiberEnd<R>) => void): FiberHandle<R> {
      const { fibers, swarm } = session;
      const task = fibers.start(fiber, ended);
      const limit = swarm.world.now + mostTime;
      while (task.end === undefined && fibers.step(limit)) {}
      return task;
    },
  };
}

/** A server on a free port. */
export async function openServer(beginning: Partial<Beginning> = {}) {
  const session = new Session({
    seed: '1',
    cluster: { managers: 1, workers: 1 },
    fresh: false,
    ...beginning,
  });
  const server = createEngineServer(session, atOnce(session));
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  const address: string | AddressInfo | null = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
  return { session, server, port, close };
}
