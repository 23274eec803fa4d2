// Advice never lets the next crash start a service empty, and never adds a database.

import { expect, test } from 'vitest';
import { english } from '../../../src/lab/explain/catalogue/english.ts';
import { msg, render } from '../../../src/lab/explain/catalogue/message.ts';
import { changeService, forceUpdate } from '../../../src/lab/explain/future/steps.ts';
import { testedRemedy } from '../../../src/lab/explain/future/trial.ts';
import { RunRecord, stateOf } from '../../../src/lab/explain/record.ts';
import { edits } from '../../../src/lab/fixes/catalogue.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainerAfter } from './explainer.ts';

const create = 'docker service create -d --constraint node.role==worker --name';
const files = '--mount source=files,target=/srv/files';
const activate = 'Activate the node. docker node update --availability active worker2';

test.each([
  [
    files,
    `Pin db to the machine with its data. docker service update --detach --constraint-add node.hostname==worker1 db The change keeps db down while worker1 is. ${activate}`,
  ],
  [
    `--replicas 2 ${files}`,
    'Each remedy found does harm: after a loss of worker1, db would start on worker2 without its data in files.',
  ],
  ['', activate],
  [`--constraint node.hostname==worker1 ${files}`, activate],
])('a node is activated only if a service with the flags "%s" keeps its data', async (flags, advice) => {
  const why = await explainerAfter(`docker node update --availability drain worker2
    ${create} db ${flags} app:1; sleep 30`);
  expect(why('worker2').split('You can: ')[1]?.replace(/\s+/g, ' ')).toBe(advice);
});

test.each([1, 2])(
  'the repair of a release does no harm to %i replicas on the only active node',
  async (replicas) => {
    const why =
      await explainerAfter(`lab image app:2 --missing; docker node update --availability pause worker2
    ${create} db --replicas ${replicas} ${files} app:1; sleep 9; docker service update -d --image app:2 db; sleep 30`);
    expect(why('db')).toMatch(/You can: Roll back/);
  },
);

test('a database gets no further replica', async () => {
  const { session } = await sessionAfter(`lab cluster --managers 1 --workers 2
    ${create} cache --mount type=tmpfs,target=/data redis:7; sleep 9`);
  const record = RunRecord.of(session.swarm.world);
  const service = record.state()?.findByName('service', 'cache');
  const scale = service && changeService(record, msg('forceUpdate'), service, edits.replicas(2));
  const advice = testedRemedy(record, [scale], {
    isMet: (world) => stateOf(world)?.tasksOfService(service?.id ?? '').length === 2,
  });
  expect(advice?.map(({ text }) => render(text, english))).toEqual([
    'Each remedy found does harm: each further replica of cache is a separate database.',
  ]);
});

test('a forced update is refused if only the load of the other machine keeps the task at its data', async () => {
  const script = `lab cluster --managers 1 --workers 2
    ${create} load --constraint node.hostname==worker2 --replicas 3 app:1; sleep 9
    ${create} db ${files} app:1; sleep 9`;
  const record = RunRecord.of((await sessionAfter(script)).session.swarm.world);
  const service = record.state()?.findByName('service', 'db');
  const force = service && forceUpdate(record, service);
  const advice = testedRemedy(record, [force], {
    // A pin would avert the harm, so the goal rules it out.
    isMet: (world) => {
      const task = stateOf(world)?.findByName('service', 'db')?.spec.task;
      return task?.forceUpdate === 1 && task.placement.constraints.length === 1;
    },
  });
  expect(advice?.map(({ text }) => render(text, english))).toEqual([
    'Each remedy found does harm: db may start on worker2, but its data in files is on worker1.',
  ]);
  const { out } = await sessionAfter(`${script}
    docker service scale -d load=0; ${create} other --constraint node.hostname==worker1 app:1; sleep 20
    docker service update -q --force db; docker service ps db -f desired-state=running --format '{{.Node}}'`);
  expect(out).toMatch(/\nworker2\n$/);
});

const postgres = `lab image postgres:17 --memory 300m; lab image postgres:99 --missing
  ${create} db -e POSTGRES_PASSWORD=x --mount src=pg,dst=/var/lib/postgresql/data postgres:17; sleep 20`;

