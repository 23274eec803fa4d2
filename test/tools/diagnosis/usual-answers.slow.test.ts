// Failures whose usual answer is no setting of a service: a wait, a race, or a command for a manager or a machine.

import type { Lab } from 'swarmlab';
import { expect, test } from 'vitest';
import { findFix } from '../../../src/tools/diagnosis/find-fix.ts';
import { givenRuns } from '../../../src/tools/diagnosis/user-test.ts';
import { checkDefinition } from '../../../src/tools/run/check-test.ts';
import { reportBudgetOf } from '../../../src/tools/run/rerun-limits.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { libraryWith } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { unwrapped } from '../report/unwrapped.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const { run, campaign } = commandsOnScripts('fix');
const { assertScenario } = libraryWith('fix');
const reportOf = async (lines: string[], flags = {}) => unwrapped((await run(lines, flags)).text);
const create = 'docker service create -q --name';

test('a check that comes too early gets a wait, which works as it is printed', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 2',
    `${create} web --replicas 3 nginx`,
    'lab crash worker1; sleep 10',
  ];
  const check = "lab expect 'web.running = 3'";
  const report = await reportOf([...lines, check]);
  const [, wait = '', time] =
    /fix Wait before the check \((.+?)\): its condition became true at (\S+), \d+s later\. Tested/.exec(
      report,
    ) ?? [];
  const { code, text } = await run([...lines, wait, check, 'lab status'], {});
  expect([code, wait]).toEqual([0, "lab wait 'web.running = 3'"]);
  expect(text).toContain(time);
});

test('a single run gives that wait also before the service has a task, and no entry for a wrong check', async () => {
  const lines = ['lab cluster --managers 1 --workers 1', 'docker service create -d --name web nginx'];
  expect(await reportOf([...lines, "lab expect 'web.running = 1'"])).toContain('fix Wait before the check');
  expect(await reportOf([...lines, 'sleep 20', "lab expect 'web.running = 0'"])).not.toContain('1 cause');
});

test('in a scenario the wait is a method, and an assertion of its own gets no more replicas', async () => {
  const failure = (check: (lab: Lab) => void) =>
    assertScenario({
      title: 'Early',
      cluster: { managers: 1, workers: 2 },
      script(lab) {
        lab.docker('service create --name web --replicas 3 nginx');
        lab.crash('worker1');
        lab.wait('10s');
        check(lab);
      },
    }).catch((error) => unwrapped(error.message));
  expect(await failure((lab) => lab.expect('web.running = 3'))).toContain("(lab.until('web.running = 3'))");
  expect(await failure((lab) => lab.expectEqual('web', lab.alive('web').length, 3))).not.toContain(' fix ');
});

test.each([
  ['alone', []],
  ['before another check that fails', ["lab expect 'web.running = 5' || true"]],
])('a check after a long pause still gets the wait: %s', async (_, rest) => {
  const report = await reportOf([
    'lab cluster --managers 1 --workers 0',
    'lab image slow:1 --pull 7m',
    'docker service create -d --name web slow:1; sleep 360',
    "lab expect 'web.running = 1'",
    ...rest,
  ]);
  expect(report).toContain('fix Wait before the check');
});

test.each([
  ['a background job', 'lab crash worker1; (sleep 420; lab restart worker1) &', {}],
  ['the end of an injected fault', 'lab faults begin', { faults: 'crash worker1 at 1s for 420s' }],
])('a check after a long pause gets the wait also if %s makes it true', async (_, fault, flags) => {
  const setup = ['lab cluster --managers 1 --workers 1', `${create} agent --mode global nginx`];
  const report = await reportOf([...setup, fault, 'sleep 400', "lab expect 'agent.running = 2'"], flags);
  expect(report).toContain('fix Wait before the check');
});

