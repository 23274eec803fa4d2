// Jobs of a Docker client against `startSwarm`. The client runs in the same process, so its time counts too.

import { equal, ok } from 'node:assert/strict';
import { once } from 'node:events';
import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { type Swarm, startSwarm } from '../../../src/server.ts';
import { upTo } from './inputs.ts';
import type { Job, Stopwatch } from './job.ts';

function serverJob(
  name: string,
  size: number,
  work: (swarm: Swarm, n: number, stopwatch: Stopwatch) => Promise<void>,
): Job {
  return {
    name,
    size,
    async run(n, stopwatch) {
      const swarm = await startSwarm({ managers: 3, workers: 2 });
      try {
        await work(swarm, n, stopwatch);
      } finally {
        await swarm.close();
      }
    },
  };
}

/** Sends a request, which is a POST if it has a body, and checks the status of the response. */
async function call(swarm: Swarm, path: string, status: number, body?: unknown): Promise<string> {
  const { host, port } = swarm.address();
  const method = body === undefined ? 'GET' : 'POST';
  const sent = request({ host, port, path, method, headers: { 'content-type': 'application/json' } });
  const [response] = await once(sent.end(JSON.stringify(body)), 'response');
  const answer = await text(response);
  equal(response.statusCode, status, answer);
  return answer;
}

const read = async (swarm: Swarm, path: string) => JSON.parse(await call(swarm, path, 200));

const specOf = (Name: string, Image: string, Replicas = 1) => ({
  Name,
  TaskTemplate: { ContainerSpec: { Image } },
  Mode: { Replicated: { Replicas } },
});

const filters = (values: Record<string, string[]>): string =>
  `filters=${encodeURIComponent(JSON.stringify(values))}`;

export const serverJobs: readonly Job[] = [
  serverJob('create N services, and read the tasks of each', 50, async (swarm, n) => {
    for (const i of upTo(n)) await call(swarm, '/services/create', 201, specOf(`job${i}`, 'worker:1'));
    await swarm.sleep('10s');
    for (const i of upTo(n))
      equal((await read(swarm, `/tasks?${filters({ service: [`job${i}`] })}`)).length, 1);
  }),
  serverJob('update a service N times, and read its events', 30, async (swarm, n) => {
    await call(swarm, '/services/create', 201, specOf('api', 'api:0'));
    for (const i of upTo(n)) {
      const since = swarm.now() / 1_000;
      const { Version } = await read(swarm, '/services/api');
      await call(swarm, `/services/api/update?version=${Version.Index}`, 200, specOf('api', `api:${i}`));
      await swarm.sleep('15s');
      const events = await call(swarm, `/events?since=${since}&until=${swarm.now() / 1_000}`, 200);
      ok(events.includes(`api:${i}`));
    }
  }),
  serverJob('list N tasks, their containers and their logs', 200, async (swarm, n) => {
    await swarm.run('lab image api:0 --log ready');
    await call(swarm, '/services/create', 201, specOf('api', 'api:0', n));
    await swarm.sleep('1m');
    equal((await read(swarm, '/tasks')).length, n);
    for (const { Id } of await read(swarm, '/containers/json')) await read(swarm, `/containers/${Id}/json`);
    equal((await call(swarm, '/services/api/logs?stdout=1', 200)).match(/ready/g)?.length, n);
  }),
  serverJob('poll N times', 500, async (swarm, n) => {
    for (const _ of upTo(n)) {
      equal((await read(swarm, '/nodes')).length, 5);
      await swarm.sleep('1s');
    }
  }),
  serverJob('N tests with a shell line and a reset', 20, async (swarm, n) => {
    for (const _ of upTo(n)) {
      equal((await swarm.run('docker service create -q --name api api:0')).exitCode, 0);
      await swarm.reset();
    }
  }),
  serverJob('N typos, invalid specs and stale versions', 150, async (swarm, n) => {
    await call(swarm, '/services/create', 201, specOf('api', 'api:0'));
    for (const i of upTo(n)) {
      await call(swarm, `/services/apo${i}`, 404);
      await call(swarm, '/services/create', 400, specOf(`not a name ${i}`, 'api:0'));
      await call(swarm, '/services/api/update?version=1', 500, specOf('api', 'api:1'));
    }
  }),
];
