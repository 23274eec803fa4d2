// Explanations that name the decisive circumstance: a paused node, a pinned digest, a volume, a restored backup.

import { expect, test } from 'vitest';
import { runWith } from '../shell/run.ts';
import { explain, explained, onWorkers, play, sentences } from './harness.ts';

const small = { managers: 1, workers: 2 };

test('a paused node is named, whether a task goes elsewhere or finds no node', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 2
    docker node update --availability pause worker1
    docker service create -q --name web --constraint node.role==worker nginx; lab explain web
    docker node update --availability drain worker2; sleep 5; lab explain web.1
  `);
  expect(all).toContain('The operator types "docker node update --availability pause worker1"');
  expect(all).toContain('The scheduler skips worker1 (paused).');
  expect(all).toMatch(/The scheduler skips .*worker2 \(drained\)/);
});

test('a pinned digest is named only once the tag has moved', () => {
  const lineAfter = (content: string | undefined) =>
    explained(
      small,
      (lab) => {
        lab.docker('service create -d --name web app');
        lab.untilConverged();
        if (content !== undefined) lab.image('app', { content });
      },
      'web',
    );
  expect(lineAfter(undefined).line).toBe('web runs 1 of 1 tasks: it has converged.');
  expect(lineAfter('v2')).toMatchObject({
    line: 'web runs 1 of 1 tasks, but with a pinned digest that app:latest no longer points to.',
    suggestions: [{ command: 'docker service update --image app:latest web' }],
  });
});

test('a drain names the outage only if there is one', () => {
  const afterDrain = (replicas: number) =>
    sentences(
      explained(
        small,
        (lab) => {
          lab.service.create('web', { image: 'nginx', replicas, ...onWorkers });
          lab.untilConverged();
          lab.docker(`node update --availability drain ${lab.running('web')[0]?.node}`);
          lab.wait('20s');
        },
        'web',
      ),
    ).filter((sentence) => sentence.endsWith('no task of web runs.'));
  expect(afterDrain(1)).toHaveLength(1);
  expect(afterDrain(2)).toEqual([]);
});

test.each([
  ['', true],
  [',volume-opt=type=nfs,volume-opt=o=addr=192.168.99.50,volume-opt=device=:/data', false],
])('a task that moves leaves the data of the volume "%s" behind: %s', (options, isLeft) => {
  const why = explained(
    small,
    (lab) => {
      lab.docker(
        `service create -d --name db --mount src=data,dst=/data${options} -e POSTGRES_PASSWORD=example postgres`,
      );
      lab.untilConverged();
      lab.docker(`node update --availability drain ${lab.running('db')[0]?.node}`);
      lab.wait('20s');
    },
    'db',
  );
  expect(sentences(why).some((sentence) => sentence.includes('the old data stays on'))).toBe(isLeft);
});

test('networks, configs and the history of a slot are subjects (R-N21, R-O22)', () => {
  const { world } = play(small, (lab) => {
    lab.image('job', { exits: { after: '1s', code: 1 } });
    for (const name of ['used', 'unused']) lab.docker(`network create -d overlay ${name}`);
    lab.docker('config create site -', { stdin: 'text' });
    lab.docker(
      'service create -d --name web --network used --config site --constraint node.hostname==worker2 nginx',
    );
    lab.service.create('job', { image: 'job' });
    lab.wait('60s');
  });
  expect(explain(world, 'used').line).toBe('used is set up on worker2, where containers use it.');
  expect(explain(world, 'unused').line).toBe('unused is set up on no node: no container uses it.');
  expect(explain(world, 'site').line).toMatch(
    /^site has had the same content since .*, and is mounted in 1 task\.$/,
  );
  expect(explain(world, 'history job.1').line).toMatch(
    /^job\.1 has had \d+ tasks, and its history lists 5\.$/,
  );
  expect(explain(world, 'history web.1').line).toBe('web.1 has had 1 task, and its history lists 1.');
});

test('commands keep their quotes, and an external client is called that', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 0
    docker service create -q --name web -p 80:80 alpine sh -c 'echo a; sleep 1d'
    lab explain $(docker service ps -q web)
    lab load --for 1s manager1:80; lab explain request
  `);
  expect(all).toContain(`alpine sh -c 'echo a; sleep 1d'" on manager1.`);
  expect(all).toContain('The client outside the swarm sends requests to manager1:80.');
});

test('after a restore, the votes and tasks from before it do not count', async () => {
  const { all } = await runWith(`
    lab cluster --managers 3 --workers 1
    systemctl stop docker; tar czf /tmp/swarm.tgz -C /var/lib/docker swarm; systemctl start docker
    lab wait has quorum; lab wait until 'docker node ls'
    docker service create -q --name api --constraint node.role==worker nginx
    lab crash manager2 manager3; sleep 45; docker swarm init --force-new-cluster; sleep 10
    systemctl stop docker; rm -rf /var/lib/docker/swarm; tar xzf /tmp/swarm.tgz -C /var/lib/docker
    systemctl start docker; docker swarm init --force-new-cluster; sleep 40
    lab explain leader; lab explain api.1
  `);
  expect(all).toContain('with 1 of 1 votes: manager1.');
  expect(all).toContain('api.1 is not in the state that the managers have now.');
});
