// Two swarms share nothing (R-R260). Each channel has a test here, and a mutant in test/mutants/catalogue/swarms.ts.

import { describe, expect, test } from 'vitest';
import { swarmOfMachine, swarmsOf } from '../../../src/simulation/cluster/swarm-under-test.ts';
import { runWith, sessionAfter } from './run.ts';

const startAnew = 'docker swarm leave --force >/dev/null; docker swarm init >/dev/null';

/** What a script prints last. It runs with the invariants. */
async function lastLine(script: string): Promise<string | undefined> {
  const { all, failure } = await runWith(`${script}\necho`, {}, { invariants: true });
  expect(failure).toBeUndefined();
  return all.trimEnd().split('\n').at(-1);
}

describe('a message of another swarm is refused', () => {
  test('by Raft, so a manager that has started its own swarm is unreachable', async () => {
    const script = `lab cluster --managers 3 --workers 0
ssh manager3 '${startAnew}'; sleep 60
docker node inspect manager3 --format '{{.ManagerStatus.Reachability}}'`;
    expect(await lastLine(script)).toBe('unreachable');
  });

  test('as a forwarded command, by a leader that was replaced without a farewell', async () => {
    const script = `lab cluster --managers 3 --workers 0
lab isolate manager1; ${startAnew}; lab heal
ssh manager2 docker service create -d --name api nginx || true
docker service ls -q | wc -l`;
    expect(await lastLine(script)).toBe('0');
  });

  test('by the dispatcher, in the handshake', async () => {
    const { session } = await sessionAfter(`lab cluster --managers 1 --workers 1\n${startAnew}; sleep 30`);
    expect(session.swarm.memoryOf('worker1')?.agent?.sessionError).toContain('signed by unknown authority');
  });

  test('as a join of the Raft group', async () => {
    const script = `lab cluster --managers 1 --workers 1
lab close-port worker1 2377; docker node promote worker1; sleep 20
${startAnew}; lab open-port worker1 2377; sleep 60
ssh worker1 "docker info --format '{{.Swarm.ControlAvailable}} {{.Swarm.Error}}'"`;
    expect(await lastLine(script)).toMatch(/^false manager stopped: .*signed by unknown authority/);
  });

  test('by gossip, so a new swarm has no route to the containers of the old one', async () => {
    const script = `lab cluster --managers 1 --workers 2
docker service create -q --name web --replicas 3 -p 8080:80 nginx
${startAnew}; sleep 60
curl -s -m 2 manager1:8080 || echo exit $?`;
    expect(await lastLine(script)).toBe('exit 7');
  });

  test('by the routing mesh, so a request along an old route gets no answer', async () => {
    const script = `lab cluster --managers 1 --workers 1
docker service create -q --name web -p 8080:80 --constraint node.role==worker nginx; sleep 2
lab isolate worker1; ssh worker1 '${startAnew}'; lab heal
curl -s -m 1 manager1:8080 || echo exit $?`;
    expect(await lastLine(script)).toBe('exit 28');
  });
});

describe('a swarm keeps its identity', () => {
  test.each([
    ['--force-new-cluster', 'docker swarm init --force-new-cluster'],
    [
      'a restore',
      `systemctl stop docker; tar -czf /tmp/swarm.tgz -C /var/lib/docker swarm; systemctl start docker
${startAnew}
systemctl stop docker; rm -rf /var/lib/docker/swarm; tar -xzf /tmp/swarm.tgz -C /var/lib/docker; systemctl start docker`,
    ],
  ])('in %s, so its worker returns', async (_, commands) => {
    const { session } = await sessionAfter(`lab cluster --managers 1 --workers 1\n${commands}\nsleep 60`);
    const { world } = session.swarm;
    expect(swarmsOf(world)).toEqual([world.focus]);
    expect(session.swarm.memoryOf('worker1')?.agent?.session.phase).toBe('open');
  });

  test('on the disk of a machine that is off', async () => {
    const { session } = await sessionAfter(`lab cluster --managers 1 --workers 1
ssh worker1 '${startAnew}'; sleep 1; lab crash manager1 worker1`);
    const { world } = session.swarm;
    expect(swarmsOf(world)).toHaveLength(2);
    expect(swarmOfMachine(world, 'manager1')).toBe(world.focus);
  });
});
