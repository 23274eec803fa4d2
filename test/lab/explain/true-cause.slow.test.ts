// The first subject that a user asks about names the cause, and the first remedy undoes it without doing harm.

import { describe, expect, test } from 'vitest';
import { openSession } from '../../../src/lab/session/saved-session.ts';
import { releasedSession } from '../../stored/sessions.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainerAfter } from './explainer.ts';

const create = 'docker service create -d --name db';

describe('a missing bind source', () => {
  test.each([
    'src=/srv/a.conf,dst=/a',
    'src=/srv/Caddyfile,dst=/a',
    'src=/srv/a,dst=/etc/a',
    'src=/srv/a,dst=/a,ro',
  ])('is not replaced by an empty directory: %s', async (mount) => {
    const why = await explainerAfter(`${create} --mount type=bind,${mount} db; sleep 4`, 1, 0);
    expect(why('db')).toMatch(/You can: Copy \/srv\/\S+ to manager1\. An empty directory cannot/);
  });

  test.each([
    ['lab crash worker1', /You can: Restart worker1\.$/],
    ['docker node update --availability drain worker1', /You can: Activate the node\.\n.* worker1$/],
    [
      'docker service update -d --constraint-add node.hostname==worker2 db',
      /Copy \/srv\/db from worker1 to worker2/,
    ],
  ])('leads to the machine with the data: %s', async (loss, advice) => {
    const why = await explainerAfter(`ssh worker1 mkdir -p /srv/db
      ${create} --constraint node.role==worker --mount type=bind,src=/srv/db,dst=/data db; sleep 60; ${loss}; sleep 33`);
    expect(why('db.1')).toMatch(advice);
  });
});

describe('a pending task', () => {
  test.each([
    ['docker node update --availability drain worker1', 'is drained', /active worker1$/],
    ['docker node update --label-rm db worker1', 'no longer matches', /--label-add db=1 worker1$/],
    ['lab crash worker1', 'is off', /You can: Restart worker1\.$/],
  ])('is traced to the node that is still lost: %s', async (loss, reason, advice) => {
    const why = await explainerAfter(`for n in 1 2; do docker node update --label-add db=1 worker$n; done
      ${create} --replicas 2 --replicas-max-per-node 1 --constraint node.labels.db==1 db; sleep 9; ${loss}; sleep 30
      for a in drain active; do docker node update --availability $a worker2; sleep 15; done`);
    const text = why('db');
    const [line, cause] = text.split('\n');
    expect(line).toContain(`because worker1 ${reason}.`);
    expect(cause).toContain('worker1');
    expect(text).toMatch(advice);
    expect(text).not.toContain('Allow more');
  });

  test.each([
    ['worker1', 'worker2'],
    ['worker2', 'worker1'],
  ])('is traced to %s, whichever task has got the place on %s', async (lost, back) => {
    const why =
      await explainerAfter(`${create} --replicas 2 --replicas-max-per-node 1 --constraint node.role==worker db
      for n in 1 2; do sleep 9; docker node update --availability drain worker$n; done
      sleep 9; docker node update --availability active ${back}; sleep 9`);
    expect(why('db').split('\n')[1]).toContain(`drain ${lost}`);
  });

  const labels = 'docker node update --label-add tier=gold --label-add zone=zone-a worker2';

  test.each([
    ['tier==gold', 'node.labels.tier==gold'],
    ['engine.labels.Tier==gold --mode global', 'node.labels.tier==gold'],
    ['node.label.teir==gold', 'node.labels.tier==gold'],
    ['node.role==managers', 'node.role==manager'],
    ['node.platform.arch==amd64', 'node.platform.arch==x86_64'],
    ['node.labels.zone==zone-b', undefined],
    ['node.hostname==worker10', undefined],
  ])('with the constraint %s is corrected to %s', async (written, meant) => {
    const why = await explainerAfter(`${labels}; ${create} --constraint ${written} db; sleep 1`);
    expect(/--constraint-add (\S+)/.exec(why('db'))?.[1]).toBe(meant);
  });
});

test('a preference without its prefix has no effect', async () => {
  const why = await explainerAfter(
    `docker node update --label-add zone=a worker1; ${create} --placement-pref spread=zone db; sleep 9`,
  );
  expect(why('db')).toMatch(
    /preference zone has no effect.*--placement-pref-add spread=node.labels.zone db/s,
  );
});

