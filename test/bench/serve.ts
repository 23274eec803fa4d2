// Benchmarks of `swarmlab serve` against a bare server that sends the same bytes.

import { Agent, createServer, request, type Server } from 'node:http';
import { Pacer } from '../../src/apps/serve/pacer.ts';
import { createEngineServer } from '../../src/apps/serve/server.ts';
import { Session } from '../../src/lab/session/session.ts';
import { minute } from '../../src/simulation/model/duration.ts';
import { Client } from '../simulation/cluster/client.ts';
import { serviceSpec } from '../simulation/model/specs.ts';
import type { BenchRow } from './budget.ts';

const services = 1_000;
const connections = 50;
/** How long to send requests, in milliseconds. */
const sendTime = 3_000;

export async function benchServe(): Promise<BenchRow[]> {
  const session = new Session({ seed: 'bench', cluster: { managers: 3, workers: 3 }, fresh: false });
  const client = new Client(session.swarm, 'manager1');
  for (let i = 0; i < services; i++) {
    client.createService(serviceSpec({ name: `web${i}`, image: 'nginx', replicas: 1 }));
  }
  session.swarm.advance(minute);
  const pacer = new Pacer(session, 1);
  const broken = pacer.run();
  broken.catch(() => {});
  const engine = await listen(createEngineServer(session, pacer));

  const list = '/v1.50/services?status=true';
  const bare = await listen(bareServer(await get(engine.port, list)));
  const [listTime, bareListTime] = [await typicalTime(engine.port, list), await typicalTime(bare.port, list)];
  bare.server.close();

  const nodes = '/v1.50/nodes';
  const bareNodes = await listen(bareServer(await get(engine.port, nodes)));
  const rate = await requestRate(engine.port, nodes);
  const bareRate = await requestRate(bareNodes.port, nodes);
  bareNodes.server.close();
  pacer.stop();
  engine.server.closeAllConnections();
  engine.server.close();
  return [
    {
      name: `serve: docker service ls, ${services} services`,
      figure: `${listTime.toFixed(1)} ms`,
      ratio: `${(listTime / bareListTime).toFixed(1)} times a bare server`,
      value: listTime / bareListTime,
      atMost: 14,
    },
    {
      name: `serve: GET /nodes at ${connections} connections`,
      figure: `${Math.round(rate)} a second`,
      ratio: `${(bareRate / rate).toFixed(1)} times a bare server`,
      value: bareRate / rate,
      atMost: 3.9,
    },
  ];
}

function bareServer(body: string): Server {
  return createServer((_request, response) => {
    response.writeHead(200, { 'content-type': 'application/json' });
    response.end(body);
  });
}

async function listen(server: Server): Promise<{ readonly server: Server; readonly port: number }> {
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  const address = server.address();
  return { server, port: typeof address === 'object' && address !== null ? address.port : 0 };
}

function get(port: number, path: string, agent?: Agent): Promise<string> {
  return new Promise((resolve, reject) => {
    const sent = request({ port, path, ...(agent && { agent }) }, (response) => {
      const pieces: Buffer[] = [];
      response.on('data', (piece: Buffer) => pieces.push(piece));
      response.on('end', () => resolve(Buffer.concat(pieces).toString('utf8')));
    });
    sent.on('error', reject);
    sent.end();
  });
}

/** The median latency of twenty sequential requests, in milliseconds. */
async function typicalTime(port: number, path: string): Promise<number> {
  const agent = new Agent({ keepAlive: true });
  const times: number[] = [];
  for (let i = 0; i < 25; i++) {
    const begun = performance.now();
    await get(port, path, agent);
    times.push(performance.now() - begun);
  }
  agent.destroy();
  return times.slice(5).sort((a, b) => a - b)[10] ?? 0;
}

async function requestRate(port: number, path: string): Promise<number> {
  const agent = new Agent({ keepAlive: true, maxSockets: connections });
  const end = performance.now() + sendTime;
  let answered = 0;
  const client = async (): Promise<void> => {
    while (performance.now() < end) {
      await get(port, path, agent);
      answered += 1;
    }
  };
  await Promise.all(Array.from({ length: connections }, client));
  agent.destroy();
  return (answered * 1_000) / sendTime;
}
