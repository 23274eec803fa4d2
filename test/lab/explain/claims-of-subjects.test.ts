// An explanation says only what was observed, or what a copy of the world has shown.

import { describe, expect, test } from 'vitest';
import { runWith } from '../shell/run.ts';
import { explainerAfter } from './explainer.ts';

const firstLine = (text: string) => text.split('\n')[0];
const feed = 'docker service create -q --name feed --constraint node.role==worker -p 8080:80 nginx';
const monitor = 'docker service create -q --name mon --mode global nginx';
const leave = 'ssh worker1 docker swarm leave; sleep 60';
const rejoin = `${leave}
  ssh worker1 docker swarm join --token "$(docker swarm join-token -q worker)" manager1:2377; sleep 30`;
const newSwarm = 'lab crash manager1; lab wipe manager1; lab restart manager1; sleep 10; docker swarm init';

test('a replacement is blamed neither on a later command nor on a later fault', async () => {
  const web = 'docker service create -q --name web --replicas 3 nginx';
  for (const [script, state] of [
    ['lab crash worker1; sleep 60; docker service scale -d web=5', 'down'],
    ['docker node update --availability drain worker1; sleep 60; lab crash worker1', 'drained'],
  ]) {
    const why = await explainerAfter(`${web}; ${script}; sleep 30`);
    expect(firstLine(why('web'))).toMatch(
      new RegExp(String.raw`^web runs (\d) of \1 tasks: web\.\d is new, because worker1 is ${state}\.$`),
    );
  }
});

test('Next has only the forecast, and what holds without a quorum is a rule', async () => {
  const why = await explainerAfter(`${feed}; lab crash manager1 manager2; sleep 60`, 3, 1);
  expect(why('leader')).toMatch(/^Next: Nothing changes in the next 3 minutes\.$/m);
  expect(why('leader')).toMatch(
    /^Rule: .* Without a quorum, running containers keep their published ports\./m,
  );
});

describe('a subject that no manager knows', () => {
  test('has its containers listed while no manager runs', async () => {
    const why = await explainerAfter(`${feed}; lab crash manager1; sleep 60`, 1, 1);
    for (const subject of ['feed', '8080'])
      expect(firstLine(why(subject))).toBe(
        'No running manager knows feed. Running containers: feed.1 (worker1).',
      );
    expect(why('feed')).toContain('You can: Restart manager1.');
  });

  test('is not said to work if it has no container, and its port is still published', async () => {
    const why = await explainerAfter(
      `${feed}; lab crash manager1; lab kill feed worker1; sleep 60; ssh worker1 curl -s localhost:8080 || true`,
      1,
      1,
    );
    expect(firstLine(why('feed'))).toBe('No running manager knows feed. It has no running task container.');
    expect(why('request')).not.toContain('no service publishes');
    expect(why('request')).toContain('"lab kill feed worker1"');
  });

  test('is not well after a new swarm has replaced its own', async () => {
    const why = await explainerAfter(`${feed}; ${newSwarm}; sleep 60`, 1, 1);
    expect(firstLine(why('worker1'))).toBe('No running manager knows worker1. Running containers: feed.1.');
    expect(why('worker1')).toContain('"docker swarm init"');
    for (const subject of ['feed', '8080', ''])
      expect(firstLine(why(subject))).toBe(
        'No running manager knows feed. Running containers: feed.1 (worker1).',
      );
    expect(firstLine(why('manager1'))).toMatch(/^manager1 is ready/);
  });

  test('is explained by its own swarm if only the leader of another runs', async () => {
    const why = await explainerAfter(`${feed}; lab crash manager2; ${newSwarm}; sleep 60`, 3, 1);
    expect(firstLine(why('worker1'))).toBe('worker1 is up and runs 1 task, but there is no leader.');
    expect(why('worker1')).toContain('manager1 is in another swarm');
  });
});

describe('a machine that joins again', () => {
  test('is counted once by the advice', async () => {
    const advice = (await explainerAfter(`${monitor}; ${leave}`))('mon');
    expect(advice).toContain('it has no task on worker1.');
    expect(advice).toContain('docker swarm join');
    expect(advice).not.toContain('Even then');
  });

  test('does not lack its task', async () => {
    const why = await explainerAfter(`${monitor}; ${rejoin}`);
    expect(firstLine(why('mon'))).toMatch(/^mon runs 3 of 3 tasks/);
    expect(firstLine(why('placement mon'))).toBe('mon has tasks on 3 of 3 nodes.');
  });

  test('has two IDs, each of which is a subject', async () => {
    const id = "$(docker node inspect worker1 --format '{{.ID}}')";
    const { all } = await runWith(`old=${id}; lab explain $old; ${rejoin}
      for id in $(docker node ls -q); do lab explain $id; done; docker node rm $old; lab explain $old`);
    expect(all.match(/^worker1 is ready/gm)).toHaveLength(2);
    expect(all).toMatch(/^\w{25} is an old entry of worker1, and is listed as down\.$/m);
    expect(all).toMatch(/^\w{25} is an old entry of worker1, and is no longer listed\.$/m);
  });
});

