// An explanation starts from the machines, names every obstacle that is enough by itself, and follows needs to their root.

import { describe, expect, test } from 'vitest';
import { explainerAfter } from './explainer.ts';

const onWorker1 = '--constraint node.hostname==worker1';
const rejoin = (host: string, role: string) =>
  `ssh ${host} docker swarm join --token "$(docker swarm join-token -q ${role})" manager1:2377`;
const wipe = (host: string) => `lab crash ${host}; lab wipe ${host}; lab restart ${host}; sleep 30`;
const shop = `docker network create -d overlay back
  docker service create -q --name db --network back ${onWorker1} -e POSTGRES_PASSWORD=x postgres:17
  lab image api:1 --needs db:5432; lab image shop:1 --needs api:80
  docker service create -q --name api --network back --constraint node.hostname==worker2 api:1
  docker service create -q --name web --network back --constraint node.hostname==worker2 -p 8080:80 shop:1`;

/** The line and the details of an explanation. */
const headOf = (text: string) => text.slice(0, text.indexOf('\n  ')).split('\n');

describe('the machines come before the records', () => {
  test('without a leader, a line says what runs, and the lost managers are named once', async () => {
    const explain = await explainerAfter(
      `docker service create -q --name web ${onWorker1} nginx
      docker service create -q --name mon --constraint node.hostname==worker2 nginx
      docker service create -qd --name batch --mode replicated-job ${onWorker1} alpine sleep 600; sleep 5
      lab crash manager2 manager3; sleep 40; lab crash worker1; sleep 5`,
      3,
    );
    const voters = 'manager2 and manager3 cannot vote: they are off.';
    const web = explain('web');
    expect(headOf(web)).toEqual(['web runs 0 of 1 tasks: worker1 is off, and there is no leader.', voters]);
    expect(web).toMatch(/worker1 loses power/);
    expect(web).not.toMatch(/Also in force/);
    expect(headOf(explain('mon'))[0]).toBe(
      'mon runs 1 of 1 tasks, but cannot change, because there is no leader.',
    );
    expect(headOf(explain('batch'))[0]).toBe('batch runs 0 tasks: worker1 is off, and there is no leader.');
    expect(headOf(explain('worker2'))[0]).toBe('worker2 is up and runs 1 task, but there is no leader.');
    expect(headOf(explain('web.1'))).toContain(voters);
  });

  test('a machine that reboots is coming back, and needs no more memory', async () => {
    const explain = await explainerAfter(
      `docker service create -q --name big --reserve-memory 3g ${onWorker1} nginx; lab reboot worker1; sleep 20`,
      1,
      '1 --memory worker1=4g',
    );
    expect(headOf(explain('worker1'))[0]).toMatch(/^worker1 is rebooting; the swarm lists it as down/);
    expect(headOf(explain('big'))).toEqual([
      expect.stringMatching(/^big runs 0 of 1 tasks: big\.1 waits for a node, because worker1 is/),
      expect.stringMatching(/^worker1 is coming back by itself, in [\d.]+ s\.$/),
      'docker service ls shows 1/1, because it still counts big.1 on worker1, last reported as running.',
    ]);
    expect(headOf(explain('why-not worker1 for big.1'))[0]).toBe('worker1 does not qualify for big.1: down.');
  });

  test('a machine that is shut down is not coming back', async () => {
    const explain = await explainerAfter(
      'ssh worker1 docker run -d --name box nginx; ssh worker1 poweroff || true; sleep 30',
    );
    expect(headOf(explain('worker1'))).toEqual([expect.stringMatching(/^worker1 shut down [\d.]+ s ago;/)]);
    expect(headOf(explain('box'))).toEqual(['box does not run: worker1 is shut down.']);
  });

  test('a replacement is not blamed on a state that its node never had', async () => {
    const explain = await explainerAfter(`docker service create -q --name web --replicas 3 nginx
      docker node rm -f worker1; sleep 30`);
    expect(explain('web')).toMatch(/^web runs 3 of 3 tasks: web\.\d is new\.\n.*node rm -f worker1/);
  });

  test('the old member of a wiped manager does not vote', async () => {
    const explain = await explainerAfter(
      `${wipe('manager3')}; ${rejoin('manager3', 'manager')}; sleep 10`,
      3,
      0,
    );
    expect(headOf(explain('leader'))).toEqual([
      expect.stringMatching(/^manager1 leads with 3 of 4 managers/),
      'manager3 has joined again as a new node. Its old entry never votes, but still counts in Raft.',
    ]);
  });

  test('a worker that has joined again lacks its labels, and its old task is still counted', async () => {
    const explain = await explainerAfter(`docker node update --label-add db=1 worker1
      docker service create -q --name db --constraint node.labels.db==1 nginx
      ${wipe('worker2')}; ${wipe('worker1')}; ${rejoin('worker1', 'worker')}; sleep 5`);
    const db = explain('db');
    expect(headOf(db).slice(1)).toEqual([
      'worker1 has joined again with a new ID and no labels. Only its old entry meets the constraints.',
      'docker service ls shows 1/1, because it still counts db.1 on the old entry of worker1, last reported as running.',
    ]);
    expect(db).not.toMatch(/With status ready, worker1/);
    expect(explain('worker2')).toMatch(/^worker2 has lost its membership with its disk/);
  });

  test('docker service ls lacks a task of a global service that waits for its restart, and counts a paused one', async () => {
    const explain = await explainerAfter(
      `docker service create -q --name web nginx; docker pause $(docker ps -q)
      lab image mon:1 --exit 1 --after 1s; docker service create -qd --name mon --mode global --restart-delay 1h mon:1; sleep 15`,
      1,
      0,
    );
    expect(explain('mon')).toMatch(
      /shows 0\/0, because its total counts only the tasks whose desired state is running/,
    );
    expect(explain('web')).toMatch(
      /shows 1\/1, because it counts the tasks that their nodes have last reported/,
    );
  });

  test('a replacement names the lost worker, also after a change of the leader', async () => {
    const explain = await explainerAfter(
      `docker service create -q --name web --replicas 2 --constraint node.role==worker nginx
      lab crash worker2; sleep 3; lab lead manager2; sleep 60`,
      3,
    );
    expect(explain('web')).toMatch(/^web runs 2 of 2 tasks: web\.\d is new, because worker2 is down\./);
  });
});

