// A report blames only what the failure needs, and says what the updater has decided.

import assert from 'node:assert/strict';
import type { Lab } from 'swarmlab';
import { describe, expect, test } from 'vitest';
import { inProcess } from '../../apps/cli/in-process.ts';
import { libraryWith } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { unwrapped } from '../report/unwrapped.ts';
import { commandsOnScripts } from '../sweep/commands.ts';
import { temporaryFolder } from '../tolerance/files.ts';

const { folder, write } = temporaryFolder();
const { run } = commandsOnScripts();
const { assertScenario } = libraryWith();
const reportOf = async (lines: string[], flags = {}) => unwrapped((await run(lines, flags)).text);
const create = 'docker service create -q --name';

describe('a scenario that fails while a worker and the quorum are lost', () => {
  const failure = (end: (lab: Lab) => unknown) =>
    assertScenario({
      title: 'Degraded',
      cluster: { managers: 3, workers: 1 },
      script(lab) {
        lab.docker('service create --name web --constraint node.role==worker nginx');
        lab.crash('worker1', 'manager2', 'manager3');
        lab.wait('1m');
        end(lab);
      },
    }).catch((error) => unwrapped(error.message));

  test('gets no fault and no cause for a mistake in its code', async () => {
    const text = await failure((lab) => Reflect.get(lab.alive('web'), 'first')());
    expect(text).toContain('is not a function');
    expect(text).not.toMatch(/ (fault|why) /);
  });

  test.each<[string, (lab: Lab) => void]>([
    ['a constant', () => assert.equal(1, 2)],
    ['an overview', (lab) => assert.equal(lab.status().machines.length, 9)],
    ['a machine', (lab) => assert.equal(lab.containers('manager1').length, 9)],
  ])('gets neither for an assertion about %s', async (_, check) => {
    const text = await failure(check);
    expect(text).toContain('to be strictly equal');
    expect(text).not.toMatch(/ (fault|why) /);
  });

  test.each<[string, (lab: Lab) => void]>([
    ['the service', (lab) => assert.equal(lab.alive('web').length, 1)],
    ['the leader', (lab) => assert.ok(lab.leader())],
    ['a condition', (lab) => lab.expect('web.running = 1')],
    ['a condition of the managers', (lab) => lab.expect('has quorum')],
    ['a wait', (lab) => lab.until('web.running = 1', '10s')],
    ['a command', (lab) => lab.docker('node ls')],
  ])('still gets the cause for %s', async (_, check) => {
    expect(await failure(check)).toContain('why The managers have no quorum');
  });
});

describe('of the faults that a script injects itself', () => {
  const start = [
    'set -e; lab cluster --managers 3 --workers 3',
    `${create} web -p 80:80 --constraint node.hostname==worker1 nginx`,
  ];
  const faultsOf = async (...lines: string[]) =>
    (await reportOf([...start, ...lines])).match(/\w+(?= loses power at)|firewall(?= of \w+ closes)/g);

  test('a report lists those that its cause needs', async () => {
    const faults = 'lab crash worker2; sleep 5; lab crash worker1; sleep 5; lab crash worker3; sleep 40';
    expect(await faultsOf(faults, 'lab expect web.running = 1')).toEqual(['worker1']);
    expect(await faultsOf("lab property 'web.running = 1 within 20s'", faults)).toEqual(['worker1']);
  });

  test('that also holds for a check long after the last fault', async () => {
    const faults = 'lab crash worker2; sleep 5; lab crash worker1; sleep 900';
    expect(await faultsOf(faults, 'lab expect web.running = 1')).toEqual(['worker1']);
  });

  test('none is needed for a program that exits long after the last fault', async () => {
    const late = [
      'lab image app:1 --exit 1 --after 10m',
      `${create} app --restart-condition none --constraint node.hostname==worker1 app:1`,
    ];
    expect(await faultsOf(...late, 'lab crash worker2; sleep 900; lab expect app.running = 1')).toBeNull();
  });

  test('a refused command needs the managers, and a missing task its worker too', async () => {
    const faults = 'lab crash worker1 worker2 manager2 manager3; sleep 60';
    expect(await faultsOf(faults, 'docker node ls')).toEqual(['manager2', 'manager3']);
    expect(await faultsOf(faults, 'lab expect web.running = 1')).toEqual(['worker1', 'manager2', 'manager3']);
  });

  test('none is needed for a wrong constraint', async () => {
    const typo = 'docker service create -d --name db --constraint node.labels.x==y redis';
    expect(await faultsOf('lab crash worker2', typo, 'sleep 40; lab expect db.running = 1')).toBeNull();
    // The leader has not yet stepped down.
    const withoutQuorum = 'sleep 40; lab crash manager2 manager3; lab expect db.running = 1';
    expect(await faultsOf(typo, withoutQuorum)).toBeNull();
  });

  test('a fault stays if it harms only requests', async () => {
    const replaced = 'lab kill web worker1; sleep 30';
    const closed = "lab property 'web responds within 10s'; lab close-port worker1 4789/udp; sleep 40";
    expect(await faultsOf(replaced, closed)).toEqual(['firewall']);
  });
});