describe('a local image', () => {
  const build = (version: number, tag = 'site') =>
    `mkdir -p app; printf 'FROM nginx\\nENV VERSION=${version}\\n' > app/Dockerfile; docker build -q -t ${tag} app`;
  const site = `${build(1)}; docker service create -q --name site site`;

  test('that was rebuilt is explained by the build', async () => {
    const text = (await explainerAfter(`${site}; ${build(2)}`, 1, 0))('site');
    expect(text).toMatch(/older build of site:latest.*"docker build -q -t site app".*update --force/s);
    expect(text).not.toContain('registry');
  });

  test('is not outdated by the build of another image', async () => {
    const why = await explainerAfter(`${site}; ${build(2, 'other')}`, 1, 0);
    expect(firstLine(why('site'))).toBe('site runs 1 of 1 tasks: it has converged.');
  });
});

describe('a replicated job', () => {
  const job = (flags: string) => `lab image render --exit 0 --after 230s
    docker node update --availability drain manager1
    docker service create -d --name render --mode replicated-job ${flags} render; sleep 10`;

  test('does not blame a drained node for a queue', async () => {
    const why = await explainerAfter(job('--replicas 3 --replicas-max-per-node 1'), 1, 1);
    expect(firstLine(why('render'))).toBe(
      'render is running: 0 of 3 tasks are complete, 1 running, 2 without a node.',
    );
  });

  test('has one name for the slot 0, with and without a node', async () => {
    const waiting = await explainerAfter(job(''), 1, 0);
    expect(firstLine(waiting('render'))).toBe(
      'render: render.0 waits for a node, because manager1 is drained.',
    );
    const placed = await explainerAfter(job(''), 1, 1);
    expect(firstLine(placed('render.0'))).toMatch(/^The scheduler puts render\.0 on worker1/);
    expect(placed('render.worker1')).toBe(placed('render.0'));
  });
});

test('a lost machine is to be restarted, although its database has only an anonymous volume', async () => {
  const db =
    'docker service create -q --name db --constraint node.hostname==worker1 -e POSTGRES_PASSWORD=x postgres';
  const why = await explainerAfter(`${db}; lab crash worker1; sleep 60`, 1, 1);
  expect(why('db')).toContain('You can: Restart worker1.');
});

test('a drained node is the reason for a pending task, and not a later fault of its machine', async () => {
  const why = await explainerAfter(
    `${feed}; docker node update --availability drain worker1; sleep 3; lab isolate worker1; sleep 2`,
    1,
    1,
  );
  expect(firstLine(why('feed'))).toContain('because worker1 is drained');
});

test('a machine that has joined again without its label is not called down', async () => {
  const why = await explainerAfter(`docker node update --label-add d=1 worker1
    docker service create -q --name db --constraint node.labels.d==1 nginx; ${rejoin}`);
  expect(firstLine(why('db'))).toContain('no node meets the constraint node.labels.d==1');
});

test('a new swarm has no old entry of its first node', async () => {
  const why = await explainerAfter('docker swarm leave --force; sleep 5; docker swarm init; sleep 30');
  expect(why('manager1')).toContain('admits manager1 to the swarm');
});

test('a pending task has no scheduler while the swarm has no leader', async () => {
  const why = await explainerAfter(
    `docker service create -d --name web --constraint node.labels.a==b nginx; sleep 5
    lab crash manager1 manager2; sleep 30; if ssh manager3 docker node ls; then exit 1; fi`,
    3,
    0,
  );
  expect(firstLine(why('web.1'))).toBe('web.1 is pending: there is no leader, so no scheduler runs.');
});

test('a task that is not replaced still runs on its machine, which is marked down', async () => {
  const why = await explainerAfter(
    `docker service create -q --name web --restart-condition none --constraint node.hostname==worker1 nginx
    lab isolate worker1; sleep 30; docker node ls | grep 'worker1.*Down'; ssh worker1 docker ps | grep web.1`,
  );
  expect(firstLine(why('web.1'))).toMatch(/^web\.1 still runs: worker1 has been cut off for 30/);
});

test('the tasks of a service that has just been scaled down are not removed yet', async () => {
  const why = await explainerAfter(
    'docker service create -q --name web --replicas 3 nginx; docker service scale -d web=1',
  );
  expect(firstLine(why('web'))).toBe('web runs 3 of 1 tasks: the orchestrator has not removed 2 tasks yet.');
  expect(why('web')).toContain('After 3 minutes, web runs 1 of 1 tasks.');
});

test('a client without an overlay network cannot resolve a service', async () => {
  const why = await explainerAfter(
    `docker network create -d overlay back; docker service create -q --name db --network back nginx
    docker service create -q --name web nginx; if docker exec $(docker ps -q -f name=web) curl db; then exit 1; fi`,
    1,
    0,
  );
  expect(why('request')).toContain('web.1 is on no overlay network, and db is on back');
  expect(why('request')).toContain('docker service update --network-add back web');
});

test('a frozen leader has no recent heartbeat of a manager', async () => {
  const why = await explainerAfter('lab crash manager3; sleep 30; lab pause manager1; sleep 30', 3, 0);
  expect(firstLine(why('manager2'))).not.toContain('its last heartbeat');
  expect(why('manager2')).toContain('manager1 freezes');
});

test('a machine that has joined again is not said to be marked down with its old entry', async () => {
  const why = await explainerAfter(`ssh worker1 docker swarm leave
    ssh worker1 docker swarm join --token "$(docker swarm join-token -q worker)" manager1:2377; sleep 1`);
  expect(why('worker1')).not.toContain('marks worker1 down');
});

test('an update that is paused without the registry names the service that cannot pull', async () => {
  const why = await explainerAfter(`docker service create -q --name web nginx; lab registry down
    docker service update -d --no-resolve-image --image shop:2 web; sleep 20`);
  expect(firstLine(why('web'))).toContain('because web cannot pull shop:2 while the registry is down');
});
