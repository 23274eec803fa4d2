// Compares the rarer sentences of a report's cause with what Docker prints.

import { expect, test } from 'vitest';
import { create, onWorkers, ps, replicas, staged, update, updateState } from '../../lab/explain/staged.ts';

const onManager = '--constraint node.role==manager';
const current = '-f desired-state=running';

test.each([
  {
    name: 'a limit of replicas per node',
    script: `${create} --replicas 4 --replicas-max-per-node 1 app:1; sleep 5`,
    says: 'It may have at most 1 replica per node.',
    check: ps('Error'),
    prints: /max replicas per node limit exceed/,
  },
  {
    name: 'a host port',
    script: `${create} --replicas 4 -p mode=host,published=80,target=80 app:1; sleep 5`,
    says: 'Only one task per machine can have host port 80.',
    check: ps('Error'),
    prints: /host-mode port already in use on 3 nodes/,
  },
  {
    name: 'a command that ends',
    script: `lab image app:1 --exit 0 --after 1s; ${create} app:1; sleep 20`,
    says: 'app.1 keeps exiting with code 0. The end of its command ends a task',
    check: ps('CurrentState'),
    prints: /Complete.*Complete/s,
  },
  {
    name: 'a paused container',
    script: `${create} ${onManager} app:1; sleep 5; docker pause $(docker ps -q)`,
    says: 'the container of app.1 is paused.',
    check: "docker ps --format '{{.State}}'",
    prints: /^paused$/,
  },
  {
    name: 'a container that has just been killed',
    script: `${create} ${onManager} app:1; sleep 5; docker kill $(docker ps -q)`,
    says: 'the managers have yet to replace app.1.',
    check: `${ps('CurrentState')}; sleep 10; ${ps('CurrentState')}`,
    prints: /^Running.*\nRunning.*\nFailed.*$/,
  },
  {
    name: 'a task that an earlier leader has given up',
    script: `${create} --constraint node.hostname==worker1 app:1; sleep 5
      for to in drain active; do docker node update --availability $to worker1; sleep 20; done
      systemctl restart docker; sleep 30`,
    says: 'app.1 is new, because the managers gave up the old task on worker1.',
    check: ps('Node DesiredState Error'),
    prints: /^worker1 Running \nworker1 Shutdown$/,
  },
  {
    name: 'an image that only the old machine has',
    script: `${create} --constraint node.hostname==worker1 app:1; sleep 5; lab image app:1 --missing
      ${update} --constraint-rm node.hostname==worker1 --constraint-add node.hostname==worker2 app; sleep 20`,
    says: 'worker2 lacks app:1, and cannot pull it. Only worker1 has app:1.',
    check: `${ps('Node Error')}; for n in worker1 worker2; do ssh $n docker image ls -q | wc -l; done`,
    prints: /worker2 "No such image.*\n1\n0$/s,
  },
  {
    name: 'a full network',
    script: `docker network create -d overlay --subnet 10.9.0.0/29 small; ${create} --network small --replicas 8 app:1; sleep 5`,
    says: '4 tasks wait for addresses on small. The allocator logs "could not find an available IP".',
    check: `${ps('CurrentState')} | grep -c New`,
    prints: /^4$/,
  },
  {
    name: 'a pending task that the scheduler has dropped',
    script: `${create} --constraint node.hostname==worker1 app:1; sleep 5
      docker node update --availability drain worker1; ${update} --label-add a=1 app; sleep 10`,
    says: 'the scheduler no longer retries app.1.',
    check: `docker node update --availability active worker1; sleep 60; ${ps('CurrentState', current)}`,
    prints: /^worker1\nPending/,
  },
  {
    name: 'a machine that joins an overlay network slowly',
    script: `docker network create -d overlay net; ${create} --mode global --network net app:1; sleep 10
      lab slow-joins; lab crash worker1; sleep 32; lab restart worker1; sleep 20`,
    says: 'app.worker1 waits until its machine has joined an overlay network.',
    check: `${ps('CurrentState', `${current} -f node=worker1`)}; sleep 30; ${replicas}`,
    prints: /^Preparing.*\n3\/3$/,
  },
  {
    name: 'a start-first update',
    about: 'surplus' as const,
    script: `lab image app:1 --stop 8s; ${create} ${onManager} --update-order start-first app:1; sleep 5
      ${update} --image app:2 app; sleep 5`,
    says: 'a start-first update runs the old and the new app.1 together.',
    check: "docker ps --format '{{.Image}}'",
    prints: /^app:2\napp:1$/,
  },
  {
    name: 'an update with a delay',
    about: 'update' as const,
    script: `${create} --replicas 3 --update-delay 1m app:1; sleep 5; ${update} --image app:2 app; sleep 20`,
    says: 'It replaces 1 task at a time, and then waits 1m0s.',
    check: `for i in 1 2; do ${ps('Image')} | grep -c app:2; sleep 60; done`,
    prints: /^1\n2$/,
  },
  {
    name: 'a service without a volume',
    about: 'data' as const,
    script: `${create} ${onManager} app:1; sleep 5; docker exec $(docker ps -q) touch /tmp/note
      ${update} --force app; sleep 20`,
    says: 'It has no volume, so its files end with each container.',
    check: 'docker exec $(docker ps -q) cat /tmp/note 2>&1 || true',
    prints: /No such file/,
  },
])('$name', async ({ script, about, says, check, prints }) => {
  const { cause, output } = await staged(script);
  expect(cause(about)).toContain(says);
  expect(await output(check)).toMatch(prints);
});

test.each(['any', 'none'])(
  'an update waits for a lost machine, with the restart condition %s',
  async (condition) => {
    const { cause, output } = await staged(
      `lab image app:2 --pull 30s; ${create} ${onWorkers} --restart-condition ${condition} --update-order start-first app:1
    sleep 5; ${update} --image app:2 app; sleep 3; lab crash worker1; sleep 120`,
    );
    expect(cause('update')).toContain(
      'its update waits for a lost app.1, because worker1 is off. The updater waits until that machine reports the task.',
    );
    const states = await output(`sleep 600; ${updateState}; lab restart worker1; sleep 60; ${updateState}`);
    expect(states).toMatch(/^updating\n(completed|paused)$/);
  },
);