describe('a manager that is cut off', () => {
  const lines = ['set -e', `${create} api --replicas 6 nginx`, 'lab isolate manager1', 'sleep 90'];

  test.each(['docker service scale api=7', 'docker node ls'])('is why `%s` fails', async (command) => {
    expect(await reportOf([...lines, command])).toContain('why manager1 cannot reach a majority');
  });

  test('is not why an unrelated command fails', async () => {
    const { code, text } = await run([...lines, 'grep -q nothing /dev/null'], {});
    expect([code, text]).toEqual([1, expect.not.stringContaining(' why ')]);
  });

  test('is a fault, although no schedule has injected it', async () => {
    const report = await reportOf([...lines, 'docker node ls'], { seeds: ['1', '2'] });
    expect(report).toContain('line 5 fails: Error');
  });
});

test('a seed is listed under a race only if its failure needs that race', inFullRun, async () => {
  const lines = [
    'lab cluster --managers 3 --workers 3',
    `${create} web --replicas 3 --constraint node.role==worker nginx`,
    "lab property 'web.running >= 3'",
    'lab crash manager2 manager3; sleep 120; lab restart manager2 manager3',
    'lab wait has quorum; sleep 120',
  ];
  const report = await reportOf(lines, { seeds: ['8', '61'] });
  expect(report).toContain('2 failed runs, 2 causes');
  expect(report.match(/race leaked-dispatcher at/g)).toHaveLength(1);
});

test('a rollback that the user has requested is not blamed on the release', async () => {
  const report = await reportOf([
    'lab cluster --managers 1 --workers 2; lab image web:2 --exit 1 --after 2s',
    `${create} web --replicas 2 web:1`,
    'docker service update -d --image web:2 web; lab wait update web paused',
    'docker service scale -d web=3; sleep 10; docker service rollback -d web',
    "lab property 'eventually image web web:1 within 1m'",
  ]);
  expect(report).toContain('web.1 keeps failing');
  expect(report).not.toContain('was rolled back');
});

test('an update that is rolled back after the violation is described as it was then', async () => {
  const report = await reportOf([
    'lab image api:2 --unhealthy',
    `${create} api --replicas 4 --health-cmd 'curl -f localhost' --health-interval 10s --health-start-period 30s \\`,
    '--update-delay 10s --update-monitor 90s --update-failure-action rollback --update-max-failure-ratio 0.5 api:1',
    "lab property 'api.running >= 3 within 2m'",
    'docker service update -d --image api:2 api; sleep 400',
  ]);
  expect(report).toMatch(/\(--update-order stop-first\).*--update-max-failure-ratio 0\.5 tolerates/s);
});

test('a rollback that waits for a lost machine says so, and a machine that is back is in the past', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 2; lab image api:2 --exit 1 --after 1s',
    `${create} api --replicas 3 --update-parallelism 0 --update-failure-action rollback --update-monitor 15s \\`,
    "--health-cmd 'wget -q -O /dev/null http://127.0.0.1/' --health-interval 3s api:1",
    "lab property 'api.running >= 2 within 30s'; lab faults begin",
    'docker service update -d --image api:2 api',
  ];
  const report = await reportOf(lines, { faults: 'crash worker1 at 0s for 30s' });
  expect(report).toMatch(/The updater waited for api\.\d on worker1/);
  expect(report).not.toContain('worker1 is off');
});

test('a start period is not blamed for a program that waits for its database', async () => {
  const report = await reportOf([
    'lab cluster --managers 1 --workers 1; lab image shop:1 --listens-after 200s --needs db:5432 --if-unavailable waits',
    "docker service create -d --name web --health-cmd 'curl -f localhost' --health-interval 10s shop:1",
    "sleep 100; lab property 'web.running >= 1 within 1m'",
  ]);
  expect(report).toContain('The check gives up while the program waits for db:5432');
});

test('a pull that outlasts an outage is not its phase', async () => {
  const report = await reportOf([
    'lab cluster --managers 1 --workers 2; lab image chat:2 --pull 2m --listens-after 40s',
    `${create} chat --replicas 2 --replicas-max-per-node 1 -p 3000:3000 chat:1`,
    "lab measure 'chat responds'; docker service update -d --image chat:2 chat; sleep 200",
  ]);
  expect(report).toMatch(/longest outage: \d+s the program of chat\.\d starts/);
});

test('a failure that rests on the guess that a service is a job says so', async () => {
  write(
    'a.yml',
    'services:\n  mailer:\n    image: mailer:1\n    command: ./send\n    deploy: { restart_policy: { condition: none } }\n',
  );
  const property = ['--property', 'a_mailer.running >= 1 within 1m'];
  const { out, err } = await inProcess(
    ['campaign', 'a.yml', '--name', 'a', ...property, '--seeds', '1', '--bail'],
    folder,
  );
  expect(unwrapped(out + err)).toMatch(/assumed a job .* succeeds after 5s: mailer/);
});
