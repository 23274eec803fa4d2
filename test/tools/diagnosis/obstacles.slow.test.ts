// A report names every obstacle that would be enough by itself, and no fault without which the outage is the same.
// A time after a repair holds for exactly that repair.

import { describe, expect, test } from 'vitest';
import { unwrapped } from '../report/unwrapped.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const { run } = commandsOnScripts();
const reportOf = async (lines: string[], flags = {}) => unwrapped((await run(lines, flags)).text);
const create = 'docker service create -q --name';
const pinnedTo = (machine: string, name = 'db') => `${create} ${name} --constraint node.hostname==${machine}`;
const property = "lab property 'db.running >= 1 within 30s'";

describe('without a quorum', () => {
  test('a pinned service also waits for its machine', async () => {
    const start = ['lab cluster --managers 3 --workers 1', `${pinnedTo('manager2')} nginx`, property];
    const report = await reportOf([...start, 'lab crash manager2 manager3; sleep 60']);
    expect(report).toContain('The managers have no quorum, and db runs 0 of 1 tasks: manager2 is off.');
    expect(report).toMatch(/outage until manager2 is back, and then \d+s more/);
    expect(report).toContain('Even with a quorum, db has no machine to run on while manager2 is off.');
  });

  test('the time after a majority is back holds while the worker stays off', async () => {
    const start = [
      'lab cluster --managers 3 --workers 2',
      `${create} db --constraint node.role==worker nginx`,
    ];
    const crash = `lab crash manager2 manager3 "$(docker service ps db --format '{{.Node}}')"; sleep 60`;
    const report = await reportOf([...start, property, crash]);
    const stated = Number(/a majority of the managers is back, and then (\d+)s more/.exec(report)?.[1]);
    const timed = `start=$(date +%s); lab restart manager2; lab wait 'db.running >= 1'; echo "took $(($(date +%s) - start))"`;
    const took = Number(/took (\d+)/.exec(await reportOf([...start, crash, timed]))?.[1]);
    expect(Math.abs(stated - took)).toBeLessThan(5);
  });

  test('a service that already lacks its machine waits for a manager too', async () => {
    const start = ['lab cluster --managers 3 --workers 1', `${pinnedTo('worker1')} nginx`, property];
    const report = await reportOf([
      ...start,
      'lab crash worker1; sleep 25; lab crash manager2 manager3; sleep 60',
    ]);
    expect(report).toMatch(/outage until worker1 and manager2 are back, and then \d+s more/);
    expect(report).toContain('The managers have no quorum, and db runs 0 of 1 tasks: worker1 is off.');
  });
});

describe('a service that is pinned to a worker', () => {
  const start = ['lab cluster --managers 1 --workers 2', `${pinnedTo('worker1')} nginx`, property];
  const drain = 'docker node update --availability drain worker1; sleep 10';

  test('is not held up by a reboot during a drain', async () => {
    const report = await reportOf([...start, drain, 'lab reboot worker1; sleep 60']);
    expect(report).toContain('because worker1 is drained. property');
    expect(report).toContain('fault none is needed for this failure');
    expect(report).toMatch(
      /The command "docker node update --availability drain worker1" at \S+ has led to this/,
    );
  });

  test('is held up by a crash during a drain, unless the machine has returned', async () => {
    const report = await reportOf([...start, drain, 'lab crash worker1; sleep 60']);
    expect(report).toMatch(/worker1 is drained and off\..* fault worker1 loses power/);
    const returned = await reportOf([
      ...start,
      drain,
      'lab crash worker1; sleep 5; lab restart worker1; sleep 60',
    ]);
    expect(returned).toContain('fault none is needed for this failure');
  });

  test('is held up by a reboot alone, from which the machine comes back', async () => {
    const report = await reportOf([...start, 'lab reboot worker1; sleep 90']);
    expect(report).toMatch(/worker1 (is|was) rebooting.* fault worker1 shuts down/);
  });

  test('needs only some faults of a given schedule', async () => {
    const report = await reportOf(start, { faults: 'crash worker2; crash worker1 at 5s' });
    expect(report).toContain('fault crash of worker1 outage until worker1 is back');
  });

  test('needs no scheduled fault if it is scaled down', async () => {
    const lines = [...start, 'lab faults begin; docker service scale -d db=0; sleep 60'];
    expect(await reportOf(lines, { faults: 'crash worker2' })).toContain(
      'fault none is needed for this failure',
    );
  });
});

test('a deploy that has undone a change is named', async () => {
  const deploy = 'docker stack deploy -c shop.yml shop; sleep 40';
  const report = await reportOf([
    "lab cluster --managers 1 --workers 0; printf 'services:\\n  api:\\n    image: nginx\\n' > shop.yml",
    deploy,
    "docker service scale shop_api=4; lab property 'shop_api.running >= 3 within 30s'",
    deploy,
  ]);
  expect(report).toMatch(/"docker stack deploy -c shop.yml shop" at .* --replicas of shop_api from 4 to 1/);
});

test('a container that stops slowly has had its signal', async () => {
  const report = await reportOf([
    'lab cluster --managers 1 --workers 0; lab image sync:1 --stop 100s',
    `${create} sync --stop-grace-period 5m sync:1; lab property 'sync.running <= 1'`,
    'docker service update -d --image sync:2 sync; sleep 75',
  ]);
  expect(report).toMatch(/the old sync\.1 is still stopping.* its grace period of 5m0s .* at most 60 s/);
  expect(report).not.toContain('until its machine learns');
});

test('the needs of a service are followed to their root', async () => {
  const report = await reportOf([
    'lab cluster --managers 1 --workers 2; docker network create -d overlay back',
    'lab image api:1 --needs db:80 --if-unavailable waits; lab image front:1 --needs api:80 --if-unavailable waits',
    `${pinnedTo('worker1')} --network back nginx`,
    `${pinnedTo('worker2', 'api')} --network back --health-cmd 'curl -f localhost' --health-interval 5s api:1`,
    `${pinnedTo('worker2', 'front')} --network back --health-cmd 'curl -f localhost' --health-interval 5s front:1`,
    "lab property 'front.running >= 1 within 1m'",
    'lab crash worker1; docker service update -d --force api; sleep 15; docker service update -d --force front; sleep 70',
  ]);
  expect(report).toContain(
    'front needs api, which needs db. db runs 0 of 1 tasks: db.1 waits for a node, because worker1 is off.',
  );
  expect(report).toContain('outage until worker1 is back');
});

test('an obstacle that shows only after a repair is named, with its fault', async () => {
  const report = await reportOf([
    'lab cluster --managers 1 --workers 3; docker network create -d overlay back',
    'lab image api:1 --needs db:80',
    `${pinnedTo('worker1')} --network back nginx`,
    `${pinnedTo('worker2', 'api')} --network back --health-cmd 'curl -f localhost' --health-interval 5s api:1`,
    "lab property 'api.running >= 1 within 30s'; lab crash worker1 worker2 worker3; sleep 60",
  ]);
  expect(report.match(/\w+(?= loses power)/g)).toEqual(['worker1', 'worker2']);
  expect(report).toContain('outage until worker2 and worker1 are back');
  expect(report).toContain('There is a further obstacle. db runs 0 of 1 tasks');
});
