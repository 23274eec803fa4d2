// Overlays on engines that restart. The expected values are those of test/conformance/real-swarm/overlays.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

async function output(script: string, seed = 1): Promise<string> {
  return (await runWith(script, {}, { invariants: true, seed: String(seed) })).all.trim();
}

const oneTask = (image = '') => `lab cluster --managers 1 --workers 1; lab image app:1 ${image}
  docker network create -d overlay net >/dev/null
  docker service create -q --name web --network net --constraint node.role==worker app:1 >/dev/null
  replicas() { sleep 20; docker service ls --format '{{.Replicas}}'; }
  `;

test.each([
  ['0s', ['complete', 'failed No such container']],
  ['1.2s', ['failed No such container']],
  ['4s', ['failed No such container']],
])('R-N24: a task that stops in %s ends as %j when its engine restarts', async (stop, ends) => {
  const all = await output(`${oneTask(`--stop ${stop}`)}
    for i in {1..10}; do
      old=$(docker service ps -q -f desired-state=running web); lab daemon-restart worker1; sleep 30
      docker inspect --type task $old -f '{{.Status.State}} {{.Status.Err}}' | cut -d: -f1 | xargs
    done`);
  expect(new Set(all.split('\n'))).toEqual(new Set(ends));
});

test('R-N25: a leftover device outlasts restarts of the engine, until it is deleted', async () => {
  const lines = await output(`${oneTask()}
    lab leave-vxlan worker1 net; replicas
    docker service ps --no-trunc web --format '{{.Error}}' | grep -m1 vxlan
    ssh worker1 systemctl restart docker; replicas
    device=$(ssh worker1 ip -br link show type vxlan | cut -d' ' -f1); echo $device
    ssh worker1 ip link del $device; replicas
    ssh worker1 ip link del $device`);
  expect(lines.split('\n').slice(0, 6)).toEqual([
    '0/1',
    '"network sandbox join failed: subnet sandbox join failed for "10.0.1.0/24": error creating vxlan interface: file exists"',
    '0/1',
    expect.stringMatching(/^vx-001001-\w{5}$/),
    '1/1',
    expect.stringMatching(/^Cannot find device "vx-/),
  ]);
});

test.each(['lab reboot worker1; sleep 30', 'lab crash worker1; lab restart worker1', 'lab repair'])(
  'R-N25: %s removes a leftover device',
  async (remedy) => {
    expect(await output(`${oneTask()} lab leave-vxlan worker1 net; replicas; ${remedy}; replicas`)).toBe(
      '0/1\n1/1',
    );
  },
);

test.each(['ingress', 'host', 'missing'])('lab leave-vxlan refuses the network %s', async (name) => {
  expect(await output(`${oneTask()} lab leave-vxlan worker1 ${name}`)).toContain('is no overlay network');
});
