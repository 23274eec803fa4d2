// A root rotation ends when every listed node has renewed its certificate (R-R247).

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

async function run(managers: number, script: string): Promise<string> {
  const setup = `lab cluster --managers ${managers} --workers 2 > /dev/null
    progress() { echo "in progress: $(docker info --format '{{.Swarm.Cluster.RootRotationInProgress}}')"; }
    nodes() { docker node ls --format '{{.Hostname}} {{.TLSStatus}}'; }
    root() { echo "$(docker swarm ca) $(docker swarm join-token -q worker)"; }
    old=$(root); compare() { [ "$(root)" = "$old" ] && echo 'old root' || echo 'new root'; }
  `;
  const { out, all, failure } = await runWith(setup + script, {}, { invariants: true });
  expect(failure, all).toBeUndefined();
  return out;
}

const rotate = 'docker swarm ca --rotate -d';

test('the client waits until all nodes have renewed, and prints the old digest meanwhile', async () => {
  const out = await run(3, `docker swarm ca --rotate | grep sha256 | uniq | wc -l; progress; compare; nodes`);
  expect(out).toMatch(/^2\nin progress: false\nnew root\n(?:\w+ Ready\n){5}$/);
});

test.each([
  ['returns', 'lab restart worker1'],
  ['is removed', 'docker node rm worker1 > /dev/null'],
])('the root and the tokens stay until a lost node %s', async (_, repair) => {
  const out = await run(
    1,
    `lab crash worker1; ${rotate}; sleep 60; progress; compare; nodes; ${repair}; sleep 10; progress; compare`,
  );
  expect(out).toBe(
    'in progress: true\nold root\nmanager1 Ready\nworker1 Needs Rotation\nworker2 Ready\nin progress: false\nnew root\n',
  );
});

test('the client keeps waiting for a lost node', async () => {
  expect(await run(1, 'lab isolate worker1; timeout 60 docker swarm ca --rotate -q; echo $?')).toBe('124\n');
});

test('a new leader continues the rotation', async () => {
  const out = await run(
    3,
    `lab crash worker1; ${rotate}; lab lead manager2 > /dev/null; sleep 60; progress; lab restart worker1; sleep 30; progress`,
  );
  expect(out).toBe('in progress: true\nin progress: false\n');
});

test('a node that joins meanwhile uses the old token, and a second rotation starts over', async () => {
  const out = await run(
    1,
    `ssh worker2 docker swarm leave > /dev/null; docker node rm -f worker2 > /dev/null
    token=$(docker swarm join-token -q worker); lab crash worker1; ${rotate}; sleep 10
    ssh worker2 docker swarm join --token $token manager1:2377; nodes | grep worker2
    lab crash worker2; ${rotate}; lab restart worker1; sleep 60; progress; nodes`,
  );
  expect(out).toBe(
    'This node joined a swarm as a worker.\nworker2 Ready\nin progress: true\nmanager1 Ready\nworker1 Ready\nworker2 Needs Rotation\n',
  );
});

test.each([
  ['is off', 'lab crash worker1', /worker1 loses power/],
  ['has left', 'ssh worker1 docker swarm leave', /docker swarm leave/],
  [
    'has joined again',
    'ssh worker1 "docker swarm leave; docker swarm join --token $(docker swarm join-token -q worker) manager1:2377"',
    /is an old entry of worker1/,
  ],
])('the explanation names the rotation and the node that %s', async (_, loss, cause) => {
  const out = await run(1, `${loss}; sleep 30; ${rotate}; sleep 30; lab explain`);
  expect(out).toMatch(cause);
  expect(out).toContain(rotate);
  expect(out).toContain('The root rotation waits until worker1 has renewed its certificate');
});