test.each([
  ['lab crash worker1; sleep 60; lab restart worker1', /down for 1m\ds\.\n.*worker1 loses power/],
  ['lab pause worker1; sleep 5; lab resume worker1', /down for 5s\.\n.*worker1 .*\[fault\]/],
  ['lab isolate worker1; sleep 60; lab heal', /^.*\n.*cuts off worker1/],
  ['ssh worker1 systemctl restart docker', /down for .*\n.*worker1/],
  [
    'for a in drain active; do docker node update --availability $a worker1; sleep 30; done',
    /down for .*\n.*drain worker1/,
  ],
])('a service that has recovered tells its outage: %s', async (outage, expected) => {
  const why = await explainerAfter(
    `${create} --constraint node.hostname==worker1 db; sleep 9; ${outage}; sleep 60`,
  );
  expect(why('db')).toMatch(expected);
  expect(why('')).toMatch(expected);
});

test('a stack, and the swarm, are explained by what is wrong in them', async () => {
  const why = await explainerAfter(`lab image api:2 --exit 1
    echo 'services: {api: {image: "api:$V", deploy: {update_config: {failure_action: rollback}}}, a: {image: "a:$V"}}' > s.yml
    V=1 docker stack deploy -d -c s.yml fine
    for v in 1 2; do V=$v docker stack deploy -d -c s.yml site; sleep 40; done
    ${create} --reserve-cpu 99 db; sleep 1`);
  expect(why('site')).toMatch(/^site_api: .*rolled back, because api:2 has failed/);
  expect(why('fine')).toMatch(/^No service of the stack fine shows a problem/);
  expect(why('')).toMatch(/^db runs 0 of 1.*Also ask about: site_api$/s);
});

test('lab explain needs no subject', async () => {
  const { out } = await sessionAfter('lab explain');
  expect(out).toMatch(/^No service, node or request shows a problem/);
});

test.each([
  ['live', /DNS resolves db on the network common to live_db\./, ['request route']],
  [
    'live test',
    /DNS resolves db on the network common to live_db and test_db/,
    ['request route', 'request', 'db', 'live_db', 'live'],
  ],
])('a request inside an overlay begins with DNS: %s', async (stacks, lookup, subjects) => {
  const why = await explainerAfter(`docker network create -d overlay --attachable common
    echo '{services: {db: {image: nginx, networks: [common]}}, networks: {common: {external: true}}}' > s.yml
    for stack in ${stacks}; do docker stack deploy -d -c s.yml $stack; done; sleep 20
    docker run -q --rm --network common alpine wget -qO- db`);
  for (const subject of subjects) expect(why(subject)).toMatch(lookup);
  expect(why('request route')).not.toContain('routing mesh');
});

test('a drained node names its standalone containers', async () => {
  const why = await explainerAfter(
    'ssh worker1 docker run -qd --name tool nginx; docker node update --availability drain worker1',
  );
  expect(why('worker1')).toMatch(/still runs 1 standalone container\..*still runs tool/s);
});

test('a dead manager is not marked down without a leader', async () => {
  const why = await explainerAfter('lab crash manager1 manager2; sleep 60', 3, 0);
  expect(why('manager1')).toMatch(/no leader to update its status.*R-R29/s);
});

test.each([
  ['pause', 'resume', 'manager1 manager2'],
  ['crash', 'restart', 'manager1 manager2'],
  ['crash', 'restart', 'manager2 manager3'],
])('the leader after %s and %s of %s tells the whole outage', async (fault, repair, hosts) => {
  const why = await explainerAfter(
    `sleep 5; lab ${fault} ${hosts}; sleep 120; lab ${repair} ${hosts}; sleep 90`,
    3,
    0,
  );
  expect(why('leader')).toMatch(/^[^\n]*\n[^\n]*\[fault\].*No commands for 1[2-9]\d\.\d s/s);
});

test('a session of format 9 keeps the commands that were typed', () => {
  const { story } = openSession(releasedSession(9, 'workshop'));
  expect(story.map(({ command }) => command)).toContain('docker swarm init');
});
