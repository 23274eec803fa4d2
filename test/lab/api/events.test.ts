// In a session, `docker events` includes events from before its first call.

import { expect, test } from 'vitest';
import { Lab } from '../../../src/lab/api/lab.ts';
import { Session } from '../../../src/lab/session/session.ts';
import type * as api from '../../../src/simulation/engine/api.ts';
import { drive } from '../../simulation/engine/drive.ts';

function events(session: Session, host: string): readonly string[] {
  const until = Math.ceil(session.date / 1_000_000);
  const request = { method: 'GET', target: `/events?since=1&until=${until}`, headers: new Map(), body: '' };
  const { body } = drive(session.swarm, session.engine(host).request(request));
  if (typeof body === 'string') throw new Error('events are a stream');
  const bytes = drive(session.swarm, body.next()) ?? new Uint8Array();
  const lines = new TextDecoder().decode(bytes).split('\n');
  return lines
    .filter((line) => line !== '')
    .map((line): api.Event => JSON.parse(line))
    .map(({ Type, Action, Actor }) => `${Type} ${Action} ${Actor.Attributes?.name ?? ''}`);
}

test('a swarm that was formed automatically has node events', () => {
  const session = new Session({ seed: '1', cluster: { managers: 3, workers: 2 }, fresh: false });
  const told = events(session, 'manager1');
  // A node has no name before it has registered.
  expect(told).toContain('node create ');
  expect(told).toContain('node update worker2');
  // The only swarm event here is the creation of a network on this node.
  expect(events(session, 'worker1')).toEqual(['network create ingress']);
});

test('an added machine has an engine, and a replaced world has new engines', () => {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  new Lab(session).addMachine('late');
  session.machinesChanged();
  expect(events(session, 'late')).toEqual([]);
  session.reset({ seed: '2', cluster: { managers: 3 }, fresh: false });
  expect(events(session, 'manager1')).toContain('node create ');
});
