// Requests that are in flight when their world is replaced or fails.

import { get, request } from 'node:http';
import { afterEach, expect, test } from 'vitest';
import type { FiberRunner } from '../../../src/apps/serve/pacer.ts';
import { createEngineServer } from '../../../src/apps/serve/server.ts';
import { Session } from '../../../src/lab/session/session.ts';

let close: () => void = () => {};
afterEach(() => close());

/** Starts a server and returns its port. By default, virtual time stands still. */
async function serve(clockwork: (session: Session) => FiberRunner): Promise<number> {
  const session = new Session({ seed: '1', cluster: { managers: 1, workers: 1 }, fresh: false });
  const server = createEngineServer(session, clockwork(session));
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  close = () => {
    server.closeAllConnections();
    server.close();
  };
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

const still = (session: Session): FiberRunner => ({
  start: (fiber, ended) => session.fibers.start(fiber, ended),
});

function lab(port: number, line: string): Promise<number> {
  return new Promise((resolve, reject) => {
    const sent = request({ port, method: 'POST', path: '/lab/command', agent: false }, (response) => {
      response.resume();
      response.on('end', () => resolve(response.statusCode ?? 0));
    });
    sent.on('error', reject);
    sent.end(line);
  });
}

test('replacing the world ends the requests in flight, and the server continues', async () => {
  const port = await serve(still);
  const ended: string[] = [];
  const waiting = new Promise<void>((resolve) => {
    const sent = request({ port, method: 'POST', path: '/lab/command', agent: false }, (response) => {
      let text = '';
      response.on('data', (piece: Buffer) => {
        text += piece.toString('utf8');
      });
      response.on('end', () => {
        ended.push(text);
        resolve();
      });
    });
    sent.end('wait 1h');
  });
  const followed: { closed?: Promise<void> } = {};
  await new Promise<void>((resolve) => {
    get({ port, path: '/events', agent: false }, (response) => {
      response.on('error', () => {});
      followed.closed = new Promise((closed) => {
        response.on('close', () => {
          ended.push('events');
          closed();
        });
      });
      resolve();
    });
  });
  expect(await lab(port, 'seed 2')).toBe(200);
  await Promise.all([waiting, followed.closed]);
  expect(ended.sort()).toEqual(['events', 'lab: the world was replaced\n']);
  expect(await lab(port, 'expect leader manager1')).toBe(200);
});

test('an internal error becomes a response, and the server continues', async () => {
  const port = await serve(() => ({
    start: (_fiber, ended) => {
      ended({ error: new TypeError('no such thing') });
      return { end: undefined, cancel: () => {} };
    },
  }));
  for (const _ of [1, 2]) {
    const answer = await new Promise<[number, string]>((resolve) => {
      get({ port, path: '/info', agent: false }, (response) => {
        let text = '';
        response.on('data', (piece: Buffer) => {
          text += piece.toString('utf8');
        });
        response.on('end', () => resolve([response.statusCode ?? 0, text]));
      });
    });
    expect(answer).toEqual([500, '{"message":"a bug in swarmlab: no such thing"}\n']);
  }
});