describe('every obstacle is named', () => {
  test('a machine that is off and drained, and a release that failed before', async () => {
    const explain = await explainerAfter(`lab image app:2 --exit 1 --after 1s
      docker service create -q --name web ${onWorker1} app:1; docker service update -d --image app:2 web
      docker service create -qd --name new ${onWorker1} app:2; sleep 25
      lab crash worker1; sleep 25; docker node update --availability drain worker1; sleep 1`);
    const both = 'worker1 has several obstacles, each enough by itself: down and drained.';
    expect(headOf(explain('web'))).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^web runs 0 of 1 tasks/),
        expect.stringMatching(/its update is paused/),
        both,
      ]),
    );
    expect(explain('new')).toMatch(
      /\nAnother problem began before its machine was lost: new\.1 keeps failing/,
    );
    expect(headOf(explain('worker1'))).toEqual([
      expect.stringMatching(/^worker1 lost power/),
      'worker1 is drained.',
    ]);
  });

  test('a wrong name, a wrong port and a loopback address', async () => {
    const explain = await explainerAfter(`docker network create -d overlay back
      docker service create -q --name db --network back -e POSTGRES_PASSWORD=x postgres:17
      lab image a:1 --needs db:5433; lab image b:1 --needs database:5432; lab image c:1 --listens-on 127.0.0.1
      docker service create -qd --name api  --network back a:1; docker service create -qd --name typo --network back b:1
      docker service create -qd --name local -p 8080:80 c:1; sleep 20`);
    expect(headOf(explain('api'))[1]).toMatch(/^db: .*5432/);
    expect(headOf(explain('typo'))[1]).toBe('database: no service or container has that name.');
    expect(explain('8080')).toMatch(
      /^local runs 1 of 1 tasks, but its program listens only on 127\.0\.0\.1\./,
    );
  });

  test('a rollback to a tag that has moved', async () => {
    const explain = await explainerAfter(
      `lab image web:latest --content good; docker service create -q --name web --no-resolve-image web:latest
      lab image web:latest --content bad --exit 1 --after 1s
      docker service update -d --force web; sleep 20; docker service rollback -d web; sleep 20`,
      1,
      0,
    );
    expect(explain('web')).toMatch(/\nweb has no digest, and the tag web:latest now means another image/);
  });

  test('a slow program without a health check is not blamed on the order of the update', async () => {
    const explain = await explainerAfter(`lab image app:2 --listens-after 25s
      docker service create -q --name web app:1; docker service update -q --image app:2 web; sleep 30`);
    const web = explain('web');
    expect(web).toMatch(/\nThe program of web\.1 listened only 25s after .*\nWithout a health check/);
    expect(web).not.toMatch(/stop-first, so/);
  });

  test('a join that fails because of a clock', async () => {
    const explain = await explainerAfter(
      `lab clock manager1 --offset 5h; docker swarm init; ${rejoin('worker1', 'worker')} || true`,
      1,
      '1 --fresh',
    );
    expect(explain('worker1')).toMatch(
      /\nThe clock of worker1 disagrees.*\n.*clock of manager1 jumps.*\[fault\]/,
    );
  });
});

