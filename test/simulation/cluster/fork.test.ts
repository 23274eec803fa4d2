// A fork shares immutable data with its world. That is correct only if no program changes such data.

import { expect, test } from 'vitest';
import { Lab } from '../../../src/lab/api/lab.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { decodeGraph } from '../../../src/simulation/sim/codec.ts';

test('forks of a busy swarm stay as they were, and given the same inputs they become the same', () => {
  const session = new Session({ seed: 'fork', cluster: { managers: 3, workers: 2 }, fresh: false });
  const { swarm } = session;
  const lab = new Lab(session);
  const { world } = swarm;
  const deeds = [
    () => lab.docker('service create -d --name web --replicas 4 -p 80:80 nginx:1.27'),
    () => lab.docker('service update -d --image nginx:1.28 --update-delay 2s web'),
    () => lab.crash('manager1'),
    () => lab.partition(['worker1'], ['manager2', 'manager3', 'worker2']),
    () => lab.heal(),
    () => lab.restart('manager1'),
    () => lab.at('manager2').docker('node update --availability drain worker2'),
  ];
  const forks = deeds.map((deed) => {
    const fork = world.fork();
    const saved = fork.save();
    deed();
    world.runUntil(world.now + 7 * second);
    return { fork, saved };
  });
  for (const { fork, saved } of forks) {
    expect(decodeGraph(fork.save())).toEqual(decodeGraph(saved));
    for (const entry of world.journal.slice(fork.journal.length)) fork.repeat(entry);
    fork.runUntil(world.now);
    expect(fork.digest).toBe(world.digest);
  }
});