test('a long run is not repeated for a wait that cannot help', async () => {
  const runsWith = async (check: (lab: Lab) => void) => {
    let runs = 0;
    const result = assertScenario({
      title: 'Lost worker',
      cluster: { managers: 1, workers: 1 },
      script(lab) {
        runs++;
        lab.docker('service create --name agent --mode global nginx');
        lab.crash('worker1');
        lab.wait('10m');
        check(lab);
      },
    });
    await expect(result).rejects.toThrow('agent');
    return runs;
  };
  // No wait is ever tried for an assertion of the scenario's own.
  const withoutWait = await runsWith((lab) => lab.expectEqual('agent', 1, 2));
  expect(await runsWith((lab) => lab.expect('agent.running = 2'))).toBe(withoutWait);
  expect(await runsWith((lab) => lab.expectNot('agent.running = 1'))).toBe(withoutWait);
});

test('a fix that is tested in one run repeats that run once', async () => {
  const sizes: number[] = [];
  const report = await assertScenario({
    title: 'Lost quorum',
    cluster: { managers: 3, workers: 0 },
    script(lab) {
      lab.crash('manager2', 'manager3');
      lab.wait('10m');
      sizes.push(lab.status().machines.length);
      lab.expect('has quorum');
    },
  }).catch((error) => unwrapped(error.message));
  expect(report).toContain('fix Use 5 managers, which gives further machines all secrets of the swarm.');
  expect(sizes.filter((size) => size === 5)).toHaveLength(1);
});

const longLoss = (seconds: number) => [
  'docker node update --label-add db=1 worker1',
  `${create} db --constraint node.labels.db==1 redis`,
  `lab crash worker3 worker1; sleep ${seconds}`,
  "lab expect 'db.running = 1'",
];

test('a run of many hours says that its search for a fix did not finish', inFullRun, async () => {
  expect(await reportOf(longLoss(54_000))).toContain('The search for a fix did not finish');
});

test('a run that is too long to explain says so too if it exceeds the budget of that search', async () => {
  const subject = { workload: scriptWorkload({ file: 'a.sh', text: longLoss(7200).join('\n') }, () => {}) };
  const checked = await checkDefinition(subject, { seed: '1' });
  reportBudgetOf(checked).size = 0;
  const found = { checked, failure: checked.broken ?? expect.unreachable() };
  const { note } = await findFix(subject, found, givenRuns(subject, ['1'], undefined, {}));
  expect(note).toMatch(/^The search for a fix did not finish.* too long to explain/);
});

const lostQuorum = [
  'lab cluster --managers 3 --workers 3',
  `${create} web --replicas 3 --constraint node.role==worker nginx`,
  "lab property 'web.running >= 3'",
  'lab crash manager2 manager3; sleep 120; lab restart manager2 manager3; lab wait has quorum; sleep 120',
];

test('a race gets no tuned settings, and the line that it names excludes it', async () => {
  const report = await reportOf(lostQuorum, { seed: '8' });
  expect(report).toMatch(
    /worker1 was marked down.* race leaked-dispatcher .* a bug in Docker.*To avoid it, start one lost manager/,
  );
  expect(report).not.toContain(' fix ');
  const [, line = ''] = /To test without it, add `(.+?)`/.exec(report) ?? [];
  expect((await run(lostQuorum.toSpliced(1, 0, line), { seed: '8' })).code).toBe(0);
});

test('a race is not blamed for a failure that its other side has too', async () => {
  const lines = [
    ...lostQuorum.toSpliced(2, 1),
    "lab property 'web.running >= 3'; lab race; lab crash worker1; sleep 60",
  ];
  const report = await reportOf(lines, { seed: '8' });
  expect(report).toMatch(/leaked-dispatcher random .*harmful.* fix Give web 4 replicas/);
  expect(report).not.toContain('race leaked-dispatcher at');
});