describe('a need is followed to its root', () => {
  test('through two services, for a service, its task and its port', async () => {
    const explain = await explainerAfter(
      `${shop}; docker node update --availability drain worker1; sleep 10`,
    );
    for (const subject of ['web', 'web.1', '8080']) {
      const text = explain(subject);
      expect(text).toMatch(
        /^web.*, but it needs api, which needs db, which is down\.\n.*drain worker1.*\[command\]/,
      );
      expect(text).not.toMatch(/service create/);
    }
  });

  test.each([
    ['docker service rm db', /^api runs 1 of 1 tasks, but it needs db, which was removed\.\n.*service rm db/],
    [
      'lab isolate worker1',
      /^api runs 1 of 1 tasks, but it needs db, which is unreachable\.\n.*cuts off worker1/,
    ],
    [
      'lab crash worker1; sleep 5; lab restart worker1; sleep 60',
      /^api runs 1 of 1 tasks: it needs db, which was down for .*\n.*worker1 loses power/,
    ],
  ])('after %s', async (incident, expected) => {
    expect((await explainerAfter(`${shop}; ${incident}; sleep 5`))('api')).toMatch(expected);
  });
});

describe('an obstacle that a fault hides', () => {
  const afterRepair = (text: string) =>
    headOf(text).filter((line) => line.startsWith('A repair of the faults'));

  test('a restart policy is named before the managers have noticed the loss', async () => {
    const explain = await explainerAfter(
      `docker service create -q --name once ${onWorker1} --restart-condition none nginx
      docker service create -q --name web ${onWorker1} nginx; lab crash worker1; sleep 5`,
    );
    expect(afterRepair(explain('once'))).toEqual([expect.stringContaining('the restart policy (none)')]);
    expect(afterRepair(explain('web'))).toEqual([]);
  });

  test('a drain and a bad release are named while no manager runs', async () => {
    const explain = await explainerAfter(
      `docker service create -q --name web ${onWorker1} nginx; docker node update --availability drain worker1
      docker service create -q --name app app:1; lab image app:2 --exit 1 --after 1s
      docker service update -d --image app:2 app; sleep 30; lab crash manager1; sleep 5`,
    );
    expect(afterRepair(explain('web'))).toEqual([expect.stringContaining('worker1 is drained')]);
    expect(explain('app')).toMatch(/is not enough.*keeps failing.*--image app:2/s);
  });

  test('a bad release is named while an engine restarts', async () => {
    const explain = await explainerAfter(
      `lab image app:1 --stop 100s
      docker service create -q --name app ${onWorker1} --update-order start-first --update-failure-action continue app:1
      lab image app:2 --exit 1 --after 1s; docker service update -d --image app:2 app
      ssh worker1 systemctl restart docker & sleep 3`,
    );
    expect(explain('app')).toMatch(/is not enough.*keeps failing/);
  });

  test('a worker that was lost before the only manager is named', async () => {
    const explain = await explainerAfter(
      `docker service create -q --name web ${onWorker1} nginx; lab crash worker1; sleep 60; lab crash manager1`,
    );
    expect(explain('web')).toMatch(/worker1 loses power/);
  });

  test('a registry that is down is named during an update, and not otherwise', async () => {
    const explain = await explainerAfter(
      `docker service create -q --name web --replicas 2 --update-delay 1m web:1
      docker service create -q --name db db:1; docker service update -d --image web:2 web; sleep 20; lab registry down`,
    );
    expect(explain('web')).toMatch(/Also in force:\n.*registry/);
    expect(explain('db')).not.toMatch(/registry/);
  });
});

test('a service gets the remedy of a needed service that is scaled to 0', async () => {
  const explain = await explainerAfter(`${shop}; docker service scale -d api=0; sleep 30`);
  expect(explain('web')).toMatch(/You can:.*\n +docker service (scale api=1|update --replicas 1 api)/);
});
