// A served swarm of one manager and one worker, which is closed when the test ends.

import { onTestFinished } from 'vitest';
import type { Speed } from '../../../src/apps/serve/pacer.ts';
import { type ServerOptions, SwarmServer } from '../../../src/apps/serve/swarm-server.ts';
import { Session } from '../../../src/lab/session/session.ts';

export const beginning = { seed: '1', cluster: { managers: 1, workers: 1 }, fresh: false };

export async function serve(speed: Speed = 0, options: ServerOptions = {}, cluster = beginning.cluster) {
  const session = new Session({ ...beginning, cluster });
  const server = new SwarmServer(session, { speed, ...options });
  onTestFinished(() => server.close());
  await server.openMachinePorts();
  const { swarm } = server;
  const url = `http://127.0.0.1:${swarm.address().port}`;
  const request = (method: string, path: string, body?: object) =>
    fetch(url + path, {
      method,
      ...(body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
    });
  return {
    session,
    swarm,
    url,
    request,
    get: async (path: string) => JSON.parse(await (await request('GET', path)).text()),
    /** Standard output and error of a line of the shell. */
    run: async (line: string) => (await swarm.run(`{ ${line}\n} 2>&1`)).stdout,
  };
}