test('the old entry of a manager that has joined again is removed by its ID', async () => {
  const rejoin = [
    'lab cluster --managers 3 --workers 0; token=$(docker swarm join-token -q manager)',
    'ssh manager3 docker swarm leave --force; sleep 20',
    'ssh manager3 docker swarm join --token $token manager1:2377; sleep 40',
  ];
  const loss = "lab property 'has quorum within 1m'; lab crash manager2; sleep 120";
  const [, line = ''] =
    /fix Remove the old entry of manager3 .*?\((.+?)\)\. Tested/.exec(await reportOf([...rejoin, loss])) ??
    [];
  expect(line).toMatch(/^docker node demote (\w+) && docker node rm \1$/);
  expect((await run([...rejoin, `set -e; ${line}`, loss], {})).code).toBe(0);
});

test('managers that stay locked get both answers', async () => {
  const report = await reportOf([
    'lab cluster --managers 3 --workers 0; docker swarm update --autolock=true; sleep 10',
    "lab property 'has quorum within 2m'; lab reboot manager2; sleep 120; lab reboot manager3; sleep 300",
  ]);
  expect(report).toMatch(
    /fix Turn autolock off \(docker swarm update --autolock=false\).*unlock each manager.*Tested/,
  );
});

test('a missing label goes to a worker, and not to the only manager, which the search spares', async () => {
  const { text } = await campaign(
    [
      'lab cluster --managers 1 --workers 2 --label worker1:env=prod --label worker1:size=big --label manager1:env=prod',
      `${create} render --constraint node.labels.env==prod --constraint node.labels.size==big render:1`,
      "lab property 'render.running >= 1 within 30s'",
    ],
    { seeds: ['1'], faultKinds: ['crash'] },
  );
  expect(unwrapped(text)).toContain('fix Give worker2 the label env=prod and size=big. Tested');
});

test('a task that fits nowhere names the machine that is too small', async () => {
  const report = await reportOf([
    'lab cluster --managers 1 --workers 1 --memory manager1=1g --memory worker1=4g',
    `${create} db --reserve-memory 2g db:1; lab property 'db.running >= 1 within 40s'; lab crash worker1; sleep 60`,
  ]);
  expect(report).toContain('Each task reserves 2GiB. The scheduler finds only 1GiB on manager1 unreserved.');
});

test('--bail keeps a fault as long as other seeds need it', async () => {
  const lines = ['lab cluster --managers 2 --workers 0', "lab property 'has quorum within 1m'"];
  const flags = { seeds: ['1'], faultKinds: ['crash'], bail: true };
  const { text } = await commandsOnScripts('odds').campaign(lines, flags);
  // With seed 1 alone, 31 s would be enough.
  expect(text).toContain("--faults 'crash manager1 at 0s for 1m'");
});

const database = (flags: string) =>
  `docker service create -d --name db ${flags} -e POSTGRES_PASSWORD=x postgres:17; sleep 20`;
const [workers, pin] = ['lab cluster --managers 1 --workers 2', '--constraint node.hostname==worker1'];
const volume = '--mount source=pg,target=/var/lib/postgresql/data';
const runs = "lab property 'db.running >= 1 within 30s'";
const conflict = 'docker service update -d --constraint-add node.hostname==worker2 db; sleep 20';

test('a database without a named volume is not moved, although a restart leaves its data too', async () => {
  const report = await reportOf([workers, database(pin), runs], { faults: 'crash worker1 at 0s for 2m' });
  expect(report).toMatch(/no fix db keeps \S+ in no named volume.*Copy the data/);
});

test.each([
  ['a rollback', [database(`${pin} ${volume}`), runs, conflict], 'docker service rollback db'],
  [
    'the constraint of its machine',
    [database(`${pin} ${volume}`), conflict, 'docker service update -d --env-add A=1 db; sleep 20', runs],
    '--constraint-rm node.hostname==worker2 db',
  ],
  [
    'no label for all machines',
    [database(`--constraint node.role==worker --constraint node.role==manager ${volume}`), runs],
    '--constraint-rm node.role==manager db',
  ],
])('a database whose constraints exclude each other gets %s', async (_, lines, advice) => {
  expect(await reportOf([workers, ...lines])).toContain(advice);
});
