// A session of 1.4.0 gets the identities of its swarms from a migration.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { Lab } from '../../../src/lab/api/lab.ts';
import { objectsIn } from '../../../src/lab/session/fields.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { addSwarmIdentities } from '../../../src/lab/session/swarm-identities.ts';
import { swarmOfMachine } from '../../../src/simulation/cluster/swarm-under-test.ts';
import { minute } from '../../../src/simulation/model/duration.ts';
import { decodeGraph } from '../../../src/simulation/sim/codec.ts';
import { sessionAfter } from '../shell/run.ts';

/** worker3 has left and runs its own swarm. manager1, of the first swarm, has just crashed. */
function open(): Session {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true }, { invariants: true });
  const file = new URL('../../stored/1.4.0/two-swarms.json.gz', import.meta.url);
  session.load(gunzipSync(readFileSync(file)).toString());
  return session;
}

test('each machine is in its own swarm, also one that is off, and the older swarm is under test', () => {
  const { world, machines } = open().swarm;
  const strangers = machines.filter(({ name }) => swarmOfMachine(world, name) !== world.focus);
  expect(strangers.map(({ name }) => name)).toEqual(['worker3']);
  expect(swarmOfMachine(world, 'worker3')).toBeDefined();
});

test.each([
  ['one swarm', ''],
  ['a worker with its own swarm', 'ssh worker1 docker swarm leave; ssh worker1 docker swarm init'],
  ['workers whose manager has left', 'docker swarm leave --force'],
  ['a manager that is joining', 'lab close-port worker1 2377; docker node promote worker1; sleep 2'],
])('%s: the migration gives the identities and credentials that a run has', async (_, commands) => {
  const { session } = await sessionAfter(`lab cluster --managers 1 --workers 2\nsleep 1\n${commands}`);
  const { swarm } = session;
  expect(swarm.runUntil(() => swarm.world.messagesInFlight(() => true).length > 0, minute)).toBe(true);
  const identitiesIn = (world: unknown) =>
    [...objectsIn(world)].flatMap(({ swarmId, credential, focus }) => swarmId ?? credential ?? focus ?? []);
  const saved = swarm.world.save();
  const migrated = decodeGraph(saved, (world) => {
    for (const object of objectsIn(world))
      for (const key of ['swarmId', 'credential', 'focus']) if (key in object) object[key] = undefined;
    addSwarmIdentities({ swarm: { world } });
    return world;
  });
  expect(identitiesIn(migrated)).toEqual(identitiesIn(decodeGraph(saved)));
});

test('both swarms continue, and each serves only its own port', () => {
  const lab = new Lab(open());
  lab.repair();
  lab.wait('2m');
  const isAnswered = (address: string): boolean => lab.request(address).error === '';
  expect(['worker2:8080', 'worker3:9090', 'worker2:9090', 'worker3:8080'].filter(isAnswered)).toEqual([
    'worker2:8080',
    'worker3:9090',
  ]);
});