test.each([
  ['--limit-memory 100m', '--limit-memory 400m'],
  ['--image postgres:99', '--image postgres:17'],
  ['--reserve-memory 64g', '--reserve-memory 0m'],
])('after an update with %s, a database is pinned before its task is replaced', async (mistake, remedy) => {
  const why = await explainerAfter(`${postgres}; docker service update -d ${mistake} db; sleep 60`);
  const [, home] = /puts db\.1 on (\w+)/.exec((await explainerAfter(postgres))('db')) ?? [];
  expect(why('db')).toMatch(
    new RegExp(
      `You can: .*\\n.* --constraint-add node.hostname==${home} db\\nThe change .*\\n.*\\n.* ${remedy}`,
    ),
  );
});

test('a database is not sent to another machine for a label', async () => {
  const why = await explainerAfter(
    `${postgres}; docker service update -d --constraint-add node.labels.disk==ssd db; sleep 60`,
  );
  expect(why('db')).toContain('on another machine, db would lack its data');
});

test('two replicas are not brought onto one volume, although another service has shared it', async () => {
  const why =
    await explainerAfter(`${create} web --replicas 2 --update-order start-first ${files} app:1; sleep 9
    ${create} db ${files} app:1; sleep 9
    docker service update -d --constraint-add node.labels.disk==ssd web; sleep 30
    docker node update --availability drain $(docker service ps db --format '{{.Node}}'); sleep 30
    docker service update -d --env-add DEBUG=1 web; sleep 30`);
  expect(why('web')).toContain('Each remedy found does harm: a further task of web also writes to files');
});

test('a global service that has moved to another group is not advised to return', async () => {
  const why = await explainerAfter(`docker node update --label-add group=apps worker1
    docker node update --label-add group=front worker2
    docker service create -d --name web --mode global --constraint node.labels.group==apps app:1; sleep 9
    docker service update -d --constraint-rm node.labels.group==apps --constraint-add node.labels.group==front web; sleep 30`);
  expect(why('web')).toContain('skips worker1');
  expect(why('web')).not.toContain('You can');
});

test('a second writer is seen although a leader that was cut off has missed all heartbeats', async () => {
  const why = await explainerAfter(
    `lab image app:1 --stop ignores; lab image app:2 --missing
    ${create} db --constraint node.hostname==worker1 ${files} app:1; sleep 30
    lab isolate manager1; sleep 60
    ssh manager2 docker service update -d --image app:2 db; sleep 2
    ssh manager2 docker service rollback -d db; sleep 3`,
    3,
  );
  expect(why('db')).toContain('2 containers of db.1 write to files at once');
});

test.each([1, 2])('after the drain of web.%i, the other replica is not moved to its volume', async (slot) => {
  const why = await explainerAfter(`docker node update --label-add group=apps worker1
    docker node update --label-add group=apps worker2
    ${create} web --replicas 2 --constraint node.labels.group==apps --update-order start-first ${files} app:1; sleep 9
    docker node update --availability drain $(docker service ps --filter name=web.${slot} --format '{{.Node}}' web); sleep 120
    docker service update -d --constraint-rm node.labels.group==apps --constraint-add node.labels.group==front web; sleep 60
    docker service update -d --env-add DEBUG=1 web; sleep 60`);
  expect(why('web')).toContain('without its data');
  expect(why('web')).not.toContain('--availability active');
});

test('a global service with data is advised to return to a drained node, and not to start on a new one', async () => {
  const why = await explainerAfter(`docker node update --label-add group=apps worker1
    docker node update --label-add group=apps worker2
    docker service create -d --name web --mode global --constraint node.labels.group==apps ${files} app:1
    docker service create -d --name db --mode global --constraint node.labels.group==data ${files} app:1; sleep 9
    docker node update --availability drain worker2; sleep 60
    docker node update --label-add group=data worker1; sleep 60`);
  expect(why('web').replace(/\s+/g, ' ')).toContain(`You can: ${activate}`);
});

test('a pin makes a start-first service stop its old task first', async () => {
  const why = await explainerAfter(`lab image app:2 --out-of-memory --after 2s
    ${create} db --update-order start-first ${files} app:1; sleep 30
    docker service update -d --image app:2 db; sleep 50`);
  expect(why('db')).toMatch(/Pin db to the machine with its data\.\s+docker .*--update-order stop-first/);
});
