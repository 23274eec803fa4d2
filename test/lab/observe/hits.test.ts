// The readers of commits share one feed, which also reports the entries that a later leader commits.

import { expect, test } from 'vitest';
import { watchHits } from '../../../src/lab/observe/hits.ts';
import { Subjects } from '../../../src/lab/properties/conditions/subjects.ts';
import { sessionAfter } from '../shell/run.ts';

/** A swarm whose followers have the command's entry, while their answers do not reach the leader. */
async function swarmBeforeCommit(command: string) {
  const { session } = await sessionAfter(`lab cluster --managers 3 --workers 0
    lab cut manager2 manager1; lab cut manager3 manager1; timeout 1 ${command} || true`);
  return session.swarm;
}

test('a drain that the next leader commits is one hit', async () => {
  const swarm = await swarmBeforeCommit('docker node update --availability drain manager3');
  const hits: string[] = [];
  watchHits(swarm, ({ kind, hosts }) => hits.push(`${kind} ${hosts}`));
  swarm.world.runUntil(120e6);
  expect(hits).toEqual(['drain manager3']);
});

test('a service that the next leader commits is known to properties', async () => {
  const swarm = await swarmBeforeCommit('docker service create -d --no-resolve-image --name web app');
  const { state } = new Subjects(swarm);
  expect([...state.specs.keys()]).toEqual([]);
  swarm.world.runUntil(120e6);
  expect([...state.specs.keys()]).toEqual(['web']);
});
