// An explanation names the command that is the cause, and no innocent one.

import { expect, test } from 'vitest';
import { timerOrigin } from '../../../src/lab/explain/origins/origins.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explainerAfter } from './explainer.ts';
import { play } from './harness.ts';

const create = 'docker service create -d --name web';

test.each([
  ['docker node update --availability drain worker1', 'worker1'],
  ['docker service update -d --reserve-memory 900g web', 'web'],
])('a command that the next leader commits is the cause: %s', async (command, subject) => {
  const why = await explainerAfter(
    `${create} app; sleep 9; lab cut manager2 manager1; lab cut manager3 manager1
    ${command} || true; sleep 40; lab heal; sleep 90`,
    3,
    1,
  );
  expect(why(subject).split('\n')[1]).toContain(command);
});

test('a manager that a forced cluster expels is not traced to its join', async () => {
  const why = await explainerAfter(
    `${create} --replicas 3 app; sleep 9; docker swarm init --force-new-cluster; sleep 120`,
    3,
    0,
  );
  for (const subject of ['web', 'manager2'])
    expect(why(subject).split('\n')[1]).toContain('--force-new-cluster');
});

test('a periodic timer without a fault has an unknown origin', () => {
  const record = RunRecord.of(play({ managers: 1, workers: 1 }, (lab) => lab.wait('20s')).world);
  const heartbeats = record.events.filter(({ body }) => body.kind === 'agent.heartbeat');
  const links = heartbeats.flatMap((event) => timerOrigin(record, event));
  expect(new Set(links.map(({ sentence }) => sentence.id))).toEqual(new Set(['originUnknown']));
});

test('a corrected constraint of a global service is no problem', async () => {
  const why = await explainerAfter(`docker node update --label-add tier=front worker1
    ${create} --mode global --constraint tier==front app; sleep 9
    docker service update -d --constraint-rm tier==front --constraint-add node.labels.tier==front web; sleep 30`);
  expect(why('web')).toMatch(/^web runs 1 of 1/);
});

test('a global service names the newcomer that it leaves out', async () => {
  const why = await explainerAfter(`docker node update --label-add logs=yes worker1
    ${create} --mode global --constraint node.labels.logs==yes app; sleep 9; lab node add worker3; sleep 9`);
  expect(why('web')).toMatch(/^web: it has no task on worker3\./);
});

test('the reason for new tasks comes from the tasks that they replace', async () => {
  const why = await explainerAfter(`${create} --replicas 2 --update-delay 1h app:1; sleep 9
    docker service update -d --image app:2 web; sleep 30; docker service update -d --update-delay 0s web; sleep 30`);
  expect(why('web').split('\n')[0]).toContain('because image changed');
});

test('two leaders are explained as two', async () => {
  const why = await explainerAfter(
    'lab partition manager1 manager2,manager3; sleep 60; docker swarm init --force-new-cluster; sleep 60',
    3,
    0,
  );
  for (const subject of ['leader', ''])
    expect(why(subject)).toMatch(
      /^manager1 and manager[23] are leaders of separate swarms.*--force-new-cluster/s,
    );
});

test('a frozen leader is named beside its successor', async () => {
  const why = await explainerAfter('lab pause manager1; sleep 40', 3, 0);
  expect(why('leader')).toContain('manager1 also takes itself for the leader');
});

test('a manager that has left by force is told of the lost quorum', async () => {
  const why = await explainerAfter('ssh manager2 docker swarm leave --force; sleep 60', 2, 0);
  expect(why('manager2')).toMatch(/^manager2 has left and cannot rejoin.*no quorum.*--force-new-cluster/s);
});

test.each([80, 200])(
  'two containers under stop-first are traced to the limit of 60 s, after %i s',
  async (wait) => {
    const why =
      await explainerAfter(`lab image app:1 --stop 2m; ${create} --stop-grace-period 3m app:1; sleep 9
    docker service update -d --image app:2 web; sleep ${wait}`);
    expect(why('web')).toMatch(/after its limit of 60 s.*R-O82/s);
  },
);

test('a pending task is not said to start, and its request is not taken for the size of a node', async () => {
  const why = await explainerAfter(
    `${create} app; sleep 9; docker service update -d --reserve-memory 64g web; sleep 30`,
    1,
    0,
  );
  expect(why('web.1')).toContain('rejected: 8192 MiB free (needs 65536)');
  expect(why('web.1')).not.toMatch(/lets web\.1 start|8192 of 65536/);
});
